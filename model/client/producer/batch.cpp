#include "model/client/producer/batch.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/invariant.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::client {
namespace {

/// Each part gets the sequence numbers that its records had in the whole batch.
void number_parts(wire::ProducerStamp stamp,
                  const std::vector<std::unique_ptr<ProducerBatch>>& parts) {
    for (const auto& part : parts) {
        part->set_stamp(stamp);
        stamp.base_sequence = sequence_after(*stamp.base_sequence, part->record_count());
    }
}

}  // namespace

void BatchOutcome::settle(const BatchResult& result) {
    INVARIANT(!result_ && !was_split(), "a batch comes to one end");
    result_ = result;
    changed_.notify_all();
}

void BatchOutcome::split_into(std::vector<Part> parts) {
    INVARIANT(!result_ && !was_split(), "a batch comes to one end");
    INVARIANT(!parts.empty() && parts.front().first == 0, "a split leaves no record behind");
    parts_ = std::move(parts);
    changed_.notify_all();
}

const BatchOutcome::Part& BatchOutcome::part_of(std::size_t record) const {
    const auto behind = std::ranges::upper_bound(parts_, record, {}, &Part::first);
    return *std::prev(behind);
}

SendResult SentRecord::get(sim::Fiber& fiber, sim::Deadline deadline) const {
    std::size_t index = index_;
    std::shared_ptr<BatchOutcome> outcome = outcome_;
    for (;;) {
        const bool changed = outcome->changed().wait_until(
            fiber, deadline, [&] { return outcome->result() || outcome->was_split(); });
        if (!changed) {
            return sim::Failure(SendError{wire::ErrorCode::kRequestTimedOut, Fate::kMaybeWritten});
        }
        if (outcome->result()) return result_of(*outcome, index, timestamp_ms_);
        const BatchOutcome::Part part = outcome->part_of(index);
        index -= part.first;
        outcome = part.outcome;
    }
}

SendResult SentRecord::result_of(const BatchOutcome& outcome, std::size_t index,
                                 std::int64_t timestamp_ms) {
    const BatchResult& result = *outcome.result();
    if (!result) return sim::Failure(result.error());
    RecordMetadata written{.partition = outcome.partition(),
                           .offset = std::nullopt,
                           .timestamp_ms = result->log_append_time_ms.value_or(timestamp_ms)};
    if (result->base_offset) {
        written.offset = *result->base_offset + RecordCount(static_cast<std::int64_t>(index));
    }
    return written;
}

ProducerBatch::ProducerBatch(TopicPartition partition, const ProducerBatchOptions& options)
    : options_(options),
      name_(to_string(partition)),
      outcome_(std::make_shared<BatchOutcome>(std::move(partition))),
      builder_(wire::BatchOptions{.compression = options.compression,
                                  .transactional = options.transactional}) {}

std::optional<SentRecord> ProducerBatch::try_append(const ProducerRecord& record,
                                                    std::int64_t timestamp_ms,
                                                    SendCallback& callback) {
    if (closed()) return std::nullopt;
    const auto key = span_of(record.key);
    const auto value = span_of(record.value);
    const auto bound = wire::RecordBatchBuilder::record_size_bound(key, value, record.headers);
    const bool fits = builder_.estimated_size() + bound <= options_.size_limit;
    if (!fits && record_count_ > 0) return std::nullopt;

    builder_.append(timestamp_ms, key, value, record.headers);
    record_size_max_ = std::max(record_size_max_, bound);
    if (record.number) note_number(*record.number);
    const std::size_t index = record_count_++;
    if (callback) callbacks_.push_back(Callback{index, timestamp_ms, std::move(callback)});
    return SentRecord(outcome_, index, timestamp_ms);
}

const wire::Bytes& ProducerBatch::close() {
    if (!bytes_) bytes_ = wire::Bytes(builder_.build());
    was_renumbered_ = false;
    return *bytes_;
}

void ProducerBatch::set_stamp(const wire::ProducerStamp& stamp) {
    stamp_ = stamp;
    if (!bytes_) {
        builder_.set_producer(stamp);
        return;
    }
    // A request in flight shares the old bytes.
    const auto sent = bytes_->span();
    std::vector<std::byte> stamped(sent.begin(), sent.end());
    wire::set_producer(stamped, stamp);
    bytes_ = wire::Bytes(std::move(stamped));
}

void ProducerBatch::renumber(const wire::ProducerStamp& stamp) {
    was_renumbered_ = true;
    set_stamp(stamp);
}

std::int64_t ProducerBatch::max_timestamp_ms() const {
    return wire::unchecked_batch(bytes_->span()).max_timestamp_ms();
}

std::uint32_t ProducerBatch::checksum() const {
    const auto batch = wire::first_batch(bytes_->span());
    INVARIANT(batch, "a producer can read its own batch");
    return batch->crc();
}

