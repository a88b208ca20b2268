#include "tests/model/zookeeper/served_ensemble.h"

namespace assize::model::zookeeper {
namespace {

/// A connection on which a test sends frames of its choice.
struct RawClient {
    RawClient(sim::Fiber& owner, sim::Address server)
        : fiber(owner),
          channel(owner, owner.process().simulation().network().connect(owner, server).value()) {}

    /// Returns none if the server closes the connection.
    std::optional<wire::Bytes> ask(Frame frame) {
        channel.send(std::move(frame));
        return next();
    }
    std::optional<wire::Bytes> next() {
        const auto frame = channel.receive(fiber, sim::Deadline::never());
        return frame ? std::optional(*frame) : std::nullopt;
    }
    std::optional<ConnectResponse> connect(const ConnectRequest& request = {.timeout_ms = 18'000}) {
        const auto frame = ask(encode(request));
        return frame ? decode_connect_response(*frame) : std::nullopt;
    }
    std::optional<ConnectResponse> resume(const ConnectResponse& granted) {
        return connect({0, granted.timeout_ms, granted.session, granted.password});
    }

    sim::Fiber& fiber;
    Channel channel;
};

Frame frame_of_text(std::string_view text) {
    const auto bytes = std::as_bytes(std::span(text));
    return Frame(bytes.begin(), bytes.end());
}

class ZooKeeperServerTest : public ServedEnsemble {};

TEST_F(ZooKeeperServerTest, a_pipelined_read_sees_the_writes_before_it_and_none_after_it) {
    run([&](sim::Fiber& fiber) {
        for (const std::size_t server : {leader(), follower()}) {
            const std::string path = "/" + std::to_string(server);
            std::vector<Request> requests{Request::create(path, "")};
            for (std::int32_t version = 0; version < 50; ++version) {
                requests.push_back(Request::set_data(path, "x", version));
                if (version % 3 == 0) requests.push_back(Request::sync(path));
                requests.push_back(Request::get_data(path));
            }
            std::int32_t version = 0;
            std::int64_t zxid = 0;
            for (const Reply& reply : ZooKeeperClient(fiber, at(server)).call(fiber, requests)) {
                EXPECT_TRUE(reply.ok());
                EXPECT_GE(reply.zxid, zxid);
                zxid = reply.zxid;
                if (reply.op == OpCode::kGetData) {
                    EXPECT_EQ(reply.stat.version, ++version);
                }
                if (reply.op == OpCode::kSetData) {
                    EXPECT_EQ(reply.stat.mzxid, reply.zxid);
                }
            }
        }
    });
}

TEST_F(ZooKeeperServerTest, a_failed_multi_uses_a_zxid_and_names_the_failed_operation) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, at(follower()));
        const Reply created = client.call(
            fiber, Request::multi({Request::create("/a", ""), Request::set_data("/a", "x", 0)}));
        EXPECT_EQ(created.results.at(1).stat.version, 1);
        const Reply failed =
            client.call(fiber, Request::multi({Request::remove("/a"), Request::check("/a", 1)}));
        EXPECT_EQ(failed.error, Error::kNoNode);
        EXPECT_EQ(failed.results.at(1).error, Error::kNoNode);
        EXPECT_EQ(failed.zxid, created.zxid + 1);
        EXPECT_TRUE(exists("/a"));
    });
}

TEST_F(ZooKeeperServerTest, a_follower_that_is_cut_off_answers_stale_reads_until_a_sync) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient reader(fiber, at(follower()));
        ZooKeeperClient writer(fiber, at(leader()));
        reader.call(fiber, Request::create("/a", "old"));
        {
            const auto guard = cut(hosts[follower()], {hosts[leader()]});
            EXPECT_TRUE(writer.call(fiber, Request::set_data("/a", "new")).ok());
            EXPECT_EQ(reader.call(fiber, Request::get_data("/a")).data, "old");
        }
        EXPECT_EQ(reader.call(fiber, {Request::sync("/"), Request::get_data("/a")})[1].data, "new");
    });
}

