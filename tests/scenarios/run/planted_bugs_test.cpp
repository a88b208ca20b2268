// A model that is wrong on purpose is caught by the property that is about what it does wrong, and
// the same plans without the fault keep every promise. Real bugs have kept plans instead
// (docs/findings/museum.md), and are here only if a scenario of the library shows them.
//
// With $ASSIZE_SEEDS=30 it tries so many seeds, and prints those that catch each planted bug.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <optional>
#include <ostream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/property_table.h"
#include "model/planted_bug_list.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/scenarios/run/only_guarantees.h"
#include "tests/scenarios/run/plans.h"
#include "tests/source_path.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;
using checkers::Property;
using checkers::Status;
using model::PlantedBug;

constexpr std::uint64_t kSeedsForEachBug = 100;
constexpr std::uint64_t kSeedsOfTheSound = 10;
constexpr std::uint64_t kSeedsOfTheLibrary = 1;  // library_test runs more of them.

// The moment of the first fault, a little later with each seed.
sim::Duration first_moment(const Plan& plan) {
    return 1_s + 37_ms * static_cast<std::int64_t>(plan.seed % 20);
}

void nothing_happens(Plan&) {}

void leader_crashes(Plan& plan) {
    plan.faults = {fault_at(first_moment(plan), fault::Crash{"leader(orders-0)"}, 3_s)};
}

// The leader goes on alone for a while, and dies: what it alone has is gone with it.
void leader_is_cut_off_and_crashes(Plan& plan) {
    const sim::Duration at = first_moment(plan);
    plan.faults = {
        fault_at(at, fault::Cut{.from = {"leader(orders-0)"}, .to = {"followers(orders-0)"}}, 4_s),
        fault_at(at + 500_ms, fault::Crash{"leader(orders-0)"}, 3_s)};
}

// One follower falls behind and leaves the ISR; then all who are in it die, and it alone is up.
void only_who_is_behind_stays(Plan& plan) {
    const sim::Duration at = first_moment(plan) / 2;
    plan.phases.faults = 10_s;
    plan.faults = {fault_at(at, fault::Cut{.from = {"follower(orders-0, 1)"}, .to = {"brokers"}}),
                   fault_at(at + 3500_ms, fault::Crash{"isr(orders-0)"}, 4_s)};
}

// A follower falls behind, leaves the ISR, and catches up again.
void follower_catches_up(Plan& plan) {
    plan.phases.faults = 8_s;
    plan.faults = {fault_at(first_moment(plan),
                            fault::Cut{.from = {"follower(orders-0, 1)"}, .to = {"brokers"}}, 4_s)};
}

// One of the leader's two log directories fails, until its broker is restarted.
void directory_fails(Plan& plan) {
    plan.phases.faults = 8_s;
    plan.topics.front().assignment = {{1, 2, 3}, {2, 3, 1}};
    plan.cluster.settings["log.dirs"] = "/data-a,/data-b";
    plan.cluster.settings["metadata.log.dir"] = "/metadata";
    const sim::Duration at = first_moment(plan);
    const sim::DiskFault fault{.path = "*orders-0*.log", .operation = sim::DiskOperation::kWrite};
    plan.faults = {fault_at(at, fault::Disk{"broker-1", fault}, 1_s),
                   fault_at(at + 4_s, fault::Crash{"broker-1"}, 1_s)};
}

// Compacts topics with many values of a few keys, time and again.
void topics_are_compacted(Plan& plan) {
    plan.cluster.settings["log.cleaner.backoff.ms"] = "200";
    for (TopicPlan& topic : plan.topics) {
        topic.config["cleanup.policy"] = "compact";
        topic.config["segment.ms"] = "300";
        topic.config["min.cleanable.dirty.ratio"] = "0.01";
    }
}

// Retention looks at the logs every second. Nothing is due: the limit is a week.
void retention_runs_often(Plan& plan) {
    plan.cluster.settings["log.retention.check.interval.ms"] = "1000";
}

