#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/controller/kraft/epoch_state.h"
#include "model/controller/kraft/listener.h"
#include "model/controller/kraft/subjects.h"
#include "model/controller/kraft/voter_set.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/begin_quorum_epoch.h"
#include "model/wire/messages/describe_quorum.h"
#include "model/wire/messages/end_quorum_epoch.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/fetch_snapshot.h"
#include "model/wire/messages/vote.h"
#include "sim/time.h"

namespace assize::model::kraft {

// Requests and responses of the quorum, which all refer to the one partition of the metadata log.
// None is encoded as -1, or as a zero directory id.

/// Returns the partition if there is exactly one topic with one partition.
template <class Topics>
auto only_partition_of(const Topics& topics) -> decltype(&topics.front().partitions.front()) {
    if (topics.size() != 1 || topics.front().partitions.size() != 1) return nullptr;
    return &topics.front().partitions.front();
}

/// Returns the partition if the message refers to the metadata log only; otherwise null.
/// The template is for the messages with the fields topic_name and partition_index.
template <class Message>
const typename Message::Topic::Partition* only_partition(const Message& message) {
    const auto* partition = only_partition_of(message.topics);
    const bool ours = partition && message.topics.front().topic_name == kMetadataTopic &&
                      partition->partition_index == 0;
    return ours ? partition : nullptr;
}
const wire::FetchRequest::Topic::Partition* only_partition(const wire::FetchRequest& request);
const wire::FetchSnapshotRequest::Topic::Partition* only_partition(
    const wire::FetchSnapshotRequest& request);
const wire::FetchResponse::Response::Partition* only_partition(const wire::FetchResponse& response);
const wire::FetchSnapshotResponse::Topic::Partition* only_partition(
    const wire::FetchSnapshotResponse& response);

std::optional<BrokerId> id_or_none(std::int32_t id);
ReplicaKey replica_key(std::int32_t id, const Uuid& directory_id);
/// Returns the replica that fetches; none for a consumer.
std::optional<ReplicaKey> fetching_replica(const wire::FetchRequest& request,
                                           const Uuid& directory_id);

/// The sender of a request.
struct RaftSender {
    std::string cluster_id;
    ReplicaKey self;
};

wire::VoteRequest vote_request(const RaftSender& requester, const ReplicaKey& voter,
                               LeaderEpoch epoch, const LogPosition& own_log, VoteKind kind);
wire::BeginQuorumEpochRequest begin_quorum_epoch_request(const RaftSender& requester,
                                                         const ReplicaKey& voter,
                                                         LeaderEpoch epoch);
wire::EndQuorumEpochRequest end_quorum_epoch_request(const RaftSender& requester, LeaderEpoch epoch,
                                                     const std::vector<ReplicaKey>& successors);
struct FetchFrom {
    LeaderEpoch current_epoch;
    LogPosition own_log;
    std::optional<Offset> high_watermark;
    sim::Duration wait_max;
    std::int32_t bytes_max;
};
wire::FetchRequest fetch_request(const RaftSender& requester, const FetchFrom& from);
struct FetchSnapshotFrom {
    LeaderEpoch current_epoch;
    LogPosition id;
    std::int64_t position;
    std::int32_t bytes_max;
};
wire::FetchSnapshotRequest fetch_snapshot_request(const RaftSender& requester,
                                                  const FetchSnapshotFrom& from);

/// Fields that most responses have: the sender's state.
struct QuorumStatus {
    wire::ErrorCode error;
    LeaderAndEpoch leader;
};

wire::VoteResponse vote_response(const QuorumStatus& standing, bool granted);
wire::BeginQuorumEpochResponse begin_quorum_epoch_response(const QuorumStatus& standing);
wire::EndQuorumEpochResponse end_quorum_epoch_response(const QuorumStatus& standing);
/// Returns a response without records; the caller adds the other fields.
wire::FetchResponse fetch_response(const QuorumStatus& standing,
                                   const std::optional<Offset>& high_watermark, Offset log_start);
wire::FetchSnapshotResponse fetch_snapshot_response(const QuorumStatus& standing,
                                                    const LogPosition& id);

/// Returns a response with only a top-level error.
template <class Response>
Response top_level_error(wire::ErrorCode error) {
    Response response;
    response.error_code = error;
    return response;
}

/// Returns these fields of a response to Vote, BeginQuorumEpoch or EndQuorumEpoch.
template <class Partition>
QuorumStatus standing_of(const Partition& partition) {
    return {.error = partition.error_code,
            .leader = {.epoch = LeaderEpoch(partition.leader_epoch),
                       .leader = id_or_none(partition.leader_id)}};
}
/// Returns these fields of a response to Fetch or FetchSnapshot.
template <class Partition>
QuorumStatus fetch_standing_of(const Partition& partition) {
    return {.error = partition.error_code,
            .leader = {.epoch = LeaderEpoch(partition.current_leader.leader_epoch),
                       .leader = id_or_none(partition.current_leader.leader_id)}};
}

}  // namespace assize::model::kraft
