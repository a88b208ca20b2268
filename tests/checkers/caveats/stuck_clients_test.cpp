// The reasons why clients may stay stuck: for each a history that has it, and one that just misses
// it.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/events.h"
#include "sim/network/events.h"
#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

using model::Phase;

/// A client is a member of the group "billing".
RunConfig with_member(MembershipSetup membership = {.group = ""}, std::string name = "consumer-1") {
    RunConfig setup = ScriptedTrial::usual();
    membership.group = "billing";
    setup.consumers = {{.name = std::move(name), .membership = std::move(membership)}};
    return setup;
}

std::string caveats_of_stuck(const ScriptedTrial& trial, std::string client) {
    return trial.caveats(Anomaly::kConsumerBehind,
                         {.partition = "orders-0", .client = std::move(client)});
}

std::string caveats_of_billing(const ScriptedTrial& trial) {
    EXPECT_EQ(trial.caveats(Anomaly::kConsumerBehind, {.group = "shipping"}), "");
    return trial.caveats(Anomaly::kConsumerBehind, {.group = "billing"});
}

TEST(StuckClients, a_commit_stops_a_group_only_while_it_is_retried_for_a_deleted_topic) {
    ScriptedTrial trial(with_member());
    trial.begin();
    const auto commit = [&](std::int64_t number) {
        trial.tell("consumer-1", model::OffsetCommitBegan{.group = "billing",
                                                          .partition = "orders-0",
                                                          .offset = 1,
                                                          .commit = number,
                                                          .trigger = {},
                                                          .generation = 1});
    };
    commit(1);
    EXPECT_EQ(caveats_of_billing(trial), "");
    trial.tell("broker-3", model::TopicDeleted{3, 1, 9, "orders", ScriptedTrial::kTopicId});
    EXPECT_EQ(caveats_of_billing(trial), "commit-retried-for-deleted-topic");
    trial.tell("consumer-1", model::OffsetCommitEnded{"billing", "orders-0", 1, 1,
                                                      model::CommitOutcome::kFail, ""});
    EXPECT_EQ(caveats_of_billing(trial), "");
    commit(2);
    trial.crash("consumer-1");
    trial.start("consumer-1");
    EXPECT_EQ(caveats_of_billing(trial), "");
}

TEST(StuckClients, only_a_damaged_record_that_a_follower_serves_stops_its_consumers) {
    RunConfig setup = ScriptedTrial::usual();
    for (NodeSetup& node : setup.nodes) node.rack = "a";
    setup.consumers = {{.name = "consumer-1", .rack = "a"}, {.name = "consumer-2", .rack = "b"}};
    ScriptedTrial trial(setup);
    trial.begin();
    for (const char* name : {"consumer-1", "consumer-2"}) trial.assign(name, 0);
    trial.write(0);
    trial.rot("broker-2");
    trial.phase(Phase::kHealing);
    const auto serve = [&](std::int32_t broker) {
        trial.tell("broker-" + std::to_string(broker),
                   model::FollowerReadServed{.broker = model::BrokerId(broker),
                                             .topic_id = ScriptedTrial::kTopicId,
                                             .leader_epoch = model::LeaderEpoch(0),
                                             .begin = model::Offset(0),
                                             .end = model::Offset(1),
                                             .high_watermark = model::Offset(1)});
        return caveats_of_stuck(trial, "consumer-1");
    };
    EXPECT_EQ(serve(3), "");
    EXPECT_EQ(serve(2), "corrupt-record");
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-2"), "") << "another rack";
    trial.deliver("consumer-1", 0, ScriptedTrial::value_of(0));
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-1"), "") << "behind it";
}

TEST(StuckClients, the_last_stable_offset_stays_low_only_at_a_leader_that_has_read_a_damaged_log) {
    RunConfig setup = ScriptedTrial::usual();
    setup.consumers[0].reads_committed = true;
    ScriptedTrial trial(setup);
    trial.begin();
    trial.write(0);
    trial.rot("broker-2");
    trial.elect(2, 1);
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-1"), "");
    trial.elect(1, 2);
    trial.truncate(2, 1);
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-1"), "") << "another replica leads";
    trial.elect(2, 3);
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-1"), "corrupt-record");
}

