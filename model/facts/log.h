#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/enum_names.h"
#include "sim/fact.h"

namespace assize::model {

// Facts about the logs of replicas. Subjects: "records", with the topic-partition as name
// and offsets as interval, and "leader_epoch". `broker` and `topic_id` identify the
// replica.

enum class AppendedBy : std::uint8_t { kClient, kCoordinator, kReplication, kRaftLeader };
ENUM_NAMES(AppendedBy);

/// Reason why retention deleted a segment.
enum class RetentionReason : std::uint8_t { kTime, kSize, kLogStart };
ENUM_NAMES(RetentionReason);

/// Reason why the log start offset moved up.
enum class LogStartReason : std::uint8_t {
    kRetention,      // Segments were deleted.
    kDeleteRecords,  // A client asked for it.
    kLeader,         // A follower adopts the leader's log start.
    kSnapshot,       // The metadata log has a snapshot up to that offset.
};
ENUM_NAMES(LogStartReason);

/// Reason why a high watermark changed.
enum class HighWatermarkReason : std::uint8_t {
    kLeader,      // Computed by the leader from the log ends of the replicas.
    kFollower,    // Received from the leader, limited to the log. Can decrease.
    kTruncation,  // The log was truncated below it.
    kLogStart,    // The log start moved above it.
};
ENUM_NAMES(HighWatermarkReason);

struct LogCreated {
    static constexpr std::string_view kName = "log_created";
    static constexpr std::string_view kMeaning = "a broker created an empty log for a replica";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t log_start;
    std::string_view path;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogCreated::broker, "broker that holds the log");
        field("topic_id", &LogCreated::topic_id, "topic id; empty if unknown");
        field("log_start", &LogCreated::log_start, "log start offset");
        field("path", &LogCreated::path, "path of its directory");
    }
};

struct LogLoaded {
    static constexpr std::string_view kName = "log_loaded";
    static constexpr std::string_view kMeaning =
        "a broker loaded the log of a replica and repaired it";
    std::int32_t broker;
    std::string_view topic_id;
    std::string_view path;
    std::int64_t log_start;
    std::int64_t log_end;
    std::int64_t high_watermark;
    std::int64_t recovery_point;
    bool clean_shutdown;
    std::int64_t segments_scanned;
    std::int64_t bytes_cut;
    std::int64_t segments_cut;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogLoaded::broker, "broker that holds the log");
        field("topic_id", &LogLoaded::topic_id, "topic id; empty if unknown");
        field("path", &LogLoaded::path, "path of its directory");
        field("log_start", &LogLoaded::log_start, "log start offset after loading");
        field("log_end", &LogLoaded::log_end, "log end offset after loading");
        field("high_watermark", &LogLoaded::high_watermark,
              "checkpointed high watermark, limited to the log");
        field("recovery_point", &LogLoaded::recovery_point, "checkpointed recovery point");
        field("clean_shutdown", &LogLoaded::clean_shutdown, "true after a clean shutdown");
        field("segments_scanned", &LogLoaded::segments_scanned,
              "number of last segments whose batches were checked");
        field("bytes_cut", &LogLoaded::bytes_cut,
              "bytes removed: corrupt batches and everything after them");
        field("segments_cut", &LogLoaded::segments_cut,
              "number of segments removed for that reason");
    }
};

