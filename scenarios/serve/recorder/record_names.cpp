#include "scenarios/serve/recorder/record_names.h"

#include <fmt/compile.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <string_view>
#include <tuple>
#include <utility>

#include "model/wire/record_reader.h"
#include "sim/running_hash.h"

namespace assize::scenarios::serve {

namespace {

template <class Bytes>
std::string_view text_of_bytes(const Bytes& bytes) {
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

/// Returns the fingerprint of a Record or a RecordView.
template <class Record>
Fingerprint fingerprint_of_any(const Record& record) {
    std::uint64_t hash = 0;
    const auto add = [&](const auto& bytes) {
        hash = bytes ? sim::hash_with_seed(text_of_bytes(*bytes), hash) : hash + 1;
    };
    add(record.key);
    add(record.value);
    for (const auto& header : record.headers) {
        hash = sim::hash_with_seed(header.key, hash);
        add(header.value);
    }
    return {hash, record.timestamp_ms};
}

/// Returns a key in the form in which events show it. A short printable key is unchanged, and any
/// other key is replaced by its hash.
std::string printable_key(std::string_view key) {
    constexpr std::size_t kKeyBytesMax = 64;
    const auto is_printable = [](char c) { return c >= ' ' && c <= '~'; };
    if (key.size() <= kKeyBytesMax && std::ranges::all_of(key, is_printable)) {
        return std::string(key);
    }
    sim::RunningHash hash;
    hash.add(key);
    return fmt::format(FMT_COMPILE("#{:016x}"), hash.value());
}

}  // namespace

Fingerprint fingerprint_of(const model::wire::Record& record) {
    return fingerprint_of_any(record);
}

std::optional<SentRecords> sent_records_of(const model::wire::RecordBatchView& batch) {
    auto reader = model::wire::RecordReader::open(batch);
    if (!reader || batch.record_count() == 0) return std::nullopt;
    const auto count = static_cast<std::size_t>(batch.record_count());
    SentRecords sent{std::vector<Fingerprint>(count), std::vector<std::int32_t>(count), {}};
    for (std::size_t i = 0; const auto record = reader->next(); ++i) {
        sent.fingerprints[i] = fingerprint_of_any(*record);
        sent.value_bytes[i] = record->value ? static_cast<std::int32_t>(record->value->size())
                                            : SentRecords::kNullValue;
        if (!record->key) continue;
        sent.keys.resize(count);
        sent.keys[i] = printable_key(text_of_bytes(*record->key));
    }
    if (reader->error()) return std::nullopt;
    return sent;
}

std::uint64_t Fingerprints::add(std::span<const Fingerprint> records) {
    file_.append(records.data(), records.size_bytes());
    return file_.size() / sizeof(Fingerprint) - records.size();
}

Fingerprint Fingerprints::operator[](std::uint64_t index) const {
    Fingerprint record;
    std::memcpy(&record, file_.read(index * sizeof record, sizeof record).data(), sizeof record);
    return record;
}

void SendRuns::push_back(std::int64_t number) {
    if (runs_.empty() || runs_.back().end != number) runs_.push_back({size_, number, number});
    runs_.back().end += 1;
    size_ += 1;
}

std::int64_t SendRuns::operator[](std::size_t index) const {
    const Run& run = *std::prev(std::ranges::upper_bound(runs_, index, {}, &Run::index));
    return run.begin + static_cast<std::int64_t>(index - run.index);
}

ObservedBatch* RecordNames::find(const std::string& partition, std::uint32_t crc) {
    const auto& by_crc = partitions_[partition].by_crc;
    const auto found = by_crc.find(crc);
    return found == by_crc.end() ? nullptr : found->second;
}

ObservedBatch& RecordNames::add(ObservedBatch batch, std::uint32_t crc) {
    ObservedBatch& stored = batches_.emplace_back(std::move(batch));
    partitions_[to_string(stored.partition)].by_crc[crc] = &stored;
    return stored;
}

void RecordNames::on_appended(const std::string& partition, const model::BatchAppended& event) {
    const ObservedBatch* batch = find(partition, event.sent_crc.value_or(event.crc));
    if (!batch) return;
    const std::size_t topic = topics_.emplace(event.topic_id, topics_.size()).first->second;
    partitions_[partition].add({batch, event.base, event.leader_epoch, topic, copies_++});
}

const RecordNames::Copy& RecordNames::Partition::add(const Copy& copy) {
    auto list = std::ranges::find_if(
        copies, [&](const std::vector<Copy>& each) { return each.back().end() <= copy.base; });
    if (list == copies.end()) list = copies.emplace(list);
    return list->emplace_back(copy);
}

void RecordNames::on_attempt(const ObservedBatch& batch) {
    if (infers_appends_) partitions_[to_string(batch.partition)].unlocated.push_back(&batch);
}

void RecordNames::on_acknowledged(const ObservedBatch& batch, std::int64_t base) {
    if (!infers_appends_) return;
    Partition& partition = partitions_[to_string(batch.partition)];
    // If a read has located this attempt already, an earlier attempt must stay in the list.
    for (const std::vector<Copy>& list : partition.copies) {
        const auto copy = std::ranges::upper_bound(list, base, {}, &Copy::end);
        if (copy != list.end() && copy->base == base && copy->batch == &batch) return;
    }
    const auto attempt = std::ranges::find(partition.unlocated, &batch);
    if (attempt != partition.unlocated.end()) partition.unlocated.erase(attempt);
    partition.add({&batch, base, 0, 0, ++copies_});
}

/// Finds the oldest unlocated attempt that has the record. The timestamp is compared only at first,
/// because the broker may have replaced it.
const RecordNames::Copy* RecordNames::locate(Partition& partition, const Fingerprint& read,
                                             std::int64_t offset) const {
    for (const bool is_exact : {true, false}) {
        for (auto attempt = partition.unlocated.begin(); attempt != partition.unlocated.end();
             ++attempt) {
            const ObservedBatch* batch = *attempt;
            for (std::size_t i = 0; i < batch->sends.size(); ++i) {
                const Fingerprint sent = fingerprints_[batch->first_record + i];
                if (is_exact ? sent != read : sent.content != read.content) continue;
                partition.unlocated.erase(attempt);
                return &partition.add(
                    {batch, offset - static_cast<std::int64_t>(i), 0, 0, copies_});
            }
        }
    }
    return nullptr;
}

model::wire::Record RecordNames::labelled(const model::TopicPartition& partition,
                                          const model::wire::Record& record) const {
    const Copy* copy = copy_of(to_string(partition), record);
    if (!copy && keeps_other_records_) return record;
    std::string name = "unknown";
    if (copy) {
        const auto index = static_cast<std::size_t>(record.offset.value() - copy->base);
        name = fmt::format(FMT_COMPILE("{}/{}"), copy->batch->producer, copy->batch->sends[index]);
    }
    model::wire::Record label{.offset = record.offset,
                              .key = std::nullopt,
                              .value = model::wire::Bytes::copy_of(name),
                              .headers = {}};
    if (record.key) label.key = model::wire::Bytes::copy_of(printable_key(record.key->text()));
    return label;
}

/// Finds the written batch that contains the record. Several leaders can write equal content at the
/// same offset. In that case, we prefer a batch with a matching timestamp, unless the broker
/// replaced the timestamp. If several batches remain, we choose the batch of the latest leader.
const RecordNames::Copy* RecordNames::copy_of(const std::string& partition,
                                              const model::wire::Record& record) const {
    const auto known = partitions_.find(partition);
    if (known == partitions_.end()) return nullptr;
    const Fingerprint read = fingerprint_of(record);
    const std::int64_t offset = record.offset.value();
    const Copy* best = nullptr;
    std::tuple<bool, std::size_t, std::int32_t, std::size_t> best_rank;
    for (const std::vector<Copy>& list : known->second.copies) {
        const auto copy = std::ranges::upper_bound(list, offset, {}, &Copy::end);
        if (copy == list.end() || copy->base > offset) continue;
        const auto index = static_cast<std::uint64_t>(offset - copy->base);
        const Fingerprint sent = fingerprints_[copy->batch->first_record + index];
        const auto rank = std::tuple(sent == read, copy->topic, copy->leader_epoch, copy->number);
        if (sent.content != read.content || (best && rank < best_rank)) continue;
        best = &*copy;
        best_rank = rank;
    }
    return best ? best : locate(known->second, read, offset);
}

}  // namespace assize::scenarios::serve
