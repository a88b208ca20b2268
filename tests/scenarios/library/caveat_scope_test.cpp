// A caveat explains the violations of its cause, and hides no others. Moved violations show how
// wide its scope is. Planted bugs show that it does not cover the other topics and clients of a
// run.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "checkers/caveats/catalogue.h"
#include "checkers/check.h"
#include "checkers/core/property_table.h"
#include "model/planted_bug_list.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "scenarios/run/run_config.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/scenarios/run/only_guarantees.h"
#include "tests/source_path.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;
using checkers::Anomaly;
using checkers::Caveat;
using checkers::Occurrence;
using checkers::Property;
using checkers::Scope;
using checkers::Violation;

/// The violations of promises in a run, and the occurrences of caveats.
struct Examined {
    RunResult result = {};
    std::vector<std::pair<Property, Violation>> violations = {};  // Without `describe`.
    std::vector<Occurrence> occurrences = {};

    /// Returns the first occurrence that explains it, or null. `caveat`: null for any.
    const Occurrence* cause_of(const Violation& violation, const Caveat* caveat = nullptr) const {
        const Occurrence* first = nullptr;
        for (const Occurrence& each : occurrences) {
            if ((caveat && each.caveat != &caveat->info) || !explains(each, violation)) continue;
            if (!first || each.cause.event < first->cause.event) first = &each;
        }
        return first;
    }
};

Examined examine(const Plan& plan) {
    Examined run_of_plan;
    checkers::CheckerSet* own = nullptr;
    RunOptions options;
    options.observers.push_back([&](sim::Trace& trace) {
        auto made = std::make_unique<checkers::CheckerSet>(run_config(plan), trace);
        own = made.get();
        return made;
    });
    options.on_verdict = [&](const checkers::Verdict&) {
        own->finish({});
        run_of_plan.occurrences = own->attribution().occurrences();
        for (const checkers::Findings& findings : own->findings()) {
            for (Violation each : findings.violations) {
                if (!own->contract().of(findings.property, each).is_guaranteed()) continue;
                each.describe = nullptr;
                run_of_plan.violations.emplace_back(findings.property, std::move(each));
            }
        }
    };
    run_of_plan.result = run(plan, options);
    return run_of_plan;
}

const Caveat* caveat_of(std::string_view id) {
    for (const Caveat* caveat : checkers::caveat_catalogue()) {
        if (caveat->info.id == id) return caveat;
    }
    return nullptr;
}

std::string test_name(std::string_view id) {
    std::string name(id);
    std::ranges::replace(name, '-', '_');
    return name;
}

std::vector<std::string_view> caveat_ids() {
    std::vector<std::string_view> ids;
    for (const Caveat* caveat : checkers::caveat_catalogue()) {
        if (!caveat->info.needs_real_nodes) ids.push_back(caveat->info.id);
    }
    return ids;
}

// --- Violations that are moved.

/// The cause affects a client or a group, in all of its partitions.
const std::set<std::string_view> kInAnyPartition{"access-refused",
                                                 "assignment-sent-once",
                                                 "commit-retried-for-deleted-topic",
                                                 "consumer-refused",
                                                 "damaged-client-message",
                                                 "high-watermark-waits-for-follower",
                                                 "internal-topic-needs-more-brokers",
                                                 "marker-skipped-without-leader",
                                                 "markers-skipped-at-failover",
                                                 "poison-record",
                                                 "processing-exceeds-poll-interval",
                                                 "processing-exceeds-transaction-timeout",
                                                 "rebootstrap-disabled",
                                                 "rebootstrap-waits-for-trigger",
                                                 "repeated-marker-forgotten-producer",
                                                 "replaced-coordinator-verifies-write",
                                                 "session-timeout-out-of-range",
                                                 "static-member-skips-second-round",
                                                 "transaction-timeout-above-maximum",
                                                 "transactional-id-expired",
                                                 "transactional-id-shared"};
/// The cause removes records of a partition, whoever has written or read them.
const std::set<std::string_view> kForAnyClient{"all-replicas-lose-data",
                                               "clock-jump",
                                               "deleted-epochs-hide-divergence",
                                               "ignored-sync",
                                               "reassignment-drops-isr",
                                               "removed-replica-stays-eligible",
                                               "removed-replica-stays-in-isr",
                                               "restart-unnoticed",
                                               "stale-isr-expansion",
                                               "stale-min-isr",
                                               "tombstone-compacted-before-copy",
                                               "unclean-leader-election"};