// A follower lags for much longer than replica.lag.time.max.ms, and is not fenced.
void follower_lags(Plan& plan) {
    follower_catches_up(plan);
    plan.faults.front().lasts = 5_s;
}

void replace(Plan& plan, Plan other) {
    other.cluster.bug = plan.cluster.bug;
    plan = std::move(other);
}

// The second record of a transaction expires before it is sent: its partition has no leader.
void send_of_transaction_fails(Plan& plan) {
    replace(plan, plan_with_transactions(plan.seed));
    plan.phases.faults = 6_s;
    plan.topics = {{.name = "orders", .partitions = 2, .replication_factor = 1}};
    plan.topics.front().assignment = {{1}, {2}};
    plan.producers.pop_back();
    ProducerPlan& producer = plan.producers.front();
    producer.config["delivery.timeout.ms"] = "2100";
    producer.transactions->records = 2;
    producer.sends = {{.at = 500_ms, .topic = "orders", .partition = 0},
                      {.at = 3500_ms, .topic = "orders", .partition = 1}};
    plan.faults = {fault_at(first_moment(plan), fault::Crash{"broker-2"}, 4_s)};
}

// While a request waits for one partition, the other one loses its only follower: its batch is
// committed, and refused with NOT_ENOUGH_REPLICAS_AFTER_APPEND.
void isr_shrinks_after_append(Plan& plan) {
    plan.topics.front().replication_factor = 2;
    plan.topics.front().assignment = {{1, 2}, {1, 3}};
    for (ProducerPlan& producer : plan.producers) producer.config["linger.ms"] = "200";
    const sim::Duration at = first_moment(plan);
    plan.faults = {fault_at(at, fault::Pause{"broker-2"}, 1_s),
                   fault_at(at + 500_ms, fault::ShutDown{"broker-3"}, 1_s)};
}

// A second member joins a group between two automatic commits.
void member_joins_late(Plan& plan) {
    replace(plan, plan_with_group(Commits::kAuto, plan.seed));
    plan.consumers.back().membership->joins = first_moment(plan);
}

struct Case {
    PlantedBug bug;
    Property property;
    void (*befall)(Plan& plan);
    std::string_view scenario = {};  // A file of the library; empty: small_plan().
};
void PrintTo(const Case& one, std::ostream* out) {
    *out << to_string(one.bug);
}

Plan plan_for(const Case& one, std::uint64_t seed, std::optional<PlantedBug> bug) {
    Plan plan = one.scenario.empty() ? small_plan(seed)
                                     : plan_of(read_library_file(std::string(one.scenario)), seed);
    plan.cluster.bug = bug;
    one.befall(plan);
    return plan;
}

/// The properties that are promised, and violated.
std::string broken_guarantees(const checkers::Verdict& verdict) {
    std::string names;
    for (const auto& each : verdict.properties) {
        const bool guaranteed = each.guaranteed == checkers::Guaranteed::kYes;
        if (guaranteed && each.status == Status::kViolated) {
            names += " " + each.name + " (" + each.summary + ")";
        }
    }
    return names;
}

bool breaks(const checkers::Verdict& verdict, Property property) {
    const auto* found = verdict.find(property);
    return found && found->status == Status::kViolated &&
           found->guaranteed == checkers::Guaranteed::kYes;
}

class PlantedBugsTest : public testing::TestWithParam<Case> {};

TEST_P(PlantedBugsTest, is_caught_within_a_hundred_seeds) {
    const char* all = std::getenv("ASSIZE_SEEDS");
    const std::uint64_t seeds = all ? std::stoull(all) : kSeedsForEachBug;
    std::vector<std::uint64_t> caught;
    std::string broken;
    for (std::uint64_t seed = 1; seed <= seeds && (all || caught.empty()); ++seed) {
        const RunResult result = run(plan_for(GetParam(), seed, GetParam().bug));
        broken = broken_guarantees(result.verdict);
        if (breaks(result.verdict, GetParam().property)) caught.push_back(seed);
    }
    if (!caught.empty()) RecordProperty("seeds", static_cast<int>(caught.front()));
    EXPECT_FALSE(caught.empty()) << to_string(GetParam().property)
                                 << " is never broken; the last seed breaks" << broken;
    if (all) fmt::print("caught by {} of {} seeds: {}\n", caught.size(), seeds, caught);
}

