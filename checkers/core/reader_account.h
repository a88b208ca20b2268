#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/enum_names.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The fate of one acknowledged record for one reader. Each class except kUnchecked requires the
/// evidence that docs/reference/verdict.md#the-account-of-records gives.
enum class RecordClass : std::uint8_t {
    kProcessed,
    kBeforeStart,
    kSkipped,
    kLost,
    kDeleted,
    kAborted,
    kPending,
    kUnchecked,
};
ENUM_NAMES(RecordClass);
inline constexpr std::size_t kRecordClasses = static_cast<std::size_t>(RecordClass::kUnchecked) + 1;

enum class ReaderKind : std::uint8_t {
    kGroup,
    kPipeline,
    kConsumer,  // A consumer without a group.
    kShareGroup,
};
ENUM_NAMES(ReaderKind);

/// The classes of the acknowledged records of one topic, for one reader.
/// Invariant: The sum of `records` is `acknowledged`.
struct ReaderAccount {
    ReaderKind kind = ReaderKind::kGroup;
    std::string reader;  // The group.id, or the name of a consumer without a group.
    std::string topic = {};
    std::int64_t acknowledged = 0;
    std::array<std::int64_t, kRecordClasses> records = {};  // Indexed by RecordClass.
    /// The processed records that were processed again, at the same offset or at another one.
    std::int64_t repeated = 0;
    /// The processed records whose transaction was aborted.
    std::int64_t aborted_reads = 0;
    /// The longest time from the acknowledgement of a record to its first processing. The time
    /// starts no earlier than the reader. With read_committed, it starts at the commit.
    sim::Duration longest_delay = sim::Duration::zero();
    /// The number of records that the reader was behind at the start or at the end of
    /// `longest_delay`, whichever is larger.
    std::int64_t lag = 0;
    /// The deleted records that retention removed, and those that an operator removed.
    std::int64_t expired = 0;
    std::int64_t removed = 0;
    /// True for the clients of `assize serve`. A record counts as processed when they fetch it.
    bool is_real = false;
    /// The part of `longest_delay` in which the member that got the record processed other records.
    sim::Duration busy = sim::Duration::zero();
    /// The records that a consumer without a group had read, but no longer found when it started
    /// again at the earliest offset.
    std::int64_t gone_at_restart = 0;
    /// The age of the oldest pending record at the end of the run. Not written to files.
    sim::Duration pending_for = sim::Duration::zero();
    /// True if a consumer without a group restarted at the earliest offset. Not written to files.
    bool starts_over = false;
    /// The partitions that have acknowledged records. The value is true if one of these records was
    /// lost, skipped or repeated. Not written to files.
    std::map<std::string, bool> harm_by_partition = {};

    std::int64_t& operator[](RecordClass each) { return records[static_cast<std::size_t>(each)]; }
    std::int64_t operator[](RecordClass each) const {
        return records[static_cast<std::size_t>(each)];
    }
};

/// Returns "group billing", "pipeline enrich" or "consumer-1".
std::string name_of_reader(const ReaderAccount& account);

/// Returns one account for each reader, which covers all its topics and names none. Its delay and
/// its lag belong to the topic with the longest delay.
/// Requires: The accounts of each reader must be adjacent.
std::vector<ReaderAccount> sum_over_topics(const std::vector<ReaderAccount>& accounts);

}  // namespace assize::checkers
