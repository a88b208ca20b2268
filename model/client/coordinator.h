#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "model/client/backoff.h"
#include "model/client/connections.h"
#include "model/rpc/client.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::client {

/// Type of a coordinator, by Kafka's numbers.
enum class CoordinatorType : std::int8_t { kGroup = 0, kTransaction = 1 };

struct CoordinatorOptions {
    Backoff backoff;
    sim::Duration request_timeout;
    /// The longest timeout of any request: a JoinGroup waits for other members.
    sim::Duration request_timeout_max;
    CoordinatorType type = CoordinatorType::kGroup;
    /// With kZooKeeper, any broker can store the offsets of the group: a random one takes the place
    /// of the coordinator, until it does not respond.
    config::OffsetsStorage storage = config::OffsetsStorage::kKafka;
};

/// The coordinator of a group, or of a transactional id, as known by a client, with a connection of
/// its own. It is looked up with FindCoordinator on first use, and again if it does not respond or
/// is not the coordinator any more. Any number of fibers can use it; a fiber of its own looks it
/// up, and continues after a caller has timed out. Source: Kafka, AbstractCoordinator and
/// CoordinatorRequestManager.
class Coordinator : sim::NonCopyable {
public:
    using Connection = std::shared_ptr<rpc::Client>;

    /// Requires: destroyed by the fiber `owner`.
    /// `group`: the group id, or the transactional id.
    Coordinator(sim::Fiber& owner, Connections& connections, std::string group,
                CoordinatorOptions options, sim::Random random)
        : connections_(connections),
          group_(std::move(group)),
          options_(options),
          random_(random),
          lookups_(owner) {}

    const std::string& group() const { return group_; }
    bool is_for_zookeeper() const { return options_.storage == config::OffsetsStorage::kZooKeeper; }
    bool is_known() const { return connection_ != nullptr; }
    /// Returns the last known broker, and when it was found. Requires: it was found once.
    BrokerId broker() const { return broker_; }
    sim::MonotonicInstant found_at() const { return found_at_; }

    /// Waits until the coordinator is known. Retries the look-up with backoff.
    /// Fails: REQUEST_TIMED_OUT past the deadline; errors that are not retriable.
    sim::Result<void, wire::ErrorCode> await(sim::Fiber& fiber, sim::Deadline deadline);
    /// Sends one look-up request if the coordinator is not known, and waits for the response.
    /// Fails: REQUEST_TIMED_OUT past the deadline; COORDINATOR_NOT_AVAILABLE if no broker answers;
    /// the error in the answer.
    sim::Result<void, wire::ErrorCode> find(sim::Fiber& fiber, sim::Deadline deadline);

    /// Sends a request to the coordinator, and waits for the response until the deadline, at most
    /// for the request timeout. The caller handles errors in the response: see on_error().
    /// Fails: COORDINATOR_NOT_AVAILABLE if the coordinator is unknown or refuses the connection;
    /// SASL_AUTHENTICATION_FAILED; NETWORK_EXCEPTION if it does not respond, and is forgotten;
    /// REQUEST_TIMED_OUT past the deadline. In the last two cases the request may have been
    /// executed. Another fiber may postpone `deadline` while the call waits.
    template <class Request>
    sim::Result<typename Request::Response, wire::ErrorCode> call(
        sim::Fiber& fiber, const Request& request, std::int16_t version,
        const sim::Deadline& deadline = sim::Deadline::never()) {
        return call_within(fiber, request, version, options_.request_timeout, deadline);
    }
    /// Like call(), with the longest request timeout.
    template <class Request>
    sim::Result<typename Request::Response, wire::ErrorCode> call_with_retries(
        sim::Fiber& fiber, const Request& request, std::int16_t version) {
        return call_within(fiber, request, version, options_.request_timeout_max,
                           sim::Deadline::never());
    }

    /// Returns true if the request may have been executed although call() failed with `error`.
    static bool was_sent(wire::ErrorCode error) {
        return error == wire::ErrorCode::kNetworkException ||
               error == wire::ErrorCode::kRequestTimedOut;
    }

    /// Forgets the coordinator if the error means that it is not the coordinator.
    void on_error(wire::ErrorCode error);
    /// Forgets the coordinator and closes the connection: pending requests fail.
    void forget();

private:
    template <class Request>
    sim::Result<typename Request::Response, wire::ErrorCode> call_within(
        sim::Fiber& fiber, const Request& request, std::int16_t version, sim::Duration timeout,
        const sim::Deadline& deadline) {
        const Connection asked = connection_;
        if (!asked) return sim::Failure(wire::ErrorCode::kCoordinatorNotAvailable);
        const sim::Deadline timed_out = fiber.after(timeout);
        auto pending = asked->send(fiber, request, version, timed_out);
        if (!pending) return sim::Failure(on_no_response(asked, pending.error()));
        bool responded = false;
        sim::Deadline until = timed_out;
        do {
            until = std::min(deadline, timed_out);
            responded = pending->wait(fiber, until);
        } while (!responded && until < std::min(deadline, timed_out));
        if (!responded && deadline < timed_out) {
            return sim::Failure(wire::ErrorCode::kRequestTimedOut);
        }
        auto response = pending->get(fiber, timed_out);
        if (!response) return sim::Failure(on_no_response(asked, response.error()));
        return std::move(*response);
    }
    void look_up();
    wire::ErrorCode ask_any_broker(sim::Fiber& fiber);
    wire::ErrorCode choose_any_broker(sim::Fiber& fiber, rpc::Client& asked,
                                      sim::Deadline deadline);
    wire::ErrorCode connect_to(sim::Fiber& fiber, BrokerId id, const std::string& host,
                               std::int32_t port);
    wire::ErrorCode on_no_response(const Connection& asked, rpc::RpcError error);

    Connections& connections_;
    const std::string group_;
    const CoordinatorOptions options_;
    sim::Random random_;
    Connection connection_;  // Null if the coordinator is unknown.
    BrokerId broker_{0};
    sim::MonotonicInstant found_at_ = sim::MonotonicInstant::origin();

    bool is_looking_ = false;
    std::uint32_t failed_lookups_ = 0;  // In a row.
    std::uint64_t ended_lookups_ = 0;
    wire::ErrorCode lookup_error_ = wire::ErrorCode::kNone;  // Of the last completed look-up.
    sim::Condition lookup_ended_;
    sim::TaskGroup lookups_;  // Destroyed first: its fibers use all of the above.
};

}  // namespace assize::model::client
