#include "sim/network/rules/corruption.h"
#include "tests/model/zookeeper/served_ensemble.h"

namespace assize::model::zookeeper {
namespace {

class ZooKeeperClientTest : public ServedEnsemble {};

TEST_F(ZooKeeperClientTest, pings_keep_an_idle_session_at_a_follower_with_one_event_each) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, at(follower()), recording());
        EXPECT_TRUE(client.wait_until_connected(fiber));
        fiber.sleep(1_s);
        emitted.counts.clear();
        fiber.sleep(120_s);
        EXPECT_EQ(emitted.counts, (std::map<std::string_view, int>{{"zk_session_touched", 20}}));
    });
    EXPECT_EQ(states, Texts{"connected"});
}

TEST_F(ZooKeeperClientTest, a_session_and_its_watches_move_away_from_a_silent_server) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, {.servers = {address(follower(1)), address(follower(2))}},
                               recording());
        ZooKeeperClient writer(fiber, at(leader()));
        for (const char* path : {"/changed", "/deleted", "/later", "/parent"}) {
            client.call(fiber, {Request::create(path, ""), Request::get_data(path, Watch::kYes)});
        }
        client.call(fiber, {Request::get_children("/parent", Watch::kYes),
                            Request::exists("/created", Watch::kYes)});
        const std::int64_t session = client.session_id();
        servers[static_cast<std::size_t>(session >> 56) - 1]->pause();
        const sim::MonotonicInstant paused = fiber.now();
        writer.call(fiber, {Request::set_data("/changed", "x"), Request::remove("/deleted"),
                            Request::create("/parent/child", ""), Request::create("/created", "")});

        EXPECT_EQ(client.call(fiber, Request::remove("/later")).error, Error::kConnectionLoss);
        EXPECT_EQ(fiber.now() - paused, 12_s);
        EXPECT_TRUE(client.call(fiber, Request::set_data("/later", "x")).ok());
        EXPECT_EQ(client.session_id(), session);
    });
    EXPECT_EQ(states, (Texts{"connected", "connecting", "connected"}));
    EXPECT_EQ(events,
              (Texts{"NodeDataChanged /changed", "NodeDeleted /deleted", "NodeCreated /created",
                     "NodeChildrenChanged /parent", "NodeDataChanged /later"}));
}

TEST_F(ZooKeeperClientTest, watches_beyond_the_size_of_one_frame_are_all_set_again) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, anywhere(), recording());
        const std::string prefix = "/" + std::string(50'000, 'x');
        for (char last = 'a'; last <= 'z'; ++last) {
            client.call(fiber, Request::exists(prefix + last, Watch::kYes));
        }
        sim.network().reset_connections({outside.id()}, sim::HostSet(hosts));
        fiber.sleep(5_s);
        client.call(fiber, {Request::create(prefix + 'a', ""), Request::create(prefix + 'z', "")});
    });
    EXPECT_EQ(events.size(), 2u);
}

TEST_F(ZooKeeperClientTest, a_client_learns_of_an_expiry_from_a_server_and_starts_without_watches) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, anywhere(), recording());
        client.call(fiber, {Request::create("/e", "", CreateMode::kEphemeral),
                            Request::exists("/a", Watch::kYes)});
        const std::int64_t first = client.session_id();
        {
            const auto guard = cut(outside.id(), hosts);
            fiber.sleep(60_s);
            EXPECT_FALSE(exists("/e"));
            EXPECT_EQ(client.state(), SessionState::kConnecting);
        }
        EXPECT_FALSE(client.wait_until_connected(fiber));
        EXPECT_EQ(client.call(fiber, Request::exists("/")).error, Error::kSessionExpired);
        client.renew_session();
        EXPECT_TRUE(client.call(fiber, Request::create("/a", "")).ok());
        EXPECT_NE(client.session_id(), first);
    });
    EXPECT_EQ(states, (Texts{"connected", "connecting", "expired", "connecting", "connected"}));
    EXPECT_EQ(events, Texts{});
}

