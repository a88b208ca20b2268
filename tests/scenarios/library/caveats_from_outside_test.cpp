// Some caveats are recognised without the events of nodes. Each needs its evidence: if that is
// withheld from the checkers, the same violations have no known cause.

#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/caveats/catalogue.h"
#include "checkers/check.h"
#include "model/planted_bug_list.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "scenarios/run/run_config.h"
#include "tests/scenarios/library/library_file.h"

namespace assize::scenarios {
namespace {

const std::set<std::string_view> kRecognisedFromOutside{
    "acks-zero-reconnects",
    "address-unreachable",
    "all-replicas-lose-data",
    "assignment-sent-once",
    "auto-commit-skips-unvalidated-position",
    "clock-jump",
    "consumer-refused",
    "cooperative-revocation-skips-commit",
    "coordinator-loads-uncommitted-state",
    "damaged-client-message",
    "eligible-replicas-stay-down",
    "epoch-bump-after-failed-send",
    "expired-batch-leaves-gap",
    "failed-batch-sequence-reused",
    "failed-send-written-late",
    "first-batch-overtaken",
    "heartbeat-interval-above-session-timeout",
    "internal-topic-needs-more-brokers",
    "late-broker-registration",
    "late-offset-commit",
    "leadership-returns-in-flight",
    "log-in-two-directories",
    "more-than-five-batches",
    "node-cannot-start",
    "offset-fetch-below-high-watermark",
    "offsets-removed",
    "offsets-reset",
    "pipeline-records-deleted",
    "poison-record",
    "processing-exceeds-poll-interval",
    "processing-exceeds-transaction-timeout",
    "producer-id-expired",
    "producer-snapshot-keeps-one-batch",
    "quorum-stays-down",
    "rebootstrap-disabled",
    "rebootstrap-reaches-stale-leader",
    "rebootstrap-waits-for-trigger",
    "reset-to-latest",
    "restart-unnoticed",
    "session-timeout-out-of-range",
    "split-batch-overtaken",
    "stale-min-isr",
    "static-leader-misses-partitions",
    "static-member-skips-second-round",
    "tombstone-compacted-before-copy",
    "too-few-replicas",
    "transaction-timeout-above-maximum",
    "transactional-id-shared",
    "unclean-leader-election",
};

/// Returns a plan with rejected timestamps, the only effect of a clock jump that clients can see.
Plan plan_with_rejected_timestamps() {
    const std::vector<std::string> settings{
        R"(fault=[{at="1s",clock_jump={target="accounting-1",by="2h"}}])"};
    const Scenario scenario = read_library_file("exactly_once_pipeline", settings);
    return plan_of(scenario, scenario.seed);
}

Plan plan_of_caveat(std::string_view id) {
    if (id == "clock-jump") return plan_with_rejected_timestamps();
    const Scenario scenario = read_library_file(std::string(checkers::find_caveat(id)->scenario));
    return plan_of(scenario, scenario.seed);
}

bool names_caveat(const checkers::Verdict& verdict, std::string_view id) {
    return std::ranges::any_of(verdict.properties, [&](const checkers::PropertyVerdict& each) {
        return std::ranges::count(each.caveats, id, &checkers::CaveatInfo::id) > 0;
    });
}

TEST(CaveatsFromOutside, are_the_listed_ones) {
    std::set<std::string_view> declared;
    for (const checkers::Caveat* caveat : checkers::caveat_catalogue()) {
        if (!caveat->needs_node_events && !caveat->info.needs_real_nodes)
            declared.insert(caveat->info.id);
    }
    EXPECT_EQ(declared, kRecognisedFromOutside);
}

TEST(CaveatsFromOutside, are_recognised_in_their_scenarios) {
    for (const std::string_view id : kRecognisedFromOutside)
        EXPECT_TRUE(names_caveat(run(plan_of_caveat(id), {.sees_nodes = false}).verdict, id)) << id;
}

/// A change to the events or to the configuration that removes one condition of a caveat.
struct Withheld {
    std::string_view caveat;
    bool (*hides)(const sim::Event&) = nullptr;
    void (*change)(checkers::RunConfig&) = nullptr;
};

class CheckersWithoutEvidence final : public sim::TraceSubscriber {
public:
    CheckersWithoutEvidence(checkers::RunConfig setup, sim::Trace& trace, const Withheld& withheld)
        : checker_set(std::move(setup), trace), trace_(trace), withheld_(withheld) {
        trace_.unsubscribe(checker_set);
        trace_.subscribe(*this);
    }
    ~CheckersWithoutEvidence() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override {
        if (!withheld_.hides || !withheld_.hides(event)) checker_set.on_event(event);
    }

