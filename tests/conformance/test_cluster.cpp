#include "tests/conformance/test_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <span>
#include <utility>

#include "model/metadata/features.h"
#include "model/rpc/resolve.h"
#include "model/wire/big_endian.h"
#include "model/wire/frame.h"
#include "model/zookeeper/client.h"
#include "sim/host.h"
#include "sim/network/network.h"
#include "tests/conformance/message_layout.h"

namespace assize::conformance {

using namespace sim::literals;

namespace {

constexpr sim::Duration kStep = 1_ms;
constexpr sim::Duration kStartsWithin = 60_s;
constexpr sim::Duration kConnectsWithin = 1_s;

std::size_t node_of(std::string_view connection) {
    const std::size_t at = connection.find('@');
    if (at == std::string_view::npos) return 1;
    std::size_t node = 0;
    std::from_chars(connection.data() + at + 1, connection.data() + connection.size(), node);
    return node;
}

std::string name_of(std::size_t node) {
    return fmt::format("broker-{}", node);
}

}  // namespace

model::config::Settings usual_settings(std::int32_t nodes) {
    const std::string replicas = std::to_string(std::min(nodes, 3));
    return {{"offsets.topic.replication.factor", replicas},
            {"offsets.topic.num.partitions", "1"},
            {"transaction.state.log.replication.factor", replicas},
            {"transaction.state.log.num.partitions", "1"},
            {"transaction.state.log.min.isr", nodes > 1 ? "2" : "1"},
            {"share.coordinator.state.topic.replication.factor", replicas},
            {"share.coordinator.state.topic.min.isr", "1"},
            {"share.coordinator.state.topic.num.partitions", "1"},
            {"group.initial.rebalance.delay.ms", "0"},
            {"auto.create.topics.enable", "false"}};
}

model::metadata::FeatureLevels usual_features() {
    return {{"share.version", 2}, {"streams.version", 1}};
}

TestCluster::TestCluster(const WantedCluster& wanted)
    : simulation_({.seed = 1}), nodes_(static_cast<std::size_t>(wanted.nodes)) {}

sim::Result<std::unique_ptr<TestCluster>, std::string> TestCluster::make(
    const WantedCluster& wanted) {
    std::unique_ptr<TestCluster> made(new TestCluster(wanted));
    model::ClusterConfig config = wanted.has_zookeeper
                                      ? model::ClusterConfig::with_zookeeper(wanted.nodes, 1)
                                      : model::ClusterConfig::combined(wanted.nodes);
    config.settings = usual_settings(wanted.nodes);
    for (const auto& [key, value] : wanted.settings) {
        if (key != "broker.rack") {
            config.settings[key] = value;
            continue;
        }
        for (model::NodeConfig& node : config.nodes) node.rack = value;
    }
    if (!wanted.has_zookeeper) config.features = usual_features();
    for (const auto& [name, level] : wanted.features) {
        const auto possible = model::metadata::check_feature_level(name, level);
        if (possible) {
            config.features[name] = level;
        } else {
            made->notes_.push_back(possible.error());
        }
    }
    while (const auto rejected = check(config)) {
        const auto setting = config.settings.find(rejected->key);
        if (setting == config.settings.end()) return sim::Failure(rejected->message);
        const bool is_wanted =
            std::ranges::count(wanted.settings, rejected->key, &WantedCluster::Setting::key) > 0;
        if (is_wanted) made->notes_.push_back(rejected->message);
        config.settings.erase(setting);
    }
    auto cluster = model::Cluster::make(made->simulation_, config);
    if (!cluster) return sim::Failure(cluster.error().message);
    made->cluster_ = std::move(*cluster);

    made->client_ =
        &made->simulation_.add_host({.name = "client"}).start("client", [](sim::Fiber& fiber) {
            fiber.sleep_until(sim::MonotonicInstant::never());
        });
    if (!made->start()) return sim::Failure(std::string("the cluster does not start"));
    return made;
}

bool TestCluster::start() {
    if (cluster_->has_zookeeper()) {  // Node 1 starts alone, so that it is the first controller.
        cluster_->restart(model::zookeeper_name(1));
        cluster_->restart(name_of(1));
        if (!pass_until([&] { return cluster_->active_controller().has_value(); })) return false;
    }
    cluster_->start();
    return pass_until([&] { return cluster_->is_up(); });
}

bool TestCluster::pass_until(const std::function<bool()>& is_done) {
    const sim::Instant limit = now() + kStartsWithin;
    while (!is_done()) {
        if (now() > limit) return false;
        pass(10_ms);
    }
    return true;
}

std::int64_t TestCluster::now_ms() const {
    return client_->host().clock().wall(simulation_.now()).since_origin() / 1_ms;
}

bool TestCluster::command_node(std::string_view command) {
    const std::size_t space = command.find(' ');
    const std::string_view verb = command.substr(0, space);
    std::size_t id = 0;
    std::from_chars(command.data() + space + 1, command.data() + command.size(), id);
    const bool is_zookeeper = command.ends_with(" zk") && cluster_->has_zookeeper();
    if (!is_zookeeper && (id < 1 || id > nodes_)) return false;
    const std::string node = is_zookeeper ? model::zookeeper_name(1) : name_of(id);
    if (verb == "term") {
        cluster_->shut_down(node);
        pass_until([&] { return !cluster_->process(node).alive(); });
    }
    if (verb == "kill") cluster_->crash(node);
    if (verb == "stop") cluster_->pause(node);
    if (verb == "cont") cluster_->resume(node);
    if (verb != "up" || cluster_->process(node).alive()) return true;
    cluster_->restart(node);
    // A node is up when it accepts connections.
    run([&](sim::Fiber& fiber) {
        const sim::Address address = is_zookeeper ? cluster_->zookeeper_addresses().front()
                                                  : address_of(fmt::format("@{}", id));
        const sim::Deadline limit = fiber.after(kStartsWithin);
        while (fiber.now() < limit.instant()) {
            if (simulation_.network().connect(fiber, address, limit)) return;
            fiber.sleep(100_ms);
        }
    });
    return true;
}

std::optional<model::zookeeper::Reply> TestCluster::ask_zookeeper(
    const model::zookeeper::Request& request) {
    std::optional<model::zookeeper::Reply> reply;
    run([&](sim::Fiber& fiber) {
        model::zookeeper::ZooKeeperClient client(fiber,
                                                 {.servers = cluster_->zookeeper_addresses()});
        if (!client.wait_until_connected(fiber, fiber.after(kConnectsWithin))) return;
        reply = client.call(fiber, request);
        client.close(fiber);
    });
    return reply;
}

bool TestCluster::is_connection(std::string_view name) const {
    const std::size_t node = node_of(name);
    return 1 <= node && node <= nodes_;
}

sim::Address TestCluster::address_of(std::string_view connection) const {
    return {cluster_->host(name_of(node_of(connection))).id(), connection.ends_with(":controller")
                                                                   ? model::rpc::kControllerPort
                                                                   : model::rpc::kBrokerPort};
}

void TestCluster::run(const sim::FiberBody& body) {
    const sim::FiberHandle fiber = client_->spawn(body);
    while (!fiber.finished()) simulation_.run_for(kStep);
}

void TestCluster::send(const std::string& connection, std::vector<std::byte> bytes) {
    run([&](sim::Fiber& fiber) {
        const sim::Deadline limit = fiber.after(kStartsWithin);
        auto& line = connections_[connection];
        if (!line) {
            auto made = simulation_.network().connect(fiber, address_of(connection), limit);
            if (!made) return;
            line = std::make_unique<sim::Connection>(std::move(*made));
        }
        if (!bytes.empty()) static_cast<void>(line->send(fiber, std::move(bytes), limit));
    });
}

sim::Result<std::vector<std::byte>, NoFrame> TestCluster::receive(const std::string& connection,
                                                                  sim::Duration patience) {
    sim::Result<std::vector<std::byte>, NoFrame> frame = sim::Failure(NoFrame::kClosed);
    const auto found = connections_.find(connection);
    if (found == connections_.end() || !found->second) return frame;
    run([&](sim::Fiber& fiber) {
        const sim::Deadline limit = fiber.after(patience);
        const auto failed = [&](sim::NetworkError error) {
            frame = sim::Failure(error == sim::NetworkError::kTimedOut ? NoFrame::kNone
                                                                       : NoFrame::kClosed);
        };
        const auto prefix = found->second->receive_exactly(fiber, wire::kFramePrefixSize, limit);
        if (!prefix) return failed(prefix.error());
        const auto size = wire::load_big_endian<std::int32_t>(prefix->data());
        if (size == 0) frame = std::vector<std::byte>();  // The empty token that accepts PLAIN.
        if (size <= 0) return;
        auto bytes = found->second->receive_exactly(fiber, static_cast<std::size_t>(size), limit);
        if (!bytes) return failed(bytes.error());
        frame = std::move(*bytes);
    });
    return frame;
}

}  // namespace assize::conformance