void respond(ScriptedTrial& trial, std::string_view api, std::string_view client) {
    trial.tell("broker-2", model::MessageSent{.api = api,
                                              .side = model::MessageSide::kResponse,
                                              .peer = trial.host(client),
                                              .correlation_id = 1,
                                              .bytes = 50,
                                              .error = std::nullopt});
}

TEST(StuckClients, a_consumer_finds_the_cluster_unless_it_never_bootstraps_again) {
    RunConfig setup = ScriptedTrial::usual();
    setup.consumers = {{.name = "consumer-1"}, {.name = "consumer-2", .rebootstraps = false}};
    ScriptedTrial trial(setup);
    trial.begin();
    trial.phase(Phase::kFinalCheck);
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-2"), "");
    trial.crash("broker-1");
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-2"), "rebootstrap-disabled");
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-1"), "");
    respond(trial, "Metadata", "consumer-2");
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-2"), "") << "it has found a broker";
}

TEST(StuckClients, a_consumer_may_bootstrap_late_only_while_it_tries_several_dead_brokers) {
    ScriptedTrial trial;
    trial.begin();
    const auto reject = [&](std::string_view broker) {
        trial.tell("consumer-1", sim::ConnectionRefused{.connection = sim::ConnectionId(1),
                                                        .to_host = trial.host(broker),
                                                        .to_port = sim::Port(9092)});
        return caveats_of_stuck(trial, "consumer-1");
    };
    trial.crash("broker-1");
    trial.crash("broker-2");
    trial.phase(Phase::kFinalCheck);
    EXPECT_EQ(reject("broker-1"), "");
    EXPECT_EQ(reject("broker-2"), "rebootstrap-waits-for-trigger");
    trial.wait(ScriptedTrial::usual().consumers[0].rebootstrap_trigger);
    trial.awaited(false);
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-1"), "") << "it has had the time";
}

TEST(StuckClients, the_sends_of_a_producer_may_time_out_while_it_tries_only_dead_brokers) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers = {{.name = "producer-1"}, {.name = "producer-2"}};
    setup.value_of = [](KeyOwner, std::string_view name, std::string_view key) -> std::string {
        if (key == "metadata.recovery.rebootstrap.trigger.ms") return "300000";
        if (key != "metadata.recovery.strategy") return "";
        return name == "producer-1" ? "NONE" : "rebootstrap";
    };
    ScriptedTrial trial(setup);
    trial.begin();
    const auto of_sends = [&](const char* producer) {
        return trial.caveats(Anomaly::kLateSend, {.partition = "orders-0", .client = producer});
    };
    const auto reject = [&](const char* producer, std::string_view broker) {
        trial.tell(producer, sim::ConnectionRefused{.connection = sim::ConnectionId(1),
                                                    .to_host = trial.host(broker),
                                                    .to_port = sim::Port(9092)});
        return of_sends(producer);
    };
    trial.crash("broker-1");
    trial.crash("broker-3");
    trial.phase(Phase::kHealing);
    EXPECT_EQ(reject("producer-1", "broker-1"), "");
    trial.healed(true);
    EXPECT_EQ(of_sends("producer-1"), "") << "it has not tried since";
    EXPECT_EQ(reject("producer-1", "broker-1"), "rebootstrap-disabled");
    EXPECT_EQ(trial.caveats(Anomaly::kLateSend, {.client = "producer-1"}), "")
        << "a send that outlasts its timeouts";
    respond(trial, "Metadata", "producer-1");
    EXPECT_EQ(of_sends("producer-1"), "") << "it has found a broker";

    EXPECT_EQ(reject("producer-2", "broker-1"), "");
    EXPECT_EQ(reject("producer-2", "broker-3"), "rebootstrap-waits-for-trigger");
    trial.wait(sim::Duration::seconds(300));
    EXPECT_EQ(reject("producer-2", "broker-3"), "") << "it has had the time";
}

