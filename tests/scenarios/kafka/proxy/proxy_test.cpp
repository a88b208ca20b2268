// The proxy between simulated clients and plain sockets that stand for the nodes.

#include "scenarios/kafka/proxy/proxy.h"

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <poll.h>

#include "model/wire/messages/heartbeat.h"
#include "sim/network/network.h"
#include "sim/network/rules/cut.h"
#include "sim/network/rules/frame_rule.h"

namespace assize::scenarios::real {
namespace {

using namespace sim::literals;
using sim::NetworkError;
using Frame = RealSocket::Bytes;

/// Returns a frame whose content depends on its size and on each position.
Frame frame_of_size(std::size_t size) {
    std::string content(size, 0);
    for (std::size_t at = 0; at < size; ++at) content[at] = static_cast<char>((at + size) % 251);
    return model::wire::encode_frame(content);
}

Frame joined(Frame first, const Frame& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

/// Returns the next simulated frame, or no bytes after an error.
Frame next_frame(sim::Fiber& fiber, sim::Connection& connection) {
    return connection.receive(fiber, SIZE_MAX).value_or(Frame());
}

template <class Result>
std::optional<NetworkError> failure_of(const Result& result) {
    return result ? std::nullopt : std::optional(result.error());
}

/// Two brokers and two ZooKeeper servers, of which only the proxies run. A test is the process of a
/// client, and also holds the real sockets of the nodes.
class ProxyTest : public testing::Test, public sim::TraceSubscriber {
protected:
    ProxyTest() {
        simulation_.trace().subscribe(*this);
        for (const NodeServices& node : addresses_.nodes()) {
            sim::Host& host = simulation_.add_host({.name = node.name});
            nodes_[node.name] = &host.start(node.name, [this, &node](sim::Fiber& fiber) {
                proxy_->serve(fiber, node.name);
                fiber.wait(nullptr, sim::Deadline::never());
            });
        }
    }
    ~ProxyTest() override {
        simulation_.end();
        simulation_.trace().unsubscribe(*this);
    }

    void on_event(const sim::Event& event) override {
        if (const auto* sent = event.as<model::MessageSent>()) {
            events_.push_back(fmt::format("sent {} {} {}", sent->api, to_string(sent->side),
                                          sent->error.value_or("-")));
        } else if (const auto* got = event.as<model::MessageReceived>()) {
            events_.push_back(fmt::format("received {} {}", got->api, to_string(got->side)));
        }
    }

    void run(const sim::FiberBody& test) {
        const sim::Process& client = simulation_.add_host({.name = "client"}).start("client", test);
        while (client.alive()) loop_.run_until(simulation_.now() + 10_ms);
    }

    /// Opens the port of a node, and waits until its proxy has noticed.
    void open_port(sim::Fiber& fiber, const std::string& node, Service service) {
        port_ =
            os::ListeningPort::open(addresses_.own_address(node), addresses_.port(service)).value();
        fiber.sleep(30_ms);
    }

    auto connect(sim::Fiber& fiber) {
        return simulation_.network().connect(
            fiber, {host_of("broker-1"), proxy_->simulated_port(Service::kBroker)});
    }

    std::unique_ptr<RealSocket> accept(sim::Fiber& fiber) {
        for (;; fiber.sleep(1_ms)) {
            if (auto accepted = port_->accept())
                return std::make_unique<RealSocket>(loop_, std::move(*accepted));
        }
    }

    /// Connects as a node does.
    RealSocket dial(const std::string& source, const std::string& target, Service service) {
        return RealSocket(
            loop_, RealAddress{addresses_.address_for(source, target), addresses_.port(service)});
    }

    /// Runs a test with a connection from the client to broker-1.
    void run_connected(const std::function<void(sim::Fiber&, sim::Connection&,
                                                std::unique_ptr<RealSocket>&)>& test) {
        run([&](sim::Fiber& fiber) {
            open_port(fiber, "broker-1", Service::kBroker);
            sim::Connection client = connect(fiber).value();
            auto node = accept(fiber);
            test(fiber, client, node);
        });
    }

    sim::RuleGuard for_each_frame(sim::Verdict verdict) {
        return simulation_.network().install(std::make_unique<sim::FrameRule>(
            "all", [](const sim::FrameInTransit&) { return true; }, sim::Occurrence::every(),
            verdict));
    }

    sim::HostId host_of(const std::string& node) { return nodes_.at(node)->host().id(); }

    sim::Simulation simulation_{{}};
    supervisor::EventLoop loop_{simulation_};
    Addresses addresses_ = Addresses::reserve(model::ClusterConfig::with_zookeeper(2, 2)).value();
    std::unique_ptr<Proxy> proxy_ = Proxy::open(loop_, addresses_).value();
    std::map<std::string, sim::Process*> nodes_;
    std::optional<os::ListeningPort> port_;
    std::vector<std::string> events_;
};

TEST_F(ProxyTest, a_port_rejects_while_that_of_the_node_is_closed) {
    run([&](sim::Fiber& fiber) {
        EXPECT_EQ(failure_of(connect(fiber)), NetworkError::kRefused);
        open_port(fiber, "broker-1", Service::kBroker);
        EXPECT_TRUE(connect(fiber));
        accept(fiber);
        port_.reset();
        auto first = connect(fiber);
        EXPECT_EQ(first ? failure_of(first->receive(fiber, 1)) : first.error(),
                  NetworkError::kReset);
        EXPECT_EQ(failure_of(connect(fiber)), NetworkError::kRefused);
        RealSocket caller = dial("broker-2", "broker-1", Service::kBroker);
        EXPECT_EQ(failure_of(caller.receive(fiber)), NetworkError::kReset);
    });
}

TEST_F(ProxyTest, split_and_merged_frames_of_a_node_arrive_whole_and_in_order) {
    run_connected([](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        Frame all;
        for (const std::size_t size : {9U, 0U, 3U}) all = joined(all, frame_of_size(size));
        for (const std::byte& one : all) {
            EXPECT_TRUE(node->send(fiber, std::span(&one, 1)));
            fiber.sleep(1_ms);
        }
        EXPECT_TRUE(node->send(fiber, all));
        for (const std::size_t size : {9U, 0U, 3U, 9U, 0U, 3U}) {
            EXPECT_EQ(next_frame(fiber, client), frame_of_size(size));
        }
    });
}

TEST_F(ProxyTest, a_frame_larger_than_all_buffers_passes_in_both_directions) {
    run_connected([](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        const Frame large = frame_of_size(12'000'000);
        EXPECT_TRUE(client.send(fiber, large));
        EXPECT_TRUE(node->receive_frame(fiber) == large);
        EXPECT_TRUE(node->send(fiber, large));
        EXPECT_TRUE(next_frame(fiber, client) == large);
    });
}

TEST_F(ProxyTest, a_receiver_that_does_not_read_stops_the_sender) {
    run_connected([](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        const Frame frame = frame_of_size(1'000'000);
        int to_node = 0;
        while (to_node < 200 && client.send(fiber, frame, fiber.after(100_ms))) ++to_node;
        int to_client = 0;
        while (to_client < 200 && node->send(fiber, frame, fiber.after(100_ms))) ++to_client;
        EXPECT_LT(to_node, 200);
        EXPECT_LT(to_client, 200);
        while (to_node-- > 0) EXPECT_TRUE(node->receive_frame(fiber) == frame);
        while (to_client-- > 0) EXPECT_TRUE(next_frame(fiber, client) == frame);
    });
}

TEST_F(ProxyTest, a_bad_size_is_left_to_the_receiver) {
    run_connected([](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        const Frame bad(6, std::byte{0xff});
        EXPECT_TRUE(client.send(fiber, bad));
        EXPECT_EQ(node->receive(fiber), bad);
        EXPECT_TRUE(node->send(fiber, bad));
        EXPECT_EQ(next_frame(fiber, client), bad);
    });
    EXPECT_TRUE(events_.empty());
}

TEST_F(ProxyTest, the_end_of_a_stream_follows_its_last_bytes_in_both_directions) {
    run_connected([](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        EXPECT_TRUE(client.send(fiber, frame_of_size(1)));
        client.shutdown_send();
        EXPECT_EQ(node->receive_frame(fiber), frame_of_size(1));
        EXPECT_EQ(failure_of(node->receive(fiber)), NetworkError::kEnd);
        Frame half = frame_of_size(10);
        half.resize(7);
        EXPECT_TRUE(node->send(fiber, half));
        node.reset();
        EXPECT_EQ(next_frame(fiber, client), half);
        EXPECT_EQ(failure_of(client.receive(fiber, 1)), NetworkError::kEnd);
    });
}

TEST_F(ProxyTest, a_reset_by_the_node_reaches_the_client) {
    run_connected([](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        node->reset_on_close();
        node.reset();
        EXPECT_EQ(failure_of(client.receive(fiber, 1)), NetworkError::kReset);
    });
}

TEST_F(ProxyTest, a_dropped_frame_resets_both_ends) {
    run_connected([&](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        const sim::RuleGuard drop = for_each_frame(sim::Verdict::drop());
        EXPECT_TRUE(node->send(fiber, frame_of_size(5)));
        EXPECT_EQ(failure_of(client.receive(fiber, 1)), NetworkError::kReset);
        EXPECT_EQ(failure_of(node->receive(fiber)), NetworkError::kReset);
    });
}

TEST_F(ProxyTest, a_frame_waits_for_the_end_of_a_hold_or_a_pause) {
    run_connected([&](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        const auto expect_wait_for = [&](const std::function<void()>& end) {
            EXPECT_TRUE(client.send(fiber, frame_of_size(5)));
            EXPECT_EQ(failure_of(node->receive(fiber, fiber.after(50_ms))),
                      NetworkError::kTimedOut);
            end();
            EXPECT_EQ(node->receive_frame(fiber), frame_of_size(5));
        };
        sim::RuleGuard hold = for_each_frame(sim::Verdict::hold());
        expect_wait_for([&] { hold.remove(); });
        nodes_["broker-1"]->pause();
        EXPECT_TRUE(node->send(fiber, frame_of_size(6)));
        expect_wait_for([&] { nodes_["broker-1"]->resume(); });
        EXPECT_EQ(next_frame(fiber, client), frame_of_size(6));
    });
}

TEST_F(ProxyTest, a_crash_ends_the_connections_and_the_next_incarnation_has_new_ones) {
    run_connected([&](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        nodes_["broker-1"]->crash();
        RealSocket stale = dial("broker-1", "broker-1", Service::kBroker);
        EXPECT_EQ(failure_of(client.receive(fiber, 1)), NetworkError::kEnd);
        EXPECT_EQ(failure_of(node->receive(fiber)), NetworkError::kEnd);
        nodes_["broker-1"]->start();
        EXPECT_FALSE(stale.receive(fiber));
        RealSocket fresh = dial("broker-1", "broker-1", Service::kBroker);
        EXPECT_TRUE(fresh.send(fiber, frame_of_size(5)));
        EXPECT_EQ(accept(fiber)->receive_frame(fiber), frame_of_size(5));
    });
}

TEST_F(ProxyTest, a_cut_stops_the_connections_of_one_node_and_not_those_of_another) {
    run([&](sim::Fiber& fiber) {
        open_port(fiber, "broker-1", Service::kBroker);
        sim::RuleGuard cut = simulation_.network().install(
            std::make_unique<sim::Cut>(sim::HostSet{host_of("broker-2")},
                                       sim::HostSet{host_of("broker-1")}, sim::Ways::kBoth));
        RealSocket behind = dial("broker-2", "broker-1", Service::kBroker);
        EXPECT_TRUE(behind.send(fiber, frame_of_size(2)));
        fiber.sleep(50_ms);
        RealSocket beside = dial("broker-1", "broker-1", Service::kBroker);
        EXPECT_TRUE(beside.send(fiber, frame_of_size(1)));
        EXPECT_EQ(accept(fiber)->receive_frame(fiber), frame_of_size(1));
        cut.remove();
        EXPECT_EQ(accept(fiber)->receive_frame(fiber), frame_of_size(2));
    });
}

TEST_F(ProxyTest, both_nodes_of_a_call_emit_its_events_with_the_error) {
    namespace wire = model::wire;
    run([&](sim::Fiber& fiber) {
        open_port(fiber, "broker-1", Service::kBroker);
        fiber.spawn([&](sim::Fiber& server) {
            const auto node = accept(server);
            const auto asked = wire::peek_request(node->receive_frame(server).value()).value();
            const wire::HeartbeatResponse response{.error_code = wire::ErrorCode::kNotCoordinator};
            EXPECT_TRUE(node->send(server, encode_response(asked.correlation_id, 4, response)));
        });
        RealSocket caller = dial("broker-2", "broker-1", Service::kBroker);
        const auto response =
            caller.call(fiber, wire::HeartbeatRequest(), 4, sim::Deadline::never());
        EXPECT_EQ(response.value().error_code, wire::ErrorCode::kNotCoordinator);
    });
    const std::vector<std::string> expected{
        "sent Heartbeat request -", "received Heartbeat request",
        "sent Heartbeat response NOT_COORDINATOR", "received Heartbeat response"};
    EXPECT_EQ(events_, expected);
}

TEST_F(ProxyTest, the_session_of_a_broker_is_known_from_the_first_frame_of_zookeeper) {
    run([&](sim::Fiber& fiber) {
        open_port(fiber, "zookeeper-1", Service::kZooKeeperClient);
        RealSocket broker = dial("broker-2", "zookeeper-1", Service::kZooKeeperClient);
        const auto server = accept(fiber);
        for (const std::int64_t session : {7, 8}) {
            EXPECT_TRUE(server->send(fiber, encode(model::zookeeper::ConnectResponse{1, session})));
            EXPECT_TRUE(broker.receive_frame(fiber));
        }
    });
    EXPECT_EQ(proxy_->session_of("broker-2").value().session, 7);
    EXPECT_FALSE(proxy_->session_of("broker-1"));
}

TEST_F(ProxyTest, bytes_of_an_election_arrive_also_if_their_sender_closes_at_once) {
    run([&](sim::Fiber& fiber) {
        open_port(fiber, "zookeeper-2", Service::kZooKeeperElection);
        const Frame no_frame(3, std::byte{0});
        EXPECT_TRUE(
            dial("zookeeper-1", "zookeeper-2", Service::kZooKeeperElection).send(fiber, no_frame));
        EXPECT_EQ(accept(fiber)->receive(fiber), no_frame);
    });
}

TEST_F(ProxyTest, virtual_time_is_never_ahead_of_real_time) {
    const os::Stopwatch clock;
    supervisor::EventLoop loop(simulation_);
    for (sim::Duration at = 0_s; at < 30_ms; at = at + at / 8 + 1_us) {
        simulation_.at(sim::Instant::origin() + at,
                       [&clock, at] { EXPECT_GE(clock.elapsed_ns(), at.nanoseconds()); });
    }
    loop.run_until(sim::Instant::origin() + 40_ms);
    EXPECT_GE(clock.elapsed_ns(), (40_ms).nanoseconds());
}

TEST_F(ProxyTest, after_a_stop_of_the_thread_data_comes_before_a_timeout_and_time_does_not_jump) {
    run_connected([&](sim::Fiber& fiber, sim::Connection& client, auto& node) {
        const sim::Deadline deadline = fiber.after(100_ms);
        EXPECT_TRUE(node->send(fiber, frame_of_size(5)));
        poll(nullptr, 0, 300);
        EXPECT_EQ(client.receive(fiber, 99, deadline), frame_of_size(5));
        const os::Stopwatch clock;
        fiber.sleep(200_ms);
        EXPECT_GE(clock.elapsed_ns(), (200_ms - supervisor::EventLoop::kLagMax * 2).nanoseconds());
    });
}

}  // namespace
}  // namespace assize::scenarios::real