void ProducerBatch::begin_attempt(const std::optional<Uuid>& topic_id) {
    topic_id_ = topic_id;
    under_way_ = true;
    attempts_ += 1;
}

void ProducerBatch::take_back(sim::MonotonicInstant retry_at) {
    under_way_ = false;
    attempts_ -= 1;
    retry_at_ = retry_at;
}

void ProducerBatch::back_off(wire::ErrorCode error, sim::MonotonicInstant retry_at) {
    maybe_written_ = verdict(error).fate == Fate::kMaybeWritten;
    under_way_ = false;
    in_retry_ = true;
    retry_at_ = retry_at;
}

SendError ProducerBatch::verdict(wire::ErrorCode error) const {
    const bool maybe = maybe_written_ || write_status_after(error) == Fate::kMaybeWritten;
    return SendError{error, maybe ? Fate::kMaybeWritten : Fate::kNotWritten};
}

SendError ProducerBatch::expiry_verdict() const {
    const bool maybe = maybe_written_ || under_way_;
    return SendError{wire::ErrorCode::kRequestTimedOut,
                     maybe ? Fate::kMaybeWritten : Fate::kNotWritten};
}

void ProducerBatch::settle(const BatchResult& result) {
    outcome_->settle(result);
    for (const Callback& callback : std::exchange(callbacks_, {})) {
        callback.call(SentRecord::result_of(*outcome_, callback.index, callback.timestamp_ms));
    }
}

void ProducerBatch::note_number(std::int64_t number) {
    if (!numbered_.empty()) {
        NumberedRecords& last = numbered_.back();
        const auto count = static_cast<std::size_t>(last.end - last.begin);
        if (last.end == number && last.first + count == record_count_) {
            last.end += 1;
            return;
        }
    }
    numbered_.push_back({.first = record_count_, .begin = number, .end = number + 1});
}

std::optional<std::int64_t> ProducerBatch::number_of(std::size_t index) const {
    const auto behind = std::ranges::upper_bound(numbered_, index, {}, &NumberedRecords::first);
    if (behind == numbered_.begin()) return std::nullopt;
    const NumberedRecords& run = *std::prev(behind);
    const std::int64_t number = run.begin + static_cast<std::int64_t>(index - run.first);
    if (number >= run.end) return std::nullopt;
    return number;
}

std::size_t ProducerBatch::split_limit() const {
    // Half the size, so that a batch that was too large for the broker is not created again.
    return std::max(record_size_max_, size() / 2);
}

SendCallback ProducerBatch::take_callback(std::size_t index) {
    const auto found = std::ranges::lower_bound(callbacks_, index, {}, &Callback::index);
    if (found == callbacks_.end() || found->index != index) return {};
    return std::move(found->call);
}

std::vector<std::unique_ptr<ProducerBatch>> ProducerBatch::split(const MakeBatch& make) {
    const auto batch = wire::first_batch(close().span());
    INVARIANT(batch, "a producer can read its own batch");
    const auto records = batch->records_sharing(*bytes_);
    INVARIANT(records, "a producer can read its own batch");

    std::vector<std::unique_ptr<ProducerBatch>> parts;
    std::vector<BatchOutcome::Part> places;
    const std::size_t limit = split_limit();
    for (std::size_t index = 0; index < records->size(); ++index) {
        const wire::Record& record = (*records)[index];
        const ProducerRecord again{.topic = partition().topic,
                                   .key = record.key,
                                   .value = record.value,
                                   .headers = record.headers,
                                   .number = number_of(index)};
        SendCallback callback = take_callback(index);
        if (!parts.empty() && parts.back()->try_append(again, record.timestamp_ms, callback)) {
            continue;
        }
        parts.push_back(make(limit));
        parts.back()->maybe_written_ = maybe_written_;
        places.push_back({.first = index, .outcome = parts.back()->outcome()});
        parts.back()->try_append(again, record.timestamp_ms, callback);
    }
    callbacks_.clear();
    outcome_->split_into(std::move(places));
    if (stamp_) number_parts(*stamp_, parts);
    // A record that joined the last part would use the sequence number of the next batch.
    for (const auto& part : parts) part->close();
    return parts;
}

std::vector<sim::Subject> subjects_of(const ProducerBatch& batch, sim::Fiber& fiber) {
    std::vector<sim::Subject> subjects;
    if (batch.numbered().empty()) return subjects;
    const sim::Process& process = fiber.process();
    const sim::NameId producer = process.simulation().trace().intern(process.name());
    subjects.reserve(batch.numbered().size());
    for (const NumberedRecords& records : batch.numbered()) {
        subjects.push_back({"send", producer, records.begin, records.end});
    }
    return subjects;
}

}  // namespace assize::model::client
