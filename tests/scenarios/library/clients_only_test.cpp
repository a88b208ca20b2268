// The guarantees of clients are decided from the events of clients and from the final read: without
// the events of brokers and controllers, the scenarios of the library violate the same ones.

#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "checkers/check.h"
#include "checkers/core/property_table.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "tests/scenarios/library/library_file.h"

namespace assize::scenarios {
namespace {

/// Returns the names of the violated guarantees of clients, and adds their summaries to `log`.
std::set<std::string> violated_in(const checkers::Verdict& verdict, std::string& log) {
    std::set<std::string> names;
    for (const checkers::PropertyRow& row : checkers::all_properties()) {
        const checkers::PropertyVerdict* found = verdict.find(row.property);
        if (checkers::needs_nodes(row.property) || !found || !found->has_violation()) continue;
        names.emplace(row.name);
        log += found->name + ": " + found->summary + "; " + found->observed + "\n";
    }
    return names;
}

struct Comparison {
    std::set<std::string> without_nodes;
    std::set<std::string> with_nodes;
    std::string log;
};

Comparison compare(const Scenario& scenario) {
    const Plan plan = plan_of(scenario, scenario.seed);
    Comparison found;
    found.with_nodes = violated_in(run(plan).verdict, found.log);
    found.log += "without nodes:\n";
    found.without_nodes = violated_in(run(plan, {.sees_nodes = false}).verdict, found.log);
    return found;
}

/// The lessons with violations, and others near them. See docs/internals/invariants.md for those
/// that only nodes show.
constexpr const char* kCompared[]{
    "acks_one_loses",
    "acks_zero_loses",
    "acl_revoked_in_transaction",
    "application_resends",
    "assignment_taken_late",
    "at_least_once",
    "at_most_once",
    "auto_commit_behind",
    "auto_commit_repeats",
    "auto_commit_skips",
    "compaction_keeps_last_value",
    "compaction_keeps_markers",
    "cooperative_rolling_upgrade",
    "coordinator_crash",
    "coordinator_loses_decision",
    "coordinator_moves_offset_goes_back",
    "downgrade_stores_target_assignment",
    "exactly_once_pipeline",
    "exactly_once_under_fire",
    "hanging_transaction_v0",
    "idempotent_in_flight_five",
    "idempotent_retries",
    "in_flight_reorders",
    "kip848_reconciliation",
    "last_replica_standing",
    "late_commit",
    "late_end_txn_v1",
    "late_end_txn_v2",
    "late_join_heartbeat",
    "late_marker",
    "log_truncated_under_consumer",
    "markers_skipped_at_failover",
    "min_isr_lowered_too_late",
    "more_members_than_partitions",
    "offset_expiry",
    "offsets_topic_one_replica",
    "offsets_topic_power_loss",
    "old_timestamps",
    "open_transaction_start_deleted",
    "pipeline_without_group_metadata",
    "pipeline_without_offsets_in_transaction",
    "power_loss_all",
    "producer_state_lost",
    "read_committed_never_sees_aborted",
    "read_uncommitted_sees_aborted",
    "retention_overtakes_consumer",
    "retries_duplicate",
    "stale_min_isr",
    "sticky_old_claims",
    "transaction_timeout",
    "unclean_election_loses",
    "unreplicated_commit",
    "zombie_consumer",
    "zombie_producer_fenced",
};

class WithoutNodes : public testing::TestWithParam<const char*> {};

TEST_P(WithoutNodes, violates_the_same_guarantees_of_clients) {
    const Comparison found = compare(read_library_file(GetParam()));
    EXPECT_EQ(found.without_nodes, found.with_nodes) << found.log;
}

INSTANTIATE_TEST_SUITE_P(Scenarios, WithoutNodes, testing::ValuesIn(kCompared),
                         [](const auto& test) { return std::string(test.param); });

/// The final read gets the aborted records, too: clients cannot tell them from committed ones.
TEST(ClientsAlone, take_aborted_records_in_the_final_read_for_a_broken_transaction) {
    const std::vector<std::string> settings{"variant=aborted_list_misses_last"};
    const Comparison found =
        compare(read_library_file("read_committed_never_sees_aborted", settings));
    EXPECT_TRUE(found.with_nodes.contains("isolation.read-committed")) << found.log;
    EXPECT_TRUE(found.without_nodes.contains("atomicity.transaction")) << found.log;
}

TEST(ClientsAlone, take_a_marker_that_the_leader_lacks_for_a_transaction_that_never_ends) {
    const Comparison found = compare(read_library_file("marker_compacted_before_copy"));
    using Names = std::set<std::string>;
    EXPECT_EQ(found.with_nodes, Names{"liveness.consumers-catch-up"}) << found.log;
    EXPECT_EQ(found.without_nodes, Names{"liveness.transactions-close"}) << found.log;
}

/// The producer crashes during a commit, one side of which is lost. Compaction later removes the
/// records of that transaction.
Comparison compare_unknown_commit(const std::string& side, const std::string& keys) {
    const std::vector<std::string> settings{
        R"(cluster.config={"log.cleaner.backoff.ms"=1000})",
        R"(topic=[{name="t",config={"cleanup.policy"="compact","segment.ms"=1000,)"
        R"("min.cleanable.dirty.ratio"=0.01}}])",
        R"(producer=[{topic="t",rate=5,transactional_id="p",records_per_transaction=2}])",
        "producer.0.keys=" + keys,
        R"(consumer=[{topics=["t"],config={"isolation.level"="read_committed"}}])",
        R"(phases={faults="30s"})",
        R"(fault=[{at="1s",message={api="EndTxn",fate="drop"},for="3s"},)"
        R"({at="3s",crash="producer-1",for="2s"}])",
        "fault.0.message.side=" + side};
    return compare(read_library_file("leader_crash", settings));
}

TEST(ClientsAlone, do_not_take_a_replaced_record_of_an_unknown_commit_for_aborted) {
    const Comparison found = compare_unknown_commit("response", "3");
    EXPECT_TRUE(found.without_nodes.empty()) << found.log;
}

TEST(ClientsAlone, do_not_take_an_aborted_record_of_an_unknown_commit_for_lost) {
    const Comparison found = compare_unknown_commit("request", "1000");
    EXPECT_TRUE(found.without_nodes.empty()) << found.log;
}

}  // namespace
}  // namespace assize::scenarios
