#include "model/broker/handlers/coordinators/handlers.h"

#include <cstdint>
#include <vector>

#include "model/metadata/topic_name.h"
#include "model/planted_bug_list.h"
#include "model/wire/bytes.h"
#include "model/wire/control_batch.h"
#include "model/wire/error_code.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;
using Marker = wire::WriteTxnMarkersRequest::Marker;
using MarkedPartition = wire::WriteTxnMarkersResponse::Marker::Topic::Partition;

constexpr sim::Duration kMarkerTimeout = sim::Duration::seconds(30);  // request.timeout.ms

wire::EndTransactionMarker to_control(const Marker& marker) {
    return {.result = marker.transaction_result ? wire::TransactionResult::kCommit
                                                : wire::TransactionResult::kAbort,
            .producer_id = ProducerId(marker.producer_id),
            .producer_epoch = ProducerEpoch(marker.producer_epoch),
            .coordinator_epoch = marker.coordinator_epoch};
}

/// Returns results for all partitions of the request, in its order, each with the error.
wire::WriteTxnMarkersResponse prepare(const wire::WriteTxnMarkersRequest& request,
                                      ErrorCode error) {
    wire::WriteTxnMarkersResponse response;
    for (const Marker& marker : request.markers) {
        auto& responses = response.markers.emplace_back();
        responses.producer_id = marker.producer_id;
        for (const auto& topic : marker.topics) {
            auto& marked = responses.topics.emplace_back();
            marked.name = topic.name;
            for (const std::int32_t index : topic.partition_indexes) {
                marked.partitions.push_back({.partition_index = index, .error_code = error});
            }
        }
    }
    return response;
}

}  // namespace

wire::WriteTxnMarkersResponse on_write_txn_markers(sim::Fiber& fiber, BrokerServices& broker,
                                                   const rpc::RequestContext& context,
                                                   const wire::WriteTxnMarkersRequest& request) {
    // Alter is for an operator who aborts a hanging transaction.
    const Rights rights = broker.rights(context);
    if (!rights.allows_quietly(AclOperation::kAlter, ResourceType::kCluster,
                               security::kClusterName) &&
        !rights.allows_on_cluster(AclOperation::kClusterAction)) {
        return prepare(request, ErrorCode::kClusterAuthorizationFailed);
    }
    wire::WriteTxnMarkersResponse response = prepare(request, ErrorCode::kUnknownTopicOrPartition);
    std::vector<replication::PartitionAppend> appends;
    std::vector<MarkedPartition*> responses;  // answers[i] belongs to appends[i].
    sim::TaskGroup offsets(fiber);
    const std::int64_t now_ms = fiber.wall_time().since_origin() / sim::Duration::milliseconds(1);
    for (std::size_t i = 0; i < request.markers.size(); ++i) {
        const wire::EndTransactionMarker marker = to_control(request.markers[i]);
        const std::int8_t version = request.markers[i].transaction_version;
        const auto batch_for = [&](std::int32_t partition) {
            wire::EndTransactionMarker own = marker;
            if (broker.config.bug == PlantedBug::kCommitMarkerAborts && partition == 1)
                own.result = wire::TransactionResult::kAbort;
            return wire::Bytes(wire::end_transaction_batch({.timestamp_ms = now_ms}, own));
        };
        for (auto& topic : response.markers[i].topics) {
            for (MarkedPartition& partition : topic.partitions) {
                if (!broker.replicas.find(topic.name, partition.partition_index)) continue;
                if (topic.name != metadata::kOffsetsTopic) {
                    appends.push_back({.topic = topic.name,
                                       .partition = partition.partition_index,
                                       .records = batch_for(partition.partition_index),
                                       .terms = {.transaction_version = version}});
                    responses.push_back(&partition);
                    continue;
                }
                // The group coordinator applies the marker to their offsets.
                offsets.spawn([&broker, &partition, marker, version](sim::Fiber& task) {
                    partition.error_code = broker.groups.end_transaction(
                        task, partition.partition_index, marker, version);
                });
            }
        }
    }
    const auto results = broker.replicas.append(fiber, appends,
                                                {.acks = replication::RequiredAcks::kAll,
                                                 .deadline = fiber.after(kMarkerTimeout),
                                                 .origin = log::AppendOrigin::kCoordinator});
    for (std::size_t i = 0; i < results.size(); ++i) responses[i]->error_code = results[i].error;
    offsets.wait(fiber);
    return response;
}

}  // namespace assize::model::broker
