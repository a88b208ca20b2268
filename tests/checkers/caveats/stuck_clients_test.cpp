// The reasons why clients may stay stuck or read old data: for each a history that is accepted, and
// one that is not.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/caveats/stuck_consumers.h"
#include "sim/facts.h"
#include "sim/network/facts.h"
#include "tests/checkers/properties/told_trial.h"

namespace assize::checkers {
namespace {

using model::Phase;
using testing::HasSubstr;

TEST(StuckClients, only_a_damaged_record_that_a_follower_serves_stops_its_consumers) {
    RunConfig setup = ToldTrial::usual();
    for (NodeSetup& node : setup.nodes) node.rack = "a";
    setup.consumers = {{.name = "consumer-1", .rack = "a"}, {.name = "consumer-2", .rack = "b"}};
    ToldTrial trial(setup);
    const Contract& contract = trial.judge().contract();
    trial.begin();
    trial.write(0);
    trial.rot("broker-2");
    trial.phase(Phase::kHealing);
    const auto serve = [&](std::int32_t broker) {
        trial.tell("broker-" + std::to_string(broker),
                   model::FollowerReadServed{.broker = model::BrokerId(broker),
                                             .topic_id = ToldTrial::kTopicId,
                                             .leader_epoch = model::LeaderEpoch(0),
                                             .begin = model::Offset(0),
                                             .end = model::Offset(1),
                                             .high_watermark = model::Offset(1)});
        return contract.stuck_consumers().excuse_for_stuck_reader("consumer-1", "orders-0", 0);
    };
    EXPECT_FALSE(serve(3));
    EXPECT_TRUE(serve(2));
    EXPECT_FALSE(contract.stuck_consumers().excuse_for_stuck_reader("consumer-2", "orders-0", 0))
        << "another rack";
    EXPECT_FALSE(contract.stuck_consumers().excuse_for_stuck_reader("consumer-1", "orders-0", 1))
        << "behind it";
}

sim::HostId start_client(ToldTrial& trial, std::string_view name) {
    trial.begin();
    trial.start(name);
    return sim::HostId(
        static_cast<std::uint32_t>(trial.judge().contract().processes().find(name).host));
}

sim::EventId respond(ToldTrial& trial, std::string_view broker, std::string_view api,
                     sim::HostId client) {
    return trial.tell(broker, model::MessageSent{.api = api,
                                                 .side = model::MessageSide::kResponse,
                                                 .peer = client,
                                                 .correlation_id = 1,
                                                 .bytes = 50,
                                                 .error = std::nullopt});
}

TEST(StuckClients, a_consumer_finds_the_cluster_unless_it_never_bootstraps_again) {
    RunConfig setup = ToldTrial::usual();
    setup.consumers = {{.name = "consumer-1"}, {.name = "consumer-2", .rebootstraps = false}};
    ToldTrial trial(setup);
    const sim::HostId host = start_client(trial, "consumer-2");
    const Contract& contract = trial.judge().contract();
    EXPECT_FALSE(contract.stuck_consumers().excuse_for_lost_consumer("consumer-2"));
    trial.crash("broker-1");
    EXPECT_TRUE(contract.stuck_consumers().excuse_for_lost_consumer("consumer-2"));
    EXPECT_FALSE(contract.stuck_consumers().excuse_for_lost_consumer("consumer-1"));
    trial.phase(Phase::kFinalCheck);
    respond(trial, "broker-2", "Metadata", host);
    EXPECT_FALSE(contract.stuck_consumers().excuse_for_lost_consumer("consumer-2"))
        << "it has found a broker";
}

TEST(StuckClients, a_consumer_may_bootstrap_late_only_while_it_tries_several_dead_brokers) {
    RunConfig setup = ToldTrial::usual();
    setup.consumers = {{.name = "consumer-1"}};
    ToldTrial trial(setup);
    start_client(trial, "consumer-1");
    const StuckConsumers& consumers = trial.judge().contract().stuck_consumers();
    const auto refuse = [&](std::string_view broker) {
        const auto to =
            static_cast<std::uint32_t>(trial.judge().contract().processes().find(broker).host);
        trial.tell("consumer-1", sim::ConnectionRefused{.connection = sim::ConnectionId(1),
                                                        .to_host = sim::HostId(to),
                                                        .to_port = sim::Port(9092)});
    };
    trial.crash("broker-1");
    trial.crash("broker-2");
    trial.phase(Phase::kFinalCheck);
    refuse("broker-1");
    EXPECT_FALSE(consumers.excuse_for_lost_consumer("consumer-1"));
    refuse("broker-2");
    EXPECT_TRUE(consumers.excuse_for_lost_consumer("consumer-1"));
    trial.wait(setup.consumers.front().rebootstrap_trigger);
    trial.awaited(false);
    EXPECT_FALSE(consumers.excuse_for_lost_consumer("consumer-1")) << "it has had the time";
}

TEST(StuckClients, the_metadata_that_a_worker_gets_may_be_for_its_producer) {
    RunConfig setup = ToldTrial::usual();
    setup.consumers = {{.name = "producer-1", .rebootstraps = false}};
    ToldTrial trial(setup);
    const sim::HostId host = start_client(trial, "producer-1");
    const StuckConsumers& consumers = trial.judge().contract().stuck_consumers();
    trial.crash("broker-1");
    trial.phase(Phase::kFinalCheck);
    respond(trial, "broker-2", "Metadata", host);
    EXPECT_TRUE(consumers.excuse_for_lost_consumer("producer-1"));
    respond(trial, "broker-2", "JoinGroup", host);
    EXPECT_FALSE(consumers.excuse_for_lost_consumer("producer-1"));
}

TEST(StuckClients, a_group_has_no_coordinator_if_too_few_brokers_run_to_create_its_topic) {
    RunConfig setup = ToldTrial::usual();
    setup.topics.push_back({.name = "__consumer_offsets", .replication_factor = 3});
    ToldTrial trial(setup);
    trial.begin();
    const Contract& contract = trial.judge().contract();
    EXPECT_FALSE(contract.stuck_consumers().excuse_for_stuck_group("billing"));
    trial.crash("broker-3");
    EXPECT_THAT(contract.stuck_consumers().excuse_for_stuck_group("billing").value_or(""),
                HasSubstr("__consumer_offsets cannot be created"));
}

/// Returns true if a group may be stuck whose member joins again in a phase.
bool may_be_too_slow(sim::Duration processing, Phase phase, std::string_view reason) {
    RunConfig setup = ToldTrial::usual();
    setup.consumers = {
        {.name = "consumer-1",
         .membership = MembershipSetup{.group = "billing",
                                       .max_poll_interval = sim::Duration::seconds(2),
                                       .longest_processing = processing}}};
    ToldTrial trial(setup);
    trial.begin();
    trial.phase(phase);
    trial.tell("consumer-1", model::ConsumerRebalanceBegan{"billing", "", -1, reason});
    const StuckConsumers& consumers = trial.judge().contract().stuck_consumers();
    EXPECT_FALSE(consumers.excuse_for_stuck_group("shipping"));
    return consumers.excuse_for_stuck_group("billing").has_value();
}

TEST(StuckClients, only_an_application_that_is_too_slow_after_the_faults_stops_its_group) {
    constexpr std::string_view kLate = model::kPollTimeoutReason;
    constexpr sim::Duration kSlow = sim::Duration::seconds(3);
    EXPECT_TRUE(may_be_too_slow(kSlow, Phase::kFinalCheck, kLate));
    EXPECT_FALSE(may_be_too_slow(kSlow, Phase::kHealing, kLate));
    EXPECT_FALSE(may_be_too_slow(kSlow, Phase::kFinalCheck, "the group rebalances"));
    EXPECT_FALSE(may_be_too_slow(sim::Duration::seconds(1), Phase::kFinalCheck, kLate));
}

TEST(StuckClients, a_member_with_an_invalid_session_timeout_cannot_join) {
    for (const bool is_valid : {true, false}) {
        RunConfig setup = ToldTrial::usual();
        setup.consumers = {{.name = "consumer-1",
                            .membership = MembershipSetup{.group = "billing",
                                                          .is_session_timeout_valid = is_valid}}};
        ToldTrial trial(setup);
        trial.begin();
        EXPECT_NE(trial.judge()
                      .contract()
                      .stuck_consumers()
                      .excuse_for_stuck_group("billing")
                      .has_value(),
                  is_valid);
    }
}

/// Returns true if a group may be stuck whose static member is replaced after these generations.
bool may_skip_round(std::initializer_list<std::string_view> generations,
                    bool is_cooperative = true) {
    RunConfig setup = ToldTrial::usual();
    setup.consumers = {
        {.name = "consumer-1",
         .membership = MembershipSetup{.group = "billing", .is_cooperative = is_cooperative}}};
    ToldTrial trial(setup);
    trial.begin();
    std::int32_t generation = 0;
    for (const std::string_view partitions : generations) {
        model::GroupStateChanged stable{};
        stable.group = "billing";
        stable.protocol = "classic";
        stable.to = "Stable";
        stable.generation = ++generation;
        trial.tell("broker-1", stable);
        trial.tell("broker-1", model::MemberAssigned{"billing", "old", 0, generation, partitions});
    }
    const StuckConsumers& consumers = trial.judge().contract().stuck_consumers();
    EXPECT_FALSE(consumers.excuse_for_stuck_group("billing"));
    model::GroupMemberRemoved removed{};
    removed.group = "billing";
    removed.member = "old";
    removed.reason = model::MemberRemoval::kReplaced;
    trial.tell("broker-1", removed);
    return consumers.excuse_for_stuck_group("billing").has_value();
}

TEST(StuckClients, a_static_member_stops_a_cooperative_rebalance_only_between_its_rounds) {
    EXPECT_TRUE(may_skip_round({"orders-0 orders-1", "orders-0"}));
    EXPECT_FALSE(may_skip_round({"orders-0 orders-1", "orders-0"}, false)) << "it is eager";
    EXPECT_FALSE(may_skip_round({"orders-0 orders-1", "orders-0", "orders-0 orders-1"}));
}

bool may_miss_assignment(std::initializer_list<std::int32_t> ids) {
    RunConfig setup = ToldTrial::usual();
    setup.consumers = {{.name = "consumer-1", .membership = MembershipSetup{.group = "billing"}}};
    ToldTrial trial(setup);
    const sim::HostId host = start_client(trial, "consumer-1");
    for (const std::int32_t id : ids) {
        if (id == 0) trial.start("consumer-1");
        trial.tell("broker-1", model::MessageReceived{.api = "ConsumerGroupHeartbeat",
                                                      .side = model::MessageSide::kRequest,
                                                      .peer = host,
                                                      .correlation_id = id,
                                                      .bytes = 50});
    }
    return trial.judge().contract().stuck_consumers().excuse_for_stuck_group("billing").has_value();
}

TEST(StuckClients, a_member_may_miss_its_assignment_only_after_a_late_heartbeat) {
    EXPECT_FALSE(may_miss_assignment({7, 8, 9}));
    EXPECT_FALSE(may_miss_assignment({7, 8, 0, 1})) << "a restart";
    EXPECT_TRUE(may_miss_assignment({8, 7, 9}));
}

RunConfig with_pipeline() {
    RunConfig setup = ToldTrial::usual();
    setup.pipelines = {
        {.group = "sums", .workers = {"producer-1"}, .inputs = {}, .output = "orders"}};
    return setup;
}

TEST(StuckClients, timestamps_may_be_refused_only_after_clock_jumps_of_an_hour) {
    ToldTrial trial(with_pipeline());
    const sim::WallClockJumped jump{.host = start_client(trial, "producer-1"),
                                    .by = sim::Duration::seconds(2000)};
    trial.tell("producer-1", jump);
    trial.phase(Phase::kHealing);
    trial.tell("producer-1", model::ProducerBatchFailed{.partition = "orders-0",
                                                        .batch = 1,
                                                        .records = 1,
                                                        .error = "INVALID_TIMESTAMP",
                                                        .maybe_written = false});
    EXPECT_FALSE(trial.judge().contract().stuck_consumers().excuse_for_stuck_group("sums"));
    trial.tell("producer-1", jump);
    EXPECT_TRUE(trial.judge().contract().stuck_consumers().excuse_for_stuck_group("sums"));
}

TEST(StuckClients, a_transaction_may_time_out_as_much_later_as_the_clock_has_jumped) {
    RunConfig setup = ToldTrial::usual();
    setup.topics.push_back({.name = "__transaction_state"});
    ToldTrial trial(setup);
    const sim::HostId host = start_client(trial, "broker-1");
    trial.decide({}, "__transaction_state-0");
    trial.tell("broker-1", sim::WallClockJumped{.host = host, .by = sim::Duration::seconds(-100)});
    EXPECT_TRUE(trial.judge().contract().stuck_producers().excuse_for_late_timeout(
        sim::Duration::seconds(99)));
    EXPECT_FALSE(trial.judge().contract().stuck_producers().excuse_for_late_timeout(
        sim::Duration::seconds(101)));
}

/// Returns true if a group may be behind after a wait of a minute, in which it got its assignment
/// after `assigned`. The clock of its coordinator has jumped by `jump`.
bool may_be_assigned_late(sim::Duration jump, sim::Duration assigned) {
    RunConfig setup = ToldTrial::usual();
    setup.topics.push_back({.name = "__consumer_offsets"});
    ToldTrial trial(setup);
    const sim::HostId host = start_client(trial, "broker-1");
    trial.decide({}, "__consumer_offsets-0");
    trial.tell("broker-1", sim::WallClockJumped{.host = host, .by = jump});
    model::GroupStateChanged changed{};
    changed.group = "billing";
    changed.protocol = "consumer";
    changed.to = "Assigning";
    trial.tell("broker-1", changed);
    trial.phase(Phase::kFinalCheck);
    trial.wait(assigned);
    changed.to = "Stable";
    trial.tell("broker-1", changed);
    trial.wait(sim::Duration::seconds(60) - assigned);
    trial.awaited(false);
    return trial.judge().contract().stuck_consumers().excuse_for_stuck_group("billing").has_value();
}

TEST(StuckClients, a_clock_jump_exempts_only_an_assignment_that_leaves_no_time_to_read) {
    const auto seconds = sim::Duration::seconds;
    EXPECT_TRUE(may_be_assigned_late(seconds(-56), seconds(55)));
    EXPECT_FALSE(may_be_assigned_late(seconds(-56), seconds(30))) << "it has had the time";
    EXPECT_FALSE(may_be_assigned_late(seconds(-30), seconds(55))) << "the jump is too short";
}

TEST(StuckClients, sequence_numbers_stay_wrong_only_after_an_expiry_and_without_new_epochs) {
    for (const std::int32_t version : {1, 2}) {
        RunConfig setup = with_pipeline();
        setup.transaction_version = version;
        ToldTrial trial(setup);
        trial.begin();
        trial.phase(Phase::kFinalCheck);
        trial.tell("producer-1", model::ProducerBatchFailed{.partition = "orders-0",
                                                            .batch = 1,
                                                            .records = 1,
                                                            .error = "OUT_OF_ORDER_SEQUENCE_NUMBER",
                                                            .maybe_written = false});
        const Contract& contract = trial.judge().contract();
        EXPECT_FALSE(contract.stuck_consumers().excuse_for_stuck_group("sums"));
        model::ProducersExpired expired{};
        expired.broker = 1;
        expired.topic_id = ToldTrial::kTopicId;
        trial.tell("broker-1", expired);
        EXPECT_EQ(contract.stuck_consumers().excuse_for_stuck_group("sums").has_value(),
                  version == 1);
    }
}

TEST(StuckClients, only_the_end_offset_of_a_replaced_leader_may_be_stale) {
    const RunConfig setup = with_pipeline();
    ToldTrial trial(setup);
    const sim::HostId worker = start_client(trial, "producer-1");
    const auto answer = [&](std::string_view broker) {
        const sim::EventId sent = respond(trial, broker, "ListOffsets", worker);
        const Contract& contract = trial.judge().contract();
        const PipelineSetup& pipeline = setup.pipelines.front();
        EXPECT_FALSE(contract.excuse_for_stale_state("producer-1", pipeline, sent))
            << "earlier results";
        EXPECT_FALSE(contract.excuse_for_stale_reset("producer-1", "orders-0", sent));
        return contract.excuse_for_stale_state("producer-1", pipeline,
                                               sim::EventId(sent.value() + 1));
    };
    EXPECT_FALSE(answer("broker-1"));
    trial.elect(2, 1, {2, 3});
    EXPECT_FALSE(answer("broker-2"));
    EXPECT_TRUE(answer("broker-1"));
}

TEST(StuckClients, only_a_broker_that_lacks_added_partitions_makes_a_worker_miss_results) {
    const RunConfig setup = with_pipeline();
    const PipelineSetup& pipeline = setup.pipelines.front();
    ToldTrial trial(setup);
    const sim::HostId worker = start_client(trial, "producer-1");
    const auto answer = [&](std::string_view broker) {
        const sim::EventId sent = respond(trial, broker, "Metadata", worker);
        return trial.judge().contract().excuse_for_stale_state("producer-1", pipeline,
                                                               sim::EventId(sent.value() + 1));
    };
    model::MetadataApplied first_record{};
    first_record.node = 1;
    first_record.end = 1;
    trial.tell("broker-1", first_record, "__cluster_metadata-0");
    trial.decide({});
    EXPECT_FALSE(answer("broker-1")) << "it is behind, but has all partitions";
    trial.decide({}, "orders-1");
    EXPECT_FALSE(answer("broker-3")) << "it has the new one";
    EXPECT_FALSE(answer("broker-2")) << "it does not know the topic";
    EXPECT_TRUE(answer("broker-1"));
}

}  // namespace
}  // namespace assize::checkers
