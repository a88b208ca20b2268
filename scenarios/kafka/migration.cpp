#include "scenarios/kafka/migration.h"

#include <fmt/format.h>

#include "model/zookeeper/client.h"

namespace assize::scenarios::real {

using namespace sim::literals;

void Migration::run(sim::Fiber& fiber) {
    namespace zookeeper = model::zookeeper;
    using zookeeper::Request;
    while (!cluster_.zookeeper_leader()) fiber.sleep(200_ms);
    zookeeper::ZooKeeperClient client(fiber, {cluster_.zookeeper_addresses()});
    const auto call = [&](const Request& request) {
        for (;; fiber.sleep(200_ms)) {
            if (client.state() == zookeeper::SessionState::kExpired) client.renew_session();
            const zookeeper::Reply reply = client.call(fiber, request);
            if (reply.ok() || reply.error == zookeeper::Error::kNoNode ||
                reply.error == zookeeper::Error::kNodeExists)
                return reply;
        }
    };
    // The controllers are formatted with the plan's cluster id, so the brokers must find the same.
    call(Request::create("/cluster", ""));
    call(Request::create("/cluster/id",
                         fmt::format(R"({{"version":"1","id":"{}"}})", plan_.cluster.cluster_id)));
    has_cluster_id_ = true;
    for (; !is_abandoned_ || !stop_controllers(); fiber.sleep(200_ms)) {
        if (stage_ == Stage::kZooKeeper || is_copied_) continue;
        const zookeeper::Data state = call(Request::get_data("/migration")).data;
        is_copied_ = state && state->find(R"("kraft_metadata_offset":-1)") == std::string::npos;
        view_.set_follows_kraft(is_copied_);
    }
    call(Request::remove("/controller"));
    call(Request::remove("/migration"));
    view_.set_follows_kraft(false);
    // A broker that has not yet heard from the new controller would wait five minutes for the
    // removed KRaft controller to approve its shutdown (KafkaServer.controlledShutdown in 3.9).
    while (!call(Request::get_data("/controller")).ok()) fiber.sleep(200_ms);
    fiber.sleep(5_s);
    is_handed_back_ = true;
}

/// Returns true if no controller runs any longer.
bool Migration::stop_controllers() {
    bool are_gone = true;
    for (const model::NodeConfig& node : plan_.cluster.nodes) {
        if (node.is_broker() || removed_.contains(node.name()) ||
            !cluster_.process(node.name()).alive())
            continue;
        stopped_.insert(node.name());
        nodes_.node(node.name()).terminate();
        are_gone = false;
    }
    return are_gone;
}

void Migration::hold_back(sim::Fiber& fiber, const std::string& node) {
    const auto* config = sim::find_by(plan_.cluster.nodes, node, &model::NodeConfig::name);
    while (config && !has_cluster_id_) fiber.sleep(20_ms);
    if (!config || config->is_broker() || !is_abandoned_) return;
    removed_.insert(node);
    for (;;) fiber.sleep(3600_s);
}

KafkaOperations::NextRestarts Migration::step_towards(Stage goal) {
    using enum fault::Migrate::Stage;
    const std::vector<std::string> not_yet;
    if (stage_ == kKraft && goal != kKraft)
        return sim::Failure(std::string("a finished migration cannot be rolled back"));
    if (is_abandoned_ && goal != kZooKeeper)
        return sim::Failure(std::string("the rollback has removed the controllers"));
    if (stage_ == kDualWrite && goal == kZooKeeper) {
        is_abandoned_ = true;
        return is_handed_back_ ? enter(kZooKeeper, false, MetadataMode::kZooKeeper) : not_yet;
    }
    if (stage_ == kDualWrite && !is_copied_) return not_yet;
    if (stage_ == goal) return std::nullopt;
    if (stage_ == kDualWrite) return enter(kKraftBrokers, false, MetadataMode::kKraft);
    if (stage_ == kKraftBrokers && goal == kKraft) return enter(kKraft, true, MetadataMode::kKraft);
    return enter(kDualWrite, false, MetadataMode::kMigrating);
}

KafkaOperations::NextRestarts Migration::enter(Stage stage, bool of_controllers,
                                               MetadataMode mode) {
    stage_ = stage;
    std::vector<std::string> names;
    for (const model::NodeConfig& node : plan_.cluster.nodes) {
        if (node.is_controller() != of_controllers) continue;
        TRY(nodes_.set_mode(node.name(), mode));
        names.push_back(node.name());
    }
    return names;
}

}  // namespace assize::scenarios::real
