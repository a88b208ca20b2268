#include "tests/reports/sample_group.h"

#include <fmt/format.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/events.h"
#include "sim/events.h"
#include "sim/trace.h"
#include "tests/reports/sample_run.h"
#include "tests/reports/teller.h"

namespace assize::reports {

namespace {

enum GroupActor { kBroker, kFirstConsumer, kSecondConsumer, kWriter, kWorld };
constexpr const char* kActorNames[] = {"broker-1", "consumer-1", "consumer-2", "producer-1"};
constexpr std::string_view kBilling = "billing";
constexpr std::string_view kMemberNames[] = {"", "consumer-1-a1", "consumer-2-b2"};

class GroupTeller : public Teller {
public:
    explicit GroupTeller(sim::Trace& trace) : Teller(trace, kActorNames) {}

    sim::Subject record(std::int64_t offset) {
        return subject("records", "orders-0", offset, offset + 1);
    }
    sim::Subject generation(std::int64_t number) {
        return subject("group", kBilling, number, number + 1);
    }
};

void change_state(GroupTeller& story, std::int64_t at, std::string_view from, std::string_view to,
                  std::int32_t generation, std::int32_t members, std::string_view reason) {
    story.tell(
        at, kBroker,
        model::GroupStateChanged{kBilling, "classic", 3, from, to, generation, members, reason},
        {story.generation(generation)});
}

/// Returns the assignment of the first partition.
sim::EventId join(GroupTeller& story, std::int64_t at, int consumer, std::int32_t generation,
                  std::initializer_list<std::string_view> partitions) {
    const std::string_view member = kMemberNames[consumer];
    story.send(at - 1, kBroker, consumer, "SyncGroup", false);
    const auto count = static_cast<std::int32_t>(partitions.size());
    story.tell(at, consumer, model::ConsumerRebalanceEnded{kBilling, member, generation, count},
               {story.generation(generation)});
    std::optional<sim::EventId> first;
    for (const std::string_view partition : partitions) {
        const auto assigned = story.tell(
            at, consumer, model::PartitionAssigned{kBilling, partition, member, generation},
            {story.generation(generation)});
        if (!first) first = assigned;
    }
    return *first;
}

/// Returns the processing.
sim::EventId process(GroupTeller& story, std::int64_t at, int consumer, std::int64_t offset) {
    const std::string value = fmt::format("producer-1/{}", offset);
    story.tell(at, consumer, model::RecordDelivered{"orders-0", offset, std::nullopt, value},
               {story.record(offset)});
    return story.tell(at + 2, consumer, model::RecordProcessed{kBilling, "orders-0", offset, value},
                      {story.record(offset)});
}

void tell_of_the_first_generation(GroupTeller& story) {
    change_state(story, 1'000, "", "PreparingRebalance", 0, 1, "consumer-1-a1 joined");
    change_state(story, 4'000, "PreparingRebalance", "CompletingRebalance", 1, 2, "");
    change_state(story, 4'010, "CompletingRebalance", "Stable", 1, 2, "");
    join(story, 4'012, kFirstConsumer, 1, {"orders-0"});
    join(story, 4'014, kSecondConsumer, 1, {"orders-1"});
    story.tell(5'000, kWorld, model::PhaseBegan{model::Phase::kFaults});
    process(story, 5'500, kFirstConsumer, 40);
}

/// Returns that the coordinator stored it.
sim::EventId tell_of_the_commit(GroupTeller& story) {
    story.tell(
        6'000, kFirstConsumer,
        model::OffsetCommitBegan{kBilling, "orders-0", 41, 1, model::CommitTrigger::kAuto, 1},
        {story.record(41)});
    story.send(6'000, kFirstConsumer, kBroker, "OffsetCommit", true);
    const auto stored = story.tell(
        6'002, kBroker,
        model::OffsetCommitted{kBilling, "orders-0", 41, kMemberNames[kFirstConsumer], 1, 3, 7},
        {story.record(41), story.generation(1)});
    story.send(6'003, kBroker, kFirstConsumer, "OffsetCommit", false);
    story.tell(6'004, kFirstConsumer,
               model::OffsetCommitEnded{kBilling, "orders-0", 41, 1, model::CommitOutcome::kOk, ""},
               {story.record(41)});
    return stored;
}

/// Returns the death.
sim::EventId tell_of_the_crash(GroupTeller& story) {
    story.tell(7'000, kWorld,
               model::FaultBegan{0,
                                 "crash",
                                 "consumer-1",
                                 "crash consumer-1",
                                 model::FaultArea::kDeath,
                                 model::Lasting::kUntilEnd,
                                 {"crash"},
                                 {"$1 crash(es)"},
                                 "consumer-1",
                                 "consumer-1"});
    return story.tell(7'000, kFirstConsumer, sim::ProcessDied{sim::Death::kCrash});
}

/// Returns that the second consumer has the partition.
sim::EventId tell_of_the_rebalance(GroupTeller& story) {
    story.tell(17'000, kBroker,
               model::GroupMemberRemoved{kBilling, kMemberNames[kFirstConsumer], 1,
                                         model::MemberRemoval::kSessionExpired},
               {story.generation(1)});
    change_state(story, 17'000, "Stable", "PreparingRebalance", 1, 1, "consumer-1-a1 expired");
    story.tell(
        18'000, kSecondConsumer,
        model::PartitionRevoked{kBilling, "orders-1", kMemberNames[kSecondConsumer], 1, false},
        {story.generation(1)});
    change_state(story, 18'003, "PreparingRebalance", "CompletingRebalance", 2, 1, "");
    change_state(story, 18'010, "CompletingRebalance", "Stable", 2, 1, "");
    const auto taken = join(story, 18'012, kSecondConsumer, 2, {"orders-0", "orders-1"});
    story.send(18'013, kSecondConsumer, kBroker, "OffsetFetch", true);
    story.tell(18'014, kBroker, model::CommittedOffsetFetched{kBilling, "orders-0", 41, 3, true},
               {story.record(41), story.generation(2)});
    return taken;
}

checkers::GroupSummary account_of_billing(const std::vector<checkers::WitnessStep>& witness) {
    return {
        .group = std::string(kBilling),
        .processed_once = 812,
        .repeated = 3,
        .skipped = 0,
        .behind = 2,
        .causes = {{.anomaly = checkers::GroupAnomaly::kRepeated,
                    .records = 3,
                    .cause = "consumer-1 crashed after it had processed orders-0@41..43 and before "
                             "it committed",
                    .witness = witness,
                    .kind = "crash_before_commit"}}};
}

checkers::PropertyVerdict repeated_record(const std::vector<checkers::WitnessStep>& witness) {
    return {.name = "delivery.at-most-once",
            .guaranteed = checkers::Guaranteed::kNo,
            .reason = "enable.auto.commit=true: what is processed may not be committed yet",
            .status = checkers::Status::kViolated,
            .summary = "group billing processed producer-1/41 of orders-0 twice",
            .expected = "orders-0@41 = producer-1/41 is processed once",
            .observed = "consumer-1 processed it, then consumer-2",
            .witness = witness,
            .subjects = {{"records", "orders-0", 41, 42}, {"group", "billing", 1, 3}},
            .cases = 3};
}

/// Returns the steps of the explanation.
std::vector<checkers::WitnessStep> tell_repeating_run(sim::Trace& trace) {
    GroupTeller story(trace);
    std::vector<checkers::WitnessStep> witness;
    tell_of_the_first_generation(story);
    witness.push_back({tell_of_the_commit(story), "the last commit before the crash"});
    witness.push_back({process(story, 6'500, kFirstConsumer, 41), "processes it first"});
    process(story, 6'510, kFirstConsumer, 42);
    process(story, 6'520, kFirstConsumer, 43);
    witness.push_back({tell_of_the_crash(story), "before it commits 42"});
    witness.push_back({tell_of_the_rebalance(story), "takes orders-0 over"});
    witness.push_back({process(story, 18'100, kSecondConsumer, 41), "processes it again"});
    process(story, 18'110, kSecondConsumer, 42);
    process(story, 18'120, kSecondConsumer, 43);
    process(story, 18'130, kSecondConsumer, 44);
    return witness;
}

}  // namespace

EventLog repeating_events() {
    EventLog log;
    sim::Trace trace;
    const EventRecorder recorder(trace, log);
    tell_repeating_run(trace);
    return log;
}

RunSummary repeating_run() {
    sim::Trace trace;
    const auto witness = tell_repeating_run(trace);
    RunSummary run = quiet_run();
    run.scenario = "auto_commit_repeats";
    run.path = "scenarios/auto_commit_repeats.toml";
    run.faults = "crash";
    run.stats.events = static_cast<std::int64_t>(trace.size());
    run.stats.faults = 1;
    run.folder = "out/auto_commit_repeats-41";
    run.reproduce = "assize run scenarios/auto_commit_repeats.toml --seed 41";
    run.verdict.properties.insert(run.verdict.properties.begin() + 1, repeated_record(witness));
    run.verdict.expectations = {{"delivery.at-most-once", checkers::Status::kViolated, true}};
    run.verdict.groups = {account_of_billing(witness)};
    run.verdict.readers = {{.reader = "billing",
                            .topic = "orders",
                            .acknowledged = 815,
                            .records = {815},
                            .repeated = 3}};
    return run;
}

}  // namespace assize::reports
