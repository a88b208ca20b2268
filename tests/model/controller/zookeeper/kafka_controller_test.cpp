// The expected orders of requests are those observed on Kafka 3.9.2.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "model/events/zk.h"
#include "model/events/zookeeper.h"
#include "model/planted_bug_list.h"
#include "model/wire/messages/alter_partition.h"
#include "model/znodes/kafka_zk_client.h"
#include "model/znodes/paths.h"
#include "tests/model/cluster/world.h"

namespace assize::model::zk_controller {
namespace {

using wire::ErrorCode;
using znodes::Reply;
using znodes::Request;

/// Writes down the requests for each broker: "L(leader@epoch isr)", "U" with the number of its
/// partitions, and "S(keep@epoch)" or "S(delete@epoch)".
struct SentRequests final : sim::TraceSubscriber {
    void on_event(const sim::Event& event) override {
        if (const auto* sent = event.as<ControlRequestSent>()) {
            std::string& line = to[sent->broker];
            line += fmt::format("{}{}", line.empty() ? "" : " ", to_string(sent->kind).front());
            if (sent->kind == ControlRequest::kUpdateMetadata)
                line += std::to_string(sent->partitions);
        } else if (const auto* state = event.as<LeaderAndIsrSent>()) {
            to[state->broker] += fmt::format("({}@{} {})", state->leader.value_or(-1),
                                             state->leader_epoch, fmt::join(state->isr, ","));
        } else if (const auto* stop = event.as<StopReplicaSent>()) {
            to[stop->broker] +=
                fmt::format("({}@{})", stop->deletes ? "delete" : "keep", stop->leader_epoch);
        } else if (const auto* failover = event.as<ControllerFailoverCompleted>()) {
            failovers.push_back(*failover);
        }
        if (then) then(event);
    }

    std::map<std::int32_t, std::string> to;
    std::vector<ControllerFailoverCompleted> failovers;
    std::function<void(const sim::Event&)> then;
};

/// Three brokers, of which the first is the controller, and one ZooKeeper server.
class ZkController : public testing::Test {
protected:
    void start(const config::Settings& settings = {}) {
        ClusterConfig config = ClusterConfig::with_zookeeper(3, 1);
        config.settings = settings;
        config.settings.emplace("auto.leader.rebalance.enable", "false");
        config.nodes[1].start_up = config.nodes[2].start_up = 3_s;
        config.bug = bug_;
        world_.emplace(config, 1, checks_);
        world_->sim().trace().subscribe(sent_);
        ASSERT_TRUE(world_->start());
        ASSERT_EQ(cluster().active_controller(), BrokerId(1));
    }
    Cluster& cluster() { return world_->cluster(); }
    void run_for(sim::Duration duration) { world_->sim().run_for(duration); }
    /// Returns the requests for a broker since the last call.
    std::string sent_to(std::int32_t broker) { return std::exchange(sent_.to[broker], ""); }

    /// Sends a request to ZooKeeper as an operator's tool, and lets the cluster react.
    Reply tool(const Request& request) {
        Reply reply;
        world_->outside([&](sim::Fiber& fiber) {
            znodes::KafkaZkClient client(fiber, cluster().zookeeper_addresses(), {});
            reply = client.call(fiber, request);
            client.close(fiber);
        });
        run_for(200_ms);
        return reply;
    }
    /// Creates the topic t, and forgets the requests so far.
    void create(const std::string& partitions) {
        ASSERT_TRUE(tool(Request::create(znodes::topic_path("t"), topic_of(partitions))).ok());
        run_for(2_s);
        sent_.to.clear();
    }
    static std::string topic_of(const std::string& partitions) {
        return R"({"version":1,"partitions":{)" + partitions + "}}";
    }
    /// Returns "leader@epoch isr" of the state znode of t-0.
    std::string state() {
        const Reply reply = tool(Request::get_data(znodes::state_path({"t", 0})));
        const auto found = znodes::decode_state(reply.data, reply.stat.version);
        if (!found) return "none";
        return fmt::format("{}@{} {}", found->leader.value_or(BrokerId(-1)).value(),
                           found->leader_epoch.value(),
                           fmt::join(metadata::to_wire(found->isr), ","));
    }
    void fail(const std::string& broker) {
        cluster().crash(broker);
        run_for(21_s);
    }

