#include "model/client/producer/node_sender.h"

#include <algorithm>
#include <utility>

#include "model/client/versions.h"
#include "model/events/client.h"
#include "sim/process.h"
#include "sim/trace.h"

namespace assize::model::client {

void NodeSender::send_all(sim::Fiber& fiber) {
    const auto in_flight_max =
        static_cast<std::size_t>(config_.max_in_flight_requests_per_connection);
    for (;;) {
        room_.wait_until(fiber, sim::Deadline::never(),
                         [&] { return in_flight_.size() < in_flight_max; });
        wait_until_ready(fiber);
        could_send_at_ = fiber.now();
        // Batches stay in their queues until the broker is connected, as in Kafka, since the leader
        // may change meanwhile.
        if (!connection_->make_ready(fiber)) {
            completion_.on_no_connection();
            continue;
        }
        could_send_at_ = fiber.now();
        Batches batches = accumulator_.drain(queues_, fiber.now());
        if (!batches.empty()) send(fiber, std::move(batches));
    }
}

void NodeSender::take_responses(sim::Fiber& fiber) {
    for (;;) {
        arrived_.wait_until(fiber, sim::Deadline::never(), [&] { return !in_flight_.empty(); });
        const auto response = in_flight_.front().response.get(fiber);
        Batches batches = std::move(in_flight_.front().batches);
        in_flight_.pop_front();
        completion_.on_response(fiber, std::move(batches), response);
        room_.notify_all();
        work_.notify_all();
    }
}

void NodeSender::lead(std::vector<PartitionQueue*> queues) {
    queues_ = std::move(queues);
    for (PartitionQueue* queue : queues_) queue->sender = &work_;
    wake();
}

void NodeSender::wait_until_ready(sim::Fiber& fiber) {
    for (;;) {
        const sim::MonotonicInstant ready_at = earliest_ready();
        if (ready_at <= fiber.now()) return;
        work_.wait(fiber, sim::Deadline::at(ready_at));
    }
}

sim::MonotonicInstant NodeSender::earliest_ready() const {
    auto earliest = sim::MonotonicInstant::never();
    for (const PartitionQueue* queue : queues_) {
        earliest = std::min(earliest, accumulator_.ready_at(*queue));
    }
    return earliest;
}

void NodeSender::send(sim::Fiber& fiber, Batches batches) {
    const Request request = request_with(batches);
    emit_sending(fiber, batches);
    const bool by_id = request.version >= versions::kProduce;
    for (const auto& batch : batches) {
        batch->begin_attempt(by_id ? metadata_.topic_id(batch->partition().topic) : std::nullopt);
    }
    if (config_.acks == config::Acks::kNone) {
        const auto sent = connection_->send_only(fiber, request.body, request.version);
        if (!sent) return completion_.on_unsent(fiber, std::move(batches), sent.error());
        return completion_.on_sent_without_acks(fiber, std::move(batches));
    }
    auto response = connection_->send(fiber, request.body, request.version);
    if (!response) {
        completion_.on_unsent(fiber, std::move(batches), response.error());
        return;
    }
    in_flight_.push_back(InFlight{std::move(batches), std::move(*response)});
    arrived_.notify_all();
}

NodeSender::Request NodeSender::request_with(const Batches& batches) const {
    Request request{
        .body = {.acks = static_cast<std::int16_t>(config_.acks),
                 .timeout_ms = static_cast<std::int32_t>(config_.request_timeout /
                                                         sim::Duration::milliseconds(1))},
        .version = connection_->usable_version(wire::ApiKey::kProduce, versions::kProduce)};
    if (transactions_ && transactions_->is_transactional()) {
        request.body.transactional_id = config_.transactional_id;
        if (!transactions_->uses_version_2()) request.version = versions::kProduceOfVersion1;
    }
    for (const auto& batch : batches) {
        const TopicPartition& partition = batch->partition();
        auto& topics = request.body.topic_data;
        auto topic =
            std::ranges::find(topics, partition.topic, &wire::ProduceRequest::TopicData::name);
        if (topic == topics.end()) {
            const auto id = metadata_.topic_id(partition.topic);
            if (!id) request.version = std::min(request.version, versions::kProduceByName);
            topics.push_back({.name = partition.topic, .topic_id = id.value_or(Uuid())});
            topic = std::prev(topics.end());
        }
        topic->partition_data.push_back({.index = partition.partition, .records = batch->close()});
    }
    return request;
}

void NodeSender::emit_sending(sim::Fiber& fiber, const Batches& batches) const {
    const sim::Incarnation incarnation = fiber.incarnation();
    for (const auto& batch : batches) {
        ProducerBatchSent event{.partition = batch->name(),
                                .batch = batch->number(),
                                .broker = broker_,
                                .records = static_cast<std::int32_t>(batch->record_count()),
                                .crc = batch->checksum(),
                                .attempt = batch->attempts() + 1,
                                .acks = static_cast<std::int8_t>(config_.acks),
                                .rebootstraps = metadata_.rebootstraps(),
                                .bytes = static_cast<std::uint32_t>(batch->size()),
                                .max_timestamp_ms = batch->max_timestamp_ms()};
        if (const auto& stamp = batch->stamp()) {
            event.producer_id = stamp->id.value();
            event.producer_epoch = stamp->epoch.value();
            event.base_sequence = stamp->base_sequence->value();
        }
        const auto subjects = subjects_of(*batch, fiber);
        incarnation.emit(event, sim::About{.changed = sim::Changed::kYes, .subjects = subjects});
    }
}

}  // namespace assize::model::client