struct BatchAppended {
    static constexpr std::string_view kName = "batch_appended";
    static constexpr std::string_view kMeaning =
        "a replica appended a batch to its log, in the page cache";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t base;
    std::int64_t end;
    std::int32_t leader_epoch;
    std::uint32_t crc;
    std::int64_t bytes;
    AppendedBy origin;
    std::optional<std::int64_t> producer_id;
    std::optional<std::int64_t> producer_epoch;
    std::optional<std::int64_t> base_sequence;
    bool transactional;
    bool control;
    std::optional<std::uint32_t> sent_crc = std::nullopt;
    std::int64_t max_timestamp_ms = -1;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &BatchAppended::broker, "broker that holds the log");
        field("topic_id", &BatchAppended::topic_id, "topic id; empty if unknown");
        field("base", &BatchAppended::base, "offset of the first record");
        field("end", &BatchAppended::end, "offset after the last record: the new log end");
        field("leader_epoch", &BatchAppended::leader_epoch, "leader epoch of the batch");
        field("crc", &BatchAppended::crc,
              "checksum of the batch; excludes offsets and leader epoch");
        field("bytes", &BatchAppended::bytes, "size of the batch");
        field("origin", &BatchAppended::origin, "client, coordinator, replication or raft_leader");
        field("producer_id", &BatchAppended::producer_id, "producer id, if idempotent");
        field("producer_epoch", &BatchAppended::producer_epoch, "producer epoch");
        field("base_sequence", &BatchAppended::base_sequence,
              "first sequence number; none for a marker");
        field("transactional", &BatchAppended::transactional,
              "true if it is part of a transaction");
        field("control", &BatchAppended::control, "true if it contains a control record");
        field("sent_crc", &BatchAppended::sent_crc,
              "checksum as sent, if the leader changed it (LogAppendTime)");
        field("max_timestamp_ms", &BatchAppended::max_timestamp_ms,
              "largest timestamp of its records");
    }
};

struct DuplicateRecognized {
    static constexpr std::string_view kName = "duplicate_recognized";
    static constexpr std::string_view kMeaning =
        "a leader received a duplicate batch and did not append it";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t base;
    std::int64_t end;
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    std::int64_t base_sequence;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &DuplicateRecognized::broker, "broker that holds the log");
        field("topic_id", &DuplicateRecognized::topic_id, "topic id; empty if unknown");
        field("base", &DuplicateRecognized::base, "first offset of the original batch");
        field("end", &DuplicateRecognized::end, "offset after the original batch");
        field("producer_id", &DuplicateRecognized::producer_id, "producer id");
        field("producer_epoch", &DuplicateRecognized::producer_epoch, "epoch of that producer");
        field("base_sequence", &DuplicateRecognized::base_sequence, "first sequence number");
    }
};

struct LeaderEpochAssigned {
    static constexpr std::string_view kName = "leader_epoch_assigned";
    static constexpr std::string_view kMeaning =
        "a log stored the start offset of a leader epoch durably";
    std::int32_t broker;
    std::string_view topic_id;
    std::int32_t leader_epoch;
    std::int64_t start;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LeaderEpochAssigned::broker, "broker that holds the log");
        field("topic_id", &LeaderEpochAssigned::topic_id, "topic id; empty if unknown");
        field("leader_epoch", &LeaderEpochAssigned::leader_epoch, "the leader epoch");
        field("start", &LeaderEpochAssigned::start, "its start offset");
    }
};

struct LogTruncated {
    static constexpr std::string_view kName = "log_truncated";
    static constexpr std::string_view kMeaning = "a replica truncated its log";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t from;
    std::int64_t to;
    std::int64_t log_start;
    std::int64_t high_watermark;
    std::int64_t recovery_point;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogTruncated::broker, "broker that holds the log");
        field("topic_id", &LogTruncated::topic_id, "topic id; empty if unknown");
        field("from", &LogTruncated::from, "old log end");
        field("to", &LogTruncated::to, "new log end");
        field("log_start", &LogTruncated::log_start, "log start");
        field("high_watermark", &LogTruncated::high_watermark,
              "high watermark after the truncation");
        field("recovery_point", &LogTruncated::recovery_point,
              "recovery point after the truncation");
    }
};

struct LogTruncationFlushed {
    static constexpr std::string_view kName = "log_truncation_flushed";
    static constexpr std::string_view kMeaning = "a truncation became durable";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t to;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogTruncationFlushed::broker, "broker that holds the log");
        field("topic_id", &LogTruncationFlushed::topic_id, "topic id; empty if unknown");
        field("to", &LogTruncationFlushed::to, "log end after the truncation");
    }
};

