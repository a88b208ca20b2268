#pragma once

// Decides what the segment files of real replicas show at the end of a run. These functions read no
// files themselves. Source: docs/internals/real-kafka.md#observing-the-nodes.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/check.h"

namespace assize::checkers::files {

struct StoredRecord {
    std::int64_t offset;
    std::int32_t leader_epoch;  // -1 if the batch has no epoch.
    std::string identity;       // "producer-1/41"
    std::uint64_t content = 0;  // A hash of the timestamp, the key, the value and the headers.

    bool operator==(const StoredRecord&) const = default;
};

/// The valid batches at the start of a segment file.
struct StoredSegment {
    std::vector<StoredRecord> records = {};
    std::int64_t end = 0;  // The offset after the last valid batch, or 0 without such a batch.
    bool is_torn = false;  // True if other bytes follow the valid batches.
    bool is_empty = true;  // True if the file has no bytes.
};

/// The folder of one partition on one broker.
struct ReplicaFiles {
    enum class Role : std::uint8_t { kLeader, kInSync, kEligible, kOther };
    std::string broker;
    Role role;
    bool is_serving = true;  // If false, the role may be outdated.
    /// The segments by file name, or std::nullopt if the folder is missing.
    std::optional<std::map<std::string, StoredSegment>> segments = std::nullopt;
    std::optional<std::string> topic_id = std::nullopt;  // The id in partition.metadata.
    std::string error = {};                              // Why some files could not be read.
};

/// An acknowledged record that the final read did not find.
struct LossClaim {
    std::string record;   // "producer-1/41"
    std::int64_t offset;  // -1 if the producer was not told the offset.
    state::SendRef send = {};
};

struct PartitionFiles {
    std::string name;           // "orders-0"
    std::string topic_id = {};  // Empty if unknown.
    bool is_compacted = false;
    bool had_unclean_election = false;
    std::int64_t read_from = 0;  // The final read covered [read_from, read_end).
    std::int64_t read_end = 0;
    /// No replica may have deleted this offset yet. See DueDeletions::first_to_keep().
    std::optional<std::int64_t> first_to_keep = std::nullopt;
    std::vector<ReplicaFiles> replicas = {};
    std::vector<LossClaim> lost = {};
    sim::EventId last_event{0};  // The last event of the run.
};

struct FileFindings {
    struct Loss {
        std::string partition;
        LossClaim claim;
        std::string where;  // "gone from all 3 replicas"
        bool is_refuted;    // True if a replica that can still lead has the record.
    };
    /// A violation for each partition whose replicas disagree.
    std::map<Property, std::vector<Violation>> disagreements = {};
    std::vector<Loss> losses = {};
    std::vector<std::string> unreadable = {};  // Sentences about files that a check needed.
    std::int64_t agreeing = 0;  // The number of partitions in which replicas were found equal.
};

/// Returns the records that count as lost unless the files have them, by partition.
std::map<std::string, std::vector<LossClaim>> claims_of_loss(const RunState& run);

/// Compares the in-sync replicas of a partition, and looks for its lost records in all replicas.
void examine(const PartitionFiles& partition, FileFindings& findings);

/// Passes the findings to the checkers.
void report_files(const FileFindings& findings, CheckerSet& checked, OutsideEvidence& outside);

}  // namespace assize::checkers::files
