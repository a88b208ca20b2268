#include "scenarios/serve/recorder/observed_producer.h"

#include <fmt/format.h>

#include <utility>

#include "model/facts/client.h"
#include "model/wire/record_batch_stamp.h"
#include "sim/simulation.h"

namespace assize::scenarios::serve {

ObservedProducer::ObservedProducer(sim::Incarnation incarnation, checkers::ProducerSetup setup,
                                   RecordNames& names)
    : incarnation_(incarnation),
      setup_(std::move(setup)),
      name_(incarnation.process().simulation().trace().intern(setup_.name)),
      names_(names),
      transactions_(incarnation, setup_.transactional_id) {}

template <class Fact>
void ObservedProducer::emit(const Fact& fact, const ObservedBatch& batch) const {
    std::vector<sim::Subject> runs;
    for (const std::int64_t number : batch.sends) {
        if (runs.empty() || runs.back().end != number) {
            runs.push_back({"send", name_, number, number});
        }
        runs.back().end += 1;
    }
    incarnation_.emit(fact, {.changed = sim::Changed::kYes, .subjects = runs});
}

const ObservedBatch& ObservedProducer::on_sent(const model::TopicPartition& partition,
                                               model::BrokerId broker, std::span<std::byte> bytes,
                                               const std::vector<model::wire::Record>& records) {
    const auto view = model::wire::unchecked_batch(bytes);
    ObservedBatch seen{.producer = setup_.name, .partition = partition};
    for (const auto& record : records) seen.records.push_back(fingerprint_of(record));
    if (const auto stamp = view.producer(); stamp && stamp->base_sequence)
        seen.epoch = stamp->epoch;
    seen.sends = numbers_.of(seen, view.producer());
    ObservedBatch& batch = store(std::move(seen), bytes);
    for (std::size_t i = 0; i < records.size(); ++i) {
        if (!send_at(batch.sends[i]).batch) invoke(batch.sends[i], batch, view, records[i]);
    }
    const std::string name = to_string(partition);
    model::ProducerBatchSent fact{.partition = name,
                                  .batch = batch.number,
                                  .broker = broker,
                                  .records = view.record_count(),
                                  .crc = view.crc(),
                                  .attempt = ++batch.attempts,
                                  .acks = acks()};
    if (const auto stamp = view.producer(); stamp && stamp->base_sequence) {
        fact.producer_id = stamp->id.value();
        fact.producer_epoch = stamp->epoch.value();
        fact.base_sequence = stamp->base_sequence->value();
    }
    emit(fact, batch);
    return batch;
}

ObservedBatch& ObservedProducer::store(ObservedBatch batch, std::span<std::byte> bytes) {
    const auto view = model::wire::unchecked_batch(bytes);
    const std::string partition = to_string(batch.partition);
    while (ObservedBatch* same = names_.find(partition, view.crc())) {
        if (same->producer == batch.producer && same->sends == batch.sends) return *same;
        if (view.producer_id()) break;
        model::wire::set_producer(
            bytes, {model::ProducerId(-1), model::ProducerEpoch(-1), model::Sequence(++marks_)});
    }
    batch.number = batches_++;
    return names_.add(std::move(batch), view.crc());
}

void ObservedProducer::invoke(std::int64_t number, const ObservedBatch& batch,
                              const model::wire::RecordBatchView& view,
                              const model::wire::Record& record) {
    Send& send = send_at(number);
    send = {.batch = &batch,
            .at = incarnation_.process().simulation().now(),
            .key = printable_key(record),
            .value_bytes = record.value ? static_cast<std::int32_t>(record.value->size()) : 0};
    const std::string value = fmt::format("{}/{}", setup_.name, number);
    model::SendInvoked fact{.send = number,
                            .topic = batch.partition.topic,
                            .partition = batch.partition.partition,
                            .key = send.key,
                            .value = value,
                            .acks = acks(),
                            .is_tombstone = !record.value};
    if (const auto stamp = view.producer(); stamp && view.is_transactional()) {
        fact.transaction = transactions_.join(*stamp);
    }
    incarnation_.emit(
        fact, {.changed = sim::Changed::kYes, .subjects = {{"send", name_, number, number + 1}}});
}

void ObservedProducer::on_acknowledged(const ObservedBatch& batch,
                                       std::optional<model::Offset> base) {
    emit(model::ProducerBatchAcknowledged{.partition = to_string(batch.partition),
                                          .batch = batch.number,
                                          .records = static_cast<std::int32_t>(batch.sends.size()),
                                          .base_offset = base,
                                          .acks = acks()},
         batch);
    std::int64_t offset = base ? base->value() : 0;
    for (const std::int64_t number : batch.sends) {
        const bool is_first = !std::exchange(send_at(number).acknowledged, true);
        if (is_first) end(number, base ? std::optional(offset) : std::nullopt);
        offset += 1;
    }
}

void ObservedProducer::on_failed(const ObservedBatch& batch, std::string_view error) {
    emit(model::ProducerBatchRetried{.partition = to_string(batch.partition),
                                     .batch = batch.number,
                                     .error = error,
                                     .attempt = batch.attempts},
         batch);
    for (const std::int64_t number : batch.sends) send_at(number).error = error;
    if (setup_.transactional_id.empty()) numbers_.expect_again(batch);
}

void ObservedProducer::on_abort() {
    numbers_.free_sequences([this](std::int64_t number) { return !send_at(number).acknowledged; });
}

void ObservedProducer::finish() {
    for (std::int64_t number = 0; number < std::ssize(sends_); ++number) {
        if (send_at(number).batch && !send_at(number).acknowledged) end(number, std::nullopt);
    }
}

void ObservedProducer::end(std::int64_t number, std::optional<std::int64_t> offset) {
    const Send& send = send_at(number);
    const std::string partition = to_string(send.batch->partition);
    std::vector<sim::Subject> subjects{{"send", name_, number, number + 1}};
    if (offset) {
        const sim::NameId place = incarnation_.process().simulation().trace().intern(partition);
        subjects.push_back({"records", place, *offset, *offset + 1});
    }
    const auto outcome = send.acknowledged ? model::SendOutcome::kOk : model::SendOutcome::kInfo;
    incarnation_.emit(model::SendEnded{.send = number,
                                       .value = fmt::format("{}/{}", setup_.name, number),
                                       .outcome = outcome,
                                       .partition = partition,
                                       .offset = offset,
                                       .error = send.acknowledged ? "" : send.error},
                      {.changed = sim::Changed::kYes, .subjects = subjects});
}

ObservedProducer::Send& ObservedProducer::send_at(std::int64_t number) {
    const auto index = static_cast<std::size_t>(number);
    if (sends_.size() <= index) sends_.resize(index + 1);
    return sends_[index];
}

}  // namespace assize::scenarios::serve