Violation in_other_partition(Violation violation) {
    if (!violation.scope.partition.empty()) violation.scope.partition = "other-0";
    return violation;
}

Violation of_other_client(Violation violation) {
    Scope& scope = violation.scope;
    for (std::string* name :
         {&scope.client, &scope.peer, &scope.group, &scope.transactional_id, &scope.node}) {
        if (!name->empty()) *name = "other";
    }
    if (scope.transactions != checkers::Range()) scope.transactions = checkers::Range::of(1 << 30);
    return violation;
}

class MovedViolation : public testing::TestWithParam<std::string_view> {};

TEST_P(MovedViolation, is_not_attributed) {
    const Caveat& caveat = *caveat_of(GetParam());
    const Scenario scenario = read_library_file(std::string(caveat.info.scenario));
    const Examined seen = examine(plan_of(scenario, scenario.seed));
    for (const Occurrence& each : seen.occurrences) {
        EXPECT_TRUE(each.scope != Scope() || caveat_of(each.caveat->id)->may_be_unscoped)
            << each.caveat->id << " has an empty scope";
    }

    int explained = 0;
    bool in_any_partition = false, for_any_client = false;
    for (const auto& [property, violation] : seen.violations) {
        const Occurrence* cause = seen.cause_of(violation, &caveat);
        if (!cause) continue;
        ++explained;
        SCOPED_TRACE(fmt::format("{}: {}", to_string(property), cause->cause.text));
        const auto stays = [&, scope = violation.scope](const Violation& moved) {
            return moved.scope != scope && seen.cause_of(moved, &caveat);
        };
        Violation earlier = violation;
        ASSERT_GT(cause->cause.event.value(), 0u);
        earlier.at = sim::EventId(cause->cause.event.value() - 1);
        EXPECT_FALSE(seen.cause_of(earlier, &caveat)) << "it is attributed before its cause";
        if (caveat.may_be_unscoped) continue;

        const Violation elsewhere = of_other_client(in_other_partition(violation));
        EXPECT_FALSE(seen.cause_of(elsewhere, &caveat)) << "it is attributed anywhere";
        in_any_partition |= stays(in_other_partition(violation));
        for_any_client |= stays(of_other_client(violation));
    }
    EXPECT_GT(explained, 0);
    EXPECT_EQ(in_any_partition, kInAnyPartition.contains(GetParam()));
    EXPECT_EQ(for_any_client, kForAnyClient.contains(GetParam()));
}

INSTANTIATE_TEST_SUITE_P(Caveats, MovedViolation, testing::ValuesIn(caveat_ids()),
                         [](const auto& one) { return test_name(one.param); });

// --- Planted bugs in the runs of caveats.

/// A file in bystanders/: a planted bug, and a topic with its own clients, where the bug shows.
/// The topic, the group and the transactional id are named "bystander".
struct Bystander {
    std::string_view file;
    Anomaly anomaly;
};
constexpr Bystander kDirtyRead{"dirty_read", Anomaly::kAbortedRead};
constexpr Bystander kDuplicate{"duplicate", Anomaly::kDuplicateWrite};
constexpr Bystander kLoss{"loss", Anomaly::kLostWrite};
constexpr Bystander kRepeat{"repeat", Anomaly::kRepeatedProcessing};
constexpr Bystander kSkip{"skip", Anomaly::kPollSkip};
constexpr Bystander kStuckGroup{"stuck_group", Anomaly::kUnstableGroup};
constexpr Bystander kTwoOwners{"two_owners", Anomaly::kTwoOwners};

/// The start of the bystander, relative to the faults of the scenario.
enum class Start : std::uint8_t {
    kBefore,  // With the warm-up. Only violations before the cause count.
    kDuring,
    kAfter,  // A violation must follow the cause, so that only the scope keeps them apart.
};
using enum Start;

struct Pairing {
    std::string_view caveat;
    Start start;
    std::vector<Bystander> bystanders;  // Each in a run of its own.
    sim::Duration wait = 0_s;           // With kAfter: until the cluster takes records again.
};
void PrintTo(const Pairing& pairing, std::ostream* out) {
    *out << pairing.caveat;
}