TEST_F(ZooKeeperServerTest, a_watch_fires_once_and_before_the_reply_to_the_write) {
    run([&](sim::Fiber& fiber) {
        RawClient raw(fiber, address(follower()));
        raw.connect();
        raw.ask(encode(1, Request::exists("/a", Watch::kYes)));
        EXPECT_EQ(decode_event(raw.ask(encode(2, Request::create("/a", ""))).value()),
                  (WatchEvent{EventType::kNodeCreated, "/a"}));
        EXPECT_EQ(decode_xid(raw.next().value()), 2);
        EXPECT_EQ(decode_xid(raw.ask(encode(3, Request::set_data("/a", "x"))).value()), 3);
    });
}

TEST_F(ZooKeeperServerTest, each_kind_of_watch_gets_its_own_events) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient client(fiber, at(follower()), recording());
        client.call(fiber, {Request::get_data("/a", Watch::kYes),  // Missing: no watch.
                            Request::create("/a", ""), Request::get_children("/a", Watch::kYes),
                            Request::set_data("/a", "x"), Request::get_data("/a", Watch::kYes),
                            Request::create("/a/b", ""), Request::set_data("/a", "y"),
                            Request::exists("/a/b", Watch::kYes),
                            Request::get_children("/a/b", Watch::kYes), Request::remove("/a/b")});
    });
    EXPECT_EQ(events, (Texts{"NodeChildrenChanged /a", "NodeDataChanged /a", "NodeDeleted /a/b"}));
    EXPECT_EQ(emitted.counts["watch_fired"], 3);
}

TEST_F(ZooKeeperServerTest, a_session_outlives_its_connection_until_the_tick_after_its_timeout) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient(fiber, at(leader()))
            .call(fiber, Request::create("/e", "", CreateMode::kEphemeral));
        fiber.sleep(17'900_ms);
        EXPECT_TRUE(exists("/e"));
        fiber.sleep(2'200_ms);
        EXPECT_FALSE(exists("/e"));
        for (const ServerView* view : views) EXPECT_TRUE(view->sessions().empty());
    });
}

TEST_F(ZooKeeperServerTest, a_new_leader_gives_each_session_its_full_timeout_again) {
    run([&](sim::Fiber& fiber) {
        ZooKeeperClient(fiber, at(leader()))
            .call(fiber, Request::create("/e", "", CreateMode::kEphemeral));
        fiber.sleep(15_s);
        servers[leader()]->crash();
        fiber.sleep(18_s);
        EXPECT_TRUE(exists("/e"));
        fiber.sleep(6_s);
        EXPECT_FALSE(exists("/e"));
    });
}