TEST(StuckClients, the_metadata_that_a_worker_gets_may_be_for_its_producer) {
    RunConfig setup = ScriptedTrial::usual();
    setup.consumers = {{.name = "producer-1", .rebootstraps = false}};
    ScriptedTrial trial(setup);
    trial.begin();
    trial.crash("broker-1");
    trial.phase(Phase::kFinalCheck);
    respond(trial, "Metadata", "producer-1");
    EXPECT_EQ(caveats_of_stuck(trial, "producer-1"), "rebootstrap-disabled");
    respond(trial, "JoinGroup", "producer-1");
    EXPECT_EQ(caveats_of_stuck(trial, "producer-1"), "");
}

TEST(StuckClients, a_group_has_no_coordinator_if_too_few_brokers_run_to_create_its_topic) {
    RunConfig setup = with_member();
    setup.topics.push_back({.name = "__consumer_offsets", .replication_factor = 3});
    ScriptedTrial trial(setup);
    trial.begin();
    EXPECT_EQ(caveats_of_billing(trial), "");
    trial.crash("broker-3");
    EXPECT_EQ(caveats_of_billing(trial), "internal-topic-needs-more-brokers");
}

/// A member needs that long for one poll(), and joins again in a phase.
std::string caveats_after_rejoin(sim::Duration processing, Phase phase, std::string_view reason) {
    ScriptedTrial trial(with_member({.group = "",
                                     .max_poll_interval = sim::Duration::seconds(2),
                                     .longest_processing = processing}));
    trial.begin();
    trial.phase(phase);
    trial.tell("consumer-1", model::ConsumerRebalanceBegan{"billing", "", -1, reason});
    return caveats_of_billing(trial);
}

TEST(StuckClients, only_an_application_that_is_too_slow_after_the_faults_stops_its_group) {
    constexpr std::string_view kLate = model::kPollTimeoutReason;
    constexpr sim::Duration kSlow = sim::Duration::seconds(3);
    EXPECT_EQ(caveats_after_rejoin(kSlow, Phase::kFinalCheck, kLate),
              "processing-exceeds-poll-interval");
    EXPECT_EQ(caveats_after_rejoin(kSlow, Phase::kHealing, kLate), "");
    EXPECT_EQ(caveats_after_rejoin(kSlow, Phase::kFinalCheck, "the group rebalances"), "");
    EXPECT_EQ(caveats_after_rejoin(sim::Duration::seconds(1), Phase::kFinalCheck, kLate), "");
}

TEST(StuckClients, only_a_lasting_error_of_poll_in_the_final_check_stops_a_consumer) {
    ScriptedTrial trial(with_member());
    trial.begin();
    const auto fail = [&](std::string_view call, std::string_view error) {
        trial.tell("consumer-1", model::CallFailed{.call = call, .error = error, .partition = ""});
        return caveats_of_billing(trial);
    };
    EXPECT_EQ(fail("poll", "UNSUPPORTED_ASSIGNOR"), "") << "before the final check";
    trial.phase(Phase::kFinalCheck);
    EXPECT_EQ(fail("sendOffsetsToTransaction", "UNSUPPORTED_ASSIGNOR"), "") << "another call";
    EXPECT_EQ(fail("poll", "UNSUPPORTED_ASSIGNOR"), "consumer-refused");
    EXPECT_EQ(caveats_of_stuck(trial, "consumer-2"), "") << "another consumer";
    EXPECT_EQ(fail("poll", "CORRUPT_MESSAGE"), "") << "no setting causes its last error";
}

TEST(StuckClients, a_member_with_an_invalid_session_timeout_cannot_join) {
    for (const bool is_valid : {true, false}) {
        ScriptedTrial trial(with_member({.group = "", .is_session_timeout_valid = is_valid}));
        trial.begin();
        EXPECT_EQ(caveats_of_billing(trial), is_valid ? "" : "session-timeout-out-of-range");
    }
}

void change_billing(ScriptedTrial& trial, std::string_view protocol, std::string_view to,
                    std::int32_t generation = 0) {
    trial.tell("broker-1",
               model::GroupStateChanged{"billing", protocol, 0, "", to, generation, 1, "test"});
}

