#include "scenarios/search/batch/observers/probes/probes.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "model/events.h"
#include "sim/events.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;
using ProbeNames = std::vector<std::string>;

/// Returns an event whose other fields are empty.
template <class Payload, class Set>
Payload with(Set set) {
    Payload event{};
    set(event);
    return event;
}

/// A short trace with the events that a probe is about.
class ShortTrace {
public:
    ShortTrace() {
        for (const char* name : {"broker-1", "broker-2", "consumer-1"}) trace_.add_process(name);
    }

    /// `process`: 0 for broker-1, 1 for broker-2, 2 for consumer-1.
    template <class Payload>
    void emit(std::uint32_t process, const Payload& event,
              std::vector<sim::Subject> subjects = {}) {
        const sim::Emitter emitter{sim::ProcessId(process), sim::IncarnationId(1)};
        trace_.emit(sim::Instant::origin() + 1_ms, emitter, event,
                    {.changed = sim::Changed::kYes, .subjects = subjects});
    }
    sim::Subject subject(std::string_view kind, std::string_view name) {
        return {kind, trace_.intern(name), 0, 1};
    }

    void lead(std::uint32_t process, std::int32_t epoch) {
        emit(process,
             model::BecameLeader{.broker = model::BrokerId(static_cast<std::int32_t>(process) + 1),
                                 .topic_id = "",
                                 .leader_epoch = model::LeaderEpoch(epoch),
                                 .partition_epoch = model::PartitionEpoch(0),
                                 .start_offset = model::Offset(0),
                                 .replicas = {},
                                 .isr = {},
                                 .min_isr = 1},
             {subject("leader_epoch", "orders-0")});
    }
    void append(std::uint32_t process, std::int32_t epoch) {
        emit(process, with<model::BatchAppended>([&](auto& batch) {
                 batch.broker = static_cast<std::int32_t>(process) + 1;
                 batch.leader_epoch = epoch;
                 batch.origin = model::AppendedBy::kClient;
             }),
             {subject("records", "orders-0")});
    }
    /// Lets the controller elect a leader.
    void elect(std::int32_t leader, std::vector<std::int32_t> isr, std::vector<std::int32_t> elr) {
        emit(0, with<model::PartitionChanged>([&](auto& decision) {
                 decision.leader = leader;
                 decision.leader_elected = true;
                 decision.replicas = {1, 2, 3};
                 decision.isr = isr;
                 decision.elr = elr;
             }),
             {subject("leader_epoch", "orders-0")});
    }

    ProbeNames reached() const { return probes_.reached(); }

private:
    sim::Trace trace_;
    ProbeRecorder probes_{trace_};
};

TEST(Probes, have_different_names_in_order_and_a_meaning) {
    EXPECT_GE(all_probes().size(), 30u);
    for (std::size_t i = 1; i < all_probes().size(); ++i) {
        EXPECT_LT(all_probes()[i - 1].name, all_probes()[i].name);
    }
    for (const Probe& probe : all_probes()) EXPECT_FALSE(probe.meaning.empty()) << probe.name;
}

TEST(Probes, find_two_leaders_until_the_old_one_follows) {
    ShortTrace calm;
    calm.lead(0, 1);
    calm.emit(0,
              model::ReplicaStopped{
                  .broker = model::BrokerId(1), .topic_id = "", .leader_epoch = {}, .error = ""},
              {calm.subject("leader_epoch", "orders-0")});
    calm.lead(1, 2);
    EXPECT_EQ(calm.reached(), ProbeNames{});

    ShortTrace split;
    split.lead(0, 1);
    split.lead(1, 2);
    EXPECT_EQ(split.reached(), ProbeNames{"replication.two-leaders"});
    split.append(1, 2);
    EXPECT_EQ(split.reached().size(), 1u);
    split.append(0, 1);
    EXPECT_EQ(split.reached(),
              (ProbeNames{"replication.old-leader-appends", "replication.two-leaders"}));
}

TEST(Probes, do_not_count_a_leader_that_crashed) {
    ShortTrace trace;
    trace.lead(0, 1);
    trace.emit(0, sim::ProcessDied{.death = sim::Death::kCrash});
    trace.lead(1, 2);
    EXPECT_EQ(trace.reached(), ProbeNames{});
}

