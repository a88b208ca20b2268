#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/trace/event_log.h"
#include "sim/ranges.h"

namespace assize::reports {

/// Finds the offsets that an event of a consumer or its group concerns, if the event names no
/// record:
/// - A commit concerns the offsets that it passes. So do the pending offsets of a transaction, and
///   their commit or removal.
/// - A new position concerns the offsets that it skips or repeats.
/// - The death of a member concerns what it has read, unless that is processed and committed.
class ReaderProgress {
public:
    struct Offsets {
        std::string partition;
        sim::Ranges::Range range;
    };

    /// Must be called for all events in order. They may be spread over several logs.
    std::vector<Offsets> take(const EventLog& log, std::size_t index);
    /// Called when the topic of a partition has been created again.
    void restart(std::string_view partition);

private:
    /// The offsets after the last records that a consumer has read and processed.
    struct Reader {
        std::int64_t read = 0;
        std::int64_t processed = 0;
        std::string group = {};  // Empty until it has processed a record.
    };
    struct Partition {
        std::map<std::string, Reader, std::less<>> readers = {};
        std::map<std::string, std::int64_t> committed = {};  // By group.
        std::int64_t read = 0;  // No consumer has read this offset or a later one.
    };

    void on_record(const EventLog& log, std::size_t index);
    Offsets on_offset(const EventLog& log, std::size_t index);
    std::vector<Offsets> on_decision(const EventLog& log, std::size_t index);
    std::vector<Offsets> on_death(std::string_view process);

    std::map<std::string, Partition, std::less<>> partitions_;
    /// By group and producer id.
    std::map<std::pair<std::string, std::int64_t>, std::vector<Offsets>> pending_;
};

}  // namespace assize::reports
