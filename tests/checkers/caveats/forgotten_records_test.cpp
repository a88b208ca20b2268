#include "checkers/invariants/transaction/forgotten_records.h"

#include <gtest/gtest.h>

namespace assize::checkers {
namespace {

using Latest = ForgottenRecords::Latest;

/// A coordinator has loaded the uncommitted record that adds orders-0 to a transaction.
class ForgottenRecordsTest : public testing::Test {
protected:
    ForgottenRecordsTest() {
        forgotten.add({.kind = UncommittedRecord::Kind::kAddition,
                       .id = "payments",
                       .written = kWritten,
                       .producer_epoch = 2,
                       .partition = "orders-0",
                       .loaded = sim::EventId(2)});
    }

    void confirm(Latest latest) {
        const model::TransactionVerified fact{.transactional_id = "payments",
                                              .producer_id = 7,
                                              .producer_epoch = 2,
                                              .partition = "orders-0",
                                              .error = ""};
        forgotten.on(fact, sim::EventId(3), latest);
    }
    void forget() { forgotten.on_absent(kWritten, sim::EventId(4)); }

    static constexpr sim::EventId kWritten{1};
    ForgottenRecords forgotten;
};

TEST_F(ForgottenRecordsTest, APartitionIsConfirmedAndThenForgotten) {
    confirm(Latest::kHasIt);
    EXPECT_FALSE(forgotten.find({.id = "payments"}));
    forget();
    EXPECT_TRUE(forgotten.find({.id = "payments"}));
    EXPECT_FALSE(forgotten.find({.id = "refunds"}));
}

TEST_F(ForgottenRecordsTest, AReplacedCoordinatorConfirmsWhatItsSuccessorLacks) {
    forget();
    confirm(Latest::kLacksIt);
    EXPECT_TRUE(forgotten.find({.id = "payments"}));
}

TEST_F(ForgottenRecordsTest, APartitionThatIsAddedAgainExemptsNothing) {
    forget();
    confirm(Latest::kHasIt);
    confirm(Latest::kLacksIt);  // A late answer, after the transaction has ended.
    EXPECT_FALSE(forgotten.find({.id = "payments"}));
}

TEST_F(ForgottenRecordsTest, ARecordExplainsNothingBeforeItWasWrittenAndNoOtherBug) {
    confirm(Latest::kHasIt);
    forget();
    EXPECT_TRUE(forgotten.find({.written_before = sim::EventId(2)}));
    EXPECT_FALSE(forgotten.find({.written_before = kWritten}));
    EXPECT_FALSE(forgotten.find({.kind = UncommittedRecord::Kind::kDecision}));
}

}  // namespace
}  // namespace assize::checkers
