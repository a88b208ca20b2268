#include "model/transaction/marker_sender.h"

#include "model/delay.h"
#include "model/events/transaction.h"
#include "model/wire/error_code.h"
#include "model/wire/topic_entry.h"
#include "sim/simulation.h"

namespace assize::model::transaction {

using wire::ErrorCode;

namespace {

constexpr sim::Duration kRetryBackoff = sim::Duration::milliseconds(20);

/// A partition and its leader.
struct Destination {
    bool exists;
    const metadata::BrokerRegistration* leader;  // Null if there is none with a known address.
};

Destination destination_of(const metadata::MetadataImage& image, const TopicPartition& partition) {
    const metadata::TopicImage* topic = image.topics.find(partition.topic);
    const auto* state = topic ? topic->partition(partition.partition) : nullptr;
    if (!state) return {.exists = false, .leader = nullptr};
    return {.exists = true, .leader = state->leader ? image.broker(*state->leader) : nullptr};
}

wire::WriteTxnMarkersRequest::Marker marker_of(const CoordinatorShard& coordinator,
                                               const TransactionMarkers& markers) {
    wire::WriteTxnMarkersRequest::Marker marker;
    marker.producer_id = markers.producer.id.value();
    marker.producer_epoch = markers.producer.epoch.value();
    marker.transaction_result = markers.commit;
    marker.coordinator_epoch = coordinator.epoch.value();
    marker.transaction_version = static_cast<std::int8_t>(markers.version);
    for (const TopicPartition& each : markers.partitions) {
        wire::topic_in(marker.topics, each.topic,
                       &wire::WriteTxnMarkersRequest::Marker::Topic::name)
            .partition_indexes.push_back(each.partition);
    }
    return marker;
}

/// Returns false if another coordinator has to send the markers.
bool is_active(const CoordinatorShard& coordinator) {
    return coordinator.shard->rejection() == ErrorCode::kNone;
}

enum class Result : std::uint8_t { kWritten, kRetriable, kRefused };

Result result_of(ErrorCode error) {
    switch (error) {
        case ErrorCode::kNone:
        // The producer cannot have written to such a partition.
        case ErrorCode::kUnsupportedForMessageFormat:
        case ErrorCode::kUnsupportedVersion: return Result::kWritten;
        case ErrorCode::kUnknownTopicOrPartition:
        case ErrorCode::kNotLeaderOrFollower:
        case ErrorCode::kNotEnoughReplicas:
        case ErrorCode::kNotEnoughReplicasAfterAppend:
        case ErrorCode::kRequestTimedOut:
        case ErrorCode::kCoordinatorLoadInProgress:
        case ErrorCode::kCoordinatorNotAvailable:
        case ErrorCode::kNotCoordinator:
        case ErrorCode::kKafkaStorageError: return Result::kRetriable;
        default: return Result::kRefused;
    }
}

}  // namespace

void MarkerSender::send(const CoordinatorShard& coordinator, const TransactionMarkers& markers) {
    const metadata::MetadataImage& image = options_.controllers.image();
    const auto with = [&](std::set<TopicPartition> partitions) {
        Waiting waiting{coordinator, markers};
        waiting.markers.partitions = std::move(partitions);
        return waiting;
    };
    std::map<BrokerId, std::set<TopicPartition>> by_leader;
    std::set<TopicPartition> deleted;
    std::set<TopicPartition> leaderless;
    for (const TopicPartition& each : markers.partitions) {
        const Destination destination = destination_of(image, each);
        // Kafka 4.4 takes a partition without a leader for deleted (KAFKA-20734).
        // Source: KRaftMetadataCache.getPartitionLeaderEndpoint.
        if (!destination.exists ||
            (!destination.leader && options_.release == config::Release::k4_4)) {
            deleted.insert(each);
        } else if (destination.leader && options_.address_of(*destination.leader)) {
            by_leader[destination.leader->id].insert(each);
        } else {
            leaderless.insert(each);
        }
    }
    for (auto& [leader, partitions] : by_leader) add(leader, with(std::move(partitions)));
    if (!deleted.empty()) on_written(with(std::move(deleted)));
    if (!leaderless.empty()) repeat(with(std::move(leaderless)));
}

void MarkerSender::add(BrokerId id, Waiting waiting) {
    Leader& leader = leaders_[id];
    leader.queue.push_back(std::move(waiting));
    if (std::exchange(leader.is_served, true)) return;
    options_.tasks.spawn([this, id](sim::Fiber& fiber) { serve(fiber, id); });
}

rpc::Client* MarkerSender::client_of(BrokerId id, Leader& leader) const {
    const auto* broker = options_.controllers.image().broker(id);
    const auto address = broker ? options_.address_of(*broker) : std::nullopt;
    if (!address) return nullptr;
    if (!leader.client || leader.client->address() != *address) {
        leader.client = std::make_unique<rpc::Client>(
            *address, rpc::ClientOptions{.client_id = options_.client_id,
                                         .while_backing_off = rpc::WhileBackingOff::kFail,
                                         .release = options_.release,
                                         .security = options_.security});
    }
    return leader.client.get();
}

void MarkerSender::serve(sim::Fiber& fiber, BrokerId id) {
    Leader& leader = leaders_.at(id);
    while (!leader.queue.empty()) {
        delay_at(fiber, DelayPoint::kMarkerSend);
        std::vector<Waiting> batch = std::exchange(leader.queue, {});
        std::erase_if(batch, [](const Waiting& each) { return !is_active(each.coordinator); });
        if (batch.empty()) continue;
        wire::WriteTxnMarkersRequest request;
        for (const Waiting& each : batch) {
            tell(each, id);
            request.markers.push_back(marker_of(each.coordinator, each.markers));
        }
        rpc::Client* client = client_of(id, leader);
        const auto response = client ? client->call(fiber, request, request.kVersionMax)
                                     : sim::Failure(rpc::RpcError::kRefused);
        on_response(batch, response ? *response : wire::WriteTxnMarkersResponse());
    }
    leader.is_served = false;
}

// A partition without an answer is asked again.
void MarkerSender::on_response(const std::vector<Waiting>& sent,
                               const wire::WriteTxnMarkersResponse& response) {
    std::map<std::pair<std::int64_t, TopicPartition>, ErrorCode> errors;
    for (const auto& marker : response.markers) {
        for (const auto& topic : marker.topics) {
            for (const auto& partition : topic.partitions) {
                errors[{marker.producer_id, {topic.name, partition.partition_index}}] =
                    partition.error_code;
            }
        }
    }
    for (const Waiting& each : sent) {
        std::map<Result, std::set<TopicPartition>> partitions;
        for (const TopicPartition& partition : each.markers.partitions) {
            const auto* error = sim::lookup(errors, {each.markers.producer.id.value(), partition});
            const Result result = error ? result_of(*error) : Result::kRetriable;
            partitions[result].insert(partition);
        }
        Waiting part = each;
        part.markers.partitions = std::move(partitions[Result::kWritten]);
        if (!part.markers.partitions.empty()) on_written(part);
        part.markers.partitions = std::move(partitions[Result::kRetriable]);
        if (!part.markers.partitions.empty()) repeat(part);
    }
}

void MarkerSender::on_written(const Waiting& written) {
    options_.tasks.spawn([written](sim::Fiber& fiber) {
        const TransactionMarkers& markers = written.markers;
        static_cast<void>(written.coordinator.shard->submit(
            fiber, [&](TransactionShard& transactions, coordinator::Now now) {
                return transactions.on_markers_written(markers.transactional_id, markers.producer,
                                                       markers.partitions, now);
            }));
    });
}

void MarkerSender::repeat(const Waiting& rejected) {
    options_.tasks.spawn([this, rejected](sim::Fiber& fiber) {
        fiber.sleep(kRetryBackoff);
        if (is_active(rejected.coordinator)) send(rejected.coordinator, rejected.markers);
    });
}

void MarkerSender::tell(const Waiting& sent, BrokerId leader) const {
    const TransactionMarkers& markers = sent.markers;
    const std::string partitions = text_of(markers.partitions);
    sim::Trace& trace = options_.incarnation.process().simulation().trace();
    options_.incarnation.emit(
        TransactionMarkersSent{.transactional_id = markers.transactional_id,
                               .producer_id = markers.producer.id.value(),
                               .producer_epoch = markers.producer.epoch.value(),
                               .coordinator_epoch = sent.coordinator.epoch.value(),
                               .commit = markers.commit,
                               .partitions = partitions,
                               .broker = leader.value()},
        {.changed = sim::Changed::kNo,
         .subjects = {subject_of(trace, markers.transactional_id, markers.producer.epoch)}});
}

}  // namespace assize::model::transaction
