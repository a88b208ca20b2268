// The library of scenarios: each keeps its guarantees, or violates those that it expects to break.
//
// A quick test runs each scenario with its own seed, and a long check adds a few more.
// $ASSIZE_SEEDS sets their number, and $ASSIZE_SEED selects a single seed. Scenarios without
// expected violations must pass for 1000 seeds, and the others must show their violation for 9
// of 10.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/source_path.h"

namespace assize::scenarios {
namespace {

constexpr std::uint64_t kSeeds = 3;
constexpr std::size_t kMaxFailures = 5;  // More failures give no new information.
const std::string kFolder = source_path("scenarios/library");

/// Expects a violation that does not happen: each run must fail.
constexpr std::string_view kCanary = "canary";

/// The README's example, which loses records and does not expect that.
constexpr std::string_view kExample = "acks_one_loses";

/// Needs 33 000 transactions: by default it runs only with its own seed.
constexpr std::string_view kLongest = "epoch_exhaustion";

std::vector<std::string> library() {
    std::vector<std::string> names;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(kFolder)) {
        // See random_test.cpp, caveats_test.py, operations_test.py, kafka_features_test.py and
        // documentation_test.py.
        const auto subject = entry.path().parent_path().filename();
        if (subject == "random" || subject == "caveats" || subject == "open" ||
            subject == "operations" || subject == "on_kafka" || subject == "gallery")
            continue;
        if (entry.path().extension() == ".toml") names.push_back(entry.path().stem());
    }
    std::ranges::sort(names);
    return names;
}

std::optional<std::uint64_t> environment(const char* name) {
    const char* value = std::getenv(name);
    return value ? std::optional(std::stoull(value)) : std::nullopt;
}

std::vector<std::uint64_t> seeds_to_try(const Scenario& scenario) {
    if (const auto only = environment("ASSIZE_SEED")) return {*only};
    std::vector<std::uint64_t> seeds{scenario.seed};
    const std::uint64_t by_default = scenario.name == kLongest ? 1 : kSeeds;
    const std::uint64_t count = environment("ASSIZE_SEEDS").value_or(by_default);
    for (std::uint64_t seed = 1; seeds.size() < count; ++seed) {
        if (seed != scenario.seed) seeds.push_back(seed);
    }
    return seeds;
}

/// Returns the unexpected results of a run; empty if there are none.
std::string wrong_with(const RunResult& result, checkers::Result expected) {
    if (result.crash) return *result.crash;
    if (!result.errors.empty()) return result.errors.front().what;
    if (result.stats.records_acked == 0) return "nothing was acknowledged";
    if (result.verdict.result == expected) return "";
    const checkers::PropertyVerdict* leading = result.verdict.leading();
    if (!leading) return fmt::format("it is {}", to_string(result.verdict.result));
    return fmt::format("{} is {}: {}; expected {}; observed {}", leading->name,
                       to_string(leading->status), leading->summary, leading->expected,
                       leading->observed);
}

void expect_results(const Scenario& scenario, const std::vector<std::uint64_t>& seeds) {
    const bool fails = scenario.name == kCanary || scenario.name == kExample;
    const auto expected = fails ? checkers::Result::kViolated : checkers::Result::kHeld;
    const bool expects_nothing = scenario.expect.empty() && scenario.expected_caveats.empty();
    std::vector<std::string> failures;
    for (const std::uint64_t seed : seeds) {
        const std::string wrong = wrong_with(run(plan_of(scenario, seed)), expected);
        if (wrong.empty()) continue;
        const std::string failure =
            fmt::format("{}\nreproduce: assize run {} --seed {}", wrong, scenario.name, seed);
        EXPECT_NE(seed, scenario.seed) << "the scenario's own seed must show it: " << failure;
        failures.push_back(failure);
        if (failures.size() >= kMaxFailures && expects_nothing) break;
    }
    // A violation can depend on chance; a guarantee must always hold.
    const std::size_t forgiven = expects_nothing ? 0 : seeds.size() / 10;
    const std::size_t count = failures.size();
    if (count > kMaxFailures) failures.resize(kMaxFailures);
    EXPECT_LE(count, forgiven) << fmt::format("{} of {} seeds:\n{}", count, seeds.size(),
                                              fmt::join(failures, "\n"));
}

class Library : public testing::TestWithParam<std::string> {
protected:
    const Scenario scenario_ = read_library_file(GetParam());
};

TEST_P(Library, keeps_what_it_guarantees_and_breaks_what_it_expects) {
    expect_results(scenario_, {scenario_.seed});
}

TEST_P(Library, has_the_expected_results_with_more_seeds) {
    expect_results(scenario_, seeds_to_try(scenario_));
}

INSTANTIATE_TEST_SUITE_P(Scenarios, Library, testing::ValuesIn(library()),
                         [](const auto& test) { return test.param; });

constexpr std::string_view kKnownScenarios[]{
    "abort_storm",
    "acks_one_loses",
    "acks_zero_loses",
    "acl_revoked_in_transaction",
    "application_resends",
    "at_least_once",
    "at_most_once",
    "auto_commit_behind",
    "auto_commit_repeats",
    "auto_commit_skips",
    "bridge_partition",
    "broker_starts_before_its_acls",
    "canary",
    "certificate_expires",
    "clock_jump",
    "compaction_keeps_last_value",
    "compaction_keeps_markers",
    "controller_crash",
    "controller_majority_lost",
    "cooperative_rolling_upgrade",
    "coordinator_crash",
    "coordinator_crash_mid_commit",
    "coordinator_loses_decision",
    "coordinator_moves_offset_goes_back",
    "coordinator_moves_offset_stays_back",
    "coordinator_moves_twice",
    "disk_full",
    "elr_saves",
    "epoch_exhaustion",
    "exactly_once_chain",
    "exactly_once_pipeline",
    "exactly_once_under_fire",
    "follower_crash",
    "follower_fetching_across_sites",
    "fsync_fails",
    "hanging_transaction_v0",
    "hanging_transaction_verified",
    "idempotent_in_flight_five",
    "idempotent_retries",
    "in_flight_reorders",
    "kip848_reconciliation",
    "last_replica_standing",
    "late_commit",
    "late_end_txn_v1",
    "late_end_txn_v2",
    "late_marker",
    "leader_crash",
    "leader_cut_from_followers",
    "log_truncated_under_consumer",
    "marker_partition_leader_crash",
    "min_isr_guards",
    "min_isr_lowered_too_late",
    "more_members_than_partitions",
    "noisy_neighbour",
    "offset_expiry",
    "offsets_topic_one_replica",
    "offsets_topic_power_loss",
    "one_way_cut",
    "password_rotated",
    "pipeline_without_group_metadata",
    "pipeline_without_offsets_in_transaction",
    "power_loss_all",
    "power_loss_one",
    "producer_state_lost",
    "quiet",
    "quota_throttles",
    "read_committed_never_sees_aborted",
    "read_uncommitted_sees_aborted",
    "reassignment_under_fire",
    "rebalance_storm",
    "retention_overtakes_consumer",
    "retries_duplicate",
    "rolling_restart",
    "slow_disk",
    "stale_acls_behind_a_cut",
    "stale_min_isr",
    "static_member_restart",
    "three_sites",
    "torn_write",
    "transaction_timeout",
    "two_sites",
    "unclean_election_loses",
    "zk_controller_crash",
    "zk_data_lost",
    "zk_leader_crash",
    "zk_offsets",
    "zk_quorum_lost",
    "zk_reassignment",
    "zk_rolling_restart",
    "zk_session_expires",
    "zk_topic_id_dropped",
    "zk_zombie_controller",
    "zombie_consumer",
    "zombie_leader",
    "zombie_producer_fenced",
};

TEST(LibraryFolder, has_the_scenarios_that_it_is_known_for) {
    const std::vector<std::string> there = library();
    for (const std::string_view name : kKnownScenarios) {
        EXPECT_TRUE(std::ranges::binary_search(there, name)) << name;
    }
}

}  // namespace
}  // namespace assize::scenarios