TEST_F(ZooKeeperClientTest, only_the_leader_expires_a_session_on_purpose) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, at(follower()));
        client.call(fiber, Request::create("/e", "", CreateMode::kEphemeral));
        EXPECT_FALSE(views[follower()]->expire_session(client.session_id()));
        EXPECT_TRUE(views[leader()]->expire_session(client.session_id()));
        EXPECT_FALSE(views[leader()]->expire_session(client.session_id()));
        EXPECT_FALSE(client.call(fiber, Request::create("/late", "", CreateMode::kEphemeral)).ok());
        fiber.sleep(3_s);
        EXPECT_EQ(client.state(), SessionState::kExpired);
        EXPECT_FALSE(exists("/e") || exists("/late"));
    });
}

TEST_F(ZooKeeperClientTest, a_session_outlives_a_long_time_in_which_all_servers_are_down) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, anywhere());
        client.call(fiber, Request::create("/e", "", CreateMode::kEphemeral));
        for (sim::Process* server : servers) server->crash();
        fiber.sleep(40_s);
        EXPECT_EQ(client.call(fiber, Request::exists("/e")).error, Error::kConnectionLoss);
        for (sim::Process* server : servers) server->start();
        EXPECT_TRUE(client.wait_until_connected(fiber));
        EXPECT_EQ(client.call(fiber, Request::exists("/e")).stat.ephemeral_owner,
                  client.session_id());
    });
}

TEST_F(ZooKeeperClientTest, closing_deletes_the_ephemerals_at_once_and_ends_without_a_server_too) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, anywhere(), recording());
        ZooKeeperClient stranded(fiber, anywhere());
        client.call(fiber, Request::create("/e", "", CreateMode::kEphemeral));
        client.close(fiber);
        EXPECT_FALSE(exists("/e"));
        EXPECT_EQ(client.call(fiber, Request::exists("/")).error, Error::kSessionExpired);
        const auto guard = cut(outside.id(), hosts);
        stranded.close(fiber);
        EXPECT_EQ(stranded.state(), SessionState::kClosed);
    });
    EXPECT_EQ(states, (Texts{"connected", "closed"}));
}

TEST_F(ZooKeeperClientTest, a_damaged_or_unexpected_reply_ends_the_connection) {
    const Reply valid{.op = OpCode::kExists, .zxid = 1};
    const std::vector<Frame> replies{encode(9, valid), encode(2, Reply{.op = OpCode::kPing}),
                                     encode(WatchEvent{static_cast<EventType>(9), "/"}),
                                     Frame(8, std::byte{0xff}), encode(5, valid)};
    outside.start("false server", [&](sim::Fiber& fiber) {
        auto listener = sim.network().listen(fiber, kClientPort).value();
        for (const Frame& reply : replies) {
            Channel channel(fiber, listener.accept(fiber).value());
            channel.send(encode(ConnectResponse{.timeout_ms = 18'000, .session = 1}));
            channel.send(reply);
            while (channel.receive(fiber, sim::Deadline::never())) {
            }
        }
    });
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, {.servers = {{outside.id(), kClientPort}}});
        for (const Frame& reply : replies) {
            EXPECT_EQ(client.call(fiber, Request::exists("/")).error,
                      &reply == &replies.back() ? Error::kOk : Error::kConnectionLoss);
        }
    });
    EXPECT_EQ(emitted.rejections, Texts(4, "bad_frame"));
}

TEST_F(ZooKeeperClientTest, requests_with_flipped_bits_leave_all_servers_running_and_equal) {
    run([&](sim::Fiber& fiber) {
        {
            const sim::RuleGuard guard = sim.network().install(std::make_unique<sim::Corruption>(
                sim::HostSet{outside.id()}, sim::HostSet(hosts), sim::Chance::percent(20)));
            for (int i = 0; i < 40; ++i) {
                ZooKeeperClient(fiber, anywhere())
                    .call(fiber, {Request::create("/", "", CreateMode::kPersistentSequential),
                                  Request::multi({Request::set_data("/", "x")}),
                                  Request::get_children("/", Watch::kYes), Request::sync("/")});
            }
        }
        fiber.sleep(45_s);
        const Reply root = views[0]->read(Request::get_children("/"));
        EXPECT_GT(root.children.size(), 10u);
        for (const ServerView* view : views)
            EXPECT_EQ(view->read(Request::get_children("/")), root);
    });
    EXPECT_GT(emitted.rejections.size(), 5u);
}

}  // namespace
}  // namespace assize::model::zookeeper
