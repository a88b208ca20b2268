#include "scenarios/serve/recorder/observed_producer.h"

#include <fmt/format.h>

#include <utility>

#include "model/facts/client.h"
#include "model/wire/record_batch_stamp.h"
#include "sim/simulation.h"

namespace assize::scenarios::serve {

ObservedProducer::ObservedProducer(sim::Incarnation incarnation, checkers::ProducerSetup setup,
                                   RecordNames& names, SendList list)
    : incarnation_(incarnation),
      setup_(std::move(setup)),
      name_(incarnation.process().simulation().trace().intern(setup_.name)),
      names_(names),
      numbers_(names.fingerprints()),
      transactions_(incarnation, setup_.transactional_id),
      list_(list),
      value_(setup_.name + "/") {}

template <class Fact>
void ObservedProducer::emit(const Fact& fact, const ObservedBatch& batch) const {
    std::vector<sim::Subject> runs;
    for (const auto& run : batch.sends.runs()) runs.push_back({"send", name_, run.begin, run.end});
    incarnation_.emit(fact, {.changed = sim::Changed::kYes, .subjects = runs});
}

const ObservedBatch& ObservedProducer::on_sent(const model::TopicPartition& partition,
                                               model::BrokerId broker, std::span<std::byte> bytes,
                                               const std::vector<model::wire::Record>& records) {
    const auto view = model::wire::unchecked_batch(bytes);
    std::vector<Fingerprint> fingerprints;
    for (const auto& record : records) fingerprints.push_back(fingerprint_of(record));
    ObservedBatch seen{setup_.name, partition, names_.fingerprints().add(fingerprints)};
    if (const auto stamp = view.producer(); stamp && stamp->base_sequence)
        seen.epoch = stamp->epoch;
    seen.sends = numbers_.of(seen, records.size(), view.producer());
    ObservedBatch& batch = store(std::move(seen), bytes);
    for (std::size_t i = 0; i < records.size(); ++i) {
        const auto number = static_cast<std::size_t>(batch.sends[i]);
        if (is_invoked_.size() <= number) {
            is_invoked_.resize(number + records.size());
            is_acknowledged_.resize(is_invoked_.size());
        }
        if (!is_invoked_[number]) invoke(batch.sends[i], batch, view, records[i]);
        is_invoked_[number] = true;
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
    batch.number = batches_.size();
    ObservedBatch& stored = names_.add(std::move(batch), view.crc());
    batches_.push_back(&stored);
    return stored;
}

void ObservedProducer::invoke(std::int64_t number, const ObservedBatch& batch,
                              const model::wire::RecordBatchView& view,
                              const model::wire::Record& record) {
    model::SendInvoked fact{.send = number,
                            .topic = batch.partition.topic,
                            .partition = batch.partition.partition,
                            .key = printable_key(record),
                            .value = value_of(number),
                            .acks = acks(),
                            .is_tombstone = !record.value};
    if (list_ == SendList::kKept) {
        sends_.push_back({&batch, incarnation_.process().simulation().now(), fact.key,
                          record.value ? static_cast<std::int32_t>(record.value->size()) : 0});
    }
    if (const auto stamp = view.producer(); stamp && view.is_transactional()) {
        fact.transaction = transactions_.join(*stamp);
    }
    incarnation_.emit(fact, {.changed = sim::Changed::kYes, .subjects = {subject_of(number)}});
}

void ObservedProducer::on_acknowledged(const ObservedBatch& batch,
                                       std::optional<model::Offset> base) {
    const std::string partition = to_string(batch.partition);
    emit(model::ProducerBatchAcknowledged{.partition = partition,
                                          .batch = batch.number,
                                          .records = static_cast<std::int32_t>(batch.sends.size()),
                                          .base_offset = base,
                                          .acks = acks()},
         batch);
    sim::Trace& trace = incarnation_.process().simulation().trace();
    const auto place = base ? std::optional(trace.intern(partition)) : std::nullopt;
    for (std::size_t i = 0; i < batch.sends.size(); ++i) {
        const std::int64_t number = batch.sends[i];
        if (!is_open(number)) continue;
        is_acknowledged_[static_cast<std::size_t>(number)] = true;
        acknowledged_ += 1;
        if (!errors_.empty()) errors_.erase(number);
        model::SendEnded fact{number,    value_of(number), model::SendOutcome::kOk,
                              partition, std::nullopt,     ""};
        if (!base) {
            incarnation_.emit(fact, {sim::Changed::kYes, {subject_of(number)}});
            continue;
        }
        const std::int64_t offset = base->value() + static_cast<std::int64_t>(i);
        fact.offset = offset;
        incarnation_.emit(fact, {sim::Changed::kYes,
                                 {subject_of(number), {"records", *place, offset, offset + 1}}});
    }
}

void ObservedProducer::on_failed(const ObservedBatch& batch, std::string_view error) {
    emit(model::ProducerBatchRetried{.partition = to_string(batch.partition),
                                     .batch = batch.number,
                                     .error = error,
                                     .attempt = batch.attempts},
         batch);
    for (std::size_t i = 0; i < batch.sends.size(); ++i) {
        if (is_open(batch.sends[i])) errors_[batch.sends[i]] = error;
    }
    if (setup_.transactional_id.empty()) numbers_.expect_again(batch);
}

void ObservedProducer::on_abort() {
    numbers_.free_sequences([this](std::int64_t number) { return is_open(number); });
}

void ObservedProducer::finish() {
    std::map<std::int64_t, const ObservedBatch*> open;
    for (const ObservedBatch* batch : batches_) {
        for (std::size_t i = 0; i < batch->sends.size(); ++i) {
            if (is_open(batch->sends[i])) open.emplace(batch->sends[i], batch);
        }
    }
    for (const auto& [number, batch] : open) {
        incarnation_.emit(
            model::SendEnded{number, value_of(number), model::SendOutcome::kInfo,
                             to_string(batch->partition), std::nullopt, errors_[number]},
            {sim::Changed::kYes, {subject_of(number)}});
    }
}

bool ObservedProducer::is_open(std::int64_t number) const {
    return !is_acknowledged_[static_cast<std::size_t>(number)];
}

std::string_view ObservedProducer::value_of(std::int64_t number) {
    const fmt::format_int digits(number);
    value_.resize(setup_.name.size() + 1);
    return value_.append(digits.data(), digits.size());
}

}  // namespace assize::scenarios::serve
