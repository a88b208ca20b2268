#include "scenarios/run/monitor/last_records.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "model/log/partition_log.h"
#include "model/replication/partition.h"
#include "model/wire/batch_range.h"
#include "model/wire/control_batch.h"
#include "model/wire/record_reader.h"
#include "scenarios/run/monitor/cluster_status.h"
#include "scenarios/run/target/world.h"

namespace assize::scenarios::monitor {

namespace {

/// The maximum number of bytes that one call of read_last_records() reads and decompresses.
constexpr std::size_t kTailBytesMax = 16 << 20;

std::optional<ShownBytes> beginning_of(std::optional<std::span<const std::byte>> bytes) {
    if (!bytes) return std::nullopt;
    const auto* text = reinterpret_cast<const char*>(bytes->data());
    return ShownBytes{std::string(text, text + std::min(bytes->size(), kShownBytesMax)),
                      bytes->size()};
}

ShownRecord shown_record(const model::wire::RecordBatchView& batch,
                         const model::wire::RecordView& record) {
    ShownRecord shown{.offset = record.offset,
                      .timestamp_ms = record.timestamp_ms,
                      .key = beginning_of(record.key),
                      .value = beginning_of(record.value),
                      .headers = {},
                      .header_count = record.headers.size(),
                      .compression = to_string(batch.compression()),
                      .is_transactional = batch.is_transactional(),
                      .control = std::nullopt};
    if (const auto type = model::wire::control_type(batch)) shown.control = to_string(*type);
    for (const model::wire::RecordHeaderView header : record.headers) {
        if (shown.headers.size() == kShownHeadersMax) break;
        shown.headers.emplace_back(*beginning_of(std::as_bytes(std::span(header.key))),
                                   beginning_of(header.value));
    }
    return shown;
}

/// Reads a log backwards. Each step reads the range between two entries of the offset index.
class TailReader {
public:
    TailReader(const model::log::PartitionLog& log, std::size_t count, LastRecords& last)
        : log_(log), count_(count), last_(last) {}

    void read() {
        for (auto each = log_.segments().rbegin(); each != log_.segments().rend(); ++each) {
            const auto& entries = (*each)->offset_entries();
            std::int64_t end = (*each)->size();
            for (std::size_t i = entries.size() + 1; i > 0 && wants_more(); --i) {
                const std::int64_t begin = i > 1 ? entries[i - 2].position : 0;
                if (begin < 0 || begin >= end) continue;
                read_part(**each, begin, end);
                end = begin;
            }
        }
    }

private:
    bool wants_more() const {
        return last_.records.size() < count_ && !last_.stopped && !at_start_;
    }

    void read_part(const model::log::LogSegment& segment, std::int64_t begin, std::int64_t end) {
        const auto size = static_cast<std::size_t>(end - begin);
        if (size > bytes_left_) return stop(model::wire::BatchError::kTooLarge);
        bytes_left_ -= size;
        std::vector<std::byte> bytes(size);
        bytes.resize(segment.peek(begin, bytes));
        const model::wire::BatchRange range(bytes);
        if (range.whole_bytes() != size) return stop(model::wire::BatchError::kBadLength);
        std::vector<model::wire::RecordBatchView> batches;
        for (const model::wire::RecordBatchView& batch : range) batches.push_back(batch);
        for (; !batches.empty() && wants_more(); batches.pop_back()) read_batch(batches.back());
    }

    void read_batch(const model::wire::RecordBatchView& batch) {
        if (!check_crc(batch)) return stop(model::wire::BatchError::kBadCrc);
        auto reader = model::wire::RecordReader::open(batch, bytes_left_);
        if (!reader) return stop(reader.error());
        if (batch.compression() != model::wire::Compression::kNone) {
            bytes_left_ -= std::min(bytes_left_, reader->unpacked().size());
        }
        at_start_ = batch.base_offset() <= log_.log_start_offset();
        std::int64_t too_old =
            batch.record_count() - static_cast<std::int64_t>(count_) + std::ssize(last_.records);
        auto place = last_.records.begin();
        while (const auto record = reader->next()) {
            if (too_old-- > 0 || record->offset < log_.log_start_offset()) continue;
            place = last_.records.insert(place, shown_record(batch, *record)) + 1;
        }
        if (reader->error()) stop(*reader->error());
    }

    void stop(model::wire::BatchError error) {
        last_.stopped = error == model::wire::BatchError::kTooLarge
                            ? fmt::format("at most {} MiB are read", kTailBytesMax >> 20)
                            : "the log has a corrupt batch";
    }

    const model::log::PartitionLog& log_;
    const std::size_t count_;
    LastRecords& last_;
    std::size_t bytes_left_ = kTailBytesMax;
    bool at_start_ = false;
};

}  // namespace

sim::Result<LastRecords, std::string> read_last_records(const World& world,
                                                        const model::TopicPartition& partition,
                                                        std::size_t count) {
    if (world.plan().on)
        return sim::Failure(std::string("the logs of real nodes are not shown; use a consumer"));
    const ClusterView view(world, Viewpoint::kInside);
    if (!view.source()) return sim::Failure(std::string("no node with metadata is running"));
    const auto* state = view.image().topics.find(partition);
    if (!state) return sim::Failure(to_string(partition) + " does not exist");
    model::metadata::BrokerIds candidates = state->replicas;
    if (state->leader) candidates.insert(candidates.begin(), *state->leader);
    for (const model::BrokerId broker : candidates) {
        const auto* replica = view.replica(broker, partition.topic, partition.partition);
        if (!replica) continue;
        LastRecords last{broker, replica->log()->high_watermark()};
        TailReader(*replica->log(), std::min(count, kShownRecordsMax), last).read();
        return last;
    }
    return sim::Failure("no running broker has a log of " + to_string(partition));
}

}  // namespace assize::scenarios::monitor
