#include "model/client/coordinator.h"

#include "model/client/versions.h"
#include "model/wire/messages/find_coordinator.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::client {
namespace {

constexpr sim::Duration kFirstPatience = sim::Duration::seconds(1);
constexpr auto kNotAvailable = wire::ErrorCode::kCoordinatorNotAvailable;

}  // namespace

sim::Result<void, wire::ErrorCode> Coordinator::await(sim::Fiber& fiber, sim::Deadline deadline) {
    for (std::uint32_t failures = 1;; ++failures) {
        const auto found = find(fiber, deadline);
        if (found || !wire::is_retriable(found.error())) return found;
        const auto next_attempt = fiber.now() + options_.backoff.before_attempt(failures, random_);
        if (deadline.instant() <= next_attempt) {
            fiber.sleep_until(deadline.instant());
            return sim::Failure(wire::ErrorCode::kRequestTimedOut);
        }
        fiber.sleep_until(next_attempt);
    }
}

sim::Result<void, wire::ErrorCode> Coordinator::find(sim::Fiber& fiber, sim::Deadline deadline) {
    if (connection_) return {};
    if (!is_looking_) look_up();
    const std::uint64_t ended_before = ended_lookups_;
    const bool ended =
        lookup_ended_.wait_until(fiber, deadline, [&] { return ended_lookups_ != ended_before; });
    if (connection_) return {};
    return sim::Failure(ended ? lookup_error_ : wire::ErrorCode::kRequestTimedOut);
}

void Coordinator::look_up() {
    is_looking_ = true;
    lookups_.spawn([this](sim::Fiber& fiber) {
        const std::uint32_t rejected = connections_.rejected_logins();
        lookup_error_ = ask_any_broker(fiber);
        if (lookup_error_ == kNotAvailable && rejected != connections_.rejected_logins()) {
            lookup_error_ = wire::ErrorCode::kSaslAuthenticationFailed;
        }
        failed_lookups_ = connection_ ? 0 : failed_lookups_ + 1;
        is_looking_ = false;
        ended_lookups_ += 1;
        lookup_ended_.notify_all();
    });
}

wire::ErrorCode Coordinator::ask_any_broker(sim::Fiber& fiber) {
    // If a broker does not respond, another one is tried; the timeout is short at first.
    const sim::Duration patience =
        std::min(options_.request_timeout, kFirstPatience * (1 << std::min(failed_lookups_, 10u)));
    const sim::Deadline deadline = fiber.after(patience);
    const auto broker = connections_.await_any(fiber, deadline);
    if (!broker) return kNotAvailable;
    if (is_for_zookeeper()) return choose_any_broker(fiber, *broker, deadline);
    const wire::FindCoordinatorRequest request{.key_type = static_cast<std::int8_t>(options_.type),
                                               .coordinator_keys = {group_}};
    auto pending = broker->send(fiber, request, versions::kFindCoordinator);
    if (!pending || !pending->wait(fiber, deadline)) return kNotAvailable;
    const auto response = pending->get(fiber);
    if (!response || response->coordinators.empty()) return kNotAvailable;
    const auto& reported = response->coordinators.front();
    if (reported.error_code != wire::ErrorCode::kNone) return reported.error_code;
    return connect_to(fiber, BrokerId(reported.node_id), reported.host, reported.port);
}

wire::ErrorCode Coordinator::choose_any_broker(sim::Fiber& fiber, rpc::Client& asked,
                                               sim::Deadline deadline) {
    const wire::MetadataRequest no_topics{.allow_auto_topic_creation = false};
    auto pending = asked.send(fiber, no_topics, versions::kMetadata);
    if (!pending || !pending->wait(fiber, deadline)) return kNotAvailable;
    const auto response = pending->get(fiber);
    if (!response || response->brokers.empty()) return kNotAvailable;
    const auto& chosen = response->brokers[random_.below(response->brokers.size())];
    return connect_to(fiber, BrokerId(chosen.node_id), chosen.host, chosen.port);
}

wire::ErrorCode Coordinator::connect_to(sim::Fiber& fiber, BrokerId id, const std::string& host,
                                        std::int32_t port) {
    if (!connections_.learn(fiber.process().simulation(), id, host, port)) return kNotAvailable;
    connection_ = connections_.to_coordinator(id, options_.request_timeout_max);
    broker_ = id;
    found_at_ = fiber.now();
    return wire::ErrorCode::kNone;
}

wire::ErrorCode Coordinator::on_no_response(const Connection& asked, rpc::RpcError error) {
    if (connection_ == asked) connection_.reset();
    switch (error) {
        case rpc::RpcError::kRefused: return kNotAvailable;
        case rpc::RpcError::kAuthenticationFailed:
            return wire::ErrorCode::kSaslAuthenticationFailed;
        default: return wire::ErrorCode::kNetworkException;
    }
}

void Coordinator::on_error(wire::ErrorCode error) {
    if (error == wire::ErrorCode::kNotCoordinator ||
        error == wire::ErrorCode::kCoordinatorNotAvailable) {
        forget();
    }
}

void Coordinator::forget() {
    const Connection old = std::exchange(connection_, nullptr);
    if (old) old->close();
}

}  // namespace assize::model::client
