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
#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/allocate_producer_ids.h"
#include "model/wire/messages/alter_partition.h"
#include "model/wire/messages/alter_partition_reassignments.h"
#include "model/wire/messages/api_versions.h"
#include "model/wire/messages/begin_quorum_epoch.h"
#include "model/wire/messages/broker_heartbeat.h"
#include "model/wire/messages/broker_registration.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/controlled_shutdown.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/delete_groups.h"
#include "model/wire/messages/delete_records.h"
#include "model/wire/messages/delete_topics.h"
#include "model/wire/messages/elect_leaders.h"
#include "model/wire/messages/end_quorum_epoch.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/envelope.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/fetch_snapshot.h"
#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/leader_and_isr.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/metadata.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/offset_delete.h"
#include "model/wire/messages/offset_fetch.h"
#include "model/wire/messages/offset_for_leader_epoch.h"
#include "model/wire/messages/produce.h"
#include "model/wire/messages/stop_replica.h"
#include "model/wire/messages/sync_group.h"
#include "model/wire/messages/txn_offset_commit.h"
#include "model/wire/messages/update_metadata.h"
#include "model/wire/messages/vote.h"
#include "model/wire/messages/write_txn_markers.h"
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

template <class Response>
wire::ErrorCode decode_first_error(std::span<const std::byte> frame, std::int16_t version) {
    const auto response =
        wire::decode_response_frame<Response>(wire::Bytes::copy_of(frame), version);
    return response ? first_error(*response) : wire::ErrorCode::kNone;
}

template <class... Responses>
wire::ErrorCode first_error_among(std::span<const std::byte> frame,
                                  const wire::RequestPeek& asked) {
    auto error = wire::ErrorCode::kNone;
    ((error = Responses::kApiKey == asked.api_key
                  ? decode_first_error<Responses>(frame, asked.api_version)
                  : error),
     ...);
    return error;
}

wire::ErrorCode first_error_in(std::span<const std::byte> frame, const wire::RequestPeek& asked) {
    using namespace model::wire;
    return first_error_among<
        AddOffsetsToTxnResponse, AddPartitionsToTxnResponse, AllocateProducerIdsResponse,
        AlterPartitionResponse, AlterPartitionReassignmentsResponse, ApiVersionsResponse,
        BeginQuorumEpochResponse, BrokerHeartbeatResponse, BrokerRegistrationResponse,
        ConsumerGroupHeartbeatResponse, ControlledShutdownResponse, CreatePartitionsResponse,
        CreateTopicsResponse, DeleteGroupsResponse, DeleteRecordsResponse, DeleteTopicsResponse,
        ElectLeadersResponse, EndQuorumEpochResponse, EndTxnResponse, EnvelopeResponse,
        FetchResponse, FetchSnapshotResponse, FindCoordinatorResponse, HeartbeatResponse,
        IncrementalAlterConfigsResponse, InitProducerIdResponse, JoinGroupResponse,
        LeaderAndIsrResponse, LeaveGroupResponse, ListOffsetsResponse, MetadataResponse,
        OffsetCommitResponse, OffsetDeleteResponse, OffsetFetchResponse,
        OffsetForLeaderEpochResponse, ProduceResponse, StopReplicaResponse, SyncGroupResponse,
        TxnOffsetCommitResponse, UpdateMetadataResponse, VoteResponse, WriteTxnMarkersResponse>(
        frame, asked);
}

}  // namespace

/// Whether a response is decoded to find its first error. Decoding is skipped for the security
/// APIs, and for APIs that only describe or list things.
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
    if (OnResponse then = taps.on_request ? taps.on_request(frame) : nullptr)
        watched_[asked->correlation_id] = std::move(then);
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
    if (const auto watched = watched_.extract(*id)) watched.mapped()(frame);
    return model::rpc::Message{
        asked.api_key,
        model::MessageSide::kResponse,
        peer_,
        *id,
        frame.size(),
        error == ErrorOfResponse::kRead ? first_error_in(frame, asked) : wire::ErrorCode::kNone};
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