/// The group "billing" uses KIP-848 and is in the state `to`. Then a partition may be added.
std::string caveats_of_upgraded(std::string_view to, bool is_classic, bool downgrades,
                                bool adds_partition = false) {
    RunConfig setup = with_member({.group = "", .is_classic = is_classic});
    setup.consumers.front().topics = {"orders"};
    setup.cluster.downgrades_groups = downgrades;
    ScriptedTrial trial(std::move(setup));
    trial.begin();
    change_billing(trial, "consumer", to);
    model::PartitionChanged added{};
    added.topic = "orders";
    added.topic_id = ScriptedTrial::kTopicId;
    added.partition = 1;
    if (adds_partition) trial.tell("broker-3", added, "orders-1");
    return trial.caveats(Anomaly::kUnstableGroup, {.group = "billing"});
}

TEST(StuckClients, an_upgraded_group_misses_a_rebalance_only_if_all_members_are_classic) {
    EXPECT_EQ(caveats_of_upgraded("Assigning", true, false), "classic-members-miss-rebalance");
    EXPECT_EQ(caveats_of_upgraded("Stable", true, false, true), "classic-members-miss-rebalance");
    EXPECT_EQ(caveats_of_upgraded("Reconciling", true, false), "");
    EXPECT_EQ(caveats_of_upgraded("Assigning", false, false), "");
    EXPECT_EQ(caveats_of_upgraded("Assigning", true, true), "") << "a downgrade was due";
}

void replace_static_member(ScriptedTrial& trial) {
    trial.tell("broker-1", model::GroupMemberRemoved{.group = "billing",
                                                     .member = "old",
                                                     .generation = 0,
                                                     .reason = model::MemberRemoval::kReplaced});
}

/// A static member is replaced after these generations.
std::string caveats_after_rounds(std::initializer_list<std::string_view> generations,
                                 bool is_cooperative = true) {
    ScriptedTrial trial(with_member({.group = "", .is_cooperative = is_cooperative}));
    trial.begin();
    std::int32_t generation = 0;
    for (const std::string_view partitions : generations) {
        change_billing(trial, "classic", "Stable", ++generation);
        trial.tell("broker-1", model::MemberAssigned{"billing", "old", 0, generation, partitions});
    }
    EXPECT_EQ(caveats_of_billing(trial), "");
    replace_static_member(trial);
    return caveats_of_billing(trial);
}

TEST(StuckClients, a_static_member_stops_a_cooperative_rebalance_only_between_its_rounds) {
    EXPECT_EQ(caveats_after_rounds({"orders-0 orders-1", "orders-0"}),
              "static-member-skips-second-round");
    EXPECT_EQ(caveats_after_rounds({"orders-0 orders-1", "orders-0"}, false), "") << "it is eager";
    EXPECT_EQ(caveats_after_rounds({"orders-0 orders-1", "orders-0", "orders-0 orders-1"}), "");
}

TEST(StuckClients, a_static_member_that_returns_misses_only_the_partitions_that_were_added) {
    for (const bool is_classic : {true, false}) {
        ScriptedTrial trial(with_member());
        const auto caveats_in = [&](const char* partition) {
            return trial.caveats(Anomaly::kConsumerBehind,
                                 {.partition = partition, .group = "billing"});
        };
        trial.begin();
        change_billing(trial, is_classic ? "classic" : "consumer", "Stable");
        trial.tell("broker-1", model::MemberAssigned{"billing", "old", 0, 0, "orders-0"});
        model::PartitionChanged added{};
        added.topic = "orders";
        added.topic_id = ScriptedTrial::kTopicId;
        added.partition = 1;
        trial.tell("broker-3", added, "orders-1");
        EXPECT_EQ(caveats_in("orders-1"), "");
        replace_static_member(trial);
        EXPECT_EQ(caveats_in("orders-1"), is_classic ? "static-leader-misses-partitions" : "");
        EXPECT_EQ(caveats_in("orders-0"), "");
    }
}