/// The bugs cause anomalies that the caveat explains. Where no planted bug does, or the cluster is
/// too impaired for it, another one is used, most often the one that skips records.
const std::vector<Pairing> kPairings{
    {"access-refused", kAfter, {kStuckGroup}},
    {"acks-zero-reconnects", kAfter, {kSkip}},
    {"address-unreachable", kDuring, {kSkip, kStuckGroup}},
    {"all-replicas-lose-data",
     kAfter,
     {kDirtyRead, kDuplicate, kLoss, kRepeat, kSkip, kStuckGroup}},
    {"all-replicas-lose-data", kDuring, {kTwoOwners}},
    {"assignment-sent-once", kAfter, {kStuckGroup}},
    {"assignment-taken-late", kAfter, {kTwoOwners}},
    {"auto-commit-skips-unvalidated-position", kAfter, {kRepeat, kSkip}},
    {"broker-misses-topic-deletion", kAfter, {kSkip}},
    {"classic-members-miss-rebalance", kAfter, {kStuckGroup}},
    {"clock-jump", kAfter, {kLoss, kSkip, kStuckGroup}},
    {"cluster-replaced", kBefore, {kTwoOwners}},
    {"commit-after-leaving", kAfter, {kRepeat}},
    {"commit-without-leader-epoch", kAfter, {kRepeat}},
    // A run waits so long for a stuck bystander that the commit times out, and the caveat is gone.
    {"commit-retried-for-deleted-topic", kAfter, {kSkip}},
    {"compacted-log-keeps-one-batch", kAfter, {kDuplicate}},
    {"compacted-producer-truncated", kAfter, {kDuplicate}},
    {"cooperative-revocation-skips-commit", kAfter, {kSkip}},
    {"coordinator-loads-uncommitted-state", kAfter, {kDirtyRead, kRepeat, kStuckGroup}},
    {"corrupt-file", kAfter, {kSkip}},
    {"corrupt-record", kAfter, {kDirtyRead, kSkip}},
    {"damaged-client-message",
     kAfter,
     {kDirtyRead, kDuplicate, kLoss, kRepeat, kSkip, kStuckGroup}},
    {"damaged-node-message", kBefore, {kDirtyRead, kSkip}},
    {"deleted-epochs-hide-divergence",
     kAfter,
     {kDirtyRead, kDuplicate, kLoss, kRepeat, kSkip, kStuckGroup, kTwoOwners}},
    {"disk-stays-full", kBefore, {kSkip}},
    {"downgrade-stores-target-assignment", kAfter, {kTwoOwners}},
    {"eligible-replicas-stay-down", kBefore, {kSkip}},
    {"endless-reassignment", kAfter, {kSkip}},
    {"epoch-bump-after-failed-send", kAfter, {kDuplicate}},
    {"expired-batch-leaves-gap", kAfter, {kSkip}},
    {"failed-batch-sequence-reused", kAfter, {kDirtyRead, kLoss, kRepeat}},
    {"failed-log-directory", kAfter, {kSkip}},
    {"failed-send-written-late", kAfter, {kSkip}},
    {"first-batch-overtaken", kAfter, {kDuplicate}},
    {"heartbeat-interval-above-session-timeout", kBefore, {kDirtyRead}},
    {"high-watermark-waits-for-follower", kAfter, {kSkip}},
    {"ignored-sync", kDuring, {kDirtyRead, kStuckGroup, kTwoOwners}},
    {"ignored-sync", kAfter, {kDuplicate, kLoss, kSkip}},
    {"internal-topic-needs-more-brokers", kAfter, {kSkip}},
    {"invented-answer", kAfter, {kDirtyRead, kDuplicate, kLoss, kRepeat, kSkip}},
    {"late-attempt-after-lost-write", kAfter, {kSkip}},
    {"late-broker-registration", kAfter, {kSkip}},
    {"late-end-txn", kAfter, {kDirtyRead, kRepeat}},
    {"late-join-heartbeat", kAfter, {kTwoOwners}},
    {"late-marker-ends-next-transaction", kAfter, {kDirtyRead, kRepeat}},
    {"late-offset-commit", kAfter, {kRepeat}},
    {"late-update-metadata", kAfter, {kSkip}},
    {"late-write-joins-next-transaction", kAfter, {kDirtyRead, kRepeat}},
    {"leadership-returns-in-flight", kAfter, {kSkip}},
    {"log-in-two-directories", kAfter, {kLoss, kSkip}},
    {"log-in-two-directories", kDuring, {kTwoOwners, kRepeat}},
    {"log-start-inside-batch", kAfter, {kSkip}},
    {"log-start-moves-back", kAfter, {kRepeat}},
    {"marker-compacted-before-copy", kAfter, {kDirtyRead, kDuplicate, kLoss, kSkip}},
    {"marker-compacted-before-copy", kDuring, {kStuckGroup}},
    {"marker-skipped-without-leader", kAfter, {kDirtyRead, kSkip}, 4_s},
    {"markers-skipped-at-failover", kAfter, {kSkip}},
    {"metadata-lacks-partitions", kAfter, {kSkip}},
    {"more-than-five-batches", kAfter, {kDuplicate}},
    {"node-cannot-start", kAfter, {kSkip}},
    {"offset-fetch-below-high-watermark", kAfter, {kSkip}},
    {"offset-of-deleted-topic", kAfter, {kRepeat}},
    {"offsets-removed", kAfter, {kRepeat}},
    {"offsets-reset", kAfter, {kRepeat, kSkip}},
    {"open-transaction-start-deleted", kAfter, {kSkip}},
    {"pipeline-records-deleted", kAfter, {kLoss, kDirtyRead}},
    {"poison-record", kAfter, {kSkip, kStuckGroup}},
    {"position-set-by-application", kAfter, {kRepeat}},
    {"processing-exceeds-poll-interval", kAfter, {kStuckGroup}},
    {"processing-exceeds-transaction-timeout", kAfter, {kStuckGroup}},
    {"producer-id-expired", kAfter, {kDuplicate}},
    {"producer-snapshot-keeps-one-batch", kAfter, {kDuplicate}, 12_s},
    {"producer-state-deleted", kAfter, {kDuplicate}},
    {"quorum-stays-down", kBefore, {kSkip}},
    {"reassignment-drops-isr", kAfter, {kLoss, kSkip}},
    {"reassignment-recreates-deleted-log", kAfter, {kSkip}},
    {"rebootstrap-disabled", kBefore, {kSkip}},
    {"rebootstrap-disabled", kAfter, {kStuckGroup}},
    {"rebootstrap-reaches-stale-leader", kAfter, {kDuplicate, kRepeat}},
    {"rebootstrap-waits-for-trigger", kBefore, {kSkip}},
    {"registration-blocked-by-own-session", kAfter, {kSkip}},
    {"removed-replica-keeps-log", kAfter, {kSkip}},
    {"removed-replica-stays-eligible", kAfter, {kLoss, kSkip}},
    {"removed-replica-stays-in-isr", kAfter, {kLoss, kSkip}},
    {"repeated-marker-forgotten-producer", kAfter, {kStuckGroup}},
    {"replaced-coordinator-answers", kAfter, {kSkip}},
    {"replaced-coordinator-verifies-write", kAfter, {kSkip}},
    {"reset-to-latest", kAfter, {kSkip}},
    {"restart-unnoticed", kAfter, {kLoss, kSkip}},
    {"consumer-refused", kAfter, {kStuckGroup}},
    {"session-timeout-out-of-range", kAfter, {kStuckGroup}},
    {"single-controller-loses-metadata", kBefore, {kDirtyRead, kSkip}},
    {"split-batch-overtaken", kAfter, {kSkip}},
    {"stale-isr-expansion", kAfter, {kLoss, kSkip}},
    {"stale-min-isr", kAfter, {kDirtyRead, kDuplicate, kLoss, kRepeat, kSkip, kStuckGroup}},
    {"static-leader-misses-partitions", kAfter, {kStuckGroup}},
    {"static-member-leaves-while-processing", kAfter, {kTwoOwners}},
    {"static-member-skips-second-round", kAfter, {kStuckGroup}},
    {"tombstone-compacted-before-copy", kAfter, {kSkip}},
    {"too-few-replicas", kDuring, {kSkip}},
    {"topic-id-dropped", kAfter, {kSkip}},
    {"topic-recreated", kAfter, {kDuplicate}},
    {"transaction-timeout-above-maximum", kAfter, {kStuckGroup}},
    {"transactional-id-expired", kAfter, {kStuckGroup}},
    {"transactional-id-shared", kAfter, {kStuckGroup}},
    {"truncation-into-compacted-gap", kAfter, {kDirtyRead, kLoss, kSkip}},
    {"unclean-leader-election",
     kAfter,
     {kDirtyRead, kDuplicate, kLoss, kRepeat, kSkip, kStuckGroup, kTwoOwners}},
    {"upgrade-forgets-owned-partitions", kAfter, {kTwoOwners}},
    {"wiped-replica-not-elected", kAfter, {kSkip}},
    {"wiped-voter-votes", kBefore, {kDirtyRead, kSkip}},
    {"zookeeper-data-lost", kBefore, {kSkip}},
};

