#include "checkers/white_box/forgotten_partitions.h"

#include <gtest/gtest.h>

namespace assize::checkers {
namespace {

using Latest = ForgottenPartitions::Latest;

/// A coordinator has loaded the uncommitted record that adds orders-0 to a transaction.
class ForgottenPartitionsTest : public testing::Test {
protected:
    ForgottenPartitionsTest() {
        forgotten.on_loaded_uncommitted({.id = "payments",
                                         .producer_epoch = 2,
                                         .partition = "orders-0",
                                         .written = kWritten,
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
    ForgottenPartitions forgotten;
};

TEST_F(ForgottenPartitionsTest, APartitionIsConfirmedAndThenForgotten) {
    confirm(Latest::kHasIt);
    EXPECT_FALSE(forgotten.find("payments"));
    forget();
    EXPECT_TRUE(forgotten.find("payments"));
    EXPECT_FALSE(forgotten.find("refunds"));
}

TEST_F(ForgottenPartitionsTest, AReplacedCoordinatorConfirmsWhatItsSuccessorLacks) {
    forget();
    confirm(Latest::kLacksIt);
    EXPECT_TRUE(forgotten.find("payments"));
}

TEST_F(ForgottenPartitionsTest, APartitionThatIsAddedAgainExcusesNothing) {
    forget();
    confirm(Latest::kHasIt);
    confirm(Latest::kLacksIt);  // A late answer, after the transaction has ended.
    EXPECT_FALSE(forgotten.find("payments"));
}

}  // namespace
}  // namespace assize::checkers