struct LogRestarted {
    static constexpr std::string_view kName = "log_restarted";
    static constexpr std::string_view kMeaning =
        "a replica deleted its whole log, which continues at another offset";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t from;
    std::int64_t at;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogRestarted::broker, "broker that holds the log");
        field("topic_id", &LogRestarted::topic_id, "topic id; empty if unknown");
        field("from", &LogRestarted::from, "old log end");
        field("at", &LogRestarted::at, "new log start and log end");
    }
};

struct SegmentRolled {
    static constexpr std::string_view kName = "segment_rolled";
    static constexpr std::string_view kMeaning = "a log rolled a new segment";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t base;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &SegmentRolled::broker, "broker that holds the log");
        field("topic_id", &SegmentRolled::topic_id, "topic id; empty if unknown");
        field("base", &SegmentRolled::base, "base offset of the segment");
    }
};

struct SegmentDeleted {
    static constexpr std::string_view kName = "segment_deleted";
    static constexpr std::string_view kMeaning = "retention deleted the first segment of a log";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t base;
    std::int64_t end;
    std::int64_t bytes;
    std::int64_t largest_timestamp_ms;
    std::int64_t now_ms;
    RetentionReason reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &SegmentDeleted::broker, "broker that holds the log");
        field("topic_id", &SegmentDeleted::topic_id, "topic id; empty if unknown");
        field("base", &SegmentDeleted::base, "base offset of the segment");
        field("end", &SegmentDeleted::end, "base offset of the next segment");
        field("bytes", &SegmentDeleted::bytes, "size of the segment");
        field("largest_timestamp_ms", &SegmentDeleted::largest_timestamp_ms,
              "largest timestamp of its records");
        field("now_ms", &SegmentDeleted::now_ms, "wall-clock time of the broker");
        field("reason", &SegmentDeleted::reason, "time, size or log_start");
    }
};

struct LogCleaned {
    static constexpr std::string_view kName = "log_cleaned";
    static constexpr std::string_view kMeaning = "the cleaner compacted segments of a log into one";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t base;
    std::int64_t end;
    std::int64_t records_before;
    std::int64_t records_after;
    std::int64_t bytes_before;
    std::int64_t bytes_after;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogCleaned::broker, "broker that holds the log");
        field("topic_id", &LogCleaned::topic_id, "topic id; empty if unknown");
        field("base", &LogCleaned::base, "base offset of the first of these segments");
        field("end", &LogCleaned::end, "base offset of the first segment after them");
        field("records_before", &LogCleaned::records_before,
              "number of records in the old segments");
        field("records_after", &LogCleaned::records_after, "number of records in the new segment");
        field("bytes_before", &LogCleaned::bytes_before, "size of the old segments");
        field("bytes_after", &LogCleaned::bytes_after, "size of the new segment");
    }
};

struct LogStartMoved {
    static constexpr std::string_view kName = "log_start_moved";
    static constexpr std::string_view kMeaning = "the log start offset of a replica moved up";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t from;
    std::int64_t to;
    LogStartReason reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogStartMoved::broker, "broker that holds the log");
        field("topic_id", &LogStartMoved::topic_id, "topic id; empty if unknown");
        field("from", &LogStartMoved::from, "old log start");
        field("to", &LogStartMoved::to, "new log start");
        field("reason", &LogStartMoved::reason, "reason for the change");
    }
};

struct HighWatermarkMoved {
    static constexpr std::string_view kName = "high_watermark_moved";
    static constexpr std::string_view kMeaning = "the high watermark of a replica changed";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t from;
    std::int64_t to;
    HighWatermarkReason reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &HighWatermarkMoved::broker, "broker that holds the log");
        field("topic_id", &HighWatermarkMoved::topic_id, "topic id; empty if unknown");
        field("from", &HighWatermarkMoved::from, "old high watermark");
        field("to", &HighWatermarkMoved::to, "new high watermark");
        field("reason", &HighWatermarkMoved::reason,
              "as leader, as follower, by truncation, or by log start");
    }
};

