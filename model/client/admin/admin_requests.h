#pragma once

// Requests and retries of the admin client, shared by admin.cpp and the functions for groups and
// transactions.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/client/admin/admin.h"
#include "model/client/coordinator.h"
#include "model/wire/error_code.h"

namespace assize::model::client {

inline auto admin_failure(wire::ErrorCode code,
                          const std::optional<std::string>& message = std::nullopt) {
    return sim::Failure(AdminError{code, message.value_or("")});
}

/// Returns the error for a response without the requested item.
inline auto empty_metadata_error() {
    return admin_failure(wire::ErrorCode::kUnknownServerError,
                         "the response does not contain the requested item");
}

/// Returns the error of a request without a response. Only a refused login is not retried.
inline auto admin_failure(rpc::RpcError error) {
    const bool is_rejected = error == rpc::RpcError::kAuthenticationFailed;
    return admin_failure(is_rejected ? wire::ErrorCode::kSaslAuthenticationFailed
                                     : wire::ErrorCode::kRequestTimedOut,
                         std::string(to_string(error)));
}

/// Sends a request over a connection, or to a Coordinator, and waits for the response.
template <class Request>
AdminResult<typename Request::Response> ask_broker(sim::Fiber& fiber, auto& broker,
                                                   const Request& request, std::int16_t version) {
    auto response = broker.call(fiber, request, version);
    if (!response) return admin_failure(response.error());
    return std::move(*response);
}

/// Returns the result of a request for one item from its error in the response.
inline AdminResult<void> admin_verdict(wire::ErrorCode code,
                                       const std::optional<std::string>& message = std::nullopt) {
    if (code != wire::ErrorCode::kNone) return admin_failure(code, message);
    return {};
}

/// Returns the first item of a list in a response. Fails: with the error of that item, or if the
/// list is empty.
template <class Item>
AdminResult<Item> first_item(const std::vector<Item>& items) {
    if (items.empty()) return empty_metadata_error();
    const Item& item = items.front();
    if constexpr (requires { item.error_message; }) {
        TRY(admin_verdict(item.error_code, item.error_message));
    } else {
        TRY(admin_verdict(item.error_code));
    }
    return item;
}

/// Like first_item(), for the partitions of the first topic.
template <class Topic>
auto first_partition(const std::vector<Topic>& topics) {
    return first_item(topics.empty() ? decltype(Topic::partitions)() : topics.front().partitions);
}

/// Like first_item(), for a caller that needs only the error.
template <class Item>
AdminResult<void> first_verdict(const std::vector<Item>& items) {
    return first_item(items).map([](const Item&) {});
}

// Repeats an attempt until it succeeds, fails for good, or times out.
template <class Attempt>
auto Admin::retry(sim::Fiber& fiber, Attempt attempt) {
    const auto end = fiber.now() + config_.default_api_timeout;
    for (std::uint32_t failures = 1;; ++failures) {
        auto result = attempt();
        if (result || !wire::is_retriable(result.error().code)) return result;
        const sim::Duration wait = backoff_.before_attempt(failures, random_);
        const bool last = failures > static_cast<std::uint32_t>(config_.retries);
        if (last || end < fiber.now() + wait) return result;
        fiber.sleep(wait);
    }
}

template <class Request>
AdminResult<typename Request::Response> Admin::ask_any(sim::Fiber& fiber, const Request& request,
                                                       std::int16_t version) {
    const std::uint32_t rejected = connections_.rejected_logins();
    const auto connection = connections_.await_any(fiber, fiber.after(config_.request_timeout));
    if (!connection && rejected != connections_.rejected_logins()) {
        return admin_failure(rpc::RpcError::kAuthenticationFailed);
    }
    if (!connection) {
        return admin_failure(wire::ErrorCode::kRequestTimedOut, "no broker can be reached");
    }
    return ask_broker(fiber, *connection, request, version);
}

// With ZooKeeper, the controller is looked up again after it has not answered, or has answered
// NOT_CONTROLLER for any part of the request.
template <class Request>
AdminResult<typename Request::Response> Admin::ask_controller(sim::Fiber& fiber,
                                                              const Request& request,
                                                              std::int16_t version) {
    if (config_.release == config::Release::k4_4) return ask_any(fiber, request, version);
    const auto controller = TRY(find_controller(fiber));
    auto response = controller->call(fiber, request, version);
    const auto has_moved = [](wire::ErrorCode code) {
        return code == wire::ErrorCode::kNotController;
    };
    if (response && !has_moved(first_error(*response, has_moved))) return std::move(*response);
    controller_.reset();
    if (response) return admin_failure(wire::ErrorCode::kNotController);
    return admin_failure(response.error());
}

// Sends a request to the leader of a partition, according to the metadata of any broker.
template <class Request>
AdminResult<typename Request::Response> Admin::ask_leader(sim::Fiber& fiber,
                                                          const TopicPartition& partition,
                                                          const Request& request,
                                                          std::int16_t version) {
    const auto known = TRY(metadata(fiber, partition.topic));
    for (const auto& reported : known.topics.front().partitions) {
        if (reported.partition_index != partition.partition) continue;
        const auto connection = connections_.to(BrokerId(reported.leader_id));
        if (!connection) return admin_failure(wire::ErrorCode::kLeaderNotAvailable);
        return ask_broker(fiber, *connection, request, version);
    }
    return admin_failure(wire::ErrorCode::kUnknownTopicOrPartition);
}

// Repeats an attempt until the coordinator of a group, or of a transactional id, is found and has
// executed the request.
template <class Attempt>
auto Admin::ask_coordinator(sim::Fiber& fiber, CoordinatorType type, std::string_view key,
                            Attempt attempt) {
    Coordinator coordinator(fiber, connections_, std::string(key),
                            {.backoff = backoff_,
                             .request_timeout = config_.request_timeout,
                             .request_timeout_max = config_.request_timeout,
                             .type = type},
                            random_);
    using Result = decltype(attempt(coordinator));
    return retry(fiber, [&]() -> Result {
        const auto found = coordinator.find(fiber, fiber.after(config_.request_timeout));
        if (!found) return admin_failure(found.error(), "the coordinator was not found");
        auto result = attempt(coordinator);
        if (!result) coordinator.on_error(result.error().code);
        return result;
    });
}

}  // namespace assize::model::client