TEST(Probes, find_a_fenced_leader_that_appends) {
    ShortTrace trace;
    trace.lead(0, 1);
    trace.append(0, 1);
    trace.emit(1, with<model::BrokerFencingChanged>([](auto& change) {
                   change.broker = 1;
                   change.fenced = true;
               }));
    EXPECT_EQ(trace.reached(), ProbeNames{});
    trace.append(0, 1);
    EXPECT_EQ(trace.reached(), ProbeNames{"replication.fenced-leader-appends"});
}

TEST(Probes, find_a_truncation_below_the_read_records) {
    ShortTrace trace;
    const std::vector<sim::Subject> records{trace.subject("records", "orders-0")};
    trace.emit(2,
               model::RecordsConsumed{.partition = "orders-0",
                                      .records = 5,
                                      .position_before = model::Offset(0),
                                      .position_after = model::Offset(5)},
               records);
    trace.emit(0, with<model::LogTruncated>([](auto& log) { log.to = 5; }), records);
    EXPECT_EQ(trace.reached(), ProbeNames{});
    trace.emit(0, with<model::LogTruncated>([](auto& log) { log.to = 4; }), records);
    EXPECT_EQ(trace.reached(), ProbeNames{"replication.truncated-below-consumed"});
}

TEST(Probes, find_an_election_from_the_elr) {
    ShortTrace trace;
    trace.elect(1, {1, 3}, {2});
    trace.elect(3, {1, 3}, {2});
    EXPECT_EQ(trace.reached(), ProbeNames{}) << "elected from the ISR";
    trace.elect(2, {2, 3}, {});
    EXPECT_EQ(trace.reached(), ProbeNames{"controller.election-from-elr"});
}

TEST(Probes, find_a_coordinator_that_moved_during_a_commit) {
    ShortTrace trace;
    const std::vector<sim::Subject> group{trace.subject("group", "billing")};
    const model::CoordinatorLoaded loaded{};
    trace.emit(0, loaded, group);
    trace.emit(2, model::OffsetCommitBegan{}, group);
    trace.emit(2, model::OffsetCommitEnded{});
    trace.emit(1, loaded, group);
    EXPECT_EQ(trace.reached(), ProbeNames{});
    trace.emit(2, model::OffsetCommitBegan{}, group);
    trace.emit(0, loaded, {trace.subject("group", "shipping")});
    EXPECT_EQ(trace.reached(), ProbeNames{}) << "another group";
    trace.emit(0, loaded, group);
    EXPECT_EQ(trace.reached(), ProbeNames{"groups.coordinator-moved-during-commit"});
}

TEST(Probes, find_a_coordinator_that_moved_between_decision_and_markers) {
    ShortTrace trace;
    const std::vector<sim::Subject> payments{trace.subject("transaction", "payments")};
    const auto change = [&](std::string_view to) {
        trace.emit(0, with<model::TransactionStateChanged>([&](auto& event) { event.to = to; }),
                   payments);
        trace.emit(1, model::TransactionCoordinatorLoaded{}, payments);
    };
    change("CompleteCommit");
    EXPECT_EQ(trace.reached(), ProbeNames{});
    change("Ongoing");
    EXPECT_EQ(trace.reached(), ProbeNames{"transactions.coordinator-moved-while-open"});
    change("PrepareCommit");
    EXPECT_EQ(trace.reached(), (ProbeNames{"transactions.coordinator-moved-during-end",
                                           "transactions.coordinator-moved-while-open"}));
}

TEST(Probes, find_a_torn_tail_only_after_a_power_loss) {
    ShortTrace trace;
    const auto damaged = with<model::LogLoaded>([](auto& log) { log.bytes_cut = 10; });
    trace.emit(0, sim::ProcessStarted{.host = sim::HostId(4)});
    trace.emit(0, damaged);
    EXPECT_EQ(trace.reached(), ProbeNames{});
    trace.emit(0, sim::HostLostPower{.host = sim::HostId(4)});
    trace.emit(0, damaged);
    EXPECT_EQ(trace.reached(), ProbeNames{"log.torn-tail-removed"});
}

TEST(Probes, find_an_epoch_of_the_quorum_without_a_leader) {
    ShortTrace trace;
    const auto win = [&](std::int32_t epoch, bool pre_vote) {
        trace.emit(0, with<model::KraftElectionWon>([&](auto& election) {
                       election.epoch = epoch;
                       election.pre_vote = pre_vote;
                   }));
    };
    win(1, false);
    win(3, true);
    win(2, false);
    EXPECT_EQ(trace.reached(), ProbeNames{});
    win(4, false);
    EXPECT_EQ(trace.reached(), ProbeNames{"controller.epoch-without-leader"});
}

}  // namespace
}  // namespace assize::scenarios
