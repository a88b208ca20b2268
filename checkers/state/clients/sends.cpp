#include "checkers/state/clients/sends.h"

#include <string>

#include "checkers/core/send_value.h"

namespace assize::checkers::state {
namespace {

/// We ignore a send or a batch whose number exceeds the known numbers by more than this limit. A
/// simulated producer counts from 0 without large gaps, so it cannot have used such a number.
constexpr std::uint32_t kLargestGap = 1u << 20;

std::string label_of(std::string_view topic, std::int32_t partition) {
    return std::string(topic) + "-" + std::to_string(partition);
}

}  // namespace

template <class Edit>
void Sends::update_run(SendRef first, std::int64_t count, Edit edit) {
    auto& sends = producers_[first.producer].sends;
    const std::size_t end = first.number + static_cast<std::size_t>(count);
    sends.grow_to(end, Send());
    std::uint32_t place = 0;
    sends.update_each(first.number, end, [&](Send& send) { edit(send, place++); });
}

void Sends::on(const model::SendInvoked& payload, const sim::Event& event) {
    const SendRef first = slot(payload.value);
    if (!first.known()) return;
    const std::uint32_t topic = words_.of(payload.topic);
    const std::uint32_t partition =
        payload.partition ? partitions_.of(label_of(payload.topic, *payload.partition)) : kNoNumber;
    const std::uint32_t transaction =
        payload.transaction ? transactions_.find(event, *payload.transaction) : kNoNumber;
    const auto keys = event.run ? event.run->texts : sim::EventRun::Texts();
    update_run(first, event.count, [&](Send& send, std::uint32_t i) {
        send.invoked = sim::EventId(event.id.value() + i);
        send.topic = topic;
        if (payload.partition) {
            send.partition = partition;
            send.partition_asked = true;
        }
        if (const auto& key = keys.empty() ? payload.key : keys[i]) send.key = words_.of(*key);
        send.acks = payload.acks;
        if (payload.is_tombstone)
            tombstones_.emplace(SendRef{first.producer, first.number + i}, event.at);
        if (payload.repeats) send.repeats = static_cast<std::uint32_t>(*payload.repeats);
        if (payload.transaction) send.transaction = transaction;
        if (event.emitter) send.incarnation = event.emitter->incarnation.value();
    });
}

void Sends::on(const model::SendEnded& payload, const sim::Event& event) {
    const SendRef first = slot(payload.value);
    if (!first.known()) return;
    update_run(first, event.count, [&](Send& send, std::uint32_t i) {
        send.ended = sim::EventId(event.id.value() + i);
        send.has_ended = true;
        send.reported = payload.outcome;
        // If a topic was recreated, the name does not identify the partition. We then choose the
        // partition from the appends of the send's batch.
        const bool is_placed = partitions_.has_renewed() && send.batch != kNoNumber;
        if (!payload.partition.empty() && !send.partition_asked && !is_placed) {
            send.partition = partitions_.of(payload.partition);
        }
        if (payload.offset) send.offset = *payload.offset + i;
        if (is_placed) send.partition = partition_at(send, send.offset);
        if (!payload.error.empty()) send.error = words_.of(payload.error);
    });
}

void Sends::on(const model::ProducerBatchSent& payload, const sim::Event& event) {
    std::uint32_t producer = kNoNumber;
    Incarnation* incarnation = incarnation_of(event, producer);
    if (!incarnation || payload.batch > incarnation->batches.size() + kLargestGap) return;
    if (incarnation->batches.size() <= payload.batch)
        incarnation->batches.resize(payload.batch + 1, kNoNumber);
    std::uint32_t& known = incarnation->batches[payload.batch];
    const bool another =
        known != kNoNumber && payload.attempt == 1 && batches_[known].crc != payload.crc;
    if (known == kNoNumber || another) {
        known = static_cast<std::uint32_t>(batches_.size());
        new_batch(payload, event, producer);
    }
    SentBatch& batch = batches_[known];
    CHECKER_ASSERT(batch.producer == producer, "a batch stays with its producer");
    batch.attempts = payload.attempt;
    batch.last_sent = event.id;
    batch.in_flight_since = event.at;
    batch.last_broker = payload.broker.value();
    batch.producer_id = payload.producer_id.value_or(-1);
    batch.producer_epoch = payload.producer_epoch.value_or(-1);
    batch.base_sequence = payload.base_sequence.value_or(-1);
    if (by_crc_.find(batches_, batch.partition, payload.crc) != kNoNumber) return;
    // The producer has bumped its epoch, so the same records now have a different checksum.
    renumbered_[{batch.partition, payload.crc}] = known;
}

SentBatch& Sends::new_batch(const model::ProducerBatchSent& payload, const sim::Event& event,
                            std::uint32_t producer) {
    const auto number = static_cast<std::uint32_t>(batches_.size());
    const std::uint32_t partition = partitions_.of(payload.partition);
    SentBatch& batch =
        batches_.emplace_back(SentBatch{.producer = producer,
                                        .partition = partitions_.first_of(partition),
                                        .crc = payload.crc,
                                        .records = static_cast<std::uint32_t>(payload.records)});
    batch.first_sent = event.id;
    batch.first_sent_at = event.at;
    batch.max_timestamp_ms = payload.max_timestamp_ms;
    batch.bytes = payload.bytes;
    batch.broker = payload.broker.value();
    batch.first_run = static_cast<std::uint32_t>(runs_.size());
    auto& sends = producers_[producer].sends;
    std::uint32_t index = 0;
    for (const sim::Subject& subject : event.about.subjects) {
        const auto size = static_cast<std::int64_t>(sends.size());
        if (subject.kind != "send" || subject.begin < 0 || subject.end > size) continue;
        const SendRun run{static_cast<std::uint32_t>(subject.begin),
                          static_cast<std::uint32_t>(subject.end)};
        runs_.push_back(run);
        batch.run_count += 1;
        sends.update_each(run.begin, run.end, [&](Send& send) {
            send.batch = number;
            send.index_in_batch = index++;
            if (!send.partition_asked) send.partition = partition;
        });
    }
    by_crc_.add(batches_);
    return batch;
}

void Sends::on(const model::ProducerBatchAcknowledged& payload, const sim::Event& event) {
    SentBatch* batch = batch_of(event, payload.batch);
    if (!batch) return;
    batch->ended = event.id;
    if (payload.base_offset) batch->base_offset = payload.base_offset->value();
}

void Sends::on(const model::ProducerBatchRetried& payload, const sim::Event& event) {
    SentBatch* batch = batch_of(event, payload.batch);
    if (!batch) return;
    batch->in_flight_since.reset();
    batch->last_failure = event.id;
    if (payload.error == "OUT_OF_ORDER_SEQUENCE_NUMBER") {
        const auto number = static_cast<std::uint32_t>(batch - batches_.data());
        out_of_order_.push_back({number, batch->last_broker, event.id});
    }
    if (batch->retried != kNoEvent) return;
    batch->retried = event.id;
    batch->retry_error = words_.of(payload.error);
}

void Sends::on(const model::ProducerBatchFailed& payload, const sim::Event& event) {
    SentBatch* batch = batch_of(event, payload.batch);
    if (!batch) return;
    batch->ended = event.id;
    batch->waited = event.at - batch->in_flight_since.value_or(event.at);
}

void Sends::on(const model::ProducerBatchSplit& payload, const sim::Event& event) {
    if (SentBatch* batch = batch_of(event, payload.batch)) batch->ended = event.id;
}

std::uint32_t Sends::note_append(std::uint32_t partition, std::int64_t base, std::uint32_t crc,
                                 std::uint32_t records) {
    // In rare cases, two batches have the same checksum. Choose the batch with the fewest appends.
    std::uint32_t best = kNoNumber;
    for (std::uint32_t i = by_crc_.find(batches_, partitions_.first_of(partition), crc);
         i != kNoNumber; i = batches_[i].alike) {
        if (batches_[i].records != records) continue;
        if (best == kNoNumber || batches_[i].appends < batches_[best].appends) best = i;
    }
    CHECKER_ASSERT(best == kNoNumber || batches_[best].crc == crc,
                   "the index finds batches by their checksum");
    if (best == kNoNumber) {
        const auto* found = sim::lookup(renumbered_, {partitions_.first_of(partition), crc});
        if (!found || batches_[*found].records != records) return kNoNumber;
        best = *found;
    }
    batches_[best].appends += 1;
    auto& sends = producers_[batches_[best].producer].sends;
    if (batches_[best].run_count > 0) {
        const std::uint32_t of_sends = sends[runs_[batches_[best].first_run].begin].batch;
        if (of_sends != best && of_sends != kNoNumber) batches_[of_sends].appends += 1;
        if (of_sends != kNoNumber) {
            std::uint32_t& last = batches_[of_sends].last_append;
            appends_.push_back({.partition = partition, .before = last, .base = base});
            last = static_cast<std::uint32_t>(appends_.size() - 1);
        }
    }
    if (partitions_.has_renewed()) {
        for_each_send_in(batches_[best], [&](std::uint32_t, std::uint32_t number) {
            sends.update(number, [&](Send& send) {
                // Choose the partition that has the record at the acknowledged offset. A late
                // duplicate of the batch may have gone to another topic with the same name.
                send.partition = partition;
                send.partition = partition_at(send, send.offset);
            });
        });
    }
    return best;
}

std::uint32_t Sends::partition_at(const Send& send, std::int64_t offset) const {
    if (send.batch == kNoNumber || batches_[send.batch].appends < 2) return send.partition;
    // The best append so far, as a pair. The first value is true if the append put the record at
    // `offset`. The second value is the partition's number, which is higher for a newer topic.
    std::optional<std::pair<bool, std::uint32_t>> best;
    for (std::uint32_t i = batches_[send.batch].last_append; i != kNoNumber;
         i = appends_[i].before) {
        const Append& append = appends_[i];
        const std::pair place(append.base + send.index_in_batch == offset, append.partition);
        if (!best || *best < place) best = place;
    }
    return best ? best->second : send.partition;
}

SendRef Sends::find(std::string_view value) const {
    const auto parsed = parse_send_value(value);
    if (!parsed) return {};
    const std::uint32_t producer = names_.find(parsed->producer);
    if (producer == kNoNumber) return {};
    const auto& sends = producers_[producer].sends;
    if (parsed->number >= sends.size() || !sends[parsed->number].invoked_at_all()) return {};
    return {producer, parsed->number};
}

bool Sends::is_itemised(const SentBatch& batch) const {
    std::uint32_t known = 0;
    for_each_send_in(batch, [&](std::uint32_t, std::uint32_t) { known += 1; });
    return known == batch.records;
}

std::uint32_t Sends::producer(std::string_view name) {
    const std::uint32_t number = names_.of(name);
    if (number == producers_.size()) producers_.emplace_back();
    return number;
}

SendRef Sends::slot(std::string_view value) {
    const auto parsed = parse_send_value(value);
    if (!parsed) return {};
    const SendRef ref{producer(parsed->producer), parsed->number};
    return ref.number > of(ref.producer).size() + kLargestGap ? SendRef() : ref;
}

Sends::Incarnation* Sends::incarnation_of(const sim::Event& event, std::uint32_t& producer_of) {
    if (!event.emitter) return nullptr;
    producer_of = producer(trace_.name(event.emitter->process));
    auto& incarnations = producers_[producer_of].incarnations;
    const std::uint32_t incarnation = event.emitter->incarnation.value();
    if (incarnations.empty() || incarnations.back().incarnation != incarnation) {
        incarnations.push_back({.incarnation = incarnation});
    }
    return &incarnations.back();
}

SentBatch* Sends::batch_of(const sim::Event& event, std::uint64_t number) {
    std::uint32_t producer = kNoNumber;
    const Incarnation* incarnation = incarnation_of(event, producer);
    if (!incarnation || number >= incarnation->batches.size()) return nullptr;
    const std::uint32_t batch = incarnation->batches[number];
    return batch == kNoNumber ? nullptr : &batches_[batch];
}

}  // namespace assize::checkers::state
