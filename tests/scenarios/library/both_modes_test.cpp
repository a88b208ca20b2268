// No guarantee passes unchecked with ZooKeeper because an event of KRaft is missing.

#include <gtest/gtest.h>

#include <map>
#include <ostream>
#include <string>
#include <vector>

#include "checkers/core/property_table.h"
#include "checkers/verdict.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "tests/scenarios/library/library_file.h"

namespace assize::scenarios {
namespace {

using checkers::Property;
using checkers::PropertyVerdict;
using checkers::Status;

checkers::Verdict verdict_in_mode(const std::string& name, std::vector<std::string> settings) {
    const Scenario scenario = read_library_file(name, settings);
    return run(plan_of(scenario, scenario.seed)).verdict;
}

const std::string kWithZooKeeper = "cluster.zookeepers=3";

TEST(BothModes, each_property_is_put_to_the_test_with_zookeeper_and_with_kraft) {
    std::map<std::string, bool> held_with_kraft, held_with_zookeeper;
    for (const char* name : {"leader_crash", "at_least_once", "exactly_once_pipeline",
                             "static_member_restart", "rolling_restart"}) {
        for (const PropertyVerdict& each : verdict_in_mode(name, {}).properties)
            held_with_kraft[each.name] |= each.status == Status::kHeld;
        for (const PropertyVerdict& each : verdict_in_mode(name, {kWithZooKeeper}).properties)
            held_with_zookeeper[each.name] |= each.status == Status::kHeld;
    }
    for (const char* name : {"access_refused", "quota_throttles"}) {
        for (const PropertyVerdict& each : verdict_in_mode(name, {}).properties)
            held_with_kraft[each.name] |= each.status == Status::kHeld;
    }
    const checkers::Verdict secure =
        verdict_in_mode("leader_crash", {kWithZooKeeper, "security.protocol=sasl_ssl"});
    held_with_zookeeper["security.authenticated"] =
        secure.find(Property::kAuthenticated)->status == Status::kHeld;
    for (const checkers::PropertyRow& row : checkers::all_properties()) {
        if (row.category == checkers::PropertyCategory::kApp) continue;  // Needs real clients.
        if (row.category == checkers::PropertyCategory::kShare) continue;
        EXPECT_TRUE(held_with_kraft[std::string(row.name)]) << row.name;
        // With ZooKeeper, an authorizer, SCRAM and quotas are refused.
        if (row.property == Property::kAuthorized || row.property == Property::kAclsSurvive ||
            row.property == Property::kQuotaRespected)
            continue;
        EXPECT_TRUE(held_with_zookeeper[std::string(row.name)]) << row.name;
    }
}

TEST(BothModes, the_metadata_of_each_mode_is_checked_and_that_of_the_other_is_not_counted) {
    for (const bool has_zookeeper : {false, true}) {
        const checkers::Verdict verdict =
            verdict_in_mode("leader_crash", std::vector(has_zookeeper ? 1 : 0, kWithZooKeeper));
        for (const Property property : {Property::kBrokerLifecycle, Property::kMetadataDurable,
                                        Property::kOneLeaderPerEpoch, Property::kQuorumProtocol,
                                        Property::kInSyncReplicas, Property::kLeaderCompleteness}) {
            for (const auto& [what, count] : verdict.find(property)->exposure)
                EXPECT_GT(count, 0) << what << (has_zookeeper ? " with ZooKeeper" : "");
        }
        EXPECT_GT(verdict.find(Property::kTimeoutsEnforced)->exposure.at("silent_brokers"), 0);
    }
}

struct BugInBothModes {
    std::string bug;
    std::string scenario;
    Property property;
};
void PrintTo(const BugInBothModes& one, std::ostream* out) {
    *out << one.bug;
}

class PlantedBugInBothModes : public testing::TestWithParam<BugInBothModes> {};

TEST_P(PlantedBugInBothModes, breaks_the_same_guarantee) {
    for (const bool has_zookeeper : {false, true}) {
        std::vector<std::string> settings{"variant=" + GetParam().bug};
        if (has_zookeeper) settings.push_back(kWithZooKeeper);
        const checkers::Verdict verdict = verdict_in_mode(GetParam().scenario, settings);
        const PropertyVerdict& found = *verdict.find(GetParam().property);
        EXPECT_TRUE(found.status == Status::kViolated &&
                    found.guaranteed == checkers::Guaranteed::kYes && !found.caveat)
            << (has_zookeeper ? "with ZooKeeper" : "with KRaft");
    }
}

INSTANTIATE_TEST_SUITE_P(
    All, PlantedBugInBothModes,
    testing::ValuesIn(std::vector<BugInBothModes>{
        {"acknowledge_before_isr", "zombie_leader", Property::kAckedSurvives},
        {"high_watermark_runs_ahead", "quiet", Property::kHighWatermark},
        {"recovery_drops_half", "leader_crash", Property::kLogIntegrity},
        {"lagging_follower_joins_isr", "one_way_cut", Property::kInSyncReplicas},
        {"lagging_follower_stays", "leader_cut_from_followers", Property::kTimeoutsEnforced},
        {"commit_from_old_generation", "late_commit", Property::kCommitMonotonic},
        {"offsets_before_replicated", "unreplicated_commit", Property::kOffsetsSurvive},
        {"markers_before_decision", "coordinator_crash_mid_commit", Property::kTransactionProtocol},
        {"transaction_never_times_out", "transaction_timeout", Property::kTimeoutsEnforced}}),
    [](const auto& one) { return one.param.bug; });

}  // namespace
}  // namespace assize::scenarios