/// Returns the scenario with the bug, the topic, the clients and the faults of the bystander. Its
/// own settings of the cluster take precedence.
Scenario with(Scenario scenario, const Bystander& bystander, const Pairing& pairing) {
    const sim::Duration begin =
        pairing.start == kAfter ? scenario.phases.faults + pairing.wait : 0_s;
    Scenario added = read_scenario_in(source_path("tests/scenarios/library/bystanders"),
                                      std::string(bystander.file));
    scenario.bug = added.bug;
    scenario.phases.faults = std::max(scenario.phases.faults, begin + added.phases.faults);
    const auto replicas = static_cast<std::int16_t>(std::min(scenario.cluster.brokers, 3));
    for (const char* key :
         {"offsets.topic.replication.factor", "transaction.state.log.replication.factor"}) {
        if (added.cluster.config.contains(key))
            added.cluster.config[key] = std::to_string(replicas);
    }
    scenario.cluster.config.merge(added.cluster.config);

    TopicPlan& topic = added.topics.front();
    topic.replication_factor = replicas;
    // On other brokers, which may stay down, the topic would keep the cluster from recovering.
    if (const TopicPlan& own = scenario.topics.front();
        scenario.phases.heal != HealingScenario() && !own.assignment.empty()) {
        topic.assignment.assign(static_cast<std::size_t>(topic.partitions), own.assignment.front());
        topic.replication_factor = own.replication_factor;
    }
    scenario.topics.push_back(topic);

    ProducerScenario& producer = scenario.producers.emplace_back(added.producers.front());
    producer.name = "bystander";
    producer.starts = pairing.start == kBefore ? std::nullopt : std::optional(begin);
    for (ConsumerScenario& consumer : added.consumers) {
        for (sim::Duration& time : consumer.joins) time += begin;
        scenario.consumers.push_back(consumer);
    }
    for (FaultPlan& each : added.faults) {
        std::get<AtTime>(each.begins).at += begin;
        if (auto* message = std::get_if<fault::Message>(&each.action)) message->to = {"bystander"};
        scenario.faults.push_back(each);
    }
    return scenario;
}

