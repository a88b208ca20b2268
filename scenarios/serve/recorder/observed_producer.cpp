#include "scenarios/serve/recorder/observed_producer.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/events/client.h"
#include "model/events/transaction_client.h"
#include "model/wire/record_batch.h"
#include "model/wire/record_batch_builder.h"
#include "scenarios/kafka/traffic/contents.h"
#include "sim/host.h"
#include "sim/simulation.h"

namespace assize::scenarios::serve {

template <class Payload>
void ObservedTransactions::emit(const Payload& event, std::int64_t epoch) const {
    const sim::NameId name = incarnation_.process().simulation().trace().intern(id_);
    incarnation_.emit(event, {.changed = sim::Changed::kYes,
                              .subjects = {{"transaction", name, epoch, epoch + 1}}});
}

std::int64_t ObservedTransactions::join(const model::wire::ProducerStamp& stamp) {
    const std::int64_t epoch = stamp.epoch.value();
    const auto found = open_.find(epoch);
    if (found != open_.end() && !found->second.is_ending) return found->second.number;
    open_.insert_or_assign(epoch, Open{++count_});
    emit(model::TransactionBegan{.transactional_id = id_,
                                 .transaction = count_,
                                 .producer_id = stamp.id.value(),
                                 .producer_epoch = epoch},
         epoch);
    return count_;
}

/// Returns null if no transaction is open in the epoch of the batch.
ObservedTransactions::Open* ObservedTransactions::transaction_of(const ObservedBatch& batch) {
    const auto found = batch.epoch ? open_.find(batch.epoch->value()) : open_.end();
    return found == open_.end() ? nullptr : &found->second;
}

void ObservedTransactions::on_attempt(const ObservedBatch& batch) {
    Open* open = transaction_of(batch);
    if (!open) return;
    if (!open->has_acknowledged) open->in_flight.push_back(&batch);
    for (std::size_t i = 0; i < batch.sends.size() && !open->abandoned.empty(); ++i)
        open->abandoned.erase(batch.sends[i]);
}

void ObservedTransactions::on_acknowledged(const ObservedBatch& batch) {
    if (Open* open = transaction_of(batch)) open->has_acknowledged = true;
}

void ObservedTransactions::on_failed(const ObservedBatch& batch) {
    Open* open = transaction_of(batch);
    if (!open || open->has_acknowledged) return;
    const auto attempt = std::ranges::find(open->in_flight, &batch);
    if (attempt == open->in_flight.end()) return;
    open->in_flight.erase(attempt);
    open->failed.push_back(&batch);
    if (!open->in_flight.empty()) return;
    for (const ObservedBatch* each : std::exchange(open->failed, {})) {
        for (std::size_t i = 0; i < each->sends.size(); ++i) open->abandoned[each->sends[i]] = each;
    }
}

std::map<std::int64_t, const ObservedBatch*> ObservedTransactions::take_abandoned(
    std::int64_t epoch) {
    const auto found = open_.find(epoch);
    if (found == open_.end()) return {};
    return std::exchange(found->second.abandoned, {});
}

std::optional<ObservedTransactions::Ending> ObservedTransactions::begin_to_end(Ending ending) {
    const auto found = open_.find(ending.epoch);
    if (found == open_.end()) return std::nullopt;
    found->second.is_ending = true;
    ending.transaction = found->second.number;
    emit(
        model::TransactionEndBegan{
            .transactional_id = id_, .transaction = ending.transaction, .commit = ending.commits},
        ending.epoch);
    return ending;
}

void ObservedTransactions::on_ended(const Ending& ending) {
    const auto found = open_.find(ending.epoch);
    if (found == open_.end() || found->second.number != ending.transaction) return;
    open_.erase(found);
    emit(model::TransactionEnded{.transactional_id = id_,
                                 .transaction = ending.transaction,
                                 .commit = ending.commits,
                                 .outcome = model::TransactionOutcome::kDone,
                                 .error = {}},
         ending.epoch);
}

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

template <class Payload>
void ObservedProducer::emit(const Payload& event, const ObservedBatch& batch) const {
    std::vector<sim::Subject> runs;
    for (const auto& run : batch.sends.runs()) runs.push_back({"send", name_, run.begin, run.end});
    incarnation_.emit(event, {.changed = sim::Changed::kYes, .subjects = runs});
}

template <class Wanted, class Visit>
void ObservedProducer::for_each_run(const ObservedBatch& batch, Wanted is_wanted, Visit visit) {
    for (const SendRuns::Run& all : batch.sends.runs()) {
        for (std::int64_t begin = all.begin, end = 0; begin < all.end; begin = end) {
            end = begin + 1;
            if (!is_wanted(begin)) continue;
            const std::int64_t limit = std::min(all.end, begin + sim::EventRun::kMaxEvents);
            while (end < limit && is_wanted(end)) ++end;
            const std::size_t index = all.index + static_cast<std::size_t>(begin - all.begin);
            visit(SendRuns::Run{index, begin, end});
        }
    }
}

const ObservedBatch& ObservedProducer::on_sent(const model::TopicPartition& partition,
                                               model::BrokerId broker, std::span<std::byte> bytes,
                                               const SentRecords& records, std::int32_t copy) {
    const auto view = model::wire::unchecked_batch(bytes);
    ObservedBatch seen{setup_.name, partition, names_.fingerprints().add(records.fingerprints)};
    if (const auto stamp = view.producer(); stamp && stamp->base_sequence)
        seen.epoch = stamp->epoch;
    seen.sends = numbers_.of(seen, records.fingerprints.size(), view.producer());
    seen.copy = copy;
    ObservedBatch& batch = store(std::move(seen), bytes);
    for (const SendRuns::Run& run : batch.sends.runs()) {
        is_invoked_.resize(std::max(is_invoked_.size(), static_cast<std::size_t>(run.end)));
    }
    has_ended_.resize(is_invoked_.size());
    for_each_run(
        batch, [&](std::int64_t number) { return !is_invoked_[static_cast<std::size_t>(number)]; },
        [&](SendRuns::Run run) { invoke(run, batch, view, records); });
    const std::string name = to_string(partition);
    model::ProducerBatchSent event{.partition = name,
                                   .batch = batch.number,
                                   .broker = broker,
                                   .records = view.record_count(),
                                   .crc = view.crc(),
                                   .attempt = ++batch.attempts,
                                   .acks = acks()};
    emit(real::with_stamp_of(view, event), batch);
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

std::vector<std::int64_t> ObservedProducer::buffered_in(const ObservedBatch& batch,
                                                        const model::wire::RecordBatchView& view) {
    const sim::Process& process = incarnation_.process();
    const std::int64_t now =
        sim::whole_ms(process.host().clock().wall(process.simulation().now()).since_origin());
    const auto gap = buffer_times_.on_batch(batch.partition, view.base_timestamp_ms(), now);
    if (!gap) return {};
    std::vector<std::int64_t> times;
    for (auto reader = model::wire::RecordReader::open(view); const auto record = reader->next();)
        times.push_back(gap->contains(record->timestamp_ms) ? now - record->timestamp_ms : 0);
    return times;
}

void ObservedProducer::invoke(SendRuns::Run run, const ObservedBatch& batch,
                              const model::wire::RecordBatchView& view,
                              const SentRecords& records) {
    std::fill(is_invoked_.begin() + run.begin, is_invoked_.begin() + run.end, true);
    std::optional<std::int64_t> transaction;
    if (const auto stamp = view.producer(); stamp && view.is_transactional()) {
        transaction = transactions_.join(*stamp);
    }
    const std::vector<std::int64_t> buffered = buffered_in(batch, view);
    const auto traits_of = [&](std::size_t i) {
        return std::pair(records.value_bytes[i] == SentRecords::kNullValue,
                         buffered.empty() ? 0 : buffered[i]);
    };
    const auto part_of = [](const auto& all, std::size_t first, std::size_t count) {
        return all.empty() ? std::span(all) : std::span(all).subspan(first, count);
    };
    const std::size_t end = run.index + static_cast<std::size_t>(run.end - run.begin);
    if (list_ != SendList::kNone) {
        const auto sizes = part_of(records.value_bytes, run.index, end - run.index);
        const auto keys = part_of(records.keys, run.index, end - run.index);
        sends_.push_back({&batch,
                          incarnation_.process().simulation().now(),
                          {sizes.begin(), sizes.end()},
                          {keys.begin(), keys.end()}});
    }
    // All records of one sim::EventRun must have the same traits.
    for (std::size_t first = run.index, count = 0; first < end; first += count) {
        count = 1;
        while (first + count < end && traits_of(first + count) == traits_of(first)) ++count;
        const std::int64_t number = batch.sends[first];
        const auto keys = part_of(records.keys, first, count);
        const model::SendInvoked event{.send = number,
                                       .topic = batch.partition.topic,
                                       .partition = batch.partition.partition,
                                       .key = keys.empty() ? std::nullopt : keys.front(),
                                       .value = value_of(number),
                                       .acks = acks(),
                                       .transaction = transaction,
                                       .is_tombstone = traits_of(first).first,
                                       .buffered_ms = traits_of(first).second};
        incarnation_.emit_run(event, {sim::Changed::kYes, {subject_of(number)}},
                              static_cast<std::int64_t>(count), keys);
    }
}

void ObservedProducer::on_acknowledged(const ObservedBatch& batch,
                                       std::optional<model::Offset> base) {
    transactions_.on_acknowledged(batch);
    const std::string partition = to_string(batch.partition);
    emit(model::ProducerBatchAcknowledged{.partition = partition,
                                          .batch = batch.number,
                                          .records = static_cast<std::int32_t>(batch.sends.size()),
                                          .base_offset = base,
                                          .acks = acks()},
         batch);
    for_each_run(
        batch, [&](std::int64_t number) { return is_open(number); },
        [&](SendRuns::Run run) { acknowledge(run, partition, base); });
}

void ObservedProducer::acknowledge(SendRuns::Run run, const std::string& partition,
                                   std::optional<model::Offset> base) {
    std::fill(has_ended_.begin() + run.begin, has_ended_.begin() + run.end, true);
    acknowledged_ += run.end - run.begin;
    errors_.erase(errors_.lower_bound(run.begin), errors_.lower_bound(run.end));
    model::SendEnded event{run.begin, value_of(run.begin), model::SendOutcome::kOk,
                           partition, std::nullopt,        ""};
    std::vector<sim::Subject> subjects = {subject_of(run.begin)};
    if (base) {
        event.offset = base->value() + static_cast<std::int64_t>(run.index);
        const sim::NameId place = incarnation_.process().simulation().trace().intern(partition);
        subjects.push_back({"records", place, *event.offset, *event.offset + 1});
    }
    incarnation_.emit_run(event, {sim::Changed::kYes, subjects}, run.end - run.begin);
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
    transactions_.on_failed(batch);
    if (setup_.transactional_id.empty()) numbers_.expect_again(batch);
}

void ObservedProducer::on_abort() {
    numbers_.free_sequences([this](std::int64_t number) { return is_open(number); });
}

void ObservedProducer::on_commit(std::int64_t epoch) {
    end_as_unknown(transactions_.take_abandoned(epoch));
}

bool ObservedProducer::finish(std::optional<std::int32_t> copy) {
    std::map<std::int64_t, const ObservedBatch*> open;
    for (const ObservedBatch* batch : batches_) {
        if (copy && batch->copy != copy) continue;
        for (std::size_t i = 0; i < batch->sends.size(); ++i) {
            if (is_open(batch->sends[i])) open.emplace(batch->sends[i], batch);
        }
    }
    end_as_unknown(open);
    return !open.empty();
}

void ObservedProducer::end_as_unknown(const std::map<std::int64_t, const ObservedBatch*>& sends) {
    for (const auto& [number, batch] : sends) {
        if (!is_open(number)) continue;
        has_ended_[static_cast<std::size_t>(number)] = true;
        incarnation_.emit(
            model::SendEnded{number, value_of(number), model::SendOutcome::kInfo,
                             to_string(batch->partition), std::nullopt, errors_[number]},
            {sim::Changed::kYes, {subject_of(number)}});
    }
}

bool ObservedProducer::is_open(std::int64_t number) const {
    return !has_ended_[static_cast<std::size_t>(number)];
}

std::string_view ObservedProducer::value_of(std::int64_t number) {
    const fmt::format_int digits(number);
    value_.resize(setup_.name.size() + 1);
    return value_.append(digits.data(), digits.size());
}

}  // namespace assize::scenarios::serve
