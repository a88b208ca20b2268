#include "reports/timeline/failed_starts.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/timeline/make_timeline.h"
#include "tests/reports/teller.h"

namespace assize::reports {

namespace {

enum Who { kOperator, kController101, kFirstBroker, kSecondBroker, kConsumer, kNobody };
constexpr const char* kCast[] = {"operator-1", "controller-101", "broker-1", "broker-2",
                                 "consumer-1"};

// Returns the rows of a run without a verdict: "stopped" or "stopped; could not start".
std::vector<std::string> rows_after(const std::function<void(Teller&)>& story,
                                    const TimelineOptions& options = {}) {
    EventLog log;
    sim::Trace trace;
    const EventRecorder recorder(trace, log);
    Teller teller(trace, kCast);
    story(teller);
    const Timeline timeline = make_timelines(log, checkers::Verdict(), options).front();
    std::vector<std::string> rows;
    for (std::size_t i = 0; i < timeline.rows.size(); ++i) {
        const auto mark = std::ranges::find(timeline.marks, i, &Timeline::Mark::row);
        const std::string& note = timeline.rows[i].note;
        rows.push_back((mark == timeline.marks.end() ? "" : mark->text) +
                       (note.empty() ? "" : "; " + note));
    }
    return rows;
}

using Rows = std::vector<std::string>;

void start(Teller& teller, std::int64_t at, int broker) {
    teller.tell(at, broker, sim::ProcessStarted{sim::HostId(static_cast<std::uint32_t>(broker))});
}
void run(Teller& teller, std::int64_t at, int broker) {
    teller.tell(
        at, broker,
        model::BrokerStateChanged{1, model::BrokerState::kRecovery, model::BrokerState::kRunning});
}
void stop(Teller& teller, std::int64_t at, int broker, sim::Death how = sim::Death::kReturned) {
    teller.tell(at, broker, sim::ProcessDied{how});
}

model::PartitionChanged change(std::string_view reason, std::vector<std::int32_t> replicas,
                               std::vector<std::int32_t> isr, std::vector<std::int32_t> adding,
                               std::vector<std::int32_t> removing) {
    return {.controller = 101,
            .epoch = 1,
            .offset = 40,
            .topic = "orders",
            .topic_id = "",
            .partition = 0,
            .reason = reason,
            .leader = 1,
            .leader_epoch = 0,
            .partition_epoch = 1,
            .replicas = std::move(replicas),
            .isr = std::move(isr),
            .isr_broker_epochs = {},
            .elr = {},
            .last_known_elr = {},
            .adding = std::move(adding),
            .removing = std::move(removing),
            .min_isr = 1,
            .leader_elected = false,
            .unclean = false,
            .recovering = false};
}

void respond_to_reassignment(Teller& teller, std::int64_t at) {
    teller.tell(at, kOperator, model::OperatorRequestEnded{0, "reassign", "", ""});
}

TEST(FailedStarts, a_broker_that_shuts_down_has_a_row_and_a_consumer_that_ends_has_none) {
    EXPECT_EQ(rows_after([](Teller& teller) {
                  run(teller, 5, kFirstBroker);
                  stop(teller, 100, kFirstBroker);
                  stop(teller, 200, kConsumer);
              }),
              Rows{"stopped"});
}

TEST(FailedStarts, repeated_attempts_are_one_row) {
    EXPECT_EQ(rows_after([](Teller& teller) {
                  run(teller, 5, kFirstBroker);
                  stop(teller, 100, kFirstBroker, sim::Death::kCrash);
                  for (const std::int64_t at : {1000, 1500, 2000, 2500}) {
                      start(teller, at, kFirstBroker);
                      stop(teller, at + 10, kFirstBroker);
                  }
              }),
              (Rows{"crash", "stopped; could not start; 3 more attempts until 2500.000 ms"}));
}

TEST(FailedStarts, a_start_that_succeeds_after_others_is_shown) {
    EXPECT_EQ(rows_after([](Teller& teller) {
                  run(teller, 5, kFirstBroker);
                  stop(teller, 100, kFirstBroker, sim::Death::kCrash);
                  start(teller, 1000, kFirstBroker);
                  stop(teller, 1010, kFirstBroker);
                  start(teller, 1500, kFirstBroker);
                  run(teller, 1600, kFirstBroker);
              }),
              (Rows{"crash", "stopped; could not start", "up"}));
}

TEST(FailedStarts, a_node_that_healing_leaves_out_is_not_up) {
    EXPECT_EQ(rows_after([](Teller& teller) {
                  run(teller, 5, kFirstBroker);
                  stop(teller, 100, kFirstBroker, sim::Death::kCrash);
                  teller.tell(1000, kNobody,
                              model::FaultEnded{0, "crash", "broker-1", model::FaultArea::kDeath});
                  start(teller, 1000, kFirstBroker);
                  stop(teller, 1000, kFirstBroker, sim::Death::kCrash);
              }),
              Rows{"crash"});
}

TEST(FailedStarts, the_end_of_a_crash_is_shown_only_if_the_node_starts) {
    const auto crash_until = [](bool starts) {
        return rows_after([&](Teller& teller) {
            run(teller, 5, kFirstBroker);
            stop(teller, 100, kFirstBroker, sim::Death::kCrash);
            teller.tell(1000, kNobody,
                        model::FaultEnded{0, "crash", "broker-1", model::FaultArea::kDeath});
            if (starts) start(teller, 1000, kFirstBroker);
            run(teller, 1200, kSecondBroker);
        });
    };
    EXPECT_EQ(crash_until(true), (Rows{"crash", "up"}));
    EXPECT_EQ(crash_until(false), Rows{"crash"});
}

TEST(Reassignments, say_when_they_were_complete) {
    const Rows rows = rows_after([](Teller& teller) {
        const sim::Subject epoch = teller.subject("leader_epoch", "orders-0", 0, 1);
        teller.tell(100, kController101,
                    change("alter_partition_reassignments", {1, 2, 3}, {1, 3}, {2}, {3}), {epoch});
        respond_to_reassignment(teller, 110);
        teller.tell(200, kController101, change("alter_partition", {1, 2}, {1, 2}, {}, {}),
                    {epoch});
    });
    EXPECT_EQ(rows, (Rows{"ISR {1,3}; alter partition reassignments",
                          "move accepted; complete at 200.000 ms",
                          "ISR {1,2}; the move to {1,2} is complete"}));
}

TEST(Reassignments, say_that_they_never_ended) {
    const Rows rows = rows_after([](Teller& teller) {
        teller.tell(100, kController101,
                    change("alter_partition_reassignments", {1, 2, 3}, {1, 3}, {2}, {3}),
                    {teller.subject("leader_epoch", "orders-0", 0, 1)});
        respond_to_reassignment(teller, 110);
    });
    EXPECT_EQ(rows.back(), "move accepted; not complete when the run ended");
}

TEST(ConsumerPositions, a_jump_has_a_row_and_the_first_position_has_none) {
    using model::Offset;
    const Rows rows = rows_after([](Teller& teller) {
        const sim::Subject epoch = teller.subject("leader_epoch", "orders-0", 0, 1);
        teller.tell(10, kController101, change("create_topics", {1}, {1}, {}, {}), {epoch});
        teller.tell(20, kConsumer,
                    model::ConsumerPositionSet{"orders-0", std::nullopt, Offset(0),
                                               model::PositionReason::kReset});
        teller.tell(300, kConsumer,
                    model::ConsumerPositionSet{"orders-0", Offset(58), Offset(335),
                                               model::PositionReason::kReset});
    });
    EXPECT_EQ(rows, (Rows{"ISR {1}; create topics", "reset to @335; from @58, auto.offset.reset"}));
}

TEST(RepeatedEvents, are_one_row_until_a_fault_comes_between_them) {
    const Rows rows = rows_after(
        [](Teller& teller) {
            const sim::Subject sends = teller.subject("send", "producer-1", 0, 9);
            const model::ProducerBatchRetried retried{"orders-0", 2, "TIMEOUT", 1};
            for (const std::int64_t at : {100, 200, 300})
                teller.tell(at, kConsumer, retried, {sends});
            stop(teller, 350, kFirstBroker, sim::Death::kCrash);
            for (const std::int64_t at : {400, 500}) teller.tell(at, kConsumer, retried, {sends});
        },
        {.subjects = {{"send", "producer-1", 0, 1}}});
    EXPECT_EQ(rows, (Rows{"attempt failed; TIMEOUT; 3 times, until 300.000 ms", "crash",
                          "attempt failed; TIMEOUT", "attempt failed; TIMEOUT"}));
}

TEST(SplitBatches, have_a_row_beside_the_batch_that_is_sent_at_once) {
    const Rows rows = rows_after(
        [](Teller& teller) {
            const sim::Subject sends = teller.subject("send", "producer-1", 0, 9);
            teller.tell(100, kConsumer, model::ProducerBatchSplit{"orders-0", 1, 9}, {sends});
            teller.tell(100, kConsumer, model::ProducerBatchRetried{"orders-0", 2, "TIMEOUT", 1},
                        {sends});
        },
        {.subjects = {{"send", "producer-1", 0, 1}}});
    EXPECT_EQ(rows, (Rows{"splits batch 1; too large: 9 records", "attempt failed; TIMEOUT"}));
}

}  // namespace

}  // namespace assize::reports