TEST(StuckClients, a_static_member_that_returns_misses_a_topic_only_until_the_next_rebalance) {
    RunConfig setup = with_member();
    setup.consumers.front().topics = {"orders"};
    ScriptedTrial trial(std::move(setup));
    const auto caveats = [&] {
        return trial.caveats(Anomaly::kUnstableGroup, {.group = "billing"});
    };
    trial.begin();
    change_billing(trial, "classic", "Stable", 1);
    trial.tell("broker-1", model::MemberAssigned{"billing", "old", 0, 1, ""});
    EXPECT_EQ(caveats(), "");
    replace_static_member(trial);
    EXPECT_EQ(caveats(), "static-leader-misses-partitions");
    for (const char* state : {"PreparingRebalance", "CompletingRebalance", "Stable"}) {
        change_billing(trial, "classic", state, 2);
        EXPECT_EQ(caveats(), "") << state;
    }
}

/// Heartbeats with these correlation ids arrive; the member restarts before a 0. Its coordinator
/// has assigned it orders-0.
std::string caveats_after_heartbeats(std::initializer_list<std::int32_t> ids,
                                     bool has_taken = false) {
    ScriptedTrial trial(with_member());
    trial.begin();
    for (const std::int32_t id : ids) {
        if (id == 0) trial.start("consumer-1");
        trial.tell("broker-1", model::MessageReceived{.api = "ConsumerGroupHeartbeat",
                                                      .side = model::MessageSide::kRequest,
                                                      .peer = trial.host("consumer-1"),
                                                      .correlation_id = id,
                                                      .bytes = 50});
    }
    trial.tell("broker-1", model::MemberAssigned{"billing", "member", 0, 1, "orders-0"});
    if (has_taken)
        trial.tell(
            "consumer-1",
            model::PartitionAssigned{
                .group = "billing", .partition = "orders-0", .member = "member", .generation = 1});
    return caveats_of_billing(trial);
}

TEST(StuckClients, a_member_may_miss_its_assignment_only_after_a_late_heartbeat) {
    EXPECT_EQ(caveats_after_heartbeats({7, 8, 9}), "");
    EXPECT_EQ(caveats_after_heartbeats({7, 8, 0, 1}), "") << "a restart";
    EXPECT_EQ(caveats_after_heartbeats({8, 7, 9}), "assignment-sent-once");
    EXPECT_EQ(caveats_after_heartbeats({8, 7, 9}, true), "");
}

RunConfig with_worker() {
    return with_member({.group = ""}, "producer-1");
}

void fail_batch(ScriptedTrial& trial, std::string_view error) {
    trial.tell("producer-1", model::ProducerBatchFailed{.partition = "orders-0",
                                                        .batch = 1,
                                                        .records = 1,
                                                        .error = error,
                                                        .maybe_written = false});
}

TEST(StuckClients, timestamps_may_be_rejected_only_after_clock_jumps_of_an_hour) {
    ScriptedTrial trial(with_worker());
    trial.begin();
    trial.jump_clock("producer-1", sim::Duration::seconds(2000));
    trial.phase(Phase::kHealing);
    fail_batch(trial, "INVALID_TIMESTAMP");
    EXPECT_EQ(caveats_of_billing(trial), "");
    trial.jump_clock("producer-1", sim::Duration::seconds(2000));
    EXPECT_EQ(caveats_of_billing(trial), "clock-jump");
}

/// Broker 1 coordinates a transaction that is still open after a wait of that many seconds.
std::string caveats_after_jump_at(std::string_view broker, std::int64_t waited) {
    ScriptedTrial trial;
    trial.use_partition("__transaction_state-0");
    trial.begin();
    trial.open_transaction();
    trial.jump_clock(broker, sim::Duration::seconds(-100));
    trial.phase(Phase::kFinalCheck);
    trial.wait(sim::Duration::seconds(waited));
    trial.awaited(false);
    return trial.caveats(Anomaly::kOpenTransaction, {.transactional_id = "pay"});
}

TEST(StuckClients, a_transaction_may_time_out_as_much_later_as_the_clock_has_jumped) {
    EXPECT_EQ(caveats_after_jump_at("broker-1", 99), "clock-jump");
    EXPECT_EQ(caveats_after_jump_at("broker-1", 101), "");
    EXPECT_EQ(caveats_after_jump_at("broker-2", 99), "") << "it never was the coordinator";
}