bool concerns_bystander(const Scope& scope) {
    return scope.partition.starts_with("bystander-") || scope.group == "bystander" ||
           scope.transactional_id == "bystander";
}

void expect_reported(const RunResult& result, Property property) {
    const checkers::PropertyVerdict& found = *result.verdict.find(property);
    SCOPED_TRACE(found.name + ": " + found.reason);
    EXPECT_EQ(found.status, checkers::Status::kViolated);
    EXPECT_EQ(found.guaranteed, checkers::Guaranteed::kYes);
    EXPECT_FALSE(found.caveat);
    EXPECT_EQ(result.verdict.result, checkers::Result::kViolated);
}

/// Returns false if the caveat or the bug does not show in this run, or not in the wanted order.
bool check_pair(const Examined& seen, const Caveat& caveat, Anomaly anomaly, Start start) {
    sim::EventId cause = checkers::kEndOfRun;
    for (const auto& [property, violation] : seen.violations) {
        const Occurrence* found = seen.cause_of(violation, &caveat);
        if (found && !concerns_bystander(violation.scope))
            cause = std::min(cause, found->cause.event);
    }
    const bool occurs = std::ranges::count(seen.result.verdict.caveats(), &caveat.info) > 0;
    if (!occurs || cause == checkers::kEndOfRun || !seen.result.errors.empty()) return false;

    bool shows = false;
    for (const auto& [property, violation] : seen.violations) {
        if (violation.anomaly != anomaly || !concerns_bystander(violation.scope)) continue;
        if (start == kBefore && violation.at >= cause) continue;
        shows |= start != kAfter || violation.at >= cause;
        if (const Occurrence* hiding = seen.cause_of(violation)) {
            ADD_FAILURE() << hiding->caveat->id << " hides the bug: " << hiding->cause.text;
            return true;
        }
        expect_reported(seen.result, property);
    }
    return shows;
}

class BugBesideCaveat : public testing::TestWithParam<Pairing> {};

