#include "scenarios/kafka/proxy/relay.h"

#include <algorithm>
#include <cstddef>
#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <utility>

#include "model/rpc/message_events.h"
#include "model/wire/big_endian.h"
#include "model/wire/frame.h"
#include "sim/sync/task_group.h"

namespace assize::scenarios::real {
namespace {

namespace wire = model::wire;

/// The maximum number of unanswered requests to remember. A Produce request with acks=0 gets no
/// response, so it stays in the list until a later request gets a response.
constexpr std::size_t kMaxInFlight = 4096;

/// Returns true if the frame has the length that its prefix states. A fault can truncate a frame.
bool is_whole_frame(std::span<const std::byte> frame) {
    return frame.size() >= wire::kFramePrefixSize &&
           frame.size() - wire::kFramePrefixSize ==
               wire::load_big_endian<std::uint32_t>(frame.data());
}

}  // namespace

/// Whether a response is decoded to find its first error.
enum class ErrorOfResponse : bool { kSkipped, kRead };

/// Describes the frames of one Kafka connection, so that events can be emitted for them. Both
/// functions take a frame with its size prefix. They return std::nullopt if the frame is truncated
/// or its header is unknown.
class RelayedMessages {
public:
    explicit RelayedMessages(sim::HostId peer) : peer_(peer) {}

    std::optional<model::rpc::Message> on_request(std::span<const std::byte> frame,
                                                  const RelayTaps& taps);
    std::optional<model::rpc::Message> on_response(std::span<const std::byte> frame,
                                                   ErrorOfResponse error);
    /// Called when the real process can no longer get a response.
    void on_end() {
        for (const auto& each : std::exchange(watched_, {})) each.second({});
    }

private:
    sim::HostId peer_;
    std::deque<model::wire::RequestPeek> unanswered_;  // Oldest first.
    std::map<std::int32_t, OnResponse> watched_;       // By correlation id.
};

std::optional<model::rpc::Message> RelayedMessages::on_request(std::span<const std::byte> frame,
                                                               const RelayTaps& taps) {
    const auto asked = wire::peek_request(frame);
    if (!asked || !is_whole_frame(frame)) return std::nullopt;
    if (unanswered_.size() == kMaxInFlight) unanswered_.pop_front();
    unanswered_.push_back(*asked);
    if (taps.on_request) {
        if (OnResponse then = taps.on_request(RequestFrame(wire::Bytes::copy_of(frame))))
            watched_[asked->correlation_id] = std::move(then);
    }
    return model::rpc::Message{asked->api_key, model::MessageSide::kRequest, peer_,
                               asked->correlation_id, frame.size()};
}

std::optional<model::rpc::Message> RelayedMessages::on_response(std::span<const std::byte> frame,
                                                                ErrorOfResponse error) {
    const auto id = wire::peek_correlation_id(frame);
    if (!id || !is_whole_frame(frame)) return std::nullopt;
    const auto found = std::ranges::find(unanswered_, *id, &wire::RequestPeek::correlation_id);
    if (found == unanswered_.end()) return std::nullopt;
    const wire::RequestPeek asked = *found;
    unanswered_.erase(unanswered_.begin(), found + 1);
    const auto response = [&] { return ResponseFrame(asked, wire::Bytes::copy_of(frame)); };
    if (const auto watched = watched_.extract(*id)) watched.mapped()(response());
    model::rpc::Message message{asked.api_key, model::MessageSide::kResponse, peer_, *id,
                                frame.size()};
    if (error == ErrorOfResponse::kSkipped) return message;
    const ResponseFrame decoded = response();
    message.error = decoded.first_error().value_or(wire::ErrorCode::kNone);
    message.has_records = decoded.has_records();
    return message;
}

namespace {

/// Relays the two directions of one connection. The function for each direction returns the error
/// that ended it.
struct RelayDirections {
    RealSocket& node;
    sim::Connection& connection;
    Relayed kind;
    RelayTaps taps;
    RelayedMessages messages;

    sim::NetworkError from_node(sim::Fiber& fiber) {
        for (;;) {
            auto frame = kind == Relayed::kBytes ? node.receive(fiber) : node.receive_frame(fiber);
            if (!frame) {
                if (frame.error() == sim::NetworkError::kEnd) connection.shutdown_send();
                return frame.error();
            }
            std::optional<model::rpc::Message> message;
            if (kind == Relayed::kKafkaClient) message = messages.on_request(*frame, taps);
            if (kind == Relayed::kKafkaServer)
                message = messages.on_response(*frame, ErrorOfResponse::kRead);
            // The tap's events may trigger a fault, which must start before the request is sent.
            if (taps.on_request) fiber.sleep(sim::Duration::microseconds(1));
            if (const auto delay =
                    message && taps.delay_of ? taps.delay_of(*message) : sim::Duration::zero();
                delay > sim::Duration::zero())
                fiber.sleep(delay);
            const auto sent = connection.send(fiber, std::move(*frame));
            if (!sent) return sent.error();
            if (message) emit_sent(fiber.incarnation(), *message, *sent);
        }
    }

    sim::NetworkError to_node(sim::Fiber& fiber) {
        for (;;) {
            auto frame = connection.receive(fiber, std::numeric_limits<std::size_t>::max());
            if (!frame) {
                if (frame.error() == sim::NetworkError::kEnd) node.shutdown_send();
                return frame.error();
            }
            if (taps.on_first_frame) std::exchange(taps.on_first_frame, nullptr)(*frame);
            std::optional<model::rpc::Message> message;
            if (kind == Relayed::kKafkaServer) message = messages.on_request(*frame, taps);
            if (kind == Relayed::kKafkaClient)
                message = messages.on_response(*frame, ErrorOfResponse::kSkipped);
            if (message) emit_received(fiber.incarnation(), *message, connection.last_received());
            if (message && taps.rewrite_request) taps.rewrite_request(*frame);
            if (const auto sent = node.send(fiber, *frame); !sent) return sent.error();
        }
    }
};

}  // namespace

void relay(sim::Fiber& fiber, RealSocket& node, sim::Connection& connection, Relayed kind,
           RelayTaps taps) {
    RelayDirections directions{node, connection, kind, std::move(taps),
                               RelayedMessages(connection.remote().host)};
    int open = 2;
    bool is_broken = false;
    sim::Condition changed;
    sim::TaskGroup fibers(fiber);
    for (const auto pass : {&RelayDirections::from_node, &RelayDirections::to_node}) {
        fibers.spawn([&, pass](sim::Fiber& own) {
            if ((directions.*pass)(own) != sim::NetworkError::kEnd) is_broken = true;
            directions.messages.on_end();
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
