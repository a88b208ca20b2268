#include "scenarios/run/faults/triggers/response_watch.h"

#include "model/wire/frame.h"
#include "model/wire/messages/produce.h"
#include "model/zookeeper/jute.h"
#include "model/zookeeper/zab/options.h"
#include "model/zookeeper/zab/packet.h"
#include "scenarios/plan/faults/message_faults.h"
#include "sim/network/events.h"

namespace assize::scenarios {

namespace {

constexpr std::uint16_t kFirstPortOfClients = 32768;

// The xid that marks a ZooKeeper watch notification.
//
// An xid is read like the correlation id of a Kafka response, because it has the same position in
// the frame. Both frames of the ZooKeeper handshake have 0 at that position.
constexpr std::int32_t kXidOfNotification = -1;

/// Returns the protocol and packet type of a frame between two ZooKeeper servers. Returns
/// std::nullopt for any other frame.
std::optional<Asked> between_servers(const sim::FrameInTransit& frame) {
    namespace zab = model::zookeeper::zab;
    const sim::Port port = is_request(frame) ? frame.to.port : frame.from.port;
    if (port == zab::kElectionPort) return Asked{fault::kZabElectionApi};
    if (port != zab::kQuorumPort) return std::nullopt;
    const auto type = zab::packet_type_of(frame.bytes);
    return Asked{fault::kZabApi, type ? to_string(*type) : ""};
}

Asked asked_of_zookeeper(const sim::FrameInTransit& frame) {
    const auto op = model::zookeeper::op_of_request(frame.bytes);
    return {fault::kZooKeeperApi, op ? to_string(*op) : ""};
}

bool is_produce_without_acks(std::span<const std::byte> frame) {
    namespace wire = model::wire;
    wire::Reader reader(wire::Bytes::copy_of(frame.subspan(wire::kFramePrefixSize)));
    const auto header = decode_request_header(reader);
    if (!header || !wire::has_version<wire::ProduceRequest>(header->api_version)) return false;
    const auto produce = wire::decode<wire::ProduceRequest>(reader, header->api_version);
    return produce && produce->acks == 0;
}

/// Returns the correlation id or xid of a request, or std::nullopt if it will get no response.
std::optional<std::int32_t> id_of_request(const sim::FrameInTransit& frame) {
    if (between_servers(frame)) return std::nullopt;
    if (frame.to.port == model::zookeeper::kClientPort) {
        return model::wire::peek_correlation_id(frame.bytes);
    }
    const auto request = model::wire::peek_request(frame.bytes);
    if (!request) return std::nullopt;
    const bool is_produce = request->api_key == model::wire::ProduceRequest::kApiKey;
    if (is_produce && is_produce_without_acks(frame.bytes)) return std::nullopt;
    return request->correlation_id;
}

}  // namespace

bool Asked::is(std::string_view name) const {
    const std::size_t dot = name.find('.');
    return name.substr(0, dot) == api && (dot == name.npos || name.substr(dot + 1) == operation);
}

bool is_request(const sim::FrameInTransit& frame) {
    return frame.to.port.value() < kFirstPortOfClients;
}

std::optional<Asked> asked_by(const sim::FrameInTransit& frame) {
    if (!is_request(frame)) return std::nullopt;
    if (auto asked = between_servers(frame)) return asked;
    if (frame.to.port == model::zookeeper::kClientPort) return asked_of_zookeeper(frame);
    const auto request = model::wire::peek_request(frame.bytes);
    if (!request) return std::nullopt;
    return Asked{model::wire::find_api(request->api_key)->name};
}

sim::Verdict ResponseWatch::on_frame(const sim::FrameInTransit& frame, sim::Random&) {
    if (is_request(frame)) {
        if (const auto id = id_of_request(frame)) {
            const OpenCalls none{frame.to.host, frame.from.host == frame.to.host ? 2 : 1};
            OpenCalls& calls = under_way_.try_emplace(frame.connection, none).first->second;
            Asked& asked = calls.by_id[*id] = *asked_by(frame);
            asked.request.assign(frame.bytes.begin(), frame.bytes.end());
        }
        return sim::Verdict::pass();
    }
    response_.reset();
    const auto calls = under_way_.find(frame.connection);
    const auto id = model::wire::peek_correlation_id(frame.bytes);
    if (id && calls != under_way_.end()) {
        if (auto call = calls->second.by_id.extract(*id)) {
            response_.emplace(frame.message, std::move(call.mapped()));
        }
    }
    return sim::Verdict::pass();
}

void ResponseWatch::on_event(const sim::Event& event) {
    if (const auto* end = event.as<sim::ConnectionClosed>()) on_closed(end->connection, end->host);
    if (const auto* end = event.as<sim::ConnectionReset>()) on_closed(end->connection, end->host);
    if (const auto* end = event.as<sim::ConnectionTimedOut>())
        on_closed(end->connection, end->host);
}

void ResponseWatch::on_closed(sim::ConnectionId connection, sim::HostId host) {
    const auto calls = under_way_.find(connection);
    if (calls == under_way_.end() || calls->second.server != host) return;
    if (--calls->second.ends == 0) under_way_.erase(calls);
}

std::optional<Asked> ResponseWatch::responder(const sim::FrameInTransit& frame) const {
    if (is_request(frame)) return std::nullopt;
    if (response_ && response_->first == frame.message) return response_->second;
    if (frame.from.port != model::zookeeper::kClientPort) return between_servers(frame);
    const bool is_event = model::wire::peek_correlation_id(frame.bytes) == kXidOfNotification;
    return Asked{fault::kZooKeeperApi, is_event ? fault::kZooKeeperNotification : ""};
}

}  // namespace assize::scenarios