/// A group gets its assignment after `assigned`, in a wait of a minute. The clock of its
/// coordinator has jumped by `jump`.
std::string caveats_after_late_assignment(sim::Duration jump, sim::Duration assigned) {
    ScriptedTrial trial(with_member());
    trial.use_partition("__consumer_offsets-0");
    trial.begin();
    trial.jump_clock("broker-1", jump);
    change_billing(trial, "consumer", "Assigning");
    trial.phase(Phase::kFinalCheck);
    trial.wait(assigned);
    change_billing(trial, "consumer", "Stable");
    trial.wait(sim::Duration::seconds(60) - assigned);
    trial.awaited(false);
    return caveats_of_billing(trial);
}

TEST(StuckClients, a_clock_jump_explains_only_an_assignment_that_leaves_no_time_to_read) {
    const auto seconds = sim::Duration::seconds;
    EXPECT_EQ(caveats_after_late_assignment(seconds(-56), seconds(55)), "clock-jump");
    EXPECT_EQ(caveats_after_late_assignment(seconds(-56), seconds(30)), "")
        << "it has had the time";
    EXPECT_EQ(caveats_after_late_assignment(seconds(-30), seconds(55)), "")
        << "the jump is too short";
}

TEST(StuckClients, sequence_numbers_stay_wrong_only_after_an_expiry_and_without_new_epochs) {
    for (const std::int32_t version : {1, 2}) {
        RunConfig setup = with_worker();
        setup.transaction_version = version;
        ScriptedTrial trial(setup);
        trial.begin();
        trial.phase(Phase::kFinalCheck);
        fail_batch(trial, "OUT_OF_ORDER_SEQUENCE_NUMBER");
        EXPECT_EQ(caveats_of_billing(trial), "");
        trial.tell("broker-1", model::ProducersExpired{1, ScriptedTrial::kTopicId, {7}});
        EXPECT_EQ(caveats_of_billing(trial),
                  version == 1 ? "repeated-marker-forgotten-producer" : "");
    }
}

TEST(StuckClients, only_repeated_expiries_of_an_idle_transactional_id_stop_a_worker) {
    RunConfig setup = with_worker();
    setup.producers[0].transactional_id = "pay";
    ScriptedTrial trial(setup);
    trial.begin();
    const auto change = [&](std::string_view from, std::string_view to) {
        model::TransactionStateChanged changed{};
        changed.transactional_id = "pay";
        changed.from = from;
        changed.to = to;
        trial.tell("broker-1", changed);
    };
    const auto fail_after = [&](std::string_view from, std::string_view to) {
        change(from, to);
        trial.tell("producer-1", model::ProducerFailed{"pay", true, "INVALID_PRODUCER_ID_MAPPING"});
        return caveats_of_billing(trial);
    };
    EXPECT_EQ(fail_after("Empty", "Dead"), "");
    trial.phase(Phase::kFinalCheck);
    EXPECT_EQ(fail_after("Empty", "Dead"), "") << "the first in the final check";
    EXPECT_EQ(fail_after("", "Empty"), "") << "the id has not expired";
    EXPECT_EQ(fail_after("Ongoing", "Dead"), "") << "the id was in use";
    EXPECT_EQ(fail_after("CompleteAbort", "Dead"), "transactional-id-expired");
    change("Ongoing", "PrepareCommit");
    EXPECT_EQ(caveats_of_billing(trial), "") << "it has made progress";
}

TEST(StuckClients, a_producer_may_be_rejected_only_for_a_timeout_above_the_maximum) {
    for (const std::int64_t timeout : {900, 901}) {
        RunConfig setup = with_worker();
        setup.producers[0].transactional_id = "pay";
        setup.producers[0].transaction_timeout = sim::Duration::seconds(timeout);
        ScriptedTrial trial(setup);
        EXPECT_EQ(caveats_of_billing(trial), "");
        trial.tell("producer-1", model::ProducerFailed{"pay", true, "INVALID_TRANSACTION_TIMEOUT"});
        EXPECT_EQ(caveats_of_billing(trial),
                  timeout > 900 ? "transaction-timeout-above-maximum" : "");
    }
}

}  // namespace
}  // namespace assize::checkers
