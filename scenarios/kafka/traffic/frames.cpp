#include "scenarios/kafka/traffic/frames.h"

#include "model/rpc/has_records.h"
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

namespace assize::scenarios::real {

namespace wire = model::wire;

RequestFrame::RequestFrame(const wire::Bytes& frame) {
    if (frame.size() < wire::kFramePrefixSize) return;
    wire::Reader reader(frame.slice(wire::kFramePrefixSize));
    auto decoded = decode_request_header(reader);
    if (!decoded) return;
    header_ = std::move(*decoded);
    api_ = header_->api_key;
    version_ = header_->api_version;
    body_ = std::move(reader);
}

ResponseFrame::ResponseFrame(const wire::RequestPeek& request, const wire::Bytes& frame) {
    if (frame.size() < wire::kFramePrefixSize) return;
    api_ = request.api_key;
    version_ = request.api_version;
    wire::Reader reader(frame.slice(wire::kFramePrefixSize));
    const auto header = decode_response_header(reader, api_, version_);
    if (header && header->correlation_id == request.correlation_id) body_ = std::move(reader);
}

std::optional<wire::ErrorCode> ResponseFrame::first_error() const {
    using namespace model::wire;
    std::optional<ErrorCode> error;
    visit<AddOffsetsToTxnResponse, AddPartitionsToTxnResponse, AllocateProducerIdsResponse,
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
        [&](const auto& response) { error = wire::first_error(response); });
    return error;
}

bool ResponseFrame::has_records() const {
    const auto fetch = as<model::wire::FetchResponse>();
    return fetch && model::rpc::has_records(*fetch);
}

}  // namespace assize::scenarios::real
