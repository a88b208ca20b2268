#pragma once

// Decides what the segment files of real replicas show at the end of a run. These functions read no
// files themselves. Source: docs/confirm.md#inside-the-nodes.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/verdict.h"

namespace assize::scenarios::real {

/// The folder of one partition on one broker.
struct ReplicaFiles {
    enum class Role : std::uint8_t { kLeader, kInSync, kEligible, kOther };
    std::string broker;
    Role role;
    bool is_serving = true;  // If false, the role may be outdated.
    /// The content of the segments and of partition.metadata by name. Empty without a folder.
    std::optional<std::map<std::string, std::string>> files = std::nullopt;
    std::string error = {};  // Why some files could not be read.
};

/// An acknowledged record that the checkers report as lost.
struct LossClaim {
    std::string record;   // "producer-1/41"
    std::int64_t offset;  // -1 if the producer was not told the offset.
    bool has_acks_all = true;
};

struct PartitionFiles {
    std::string name;           // "orders-0"
    std::string topic_id = {};  // Empty if unknown.
    bool is_compacted = false;
    bool had_unclean_election = false;
    std::int64_t read_from = 0;  // The final read covered [read_from, read_end).
    std::int64_t read_end = 0;
    std::vector<ReplicaFiles> replicas = {};
    std::vector<LossClaim> lost = {};
};

struct FileFindings {
    struct Loss {
        std::string partition;
        LossClaim claim;
        std::string where;  // "gone from all 3 replicas"
        bool is_refuted;    // True if a replica that can still lead has the record.
    };
    /// A violation for each partition whose replicas disagree.
    std::vector<checkers::PropertyVerdict> disagreements = {};
    std::vector<Loss> losses = {};
    std::vector<std::string> unreadable = {};  // Sentences about files that a check needed.
    std::int64_t agreeing = 0;  // The number of partitions in which replicas were found equal.
};

/// Compares the in-sync replicas of a partition, and looks for its lost records in all replicas.
void examine(const PartitionFiles& partition, FileFindings& findings);

/// Adds the findings to the verdict, and returns notes for the report. The caller must settle().
std::vector<std::string> amend(checkers::Verdict& verdict, const FileFindings& findings);

}  // namespace assize::scenarios::real
