#include "tests/scenarios/run/trials/index_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "model/wire/batch_range.h"
#include "model/wire/big_endian.h"

namespace assize::model {

namespace {

struct Batch {
    std::int64_t position;
    std::int64_t last_offset;
    std::int64_t timestamp_max;  // Of all batches up to this one.
    bool has_timestamp_max;      // It is this batch's own.
};

/// One segment, reconstructed from its `.log` file.
struct Segment {
    std::string path;  // Without the ending.
    std::int64_t base_offset;
    std::vector<Batch> batches;
};

std::vector<std::byte> bytes_of(const sim::Disk& disk, const std::string& path) {
    return disk.peek(path).value_or(std::vector<std::byte>());
}

Segment read_segment(const sim::Disk& disk, const std::string& path, std::int64_t base_offset) {
    Segment segment{.path = path, .base_offset = base_offset, .batches = {}};
    const std::vector<std::byte> bytes = bytes_of(disk, path + ".log");
    std::int64_t position = 0;
    std::int64_t timestamp_max = -1;
    for (const wire::RecordBatchView batch : wire::BatchRange(bytes)) {
        const bool larger = batch.max_timestamp_ms() > timestamp_max;
        timestamp_max = std::max(timestamp_max, batch.max_timestamp_ms());
        segment.batches.push_back({.position = position,
                                   .last_offset = batch.last_offset().value(),
                                   .timestamp_max = timestamp_max,
                                   .has_timestamp_max = larger});
        position += static_cast<std::int64_t>(batch.size_bytes());
    }
    return segment;
}

const Batch* batch_with_last_offset(const Segment& segment, std::int64_t offset) {
    const auto found = std::ranges::find(segment.batches, offset, &Batch::last_offset);
    return found == segment.batches.end() ? nullptr : &*found;
}

void check_offset_index(const sim::Disk& disk, const Segment& segment,
                        std::vector<std::string>& wrong) {
    constexpr std::size_t kEntry = 8;
    const std::vector<std::byte> bytes = bytes_of(disk, segment.path + ".index");
    for (std::size_t at = 0; at + kEntry <= bytes.size(); at += kEntry) {
        const auto offset =
            segment.base_offset + wire::load_big_endian<std::int32_t>(bytes.data() + at);
        const auto position = wire::load_big_endian<std::int32_t>(bytes.data() + at + 4);
        const Batch* batch = batch_with_last_offset(segment, offset);
        if (batch && batch->position == position) continue;
        wrong.push_back(fmt::format("index_matches_log: {}.index says offset {} is at {}; {}",
                                    segment.path, offset, position,
                                    batch ? fmt::format("it is at {}", batch->position)
                                          : std::string("no batch ends there")));
    }
}

void check_time_index(const sim::Disk& disk, const Segment& segment,
                      std::vector<std::string>& wrong) {
    constexpr std::size_t kEntry = 12;
    const std::vector<std::byte> bytes = bytes_of(disk, segment.path + ".timeindex");
    for (std::size_t at = 0; at + kEntry <= bytes.size(); at += kEntry) {
        const auto timestamp = wire::load_big_endian<std::int64_t>(bytes.data() + at);
        const auto offset =
            segment.base_offset + wire::load_big_endian<std::int32_t>(bytes.data() + at + 8);
        const auto holder =
            std::ranges::lower_bound(segment.batches, offset, {}, &Batch::last_offset);
        if (holder != segment.batches.end() && holder->timestamp_max == timestamp &&
            holder->has_timestamp_max) {
            continue;
        }
        wrong.push_back(fmt::format(
            "index_matches_log: {}.timeindex says that {} is the largest timestamp up to offset {}",
            segment.path, timestamp, offset));
    }
}

}  // namespace

std::vector<std::string> check_indexes(const sim::Disk& disk, std::string_view log_directory) {
    constexpr std::string_view kLog = ".log";
    std::vector<std::string> wrong;
    for (const std::string& path : disk.paths_below(log_directory)) {
        const std::size_t slash = path.rfind('/');
        const std::string folder = path.substr(0, slash);
        if (!path.ends_with(kLog) || folder.ends_with("-delete") || folder.ends_with("-stray")) {
            continue;
        }
        const Segment segment = read_segment(disk, path.substr(0, path.size() - kLog.size()),
                                             std::stoll(path.substr(slash + 1)));
        check_offset_index(disk, segment, wrong);
        check_time_index(disk, segment, wrong);
    }
    return wrong;
}

}  // namespace assize::model