TEST_P(BugBesideCaveat, is_reported) {
    // The bystander changes the timing, and some causes need a certain one.
    constexpr std::uint64_t kMaxSeeds = 10;
    ASSERT_TRUE(caveat_of(GetParam().caveat));
    const Caveat& caveat = *caveat_of(GetParam().caveat);
    const Scenario own = read_library_file(std::string(caveat.info.scenario));
    for (const Bystander& bystander : GetParam().bystanders) {
        const Scenario both = with(own, bystander, GetParam());
        bool shows = false;
        for (std::uint64_t seed = own.seed; seed < own.seed + kMaxSeeds && !shows; ++seed) {
            SCOPED_TRACE(fmt::format("{}, seed {}", bystander.file, seed));
            const Examined seen = examine(plan_of(both, seed));
            ASSERT_FALSE(seen.result.crash) << *seen.result.crash;
            shows = check_pair(seen, caveat, bystander.anomaly, GetParam().start);
        }
        EXPECT_TRUE(shows) << "no run has both the caveat and the bug of " << bystander.file;
    }
}

INSTANTIATE_TEST_SUITE_P(Caveats, BugBesideCaveat, testing::ValuesIn(kPairings),
                         [](const auto& one) {
                             return test_name(one.param.caveat) +
                                    (one.param.start == kBefore   ? "_before"
                                     : one.param.start == kDuring ? "_during"
                                                                  : "_after");
                         });

TEST(Pairings, have_each_caveat) {
    for (const std::string_view id : caveat_ids()) {
        EXPECT_GT(std::ranges::count(kPairings, id, &Pairing::caveat), 0) << id;
    }
}

TEST(Pairings, break_no_guarantee_without_their_bugs) {
    for (const auto& entry :
         std::filesystem::directory_iterator(source_path("tests/scenarios/library/bystanders"))) {
        Scenario scenario = read_scenario_in(source_path("tests/scenarios/library/bystanders"),
                                             entry.path().stem());
        scenario.bug.reset();
        const RunResult result = run(plan_of(scenario, scenario.seed), only_guarantees());
        EXPECT_EQ(result.verdict.result, checkers::Result::kHeld) << scenario.name;
    }
}

// --- Faults that once hid a bug which had shown before them.

Examined examine(Scenario scenario, model::PlantedBug bug) {
    scenario.bug = bug;
    scenario.expect.clear();
    Examined seen = examine(plan_of(scenario, scenario.seed));
    EXPECT_TRUE(seen.result.errors.empty()) << seen.result.errors.front().what;
    return seen;
}

bool has_occurred(const Examined& seen, std::string_view id) {
    return std::ranges::count(seen.occurrences, &caveat_of(id)->info, &Occurrence::caveat) > 0;
}

TEST(LaterFault, a_damaged_response_to_one_consumer_hides_no_bug) {
    Scenario scenario = read_library_file("idempotent_retries");
    scenario.faults.push_back({.action = fault::Message{.api = "Fetch",
                                                        .side = fault::Message::Side::kResponse,
                                                        .to = {"consumer-2"},
                                                        .nth = 1,
                                                        .fate = fault::Message::Fate::kCorrupt},
                               .begins = AtTime{7900_ms}});
    for (const auto& [bug, property] :
         {std::pair(model::PlantedBug::kSkipRecordOnFetch, Property::kAtLeastOnce),
          std::pair(model::PlantedBug::kDuplicateWindowOfOne, Property::kAtMostOnce)}) {
        const Examined seen = examine(scenario, bug);
        EXPECT_TRUE(has_occurred(seen, "damaged-client-message"));
        expect_reported(seen.result, property);
    }
}

TEST(LaterFault, a_loss_in_one_partition_hides_no_aborted_reads) {
    Scenario scenario = read_library_file("read_committed_never_sees_aborted");
    scenario.faults = {
        {.action = fault::Reassign{.partition = "payments-2", .replicas = {3}},
         .begins = AtTime{9_s}},
        {.action = fault::PowerLoss{"broker-3"}, .begins = AtTime{11_s}, .lasts = 500_ms}};
    const Examined seen = examine(scenario, model::PlantedBug::kAbortedListMissesLast);
    EXPECT_TRUE(has_occurred(seen, "all-replicas-lose-data"));
    expect_reported(seen.result, Property::kReadCommitted);
}

}  // namespace
}  // namespace assize::scenarios
