#include "checkers/app/transaction_account.h"

#include <gtest/gtest.h>

namespace assize::checkers::app {
namespace {

using namespace sim::literals;

/// Reports the states that a coordinator writes for one transaction with two records.
void tell_transaction(TransactionAccount& account, std::int64_t epoch,
                      const std::vector<std::string_view>& states, std::string_view reason) {
    for (const std::string_view state : states) {
        account.on_changed({"t", 1, epoch, 0, "", state, "", 5000, reason, 0}, {});
        if (state == "Ongoing") account.on_acknowledged(2, {});
    }
}

TEST(TransactionAccount, a_decision_that_a_new_coordinator_replaces_does_not_count) {
    TransactionAccount account;
    tell_transaction(account, 0, {"Ongoing", "PrepareCommit", "PrepareAbort", "CompleteAbort"},
                     model::kTransactionTimeoutReason);
    tell_transaction(account, 0, {"CompleteAbort"}, "");
    const auto outcomes = account.summary("t").outcomes;
    ASSERT_EQ(outcomes.size(), 1U);
    EXPECT_EQ(outcomes.at("timed_out").transactions, 1);
    EXPECT_TRUE(account.unfinished("t"));
}

TEST(TransactionAccount, the_rejected_commit_of_a_fenced_producer_is_not_that_of_its_successor) {
    TransactionAccount account;
    tell_transaction(account, 0, {"Ongoing", "PrepareAbort", "CompleteAbort"}, "started again");
    EXPECT_FALSE(account.unfinished("t"));
    tell_transaction(account, 2, {"Ongoing", "Ongoing"}, "");
    account.on_commit_rejected(0, {});
    const auto outcomes = account.summary("t").outcomes;
    EXPECT_EQ(outcomes.at("commit_refused").records, 2);
    EXPECT_EQ(outcomes.at("open").records, 4);
    EXPECT_TRUE(account.unfinished("t"));
}

}  // namespace
}  // namespace assize::checkers::app