    /// Fails broker 2, and the server after it has committed the election but before its reply.
    void lose_the_reply_to_an_election() {
        sent_.then = [this, is_first = true](const sim::Event& event) mutable {
            const auto* changed = event.as<ZnodeChanged>();
            if (!changed || changed->path != znodes::state_path({"t", 0})) return;
            if (!std::exchange(is_first, false)) return;
            world_->sim().at(event.at, [this] { cluster().lose_power("zookeeper-1"); });
            world_->sim().at(event.at + 1_s, [this] { cluster().restart("zookeeper-1"); });
        };
        fail("broker-2");
        run_for(20_s);
    }
    /// Sends the controller an AlterPartition of broker 2 for t-0, and returns the first error.
    ErrorCode alter(std::int32_t leader_epoch, std::int32_t partition_epoch,
                    std::vector<std::int32_t> isr, std::int64_t broker_epoch_error = 0) {
        wire::AlterPartitionRequest request;
        request.broker_id = 2;
        request.broker_epoch =
            tool(Request::exists(znodes::broker_path(BrokerId(2)))).stat.czxid + broker_epoch_error;
        request.topics.push_back({.topic_name = "t"});
        request.topics[0].partitions.push_back({.leader_epoch = leader_epoch,
                                                .new_isr = std::move(isr),
                                                .partition_epoch = partition_epoch});
        return first_error(world_->ask("broker-1", request, 1).value());
    }