    checkers::CheckerSet checker_set;

private:
    sim::Trace& trace_;
    const Withheld& withheld_;
};

template <class Payload>
bool is_any(const sim::Event& event) {
    return event.as<Payload>() != nullptr;
}

/// The checkers no longer know the host of broker-1, so one replica seems to keep its records.
void spare_first_broker(checkers::RunConfig& setup) {
    sim::find_by(setup.nodes, 1, &checkers::NodeSetup::id)->name = "elsewhere";
}

void sync_each_record(checkers::RunConfig& setup) {
    for (checkers::TopicSetup& topic : setup.topics) topic.flush_messages = 1;
}

bool is_later_election(const sim::Event& event) {
    const auto* changed = event.as<model::PartitionChanged>();
    const auto* leads = event.as<model::BecameLeader>();
    return (changed && changed->leader_epoch > 0) || (leads && leads->leader_epoch.value() > 0);
}

bool is_message_of(const sim::Event& event, std::string_view api) {
    const auto* sent = event.as<model::MessageSent>();
    const auto* received = event.as<model::MessageReceived>();
    return (sent && sent->api == api) || (received && received->api == api);
}

void make_members_dynamic(checkers::RunConfig& setup) {
    setup.value_of = [all = setup.value_of](checkers::KeyOwner owner, std::string_view name,
                                            std::string_view key) {
        return key == "group.instance.id" ? std::string() : all(owner, name, key);
    };
}

const Withheld kWithheld[]{
    {"all-replicas-lose-data", nullptr, spare_first_broker},
    {"all-replicas-lose-data", nullptr, sync_each_record},
    {"assignment-sent-once",
     [](const sim::Event& event) { return is_message_of(event, "ConsumerGroupHeartbeat"); }},
    {"producer-snapshot-keeps-one-batch", is_any<sim::ProcessDied>},
    {"rebootstrap-reaches-stale-leader", is_later_election},
    {"restart-unnoticed", is_any<model::ControllerActivated>},
    {"static-leader-misses-partitions", nullptr, make_members_dynamic},
    {"static-member-skips-second-round", nullptr, make_members_dynamic},
    {"coordinator-loads-uncommitted-state",
     [](const sim::Event& event) { return is_message_of(event, "WriteTxnMarkers"); }},
    {"damaged-client-message", is_any<sim::FrameCorrupted>},
    {"epoch-bump-after-failed-send", is_any<model::ProducerBatchFailed>},
    {"expired-batch-leaves-gap", is_any<model::ProducerBatchRetried>},
    {"expired-batch-leaves-gap",
     [](const sim::Event& event) {
         const auto* sent = event.as<model::ProducerBatchSent>();
         return sent && sent->producer_epoch == 1 && sent->base_sequence == 0;
     }},
    {"first-batch-overtaken", is_any<model::ProducerBatchRetried>},
    {"late-offset-commit",
     [](const sim::Event& event) { return is_message_of(event, "OffsetCommit"); }},
    {"more-than-five-batches",
     [](const sim::Event& event) {
         const auto* sent = event.as<model::ProducerBatchSent>();
         return sent && sent->base_sequence == 5;
     }},
    {"offset-fetch-below-high-watermark", is_later_election},
    {"offsets-removed", nullptr,
     [](checkers::RunConfig& setup) {
         setup.cluster.offsets_retention = sim::Duration::seconds(90);
     }},
    {"processing-exceeds-transaction-timeout", nullptr,
     [](checkers::RunConfig& setup) {
         for (auto& each : setup.producers) each.transaction_timeout = sim::Duration::seconds(60);
     }},
    {"transactional-id-shared", nullptr,
     [](checkers::RunConfig& setup) { setup.producers.back().transactional_id = "other"; }},
    {"producer-id-expired", nullptr,
     [](checkers::RunConfig& setup) {
         for (checkers::NodeSetup& node : setup.nodes)
             node.timeouts->producer_id_expiration = sim::Duration::seconds(86'400);
     }},
    {"tombstone-compacted-before-copy", is_later_election},
    {"tombstone-compacted-before-copy",
     [](const sim::Event& event) {
         const auto* changed = event.as<model::PartitionChanged>();
         return changed && !changed->leader_elected;
     }},
    {"stale-min-isr", is_any<model::FaultBegan>},
    {"stale-min-isr", nullptr,
     [](checkers::RunConfig& setup) { setup.topics.front().min_insync_replicas = 2; }},
};

checkers::Verdict verdict_without(const Withheld& withheld, const Plan& plan) {
    checkers::RunConfig setup = run_config_without_nodes(plan);
    if (withheld.change) withheld.change(setup);
    CheckersWithoutEvidence* own = nullptr;
    checkers::Verdict verdict;
    RunOptions options{.sees_nodes = false};
    options.observers.push_back([&](sim::Trace& trace) {
        auto made = std::make_unique<CheckersWithoutEvidence>(setup, trace, withheld);
        own = made.get();
        return made;
    });
    options.on_verdict = [&](const checkers::Verdict&) { verdict = own->checker_set.finish({}); };
    run(plan, options);
    return verdict;
}

TEST(CaveatsFromOutside, are_not_recognised_if_one_condition_is_missing) {
    for (const Withheld& withheld : kWithheld) {
        const checkers::Verdict verdict =
            verdict_without(withheld, plan_of_caveat(withheld.caveat));
        EXPECT_TRUE(
            std::ranges::any_of(verdict.properties, &checkers::PropertyVerdict::has_violation))
            << withheld.caveat;
        EXPECT_FALSE(names_caveat(verdict, withheld.caveat)) << withheld.caveat;
    }
}

TEST(CaveatsFromOutside, do_not_blame_a_shared_transactional_id_for_a_single_fencing) {
    // The rival leaves at once. The other worker is stuck because its transactions time out.
    Plan plan = plan_of_caveat("transactional-id-shared");
    plan.pipelines.back().leaves = {sim::Duration::milliseconds(900)};
    plan.pipelines.front().producer_config["transaction.timeout.ms"] = "100";
    plan.cluster.settings["transaction.abort.timed.out.transaction.cleanup.interval.ms"] = "100";
    const checkers::Verdict verdict = run(plan).verdict;
    EXPECT_TRUE(names_caveat(verdict, "processing-exceeds-transaction-timeout"));
    EXPECT_FALSE(names_caveat(verdict, "transactional-id-shared"));
}

/// If the polls miss the elections, the checkers learn of a new leader only from its log.
TEST(CaveatsFromOutside, explain_a_stale_offset_even_if_no_poll_shows_the_election) {
    const Withheld elections{"offset-fetch-below-high-watermark", [](const sim::Event& event) {
                                 const auto* polled = event.as<model::PartitionChanged>();
                                 return polled && polled->leader_elected &&
                                        is_later_election(event);
                             }};
    const checkers::Verdict verdict = verdict_without(elections, plan_of_caveat(elections.caveat));
    const checkers::CaveatInfo* cause = verdict.find("group.offsets-survive")->caveat;
    EXPECT_EQ(cause, checkers::find_caveat(elections.caveat));
}

/// broker-2 has all records, but it leaves the ELR when it registers after its crash.
TEST(CaveatsFromOutside, explain_the_loss_of_a_last_known_leader) {
    const std::vector<std::string> settings{
        R"(topic=[{name="t",assignment=[[2,1,3]],config={"min.insync.replicas"=2}}])",
        R"(producer=[{topic="t",rate=5}])",
        "consumer=[]",
        R"(cluster={disk={nothing_survives="100%",everything_survives="0%"}})",
        R"(phases={faults="40s"})",
        R"(fault=[{at="1s",shut_down="broker-3",for="35s"},{at="5s",crash="broker-2",for="25s"},)"
        R"({at="18s",power_loss="broker-1",for="1s"}])"};
    const Scenario scenario = read_library_file("leader_crash", settings);
    Plan plan = plan_of(scenario, scenario.seed);
    EXPECT_TRUE(names_caveat(run(plan, {.sees_nodes = false}).verdict, "all-replicas-lose-data"));
    const Withheld short_lead{"all-replicas-lose-data", [](const sim::Event& event) {
                                  const auto* polled = event.as<model::PartitionChanged>();
                                  return polled && polled->leader == 1 && !polled->elr.empty();
                              }};
    EXPECT_TRUE(names_caveat(verdict_without(short_lead, plan), short_lead.caveat));
    // This controller elects broker-1 while broker-2 is still down.
    plan.cluster.bug = model::PlantedBug::kElrForgetsMembers;
    const checkers::Verdict verdict = run(plan, {.sees_nodes = false}).verdict;
    EXPECT_TRUE(verdict.find("durability.acked-survives")->has_violation());
    EXPECT_FALSE(names_caveat(verdict, "all-replicas-lose-data"));
}

TEST(CaveatsFromOutside, explain_a_transaction_that_its_coordinator_has_lost) {
    const std::vector<std::string> settings{
        R"(topic=[{name="t",assignment=[[1]],config={"flush.messages"=1}}])",
        R"(producer=[{topic="t",rate=5,transactional_id="a",records_per_transaction=1000},)"
        R"({topic="t",rate=5}])",
        "consumer=[]",
        R"(cluster={disk={nothing_survives="100%",everything_survives="0%"}})",
        R"(phases={faults="10s"})",
        R"(fault=[{at="1s",crash="producer-1"},{at="2s",power_loss="brokers",for="1s"}])"};
    const Scenario scenario = read_library_file("leader_crash", settings);
    const auto verdict = run(plan_of(scenario, scenario.seed), {.sees_nodes = false}).verdict;
    EXPECT_EQ(verdict.find("liveness.transactions-close")->caveat,
              checkers::find_caveat("all-replicas-lose-data"));
}

TEST(CaveatsFromOutside, tell_an_expired_offset_from_a_lost_one) {
    const auto cause_in = [](const std::string& name) {
        const Scenario scenario = read_library_file(name);
        const auto verdict = run(plan_of(scenario, scenario.seed), {.sees_nodes = false}).verdict;
        return verdict.groups.at(0).causes.at(0).kind;
    };
    EXPECT_EQ(cause_in("offset_expiry"), "offset_expired");
    EXPECT_EQ(cause_in("offsets_topic_power_loss"), "offset_lost");
}

TEST(CaveatsFromOutside, call_an_old_offset_lost_if_its_partition_always_had_an_owner) {
    for (const std::string protocol : {"classic", "consumer"}) {
        const std::vector<std::string> settings{
            R"(cluster.config."offsets.retention.minutes"=1)", "producer.0.records=20",
            "phases.warm_up=80s",
            R"(consumer.0.config={"request.timeout.ms"=3000,"group.protocol"=")" + protocol +
                "\"}"};
        const Scenario scenario = read_library_file("offsets_topic_power_loss", settings);
        const auto verdict = run(plan_of(scenario, scenario.seed), {.sees_nodes = false}).verdict;
        EXPECT_EQ(verdict.groups.at(0).causes.at(0).kind, "offset_lost") << protocol;
    }
}

TEST(CaveatsFromOutside, measure_the_expiry_of_a_producer_from_its_timestamps) {
    Plan plan = plan_of_caveat("producer-id-expired");
    plan.cluster.settings["producer.id.expiration.ms"] = "60000";
    plan.producers.front().timestamps = {{.distance = sim::Duration::seconds(-7200)}};
    EXPECT_TRUE(names_caveat(run(plan, {.sees_nodes = false}).verdict, "producer-id-expired"));
}

TEST(CaveatsFromOutside, measure_the_expiry_of_a_producer_at_the_arrival_of_a_late_attempt) {
    const std::vector<std::string> settings{
        "producer.0.every=400ms", R"(producer.0.config."request.timeout.ms"=1000)",
        R"(cluster.config."producer.id.expiration.ms"=2000)",
        R"(fault=[{at="1s",message={api="Produce",nth=1,fate="delay",by="6s"}},)"
        R"({at="2500ms",pause="producer-1",for="9s"}])"};
    const Scenario scenario = read_library_file("producer_state_lost", settings);
    const auto verdict = run(plan_of(scenario, scenario.seed), {.sees_nodes = false}).verdict;
    EXPECT_EQ(verdict.find("delivery.at-most-once")->caveat,
              checkers::find_caveat("producer-id-expired"));
}

TEST(CaveatsFromOutside, do_not_blame_compaction_for_a_replica_that_was_elected_outside_the_isr) {
    const std::vector<std::string> settings{"variant=elect_outside_isr", "phases.faults=16s",
                                            R"(fault.1={at="8s",crash="broker-1",for="5s"})"};
    const Scenario scenario = read_library_file("tombstone_compacted_before_copy", settings);
    const auto verdict = run(plan_of(scenario, scenario.seed), {.sees_nodes = false}).verdict;
    EXPECT_TRUE(verdict.find("delivery.at-least-once")->has_violation());
    EXPECT_FALSE(names_caveat(verdict, "tombstone-compacted-before-copy"));
}

/// The broker restarts as in the scenario of the caveat, but it accepts the retries as new batches.
TEST(CaveatsFromOutside, do_not_excuse_a_broker_that_forgets_its_producers) {
    const std::vector<std::string> settings{"variant=producer_state_not_reloaded"};
    const Scenario scenario = read_library_file("producer_snapshot_keeps_one_batch", settings);
    const auto verdict = run(plan_of(scenario, scenario.seed), {.sees_nodes = false}).verdict;
    const checkers::PropertyVerdict* duplicates = verdict.find("delivery.at-most-once");
    EXPECT_TRUE(duplicates->has_violation());
    EXPECT_TRUE(duplicates->caveats.empty());
}

}  // namespace
}  // namespace assize::scenarios
