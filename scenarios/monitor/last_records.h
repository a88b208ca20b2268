#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/types.h"
#include "sim/result.h"

namespace assize::scenarios {
class World;
}

namespace assize::scenarios::monitor {

// Limits of one call of read_last_records().
inline constexpr std::size_t kShownRecordsMax = 100;
inline constexpr std::size_t kShownHeadersMax = 16;  // Of a record.
inline constexpr std::size_t kShownBytesMax = 1024;  // Of a key, a value or a part of a header.

/// The beginning of a key or value.
struct ShownBytes {
    std::string first;
    std::size_t size;  // Of the whole.
};

struct ShownRecord {
    model::Offset offset;
    std::int64_t timestamp_ms;
    std::optional<ShownBytes> key;
    std::optional<ShownBytes> value;
    std::vector<std::pair<ShownBytes, std::optional<ShownBytes>>> headers;
    std::size_t header_count;
    std::string_view compression;  // Of its batch.
    bool is_transactional;
    std::optional<std::string_view> control;  // The type of a control record.
};

/// The end of one replica's log, with the records above its high watermark.
struct LastRecords {
    model::BrokerId broker;
    model::Offset high_watermark;
    std::vector<ShownRecord> records = {};    // The oldest first.
    std::optional<std::string> stopped = {};  // The reason why older records were not read.
};

/// Returns the last `count` records of the leader, or of another running replica if none leads.
/// Reads the files directly: no simulated I/O, no disk fault, no event.
/// Fails: with a description, if no running broker has a log of the partition.
sim::Result<LastRecords, std::string> read_last_records(const World& world,
                                                        const model::TopicPartition& partition,
                                                        std::size_t count);

}  // namespace assize::scenarios::monitor
