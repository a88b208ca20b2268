#include "scenarios/run/run.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/scenarios/run/plans.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

TEST(Run, gives_each_record_of_the_plan_to_its_producer_and_each_is_acknowledged) {
    const Plan plan = small_plan();
    const Recorded run = record(plan);

    EXPECT_TRUE(run.result.errors.empty());
    EXPECT_FALSE(run.result.crash);
    const std::size_t sends = plan.producers[0].sends.size() + plan.producers[1].sends.size();
    EXPECT_EQ(run.count("send_invoked"), sends);
    EXPECT_EQ(run.count("send_ended"), sends);
    EXPECT_EQ(run.result.stats.records_acked, static_cast<std::int64_t>(sends));
}

TEST(Run, delivers_to_the_consumer_and_to_the_final_reader_all_that_was_acknowledged) {
    const Recorded run = record(small_plan());

    EXPECT_EQ(run.result.stats.records_delivered, run.result.stats.records_acked);
    EXPECT_EQ(run.count("record_delivered"),
              2 * static_cast<std::size_t>(run.result.stats.records_acked));
    EXPECT_EQ(run.count("final_read_ended"), 2u);
}

TEST(Run, the_final_read_of_many_partitions_asks_each_leader_once_for_begins_and_once_for_ends) {
    Plan plan = small_plan();
    plan.topics.push_back({.name = "idle", .partitions = 300});
    const Recorded run = record(plan);

    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
    EXPECT_EQ(run.count("final_read_ended"), 302u);
    EXPECT_EQ(run.all_by("record_delivered", "reader-1").size(),
              static_cast<std::size_t>(run.result.stats.records_acked));
    const auto lists_offsets = [&](std::size_t i) {
        return run.log.text(i, "api") == "ListOffsets";
    };
    EXPECT_EQ(std::ranges::count_if(run.all_by("message_sent", "reader-1"), lists_offsets), 2 * 3);
}

TEST(Run, holds_what_it_guarantees_when_nothing_goes_wrong) {
    const RunResult result = run(small_plan());

    EXPECT_EQ(result.verdict.result, checkers::Result::kHeld);
    const auto* survives = result.verdict.find("durability.acked-survives");
    ASSERT_TRUE(survives);
    EXPECT_EQ(survives->guaranteed, checkers::Guaranteed::kYes);
    for (const checkers::PropertyVerdict& property : result.verdict.properties) {
        EXPECT_NE(property.status, checkers::Status::kViolated)
            << property.name << property.summary;
        EXPECT_NE(property.status, checkers::Status::kUndecided)
            << property.name << property.summary;
    }
}

TEST(Run, is_held_to_what_the_plan_expects) {
    Plan plan = small_plan();
    plan.expect["durability.acked-survives"] = checkers::Status::kViolated;

    EXPECT_EQ(run(plan).verdict.result, checkers::Result::kViolated);
}

TEST(Run, says_which_keys_of_kafka_have_no_effect) {
    Plan plan = small_plan();
    plan.cluster.settings["num.io.threads"] = "8";
    plan.cluster.settings["listeners"] = "PLAINTEXT://:9092";
    plan.cluster.nodes[0].settings["advertised.listeners"] = "PLAINTEXT://:9092";
    plan.producers[0].config["client.dns.lookup"] = "use_all_dns_ips";
    plan.producers[1].config["client.dns.lookup"] = "use_all_dns_ips";

    EXPECT_EQ(run(plan).notes,
              (std::vector<std::string>{
                  "`listeners` has no effect here: only the `config` of a single broker can "
                  "change listeners, and only its own",
                  "`num.io.threads` has no effect here: requests cost CPU time by `[cluster.cpu]`",
                  "`client.dns.lookup` has no effect here: each name has one address, and no "
                  "broker takes over the address of another"}));
}

TEST(Run, goes_through_its_phases_in_order) {
    const Recorded run = record(small_plan());

    std::vector<std::string> phases;
    for (std::size_t i = 0; i < run.log.size(); ++i) {
        if (run.log.kind_of(i) != "phase_began") continue;
        phases.emplace_back(*run.log.text(i, "phase"));
    }
    EXPECT_EQ(phases, (std::vector<std::string>{"warm_up", "faults", "healing", "final_check"}));
}

TEST(Run, gives_the_same_trace_for_the_same_plan_and_another_for_another_seed) {
    const std::uint64_t hash = run(small_plan(1)).trace_hash;

    EXPECT_EQ(run(small_plan(1)).trace_hash, hash);
    EXPECT_NE(run(small_plan(2)).trace_hash, hash);
}

std::vector<std::string> errors_of_sends(const Recorded& run) {
    std::vector<std::string> errors = run.texts("send_ended", "error");
    std::ranges::sort(errors);
    errors.erase(std::ranges::unique(errors).begin(), errors.end());
    return errors;
}

