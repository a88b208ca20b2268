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
inline constexpr std::size_t kShownHeadersMax = 16;  // The limit for each record.
/// The limit for each key and value, in a record or in a header.
inline constexpr std::size_t kShownBytesMax = 1024;

/// The first bytes of a key or value.
struct ShownBytes {
    std::string first;
    std::size_t size;  // The size of the complete key or value.
};

struct ShownRecord {
    model::Offset offset;
    std::int64_t timestamp_ms;
    std::optional<ShownBytes> key;
    std::optional<ShownBytes> value;
    std::vector<std::pair<ShownBytes, std::optional<ShownBytes>>> headers;
    std::size_t header_count;
    std::string_view compression;  // The compression type of the record's batch.
    bool is_transactional;
    std::optional<std::string_view> control;  // The type of a control record.
};

/// The last records of one replica's log, including records above the high watermark.
struct LastRecords {
    model::BrokerId broker;
    model::Offset high_watermark;
    std::vector<ShownRecord> records = {};    // Ordered from oldest to newest.
    std::optional<std::string> stopped = {};  // The reason why older records were not read.
};

/// Returns the last `count` records from the leader's log. If there is no leader, uses another
/// running replica. The files are read directly, so the call causes no simulated I/O and no events,
/// and disk faults do not affect it.
/// Fails: No running broker has a log for the partition.
sim::Result<LastRecords, std::string> read_last_records(const World& world,
                                                        const model::TopicPartition& partition,
                                                        std::size_t count);

}  // namespace assize::scenarios::monitor