TEST_P(PlantedBugsTest, the_same_plans_keep_their_guarantees_without_the_planted_bug) {
    const auto seeds = GetParam().scenario.empty() ? kSeedsOfTheSound : kSeedsOfTheLibrary;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        const RunResult result = run(plan_for(GetParam(), seed, std::nullopt), only_guarantees());
        EXPECT_EQ(broken_guarantees(result.verdict), "") << "seed " << seed;
        EXPECT_EQ(result.verdict.result, checkers::Result::kHeld) << "seed " << seed;
        ASSERT_TRUE(result.errors.empty()) << "seed " << seed << ": " << result.errors[0].what;
    }
}

TEST_P(PlantedBugsTest, is_in_the_table_of_the_documentation_if_it_is_invented) {
    const PlantedBug bug = GetParam().bug;
    const std::string row = fmt::format("| `{}` | {} | `{}` |\n", to_string(bug), describe(bug),
                                        to_string(GetParam().property));
    std::ifstream file(source_path("docs/internals/planted-bugs.md"));
    const std::string table(std::istreambuf_iterator<char>(file), {});
    EXPECT_EQ(table.find(row) != std::string::npos, source_of(bug).empty()) << row;
}

// A scenario that describes a fix must fail without it, also with its own seed. See
// tests/mutants/README.md for the fixes that no planted bug removes.
TEST(ScenarioOfAFix, fails_with_the_planted_bug_that_removes_the_fix) {
    const std::pair<const char*, PlantedBug> cases[]{
        {"one_way_cut", PlantedBug::kLaggingFollowerStays},
        {"zk_leader_crash", PlantedBug::kAckNewleaderBeforeSync},
        {"zk_session_expires", PlantedBug::kStaleZkVersion},
        {"zk_zombie_controller", PlantedBug::kNoControllerEpochFencing},
        {"zombie_consumer", PlantedBug::kCommitFromOldGeneration},
        {"zombie_leader", PlantedBug::kAcknowledgeBeforeIsr},
    };
    for (const auto& [name, bug] : cases) {
        const Scenario scenario = read_library_file(name);
        Plan plan = plan_of(scenario, scenario.seed);
        plan.cluster.bug = bug;
        const RunResult result = run(plan, {.stop_at_violation = true});
        EXPECT_NE(broken_guarantees(result.verdict), "") << name;
    }
}

