#include "model/znodes/kafka_zk_client.h"

#include <algorithm>
#include <utility>

#include "model/events/zk.h"
#include "model/planted_bug_list.h"
#include "model/znodes/paths.h"
#include "sim/process.h"

namespace assize::model::znodes {

namespace {

using zookeeper::OpCode;
using zookeeper::SessionState;

// In Kafka's order, which decides their zxids.
constexpr const char* kTopLevelPaths[] = {
    "/consumers",      kBrokerIdsPath,  kTopicsPath,          kConfigChangesPath, kDeleteTopicsPath,
    "/brokers/seqid",  kIsrChangesPath, kProducerIdBlockPath, kLogDirEventsPath,  "/config/topics",
    "/config/clients", "/config/users", "/config/brokers",    "/config/ips",
};

/// Returns the result of the write in a multi that begins with the check of the fence.
Reply unwrap_fenced(Reply multi, Fence& fence) {
    if (multi.results.size() != 2) return multi;
    if (!multi.results.front().ok()) fence.broken = true;
    multi.results.back().zxid = multi.zxid;
    return std::move(multi.results.back());
}

bool is_effect_of(const Request& write, const Reply& znode) {
    const std::int32_t version = write.op == OpCode::kCreate ? 0 : write.version + 1;
    return znode.data == write.data && znode.stat.version == version;
}

}  // namespace

KafkaZkClient::KafkaZkClient(sim::Fiber& owner, std::vector<sim::Address> servers,
                             const config::BrokerConfig& config)
    : config_(config),
      client_(owner,
              {.servers = std::move(servers), .session_timeout = config.zookeeper_session_timeout},
              {.on_event = [this](const zookeeper::WatchEvent& event) { on_watch_event(event); },
               .on_state = [this](SessionState state) { on_state(state); }}),
      tasks_(owner) {
    tasks_.spawn([this](sim::Fiber& fiber) { renew_sessions(fiber); });
}

HandlerRegistration KafkaZkClient::on_event(const std::string& path,
                                            std::function<void(zookeeper::EventType)> handler) {
    auto kept = std::make_shared<decltype(handler)>(std::move(handler));
    handlers_[path] = kept;
    return kept;
}

HandlerRegistration KafkaZkClient::on_expiry(SessionHandler handler) {
    auto kept = std::make_shared<SessionHandler>(std::move(handler));
    session_handlers_.push_back(kept);
    return kept;
}

void KafkaZkClient::on_watch_event(const zookeeper::WatchEvent& event) {
    const auto found = handlers_.find(event.path);
    if (found == handlers_.end()) return;
    if (const auto handler = found->second.lock()) {
        (*handler)(event.type);
    } else {
        handlers_.erase(found);
    }
}

void KafkaZkClient::on_state(SessionState state) {
    const bool disconnected = std::exchange(connected_, state == SessionState::kConnected) &&
                              state == SessionState::kConnecting;
    const bool mistaken = disconnected && config_.bug == PlantedBug::kResignKeepsControllerZnode;
    if (state != SessionState::kExpired && !mistaken) return;
    must_renew_ = true;
    expired_.notify_all();
}

void KafkaZkClient::renew_sessions(sim::Fiber& fiber) {
    while (expired_.wait_until(fiber, sim::Deadline::never(), [&] { return must_renew_; })) {
        must_renew_ = false;
        // Handlers can be added while one of them waits.
        for (const auto& each : std::vector(session_handlers_)) {
            const auto handler = each.lock();
            if (handler && handler->before_new_session) handler->before_new_session(fiber);
        }
        if (client_.state() == SessionState::kClosed) return;
        if (client_.state() == SessionState::kExpired) client_.renew_session();
        for (const auto& each : std::vector(session_handlers_)) {
            const auto handler = each.lock();
            if (handler && handler->after_new_session) handler->after_new_session();
        }
    }
}

std::vector<Reply> KafkaZkClient::retry_until_connected(sim::Fiber& fiber,
                                                        const std::vector<Request>& requests) {
    // Before Kafka 1.1, a call went on in the next session.
    const bool outlasts_session = config_.bug == PlantedBug::kNoControllerEpochFencing;
    const auto is_lost = [&](const Reply& reply) {
        return reply.error == Error::kConnectionLoss || reply.error == Error::kSessionMoved ||
               (reply.error == Error::kSessionExpired && outlasts_session &&
                client_.state() != SessionState::kClosed);
    };
    std::vector<Reply> replies = client_.call(fiber, requests);
    while (std::ranges::any_of(replies, is_lost)) {
        std::vector<std::size_t> places;
        std::vector<Request> again;
        for (std::size_t at = 0; at < replies.size(); ++at) {
            if (!is_lost(replies[at])) continue;
            places.push_back(at);
            again.push_back(requests[at]);
        }
        if (!client_.wait_until_connected(fiber) && outlasts_session)
            fiber.sleep(sim::Duration::milliseconds(1));
        std::vector<Reply> more = client_.call(fiber, std::move(again));
        for (std::size_t at = 0; at < more.size(); ++at) replies[places[at]] = std::move(more[at]);
    }
    return replies;
}

std::vector<Reply> KafkaZkClient::call(sim::Fiber& fiber, std::vector<Request> requests,
                                       Fence* fence) {
    if (config_.bug == PlantedBug::kNoControllerEpochFencing) fence = nullptr;
    const auto in_flight_max = static_cast<std::size_t>(config_.zookeeper_max_in_flight_requests);
    std::vector<Reply> replies;
    while (replies.size() < requests.size() && !(fence && fence->broken)) {
        std::vector<Request> next;
        for (std::size_t at = replies.size(); at < requests.size(); ++at) {
            if (next.size() == in_flight_max) break;
            next.push_back(
                fence ? Request::multi({Request::check(kControllerEpochPath, fence->epoch_version),
                                        std::move(requests[at])})
                      : std::move(requests[at]));
        }
        for (Reply& reply : retry_until_connected(fiber, next))
            replies.push_back(fence ? unwrap_fenced(std::move(reply), *fence) : std::move(reply));
    }
    replies.resize(requests.size(), {.error = Error::kRuntimeInconsistency});
    return replies;
}

Reply KafkaZkClient::call(sim::Fiber& fiber, Request request, Fence* fence) {
    std::vector<Request> requests;
    requests.push_back(std::move(request));
    return std::move(call(fiber, std::move(requests), fence).front());
}

std::vector<Reply> KafkaZkClient::write_checked(sim::Fiber& fiber,
                                                const std::vector<Request>& requests,
                                                Fence* fence) {
    std::vector<Reply> replies = call(fiber, requests, fence);
    if (config_.bug == PlantedBug::kStaleZkVersion) return replies;
    for (std::size_t at = 0; at < replies.size(); ++at) {
        Reply& reply = replies[at];
        if (reply.error != Error::kBadVersion && reply.error != Error::kNodeExists) continue;
        const Reply znode = call(fiber, Request::get_data(requests[at].path));
        if (!znode.ok()) {
            reply.error = znode.error;
        } else if (is_effect_of(requests[at], znode)) {
            reply = {.op = requests[at].op,
                     .zxid = znode.stat.mzxid,
                     .path = requests[at].path,
                     .stat = znode.stat};
        }
    }
    return replies;
}

Reply KafkaZkClient::create_recursive(sim::Fiber& fiber, const std::string& path,
                                      const Data& data) {
    Reply reply = call(fiber, Request::create(path, data));
    if (reply.error != Error::kNoNode) return reply;
    Reply parent = create_recursive(fiber, path.substr(0, path.rfind('/')));
    if (!parent.ok() && parent.error != Error::kNodeExists) return parent;
    return call(fiber, Request::create(path, data));
}

Reply KafkaZkClient::set_or_create(sim::Fiber& fiber, const std::string& path, const Data& data) {
    Reply reply = call(fiber, Request::set_data(path, data));
    if (reply.error == Error::kNoNode) reply = create_recursive(fiber, path, data);
    if (reply.error == Error::kNodeExists) reply = call(fiber, Request::set_data(path, data));
    return reply;
}

Reply KafkaZkClient::delete_recursive(sim::Fiber& fiber, const std::string& path, Fence* fence) {
    Reply listed = call(fiber, Request::get_children(path));
    if (!listed.ok()) return listed;
    for (const std::string& child : listed.children) {
        Reply deleted = delete_recursive(fiber, child_path(path, child), fence);
        if (!deleted.ok() && deleted.error != Error::kNoNode) return deleted;
    }
    return call(fiber, Request::remove(path), fence);
}

sim::Result<void, Error> KafkaZkClient::create_top_level_paths(sim::Fiber& fiber) {
    for (const char* path : kTopLevelPaths) {
        const Reply reply = create_recursive(fiber, path);
        if (!reply.ok() && reply.error != Error::kNodeExists) return sim::Failure(reply.error);
    }
    return {};
}

sim::Result<std::string, Error> KafkaZkClient::create_or_get_cluster_id(
    sim::Fiber& fiber, const std::string& proposed) {
    Reply reply = call(fiber, Request::get_data(kClusterIdPath));
    if (reply.error == Error::kNoNode) {
        reply = create_recursive(fiber, kClusterIdPath, encode_cluster_id(proposed));
        if (reply.ok()) return proposed;
        if (reply.error == Error::kNodeExists)
            reply = call(fiber, Request::get_data(kClusterIdPath));
    }
    if (!reply.ok()) return sim::Failure(reply.error);
    const auto id = decode_cluster_id(reply.data);
    if (!id) return sim::Failure(Error::kBadArguments);
    return *id;
}

sim::Result<BrokerEpoch, Error> KafkaZkClient::register_broker(sim::Fiber& fiber,
                                                               const BrokerInfo& broker) {
    const std::string path = broker_path(config_.node_id);
    // The reply to a creation has no czxid, that to setData has.
    const Request registration =
        Request::multi({Request::create(path, {}, zookeeper::CreateMode::kEphemeral),
                        Request::set_data(path, encode_broker(broker, fiber.wall_time()), 0)});
    for (;;) {
        Reply reply = call(fiber, registration);
        if (reply.ok()) {
            reply.stat = reply.results.back().stat;
        } else if (reply.error == Error::kNodeExists) {
            reply = call(fiber, Request::get_data(path));
            if (reply.error == Error::kNoNode) continue;
        }
        if (!reply.ok()) return sim::Failure(reply.error);

        const std::int64_t owner = reply.stat.ephemeral_owner;
        if (owner == session_id()) {
            registered_session_ = owner;
            fiber.incarnation().emit(BrokerZnodeCreated{.broker = config_.node_id.value(),
                                                        .broker_epoch = reply.stat.czxid,
                                                        .session = owner},
                                     {.changed = sim::Changed::kYes});
            return BrokerEpoch(reply.stat.czxid);
        }
        if (owner == 0 || owner != registered_session_) return sim::Failure(Error::kNodeExists);
        reply = call(fiber, Request::remove(path));
        if (!reply.ok() && reply.error != Error::kNoNode) return sim::Failure(reply.error);
    }
}

}  // namespace assize::model::znodes