TEST_F(ZooKeeperServerTest, a_session_has_the_id_of_its_server_and_a_timeout_of_2_to_20_ticks) {
    run([&](sim::Fiber& fiber) {
        const auto least = RawClient(fiber, address(1)).connect({.timeout_ms = 1}).value();
        EXPECT_EQ(least.timeout_ms, 4'000);
        EXPECT_EQ(least.session >> 56, 2);
        EXPECT_EQ(RawClient(fiber, address(1)).connect({.timeout_ms = 99'000})->timeout_ms, 40'000);
    });
}

TEST_F(ZooKeeperServerTest, the_old_server_of_a_moved_session_closes_on_a_write) {
    run([&](sim::Fiber& fiber) {
        RawClient first(fiber, address(follower(1)));
        const ConnectResponse granted = first.connect().value();
        RawClient second(fiber, address(follower(2)));
        EXPECT_EQ(second.resume(granted), granted);
        EXPECT_FALSE(first.ask(encode(1, Request::create("/first", ""))));
        EXPECT_TRUE(second.ask(encode(2, Request::create("/second", ""))));
        EXPECT_FALSE(exists("/first"));
        EXPECT_TRUE(exists("/second"));

        // On one server, a new connection replaces the old one at once.
        EXPECT_EQ(RawClient(fiber, address(follower(2))).resume(granted), granted);
        EXPECT_FALSE(second.next());
    });
    EXPECT_EQ(emitted.rejections, Texts{"session_moved"});
}

TEST_F(ZooKeeperServerTest, a_wrong_password_is_answered_like_an_expired_session) {
    run([&](sim::Fiber& fiber) {
        RawClient owner(fiber, address(0));
        ConnectResponse guessed = owner.connect().value();
        guessed.password[0] ^= 1;
        EXPECT_EQ(RawClient(fiber, address(0)).resume(guessed), ConnectResponse{});
        EXPECT_TRUE(owner.ask(encode(kPingXid, Request{})));
    });
}

TEST_F(ZooKeeperServerTest, a_server_behind_the_client_or_without_a_quorum_closes_without_answer) {
    run([&](sim::Fiber& fiber) {
        EXPECT_FALSE(RawClient(fiber, address(0)).connect({.last_zxid = views[0]->zxid() + 1}));
        RawClient connected(fiber, address(0));
        EXPECT_TRUE(connected.connect());
        servers[1]->crash();
        servers[2]->crash();
        EXPECT_FALSE(views[1]->is_serving());
        EXPECT_FALSE(connected.next());
        EXPECT_EQ(views[1], nullptr);
        EXPECT_FALSE(RawClient(fiber, address(0)).connect());
    });
    EXPECT_EQ(emitted.rejections, (Texts{"client_ahead", "no_quorum"}));
}

TEST_F(ZooKeeperServerTest, a_damaged_frame_or_unknown_operation_ends_only_its_connection) {
    run([&](sim::Fiber& fiber) {
        EXPECT_FALSE(RawClient(fiber, address(0)).ask(encode(1, Request::sync("/"))));
        const ConnectResponse granted = RawClient(fiber, address(0)).connect().value();
        Frame long_path = encode(1, Request::remove("/a"));
        long_path[13] = std::byte{1};
        for (const Frame& damaged : {long_path, frame_of_text("ruok")}) {
            RawClient raw(fiber, address(0));
            EXPECT_EQ(raw.resume(granted), granted);
            EXPECT_FALSE(raw.ask(damaged));
        }
        RawClient raw(fiber, address(0));
        raw.resume(granted);
        const auto reply = raw.ask(encode(1, Request{.op = static_cast<OpCode>(999)}));
        EXPECT_EQ(decode_reply(OpCode::kPing, reply.value())->error, Error::kUnimplemented);
        EXPECT_FALSE(raw.next());
    });
    EXPECT_EQ(emitted.rejections, (Texts{"bad_frame", "bad_frame", "bad_frame", "unknown_op"}));
}

TEST_F(ZooKeeperServerTest, the_words_ruok_and_srvr_are_answered_with_text) {
    run([&](sim::Fiber& fiber) {
        const auto response_to = [&](std::string_view word, std::size_t server) {
            auto connection = sim.network().connect(fiber, address(server)).value();
            EXPECT_TRUE(connection.send(fiber, frame_of_text(word)));
            return std::string(wire::Bytes(connection.receive(fiber, 1'000).value()).text());
        };
        EXPECT_EQ(response_to("ruok\n", 0), "imok");
        EXPECT_NE(response_to("srvr", leader()).find("Mode: leader\n"), std::string::npos);
        EXPECT_NE(response_to("srvr", follower()).find("Mode: follower\n"), std::string::npos);
    });
}

TEST_F(ZooKeeperServerTest, a_server_that_missed_15000_znodes_gets_them_and_the_sessions) {
    run([&](sim::Fiber& fiber) {
        const std::size_t late = follower(2);
        servers[late]->crash();
        ZooKeeperClient client(fiber, at(follower()));
        std::vector<Request> requests;
        for (int i = 0; i < 15'000; ++i)
            requests.push_back(Request::create("/" + std::to_string(i), ""));
        const sim::MonotonicInstant began = fiber.now();
        EXPECT_TRUE(client.call(fiber, std::move(requests)).back().ok());
        EXPECT_LT(fiber.now() - began, 1_s);
        servers[late]->start();
        fiber.sleep(5_s);
        const Reply root = views[late]->read(Request::get_children("/"));
        EXPECT_EQ(root.children.size(), 15'001u);
        EXPECT_EQ(root, views[leader()]->read(Request::get_children("/")));
        EXPECT_EQ(views[late]->sessions(), std::vector{client.session_id()});
    });
}

}  // namespace
}  // namespace assize::model::zookeeper