    ClusterWorld::Checks checks_ = ClusterWorld::Checks::kAll;
    std::optional<PlantedBug> bug_;
    SentRequests sent_;
    std::optional<ClusterWorld> world_;
};

TEST_F(ZkController, new_topic_goes_to_its_replicas_and_then_to_all_brokers) {
    start();
    sent_.to.clear();
    tool(Request::create(znodes::topic_path("t"), topic_of(R"("0":[2,3])")));
    EXPECT_EQ(sent_to(1), "U1");
    EXPECT_EQ(sent_to(2), "L(2@0 2,3) U1");
}

TEST_F(ZkController, failover_sends_the_old_state_and_raises_the_epoch_of_the_dead_leader_twice) {
    start();
    create(R"("0":[1,2,3])");
    fail("broker-1");
    EXPECT_EQ(sent_to(2), "U0 L(1@0 1,2,3) U1 L(-1@1 2,3) U1 L(2@2 2,3) U1");
    EXPECT_EQ(tool(Request::get_data(znodes::kControllerEpochPath)).data, "2");
}

TEST_F(ZkController, failed_broker_loses_its_leaderships_first_and_then_leaves_the_other_isrs) {
    start();
    create(R"("0":[2,3],"1":[3,2])");
    fail("broker-2");
    EXPECT_EQ(sent_to(3), "L(3@1 3) U1 L(3@1 3)(3@1 3) U2");
}

TEST_F(ZkController, returning_broker_gets_all_metadata_and_joins_the_isr_without_leader_and_isr) {
    start();
    create(R"("0":[2,3])");
    fail("broker-2");
    sent_.to.clear();
    cluster().restart("broker-2");
    run_for(8_s);
    EXPECT_EQ(sent_to(2), "U1 L(3@1 3) U1 U1");
    EXPECT_EQ(sent_to(3), "U0 U1 U1");
    EXPECT_EQ(state(), "3@1 3,2");
}

TEST_F(ZkController, controlled_shutdown_moves_leaderships_and_then_stops_the_followers) {
    start();
    create(R"("0":[2,3],"1":[3,2])");
    cluster().shut_down("broker-2");
    run_for(5_s);
    EXPECT_EQ(sent_to(2), "L(3@1 3) U1 S(keep@0) U1 S(keep@0)");
    EXPECT_FALSE(cluster().process("broker-2").alive());
}

TEST_F(ZkController, move_ends_without_leader_and_isr_for_the_removed_leader) {
    start();
    create(R"("0":[1,2])");
    tool(Request::create(
        znodes::kReassignPartitionsPath,
        znodes::encode_reassignments({{{"t", 0}, metadata::to_broker_ids({2, 3})}})));
    run_for(3_s);
    EXPECT_EQ(sent_to(1), "L(1@1 1,2) U1 U1 U1 U1 U1 S(keep@2) S(delete@3) U1");
    EXPECT_EQ(sent_to(3), "L(1@1 1,2) U1 L(1@1 1,2) U1 U1 L(2@2 1,2,3) U1 L(2@3 2,3) U1 U1");
    EXPECT_EQ(tool(Request::exists(znodes::kReassignPartitionsPath)).error, znodes::Error::kNoNode);
}

TEST_F(ZkController, deletion_hides_the_topic_and_then_deletes_its_replicas) {
    start();
    create(R"("0":[2,3])");
    tool(Request::create(znodes::delete_topic_path("t"), {}));
    EXPECT_EQ(sent_to(2), "U1 S(keep@-2) S(delete@-2)");
    EXPECT_TRUE(tool(Request::get_children(znodes::kTopicsPath)).children.empty());
    EXPECT_TRUE(tool(Request::get_children(znodes::kDeleteTopicsPath)).children.empty());
}

TEST_F(ZkController, next_controller_ends_a_deletion_when_the_last_replica_returns) {
    start();
    create(R"("0":[2,3])");
    fail("broker-3");
    tool(Request::create(znodes::delete_topic_path("t"), {}));
    fail("broker-1");
    EXPECT_TRUE(tool(Request::exists(znodes::topic_path("t"))).ok());
    cluster().restart("broker-3");
    run_for(8_s);
    EXPECT_EQ(tool(Request::exists(znodes::topic_path("t"))).error, znodes::Error::kNoNode);
}

TEST_F(ZkController, replica_outside_of_the_isr_leads_once_the_topic_allows_it) {
    start();
    create(R"("0":[2,3])");
    fail("broker-3");
    fail("broker-2");
    cluster().restart("broker-3");
    run_for(8_s);
    EXPECT_EQ(state(), "-1@2 2");
    tool(Request::create(znodes::config_path("topics", "t"),
                         znodes::encode_config({{"unclean.leader.election.enable", "true"}})));
    tool(Request::create(znodes::kConfigChangePrefix, znodes::encode_config_change({"topics", "t"}),
                         zookeeper::CreateMode::kPersistentSequential));
    EXPECT_EQ(state(), "3@3 3");
}

TEST_F(ZkController, preferred_leader_returns_at_the_next_check_of_the_balance) {
    start({{"auto.leader.rebalance.enable", "true"},
           {"leader.imbalance.check.interval.seconds", "10"}});
    create(R"("0":[2,3])");
    fail("broker-2");
    cluster().restart("broker-2");
    run_for(16_s);
    EXPECT_EQ(state(), "2@2 3,2");
}

TEST_F(ZkController, next_controller_draws_a_new_id_for_a_topic_whose_id_a_tool_dropped) {
    // This bug of Kafka violates `valid_id_and_topic_znodes`.
    checks_ = ClusterWorld::Checks::kNone;
    start();
    create(R"("0":[2])");
    const auto id = [&] {
        return znodes::decode_topic(tool(Request::get_data(znodes::topic_path("t"))).data)
            .value()
            .id;
    };
    const std::optional<Uuid> before = id();
    tool(Request::set_data(znodes::topic_path("t"), topic_of(R"("0":[2],"1":[2])")));
    EXPECT_EQ(sent_to(2), "L(2@0 2) U1");
    EXPECT_FALSE(id());
    tool(Request::remove(znodes::kControllerPath));
    EXPECT_TRUE(before && id() && id() != before);
}

TEST_F(ZkController, damaged_topic_is_ignored_until_it_is_repaired) {
    start();
    tool(Request::create(znodes::topic_path("t"), "{"));
    tool(Request::create(znodes::kReassignPartitionsPath, "?"));
    tool(Request::create(znodes::kPreferredElectionPath, {}));
    tool(Request::create(znodes::child_path(znodes::kBrokerIdsPath, "x"), "[]"));
    EXPECT_EQ(state(), "none");
    tool(Request::set_data(znodes::topic_path("t"), topic_of(R"("0":[3])")));
    EXPECT_EQ(state(), "3@0 3");
}

TEST_F(ZkController, write_is_rejected_and_nothing_is_sent_after_the_controller_epoch_changed) {
    start();
    tool(Request::set_data(znodes::kControllerEpochPath, "1"));
    sent_.to.clear();
    tool(Request::create(znodes::topic_path("t"),
                         znodes::encode_topic({Uuid(1, 2), {{.replicas = {BrokerId(2)}}}})));
    EXPECT_EQ(state(), "none");
    EXPECT_EQ(sent_to(2), "");
    EXPECT_EQ(world_->events().of("controller_write_fenced"), 1u);
}

TEST_F(ZkController, controller_whose_session_expired_resigns_and_registers_again) {
    start();
    const std::int64_t before = tool(Request::exists(znodes::broker_path(BrokerId(1)))).stat.czxid;
    cluster().pause("broker-1");
    run_for(21_s);
    cluster().resume("broker-1");
    run_for(5_s);
    EXPECT_EQ(world_->events().of("controller_resigned"), 1u);
    EXPECT_NE(cluster().active_controller(), BrokerId(1));
    EXPECT_GT(tool(Request::exists(znodes::broker_path(BrokerId(1)))).stat.czxid, before);
}

TEST_F(ZkController, write_whose_reply_was_lost_is_not_repeated_with_another_epoch) {
    start();
    create(R"("0":[2,3])");
    lose_the_reply_to_an_election();
    EXPECT_EQ(state(), "3@1 3");
}

TEST_F(ZkController, write_whose_reply_was_lost_is_repeated_with_the_planted_bug) {
    bug_ = PlantedBug::kStaleZkVersion;
    start();
    create(R"("0":[2,3])");
    lose_the_reply_to_an_election();
    EXPECT_EQ(state(), "3@2 3");
}

TEST_F(ZkController,
       alter_partition_needs_current_epochs_and_live_replicas_unless_it_changes_nothing) {
    start();
    create(R"("0":[2,3])");
    fail("broker-3");
    EXPECT_EQ(alter(1, 1, {2}, -1), ErrorCode::kStaleBrokerEpoch);
    EXPECT_EQ(alter(2, 1, {2}), ErrorCode::kNotController);
    EXPECT_EQ(alter(0, 1, {2}), ErrorCode::kFencedLeaderEpoch);
    EXPECT_EQ(alter(1, 0, {2, 3}), ErrorCode::kInvalidUpdateVersion);
    EXPECT_EQ(alter(1, 1, {2, 3}), ErrorCode::kOperationNotAttempted);
    EXPECT_EQ(alter(1, 0, {2}), ErrorCode::kNone);
    EXPECT_EQ(state(), "2@1 2");
}

TEST_F(ZkController, failover_takes_longer_with_more_partitions) {
    start();
    std::vector<std::string> partitions;
    for (int index = 0; index < 100; ++index)
        partitions.push_back(fmt::format(R"("{}":[2])", index));
    tool(Request::remove(znodes::kControllerPath));
    create(fmt::format("{}", fmt::join(partitions, ",")));
    tool(Request::remove(znodes::kControllerPath));
    ASSERT_EQ(sent_.failovers.size(), 3u);
    EXPECT_EQ(sent_.failovers[2].partitions, 100);
    EXPECT_GT(sent_.failovers[2].took_ns, sent_.failovers[1].took_ns + 2_ms);
}

}  // namespace
}  // namespace assize::model::zk_controller