INSTANTIATE_TEST_SUITE_P(
    All, PlantedBugsTest,
    testing::Values(
        Case{PlantedBug::kAcknowledgeBeforeIsr, Property::kAckedSurvives,
             leader_is_cut_off_and_crashes},
        Case{PlantedBug::kHighWatermarkRunsAhead, Property::kHighWatermark, nothing_happens},
        Case{PlantedBug::kSkipRecordOnFetch, Property::kAtLeastOnce, nothing_happens},
        Case{PlantedBug::kElectOutsideIsr, Property::kLeaderCompleteness, only_who_is_behind_stays},
        Case{PlantedBug::kCommitMetadataWithMinority, Property::kMetadataDurable, nothing_happens},
        Case{PlantedBug::kCompactAwayLastValue, Property::kAckedSurvives, topics_are_compacted},
        Case{PlantedBug::kRetentionBeforeDue, Property::kAckedSurvives, retention_runs_often},
        Case{PlantedBug::kRecoveryDropsHalf, Property::kLogIntegrity, leader_crashes},
        Case{PlantedBug::kCommitFromOldGeneration, Property::kCommitMonotonic, nothing_happens,
             "late_commit"},
        Case{PlantedBug::kOffsetsBeforeReplicated, Property::kOffsetsSurvive, nothing_happens,
             "unreplicated_commit"},
        Case{PlantedBug::kExpiredMemberKeepsPartitions, Property::kGroupStabilises, nothing_happens,
             "at_least_once"},
        Case{PlantedBug::kOwnedPartitionsWithoutGeneration, Property::kSingleOwner, nothing_happens,
             "sticky_old_claims"},
        Case{PlantedBug::kAutoCommitAhead, Property::kAtLeastOnce, nothing_happens,
             "auto_commit_behind"},
        Case{PlantedBug::kNoEpochCheckOnAppend, Property::kProducerSequence, nothing_happens,
             "zombie_producer_fenced"},
        Case{PlantedBug::kDuplicateWindowOfOne, Property::kAtMostOnce, nothing_happens,
             "idempotent_retries"},
        Case{PlantedBug::kMarkerAppliedTwice, Property::kTransactionProtocol, nothing_happens,
             "late_marker"},
        Case{PlantedBug::kLastStableOffsetTooHigh, Property::kReadCommitted, nothing_happens,
             "read_committed_never_sees_aborted"},
        Case{PlantedBug::kAbortedListMissesLast, Property::kReadCommitted, nothing_happens,
             "read_committed_never_sees_aborted"},
        Case{PlantedBug::kProducerStateNotReloaded, Property::kProducerSequence, nothing_happens,
             "power_loss_one"},
        Case{PlantedBug::kOffsetsOutsideTransaction, Property::kTransactionProtocol,
             nothing_happens, "exactly_once_pipeline"},
        Case{PlantedBug::kMarkersBeforeDecision, Property::kTransactionProtocol, nothing_happens,
             "coordinator_crash_mid_commit"},
        Case{PlantedBug::kLaggingFollowerJoinsIsr, Property::kInSyncReplicas, follower_catches_up},
        Case{PlantedBug::kServesFailedDirectory, Property::kInSyncReplicas, directory_fails},
        Case{PlantedBug::kNoEligibleLeaderReplicas, Property::kAckedSurvives, nothing_happens,
             "elr_saves"},
        Case{PlantedBug::kProduceNotVerified, Property::kTransactionsClose, nothing_happens,
             "hanging_transaction_verified"},
        Case{PlantedBug::kEndTxnNotFenced, Property::kAtomicity, nothing_happens,
             "late_end_txn_v2"},
        Case{PlantedBug::kFailedSendIgnored, Property::kAtomicity, send_of_transaction_fails},
        Case{PlantedBug::kElrForgetsMembers, Property::kInSyncReplicas, nothing_happens,
             "elr_saves"},
        Case{PlantedBug::kEpochBumpAfterAppend, Property::kAtMostOnce, isr_shrinks_after_append},
        Case{PlantedBug::kNoCommitBeforeRevocation, Property::kOrderlyHandover, member_joins_late},
        Case{PlantedBug::kLaggingFollowerStays, Property::kTimeoutsEnforced, follower_lags},
        Case{PlantedBug::kSilentBrokerNotFenced, Property::kTimeoutsEnforced, leader_crashes},
        Case{PlantedBug::kSessionExpiresLate, Property::kTimeoutsEnforced, nothing_happens,
             "exactly_once_pipeline"},
        Case{PlantedBug::kTransactionNeverTimesOut, Property::kTimeoutsEnforced, nothing_happens,
             "transaction_timeout"},
        Case{PlantedBug::kSequencesIgnored, Property::kAtMostOnce, nothing_happens,
             "idempotent_retries"},
        Case{PlantedBug::kCommitMarkerAborts, Property::kAtomicity, nothing_happens,
             "read_committed_never_sees_aborted"},
        Case{PlantedBug::kFetchedOffsetTooHigh, Property::kAtLeastOnce, nothing_happens,
             "at_least_once"},
        Case{PlantedBug::kRemovedQuotaStays, Property::kQuotaRespected, nothing_happens,
             "quota_throttles"},
        Case{PlantedBug::kAuthorizerNotLoaded, Property::kAuthorized, nothing_happens,
             "broker_starts_before_its_acls"}),
    [](const auto& one) { return std::string(to_string(one.param.bug)); });

}  // namespace
}  // namespace assize::scenarios
