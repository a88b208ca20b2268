#include "scenarios/real/proxy/relay.h"

#include <limits>
#include <optional>
#include <utility>

#include "scenarios/real/proxy/relayed_messages.h"
#include "sim/sync/task_group.h"

namespace assize::scenarios::real {

namespace {

/// The two directions of one connection. Each returns the error that ended it.
struct RelayDirections {
    RealSocket& node;
    sim::Connection& connection;
    Relayed kind;
    std::function<void(std::span<const std::byte>)> on_first_frame;
    RelayedMessages messages;

    sim::NetworkError from_node(sim::Fiber& fiber) {
        for (;;) {
            auto frame = kind == Relayed::kBytes ? node.receive(fiber) : node.receive_frame(fiber);
            if (!frame) {
                if (frame.error() == sim::NetworkError::kEnd) connection.shutdown_send();
                return frame.error();
            }
            std::optional<model::rpc::Message> message;
            if (kind == Relayed::kKafkaClient) message = messages.on_request(*frame);
            if (kind == Relayed::kKafkaServer)
                message = messages.on_response(*frame, ErrorOfResponse::kRead);
            const auto sent = connection.send(fiber, std::move(*frame));
            if (!sent) return sent.error();
            if (message) emit_sent(fiber.incarnation(), *message, *sent);
        }
    }

    sim::NetworkError to_node(sim::Fiber& fiber) {
        for (;;) {
            const auto frame = connection.receive(fiber, std::numeric_limits<std::size_t>::max());
            if (!frame) {
                if (frame.error() == sim::NetworkError::kEnd) node.shutdown_send();
                return frame.error();
            }
            if (on_first_frame) std::exchange(on_first_frame, nullptr)(*frame);
            std::optional<model::rpc::Message> message;
            if (kind == Relayed::kKafkaServer) message = messages.on_request(*frame);
            if (kind == Relayed::kKafkaClient)
                message = messages.on_response(*frame, ErrorOfResponse::kSkipped);
            if (message) emit_received(fiber.incarnation(), *message, connection.last_received());
            if (const auto sent = node.send(fiber, *frame); !sent) return sent.error();
        }
    }
};

}  // namespace

void relay(sim::Fiber& fiber, RealSocket& node, sim::Connection& connection, Relayed kind,
           std::function<void(std::span<const std::byte>)> on_first_frame) {
    RelayDirections directions{node, connection, kind, std::move(on_first_frame),
                               RelayedMessages(connection.remote().host)};
    int open = 2;
    bool is_broken = false;
    sim::Condition changed;
    sim::TaskGroup fibers(fiber);
    for (const auto pass : {&RelayDirections::from_node, &RelayDirections::to_node}) {
        fibers.spawn([&, pass](sim::Fiber& own) {
            if ((directions.*pass)(own) != sim::NetworkError::kEnd) is_broken = true;
            open -= 1;
            changed.notify_one();
        });
    }
    changed.wait_until(fiber, sim::Deadline::never(), [&] { return is_broken || open == 0; });
    if (!is_broken) return;
    connection.reset();
    node.reset_on_close();
}

}  // namespace assize::scenarios::real
