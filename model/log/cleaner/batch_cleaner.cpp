#include "model/log/cleaner/batch_cleaner.h"

#include <algorithm>
#include <utility>

#include "model/planted_bug_list.h"
#include "model/wire/control_batch.h"
#include "model/wire/retained_batch.h"

namespace assize::model::log {

OffsetMap OffsetMap::of_buffer(std::int64_t bytes) {
    // Kafka stores an MD5 hash and an offset for each key, and fills nine slots of ten.
    constexpr std::int64_t kBytesPerKey = 24;
    const std::int64_t keys = bytes / kBytesPerKey * 9 / 10;
    return OffsetMap(static_cast<std::size_t>(std::max<std::int64_t>(keys, 1)));
}

bool OffsetMap::put(Key key, Offset offset) {
    if (auto* known = sim::lookup(offsets_, text(key))) {
        *known = offset;
        return true;
    }
    if (offsets_.size() >= capacity_) return false;
    offsets_.emplace(text(key), offset);
    return true;
}

std::optional<Offset> OffsetMap::last_offset_of(Key key) const {
    return sim::optional_at(offsets_, text(key));
}

void CleanedTransactions::add_aborted(const TxnEntry& aborted) {
    ahead_.emplace(aborted.first_offset, aborted);
}

bool CleanedTransactions::pass(const wire::RecordBatchView& batch) {
    begin_aborted_up_to(batch.last_offset());
    return batch.is_control() ? pass_marker(batch) : pass_data(batch);
}

std::vector<TxnEntry> CleanedTransactions::take_kept() {
    return std::exchange(kept_, {});
}

void CleanedTransactions::begin_aborted_up_to(Offset offset) {
    while (!ahead_.empty() && ahead_.begin()->first <= offset) {
        const TxnEntry entry = ahead_.begin()->second;
        ahead_.erase(ahead_.begin());
        aborted_.try_emplace(entry.producer_id, Aborted{entry});
    }
}

bool CleanedTransactions::pass_data(const wire::RecordBatchView& batch) {
    const auto producer = batch.producer_id();
    if (!batch.is_transactional() || !producer) return false;
    const auto aborted = aborted_.find(*producer);
    if (aborted == aborted_.end()) {
        committed_.insert(*producer);
        return false;
    }
    aborted->second.has_batches = true;
    return true;
}

bool CleanedTransactions::pass_marker(const wire::RecordBatchView& batch) {
    if (batch.record_count() == 0) return true;  // An earlier cleaning removed the marker.
    const auto type = wire::control_type(batch);
    const auto producer = batch.producer_id();
    if (!producer) return false;
    if (type == wire::ControlType::kCommit) return committed_.erase(*producer) == 0;
    if (type != wire::ControlType::kAbort) return false;
    const auto aborted = aborted_.extract(*producer);
    if (aborted.empty() || !aborted.mapped().has_batches) return true;
    kept_.push_back(aborted.mapped().entry);
    return false;
}

sim::Result<std::span<const std::byte>, wire::BatchError> BatchCleaner::clean(
    const wire::RecordBatchView& batch) {
    const bool is_unneeded = transactions_.pass(batch);
    const bool goes = is_unneeded && (!batch.is_control() || is_past_horizon(batch));
    auto reader = TRY(wire::RecordReader::open(batch));
    std::vector<wire::RecordView> kept;
    bool ages = is_unneeded && batch.is_control();  // Removed once it is old enough.
    while (const auto record = reader.next()) {
        if (goes || !stays(batch, *record)) continue;
        kept.push_back(*record);
        ages = ages || !record->value;
    }
    if (reader.error()) return sim::Failure(*reader.error());

    if (kept.empty()) {
        if (!stays_empty(batch)) return std::span<const std::byte>();
        return rewritten(wire::emptied_batch(batch));
    }
    const bool begins_to_age = ages && !batch.has_delete_horizon();
    const bool is_whole = kept.size() == static_cast<std::size_t>(batch.record_count());
    if (is_whole && !begins_to_age) return batch.bytes();
    std::optional<std::int64_t> horizon_ms;
    if (batch.has_delete_horizon()) horizon_ms = batch.base_timestamp_ms();
    if (begins_to_age) horizon_ms = rules_.now_ms + rules_.delete_retention_ms;
    return rewritten(wire::retained_batch(batch, kept, horizon_ms));
}

std::span<const std::byte> BatchCleaner::rewritten(std::vector<std::byte> bytes) {
    rewritten_ = std::move(bytes);
    return rewritten_;
}

/// Returns true if the batch stays even without records: it has the last sequence number of its
/// producer, or marks the end of the cleaned part.
bool BatchCleaner::stays_empty(const wire::RecordBatchView& batch) const {
    if (batch.next_offset() == rules_.round_end) return true;
    const auto producer = batch.producer();
    if (!producer) return false;
    const auto active = rules_.producers.find(producer->id);
    if (active == rules_.producers.end()) return false;
    const ProducerState& state = active->second;
    if (state.batches.empty()) return batch.is_control() && producer->epoch == state.epoch;
    return batch.last_offset() == state.batches.back().last_offset;
}

bool BatchCleaner::stays(const wire::RecordBatchView& batch, const wire::RecordView& record) const {
    if (batch.is_control() || record.offset >= rules_.last_offsets.end()) return true;
    if (!record.key) return false;
    const auto last = rules_.last_offsets.last_offset_of(*record.key);
    if (rules_.bug == PlantedBug::kCompactAwayLastValue && record.offset == last) return false;
    if (last && record.offset < *last) return false;
    if (rules_.bug == PlantedBug::kTombstoneAgesByTimestamp) {
        return record.value || record.timestamp_ms > rules_.now_ms - rules_.delete_retention_ms;
    }
    return record.value || !is_past_horizon(batch);
}

bool BatchCleaner::is_past_horizon(const wire::RecordBatchView& batch) const {
    return batch.has_delete_horizon() && batch.base_timestamp_ms() <= rules_.now_ms;
}

}  // namespace assize::model::log
