#include "scenarios/serve/recorder/record_names.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "sim/running_hash.h"

namespace assize::scenarios::serve {

Fingerprint fingerprint_of(const model::wire::Record& record) {
    sim::RunningHash hash;
    const auto add = [&](const std::optional<model::wire::Bytes>& bytes) {
        hash.add(std::uint64_t{bytes.has_value()});
        hash.add(bytes && !bytes->empty() ? bytes->text() : std::string_view(""));
    };
    add(record.key);
    add(record.value);
    for (const model::wire::RecordHeader& header : record.headers) {
        hash.add(std::string_view(header.key));
        add(header.value);
    }
    return {hash.value(), record.timestamp_ms};
}

std::optional<std::string> printable_key(const model::wire::Record& record) {
    constexpr std::size_t kKeyBytesMax = 64;
    if (!record.key) return std::nullopt;
    const std::string_view key = record.key->text();
    const auto is_printable = [](char c) { return c >= ' ' && c <= '~'; };
    if (key.size() <= kKeyBytesMax && std::ranges::all_of(key, is_printable)) {
        return std::string(key);
    }
    sim::RunningHash hash;
    hash.add(key);
    return fmt::format("#{:016x}", hash.value());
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

void RecordNames::on_appended(const std::string& partition, const model::BatchAppended& fact) {
    const ObservedBatch* batch = find(partition, fact.sent_crc.value_or(fact.crc));
    if (!batch) return;
    const std::size_t topic = topics_.emplace(fact.topic_id, topics_.size()).first->second;
    auto& copies = partitions_[partition].by_offset;
    for (std::uint32_t i = 0; i < batch->sends.size(); ++i) {
        copies.emplace_hint(copies.end(), fact.base + i, Copy{batch, i, fact.leader_epoch, topic});
    }
}

model::wire::Record RecordNames::labelled(const model::TopicPartition& partition,
                                          const model::wire::Record& record) const {
    const Copy* copy = copy_of(to_string(partition), record);
    const std::string name =
        copy ? fmt::format("{}/{}", copy->batch->producer, copy->batch->sends[copy->index])
             : "unknown";
    model::wire::Record label{.offset = record.offset,
                              .key = std::nullopt,
                              .value = model::wire::Bytes::copy_of(name),
                              .headers = {}};
    if (const auto key = printable_key(record)) label.key = model::wire::Bytes::copy_of(*key);
    return label;
}

/// Several leaders can write equal content at one offset. Then the timestamp decides, unless the
/// broker has replaced it, and then the latest leader.
const RecordNames::Copy* RecordNames::copy_of(const std::string& partition,
                                              const model::wire::Record& record) const {
    const auto known = partitions_.find(partition);
    if (known == partitions_.end()) return nullptr;
    const Fingerprint read = fingerprint_of(record);
    const auto rank = [&](const Copy& copy) {
        return std::tuple(copy.batch->records[copy.index] == read, copy.topic, copy.leader_epoch);
    };
    const Copy* best = nullptr;
    const auto [begin, end] = known->second.by_offset.equal_range(record.offset.value());
    for (auto each = begin; each != end; ++each) {
        const Copy& copy = each->second;
        if (copy.batch->records[copy.index].content != read.content) continue;
        if (!best || rank(copy) >= rank(*best)) best = &copy;
    }
    return best;
}

}  // namespace assize::scenarios::serve
