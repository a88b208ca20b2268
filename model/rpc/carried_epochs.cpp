#include "model/rpc/carried_epochs.h"

#include <string>
#include <utility>

#include "model/wire/message.h"
#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/allocate_producer_ids.h"
#include "model/wire/messages/alter_partition.h"
#include "model/wire/messages/assign_replicas_to_dirs.h"
#include "model/wire/messages/begin_quorum_epoch.h"
#include "model/wire/messages/broker_heartbeat.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/controlled_shutdown.h"
#include "model/wire/messages/end_quorum_epoch.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/fetch_snapshot.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/offset_fetch.h"
#include "model/wire/messages/offset_for_leader_epoch.h"
#include "model/wire/messages/sync_group.h"
#include "model/wire/messages/vote.h"

namespace assize::model::rpc {

namespace {

/// Collects the epochs of one request. Requests that name their fields alike share a function.
struct EpochCollector {
    std::vector<CarriedEpoch> found;

    template <class... Requests>
    void decode_one_of(const wire::RequestHeader& header, const wire::Reader& body) {
        ((header.api_key == Requests::kApiKey ? decode<Requests>(header.api_version, body)
                                              : void()),
         ...);
    }
    template <class Request>
    [[gnu::noinline]] void decode(std::int16_t version, wire::Reader body) {
        if (!wire::has_version<Request>(version)) return;
        if (const auto request = wire::decode<Request>(body, version)) take(*request);
    }

    void add(EpochKind kind, std::string of, std::int64_t epoch) {
        if (epoch >= 0) found.push_back({kind, std::move(of), epoch});
    }
    void add(EpochKind kind, std::int64_t id, std::int64_t epoch) {
        add(kind, std::to_string(id), epoch);
    }
    void add(EpochKind kind, const std::string& topic, std::int32_t index, std::int64_t epoch) {
        add(kind, topic + "-" + std::to_string(index), epoch);
    }

    template <class Request>
    void take(const Request& request) {
        if constexpr (requires { request.broker_epoch; }) {
            add(EpochKind::kBroker, request.broker_id, request.broker_epoch);
        } else if constexpr (requires { request.producer_epoch; }) {
            add(EpochKind::kProducer, request.producer_id, request.producer_epoch);
        } else if constexpr (requires { request.generation_id; }) {
            add(EpochKind::kGeneration, request.group_id, request.generation_id);
            add(EpochKind::kMember, request.member_id + " of " + request.group_id,
                request.generation_id);
        }
        if constexpr (requires { request.topics.front().partitions; }) {
            for (const auto& topic : request.topics) {
                for (const auto& entry : topic.partitions) take(topic, entry);
            }
        }
    }
    void take(const wire::ConsumerGroupHeartbeatRequest& request) {
        if (request.member_epoch == 0) return;  // The member joins.
        add(EpochKind::kMember, request.member_id + " of " + request.group_id,
            request.member_epoch);
    }
    void take(const wire::OffsetFetchRequest& request) {
        for (const auto& group : request.groups) {
            add(EpochKind::kMember, group.member_id.value_or("") + " of " + group.group_id,
                group.member_epoch);
        }
    }
    void take(const wire::AddPartitionsToTxnRequest& request) {
        if (request.transactions.empty()) {
            add(EpochKind::kProducer, request.v3_and_below_producer_id,
                request.v3_and_below_producer_epoch);
        }
        // A verification is compared with the committed epoch, even while a change is written.
        for (const auto& each : request.transactions) {
            if (!each.verify_only) add(EpochKind::kProducer, each.producer_id, each.producer_epoch);
        }
    }

    void take(const wire::ListOffsetsRequest::Topic& topic, const auto& entry) {
        add(EpochKind::kLeader, topic.name, entry.partition_index, entry.current_leader_epoch);
    }
    void take(const wire::OffsetForLeaderEpochRequest::Topic& topic, const auto& entry) {
        add(EpochKind::kLeader, topic.topic, entry.partition, entry.current_leader_epoch);
    }
    void take(const wire::AlterPartitionRequest::Topic& topic, const auto& entry) {
        add(EpochKind::kLeader, to_string(topic.topic_id), entry.partition_index,
            entry.leader_epoch);
        add(EpochKind::kPartition, to_string(topic.topic_id), entry.partition_index,
            entry.partition_epoch);
        for (const auto& member : entry.new_isr_with_epochs) {
            add(EpochKind::kIsrMember, member.broker_id, member.broker_epoch);
        }
    }
    void take(const wire::VoteRequest::Topic&, const auto& entry) {
        add(EpochKind::kQuorum, "", entry.replica_epoch);
    }
    void take(const wire::FetchSnapshotRequest::Topic&, const auto& entry) {
        add(EpochKind::kQuorum, "", entry.current_leader_epoch);
    }
    /// BeginQuorumEpoch and EndQuorumEpoch.
    void take(const auto&, const auto& entry) { add(EpochKind::kQuorum, "", entry.leader_epoch); }
};

}  // namespace

std::vector<CarriedEpoch> carried_epochs(const wire::RequestHeader& header,
                                         const wire::Reader& body) {
    EpochCollector collector;
    collector.decode_one_of<wire::AddOffsetsToTxnRequest, wire::AddPartitionsToTxnRequest,
                            wire::AllocateProducerIdsRequest, wire::AlterPartitionRequest,
                            wire::AssignReplicasToDirsRequest, wire::BeginQuorumEpochRequest,
                            wire::BrokerHeartbeatRequest, wire::ConsumerGroupHeartbeatRequest,
                            wire::ControlledShutdownRequest, wire::EndQuorumEpochRequest,
                            wire::EndTxnRequest, wire::FetchSnapshotRequest, wire::HeartbeatRequest,
                            wire::InitProducerIdRequest, wire::ListOffsetsRequest,
                            wire::OffsetFetchRequest, wire::OffsetForLeaderEpochRequest,
                            wire::SyncGroupRequest, wire::VoteRequest>(header, body);
    return std::move(collector.found);
}

}  // namespace assize::model::rpc