TEST(Run, can_stop_while_clients_are_at_work) {
    for (const std::uint64_t events : {4'000U, 6'000U, 10'000U}) {
        const auto over_limit = [events](std::uint64_t so_far) { return so_far > events; };
        const RunResult result = run(small_plan(), {.over_limit = over_limit});
        EXPECT_TRUE(result.stopped_early);
        EXPECT_FALSE(result.crash);
        EXPECT_GE(result.stats.events, events);
    }
}

TEST(Run, blames_nobody_for_a_wait_that_its_limit_cut_short) {
    Plan plan = small_plan();
    plan.faults = {fault_at(500_ms, fault::Crash{"broker-1"})};
    for (sim::Duration limit = 5_s; limit < 9_s; limit = limit + 200_ms) {
        for (const auto& property : run(plan, {.max_time = limit}).verdict.properties) {
            EXPECT_NE(property.status, checkers::Status::kViolated) << property.summary;
        }
    }
}

TEST(Run, gives_records_the_timestamps_of_the_plan) {
    using Origin = RecordTimestamp::Origin;
    Plan plan = small_plan();
    plan.producers.resize(1);
    plan.topics[0].config["message.timestamp.before.max.ms"] = "3600000";
    plan.producers[0].timestamps = {{Origin::kWallClock, -(1_s)}};
    EXPECT_EQ(errors_of_sends(record(plan)), (std::vector<std::string>{""}));
    plan.producers[0].timestamps = {{Origin::kWallClock, sim::Duration::seconds(-7200)}};
    EXPECT_EQ(errors_of_sends(record(plan)), (std::vector<std::string>{"INVALID_TIMESTAMP"}));
    plan.producers[0].timestamps = {{Origin::kWallClock}, {Origin::kUnixEpoch, 1_s}};
    EXPECT_EQ(errors_of_sends(record(plan)), (std::vector<std::string>{"", "INVALID_TIMESTAMP"}));
}

TEST(Run, gives_clients_the_clocks_of_the_plan) {
    Plan plan = small_plan();
    plan.producers.resize(1);
    plan.topics[0].config["message.timestamp.after.max.ms"] = "3600000";
    plan.producers[0].host.clock.wall_at_start = sim::kWallEpoch + sim::Duration::seconds(7200);
    EXPECT_EQ(errors_of_sends(record(plan)), (std::vector<std::string>{"INVALID_TIMESTAMP"}));
}

TEST(Run, starts_nodes_up_for_as_long_as_the_plan_says) {
    Plan plan = small_plan();
    for (model::NodeConfig& node : plan.cluster.nodes) node.start_up = 3_s;
    plan.phases.faults = 6_s;
    plan.faults = {fault_at(1_s, fault::Crash{"broker-1"}, 100_ms)};
    const Recorded run = record(plan);
    const auto started = run.all_by("process_started", "broker-1");
    const auto registered = run.all_by("broker_state_changed", "broker-1");
    ASSERT_EQ(started.size(), 2u);
    const auto next = std::ranges::upper_bound(registered, started[1]);
    ASSERT_NE(next, registered.end());
    EXPECT_GE(run.log[*next].at - run.log[started[1]].at, 3_s);
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

TEST(Run, shares_the_bandwidth_of_a_host_among_its_connections) {
    Plan plan = small_plan();
    const auto last_ack = [&] {
        const Recorded run = record(plan);
        EXPECT_TRUE(run.result.errors.empty());
        return run.log[run.all("send_ended").back()].at;
    };
    for (SendPlan& send : plan.producers[0].sends) send.value_bytes = 10'000;
    const sim::Instant usual = last_ack();
    plan.producers[0].host.bandwidth = 100'000;
    EXPECT_GT(last_ack(), usual + 2_s) << "1.25 MB take more than ten seconds";
}

TEST(Run, reads_all_at_the_end_though_the_network_is_slow) {
    Plan plan = small_plan();
    plan.link.bytes_per_second = 200'000;
    for (ProducerPlan& producer : plan.producers) {
        for (SendPlan& send : producer.sends) send.value_bytes = 12 * 1024;
    }
    EXPECT_EQ(record(plan).count("final_read_ended"), 2u);
}

TEST(Run, has_an_error_for_a_topic_that_cannot_be_made) {
    Plan plan = small_plan();
    plan.topics.front().replication_factor = 4;
    const RunResult result = run(plan);

    ASSERT_EQ(result.errors.size(), 1u);
    EXPECT_THAT(result.errors.front().what, ::testing::HasSubstr("orders"));
    EXPECT_THAT(result.errors.front().what, ::testing::HasSubstr("INVALID_REPLICATION_FACTOR"));
}

}  // namespace
}  // namespace assize::scenarios
