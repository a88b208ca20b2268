#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <utility>

#include "model/config/broker_config.h"
#include "model/metadata/registration.h"
#include "model/rpc/client.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"
#include "sim/sync/task_group.h"

namespace assize::model::zk_controller {

/// The controller's queue of requests for one broker, and the fiber that sends them one at a time.
/// A request is repeated every 100 ms until it is answered, so a broker can get it twice.
/// controller.socket.timeout.ms limits only the wait for a connection; a response may take 30 s.
/// Destroying the channel drops the queue. Source: Kafka 3.9, RequestSendThread.
class BrokerChannel {
public:
    /// Requires: the fiber `owner` destroys the channel.
    BrokerChannel(sim::Fiber& owner, const metadata::Endpoint& endpoint,
                  const config::BrokerConfig& config);

    /// Adds a request to the queue. `on_response` cannot wait.
    template <class Request, class OnResponse>
    void send(Request request, std::int16_t version, OnResponse on_response) {
        queue_.push_back(
            [this, request = std::move(request), version, on_response](sim::Fiber& fiber) {
                auto response = client_->call(fiber, request, version);
                if (response) on_response(std::move(*response));
                return response.has_value();
            });
        queued_.notify_all();
    }

private:
    void run(sim::Fiber& fiber);

    const sim::Duration connect_timeout_;
    std::optional<rpc::Client> client_;  // None if the broker's host name is unknown.
    /// Each makes one attempt, and returns true if it was answered.
    std::deque<std::function<bool(sim::Fiber&)>> queue_;
    sim::Condition queued_;
    sim::TaskGroup sender_;
};

}  // namespace assize::model::zk_controller