struct RecoveryPointMoved {
    static constexpr std::string_view kName = "recovery_point_moved";
    static constexpr std::string_view kMeaning =
        "the recovery point of a log moved: all records below it are flushed";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t from;
    std::int64_t to;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &RecoveryPointMoved::broker, "broker that holds the log");
        field("topic_id", &RecoveryPointMoved::topic_id, "topic id; empty if unknown");
        field("from", &RecoveryPointMoved::from, "old recovery point");
        field("to", &RecoveryPointMoved::to, "new recovery point");
    }
};

struct ProducersExpired {
    static constexpr std::string_view kName = "producers_expired";
    static constexpr std::string_view kMeaning =
        "a log removed the state of producers that were idle for too long";
    std::int32_t broker;
    std::string_view topic_id;
    std::vector<std::int64_t> producer_ids;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &ProducersExpired::broker, "broker that holds the log");
        field("topic_id", &ProducersExpired::topic_id, "topic id; empty if unknown");
        field("producer_ids", &ProducersExpired::producer_ids, "producer ids");
    }
};

struct LogClosed {
    static constexpr std::string_view kName = "log_closed";
    static constexpr std::string_view kMeaning = "a log was closed cleanly and is durable";
    std::int32_t broker;
    std::string_view topic_id;
    std::int64_t log_end;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogClosed::broker, "broker that holds the log");
        field("topic_id", &LogClosed::topic_id, "topic id; empty if unknown");
        field("log_end", &LogClosed::log_end, "log end");
    }
};

struct LogSetAside {
    static constexpr std::string_view kName = "log_set_aside";
    static constexpr std::string_view kMeaning = "a broker closed a log and renamed its directory";
    std::int32_t broker;
    std::string_view topic_id;
    std::string_view to;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogSetAside::broker, "broker that holds the log");
        field("topic_id", &LogSetAside::topic_id, "topic id; empty if unknown");
        field("to", &LogSetAside::to, "new path of the directory");
    }
};

struct LogDirectoryFailed {
    static constexpr std::string_view kName = "log_directory_failed";
    static constexpr std::string_view kMeaning =
        "a broker took a log directory offline because of an I/O error";
    std::int32_t broker;
    std::string_view path;
    std::string_view operation;
    std::string_view error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &LogDirectoryFailed::broker, "broker that uses the directory");
        field("path", &LogDirectoryFailed::path, "path of the directory");
        field("operation", &LogDirectoryFailed::operation, "operation that failed");
        field("error", &LogDirectoryFailed::error, "error of the disk");
    }
};

struct CleanShutdownMarked {
    static constexpr std::string_view kName = "clean_shutdown_marked";
    static constexpr std::string_view kMeaning =
        "a broker marked a clean shutdown in a log directory";
    std::int32_t broker;
    std::string_view path;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &CleanShutdownMarked::broker, "broker that uses the directory");
        field("path", &CleanShutdownMarked::path, "path of the directory");
    }
};

struct OffsetsCheckpointed {
    static constexpr std::string_view kName = "offsets_checkpointed";
    static constexpr std::string_view kMeaning =
        "a broker wrote a checkpoint file with an offset for each log";
    std::int32_t broker;
    std::string_view path;
    std::int64_t logs;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &OffsetsCheckpointed::broker, "broker that uses the directory");
        field("path", &OffsetsCheckpointed::path, "path of the file");
        field("logs", &OffsetsCheckpointed::logs, "number of logs");
    }
};

using LogFacts =
    std::tuple<LogCreated, LogLoaded, BatchAppended, DuplicateRecognized, LeaderEpochAssigned,
               LogTruncated, LogTruncationFlushed, LogRestarted, SegmentRolled, SegmentDeleted,
               LogCleaned, LogStartMoved, HighWatermarkMoved, RecoveryPointMoved, ProducersExpired,
               LogClosed, LogSetAside, LogDirectoryFailed, CleanShutdownMarked,
               OffsetsCheckpointed>;

}  // namespace assize::model
