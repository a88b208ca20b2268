#include "reports/trace/transaction_history.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <string>

#include "reports/timeline/periods.h"
#include "reports/trace/timeline.h"
#include "tests/reports/sample_transaction.h"

namespace assize::reports {
namespace {

std::string story_of(const EventLog& log, TransactionHistory::Party party) {
    const ProducerIds producers(log);
    const TransactionHistory transactions(log, producers);
    std::string story;
    for (const TransactionHistory::Period& period : transactions.periods()) {
        if (period.party != party) continue;
        const std::string to =
            period.to == log.size() ? "the end" : milliseconds(log[period.to].at, log.time_zero());
        story += fmt::format("{} to {}: {}: {}, {}\n",
                             milliseconds(log[period.from].at, log.time_zero()), to,
                             lane_of(period), period_in_words(period), to_string(period.phase));
    }
    return story;
}

TEST(TransactionHistory, knows_the_transactions_as_the_producer_was_told_of_them) {
    EXPECT_EQ(story_of(torn_events(), TransactionHistory::Party::kProducer),
              R"(1000.000 to 1100.000: producer-1: transaction 1, committed
1100.000 to 2210.000: producer-1: transaction 1, committing
3000.000 to 5000.000: producer-1: transaction 2, aborted
5000.000 to 5010.000: producer-1: transaction 2, aborting
)");
}

TEST(TransactionHistory, knows_that_the_coordinator_took_one_transaction_for_two) {
    EXPECT_EQ(story_of(torn_events(), TransactionHistory::Party::kCoordinator),
              R"(1009.000 to 2201.000: transaction ledger: open, committed
2201.000 to 2205.000: transaction ledger: committing, committing
3009.000 to 4101.000: transaction ledger: open, committed
4101.000 to 4105.000: transaction ledger: committing, committing
4199.000 to 5001.000: transaction ledger: open, aborted
5001.000 to 5005.000: transaction ledger: aborting, aborting
)");
}

TEST(TransactionHistory, knows_which_partitions_committed_and_which_aborted) {
    EXPECT_EQ(story_of(torn_events(), TransactionHistory::Party::kPartition),
              R"(1011.000 to 2203.000: partition orders-0: open, committed
3011.000 to 4103.000: partition orders-0: open, committed
4201.000 to 5003.000: partition payments-0: open, aborted
)");
}

// A log of events that name the transactional id "ledger" themselves.
class LedgerLog {
public:
    void add(std::string_view kind, std::string_view process, std::string_view field = "",
             std::string_view text = "") {
        log_.add({.id = sim::EventId(log_.size() + 1),
                  .at = sim::Instant::at(sim::Duration::seconds(static_cast<int>(log_.size()))),
                  .kind = log_.intern(kind),
                  .process = log_.intern(process),
                  .incarnation = 1,
                  .changed = true,
                  .message = std::nullopt});
        add_text("transactional_id", "ledger");
        if (!field.empty()) add_text(field, text);
    }
    std::string phases() const {
        const ProducerIds producers(log_);
        const TransactionHistory transactions(log_, producers);
        std::string phases;
        for (const TransactionHistory::Period& period : transactions.periods()) {
            phases += fmt::format("{}..{} {}\n", period.from, period.to, to_string(period.phase));
        }
        return phases;
    }

private:
    void add_text(std::string_view field, std::string_view text) {
        log_.add_field(log_.intern(field),
                       {EventLog::Value::Type::kText, log_.intern(text).value()});
    }

    EventLog log_;
};

TEST(TransactionHistory, a_producer_that_dies_does_not_know_the_end_of_its_transaction) {
    LedgerLog log;
    log.add("transaction_began", "producer-1");
    log.add("transaction_end_began", "producer-1");
    log.add("process_died", "producer-1");
    log.add("transaction_began", "producer-1");
    EXPECT_EQ(log.phases(), "0..1 open\n1..2 open\n3..4 open\n");
}

TEST(TransactionHistory, an_unanswered_commit_leaves_the_transaction_without_an_end) {
    LedgerLog log;
    log.add("transaction_began", "producer-1");
    log.add("transaction_end_began", "producer-1");
    log.add("transaction_ended", "producer-1", "outcome", "unknown");
    EXPECT_EQ(log.phases(), "0..1 open\n1..2 open\n");
}

TEST(TransactionHistory, more_partitions_do_not_begin_a_transaction_anew) {
    LedgerLog log;
    for (const char* state : {"Ongoing", "Ongoing", "PrepareAbort", "CompleteAbort", "Empty"}) {
        log.add("transaction_state_changed", "broker-1", "to", state);
    }
    EXPECT_EQ(log.phases(), "0..2 aborted\n2..3 aborting\n");
}

}  // namespace
}  // namespace assize::reports
