#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/tools/audit/deployment.h"
#include "sim/time.h"

namespace assize::scenarios::audit {

/// The columns of the table.
enum class Harm : std::uint8_t {
    kLost,
    kNotRecovered,  // A node or a partition was still unusable or out of sync after the healing.
    kDuplicated,
    kReordered,
    kSkipped,
    kWriteOutage,
    kReadOutage,
};
inline constexpr std::array kAllHarms{Harm::kLost,      Harm::kNotRecovered, Harm::kDuplicated,
                                      Harm::kReordered, Harm::kSkipped,      Harm::kWriteOutage,
                                      Harm::kReadOutage};

/// One value for each column of the table.
template <class T>
struct ByHarm {
    std::array<T, kAllHarms.size()> values;

    constexpr T& operator[](Harm harm) { return values[static_cast<std::size_t>(harm)]; }
    constexpr const T& operator[](Harm harm) const {
        return values[static_cast<std::size_t>(harm)];
    }
};
/// Returns true if a run can show the absence of the harm only by reading its records.
constexpr bool is_harm_to_records(Harm harm) {
    return harm != Harm::kNotRecovered && harm < Harm::kWriteOutage;
}
/// A longer outage is harm. Kafka's default timeouts end an ordinary failover before that: the
/// longest of them is a consumer's session of 45 s, which a rebalance follows.
inline constexpr sim::Duration kLongestFailover = sim::Duration::seconds(55);

/// Topics that faults treat alike, and that one topic stands for in the simulation.
struct TopicGroup {
    std::string simulated;           // The name of that topic.
    std::vector<std::string> names;  // Of the topics that a source lists.
    std::string description;         // "2 replicas in 1 rack, min.insync.replicas=1, delete"
    bool is_internal = false;
    bool has_new_topics = false;  // Those that are created with the defaults of the brokers.
};

/// The smallest change that cleared a cell when its runs were repeated.
struct Fix {
    std::vector<Change> changes;
    std::vector<Edit> edits;  // The same changes.
    std::string price;        // In availability or latency, as measured in those runs.
    std::int64_t runs = 0;    // Repeated without the harm.
};

/// One kind of harm by one kind of fault.
struct Cell {
    /// kConflict: a change clears the cell, but not together with the fixes of other cells.
    enum class Remedy : std::uint8_t { kNotNeeded, kFound, kNone, kOutOfTime, kConflict };

    std::int64_t runs = 0;                          // With this harm.
    sim::Duration longest = sim::Duration::zero();  // Of an outage, also of a harmless one.
    std::vector<std::size_t> groups = {};           // Harmed; indexes in AuditResult::groups.
    std::string cause = {};                         // A sentence about the example.
    /// The paths of a shrunk example, which begin with the audit's folder. Empty without harm.
    std::string plan = {};
    std::string timeline = {};  // SVG
    std::string report = {};    // HTML
    Remedy remedy = Remedy::kNotNeeded;
    std::optional<Fix> fix = std::nullopt;  // For kFound.
};

/// The frequency of a kind of fault in practice.
enum class Frequency : std::uint8_t {
    kCommon,      // One node, client or message fails, or an operator restarts the nodes in turn.
    kOccasional,  // Several nodes fail for one reason, or a crash meets a slow follower.
    kRare,        // Hardware fails while replicas are missing, or on all hosts at once.
};

struct Row {
    std::string fault;    // "disk-loss"
    std::string subject;  // Begins a sentence, in the singular: "One lost disk".
    std::int64_t runs = 0;
    std::int64_t undecided = 0;       // Further runs, which ended without a verdict.
    std::string not_applicable = {};  // The reason, if the cluster cannot have this fault.
    ByHarm<Cell> cells = {};
    std::string description = {};  // Sentences on the faults of its runs, with their lengths.
    Frequency frequency = Frequency::kCommon;
    /// The runs, with or without a verdict, whose acknowledged records could not all be checked.
    std::int64_t unchecked = 0;
    std::string why_unchecked = {};  // Of one of these runs.
};

/// Returns a key that is smaller for a cell that needs attention sooner. The more common fault
/// comes first. Duplicates come last, because most applications must tolerate them anyway.
inline std::pair<Frequency, int> urgency_of(const Row& row, Harm harm) {
    constexpr ByHarm<int> kRankByHarm{{0, 1, 6, 5, 2, 3, 4}};
    return {row.frequency, kRankByHarm[harm]};
}

/// A bug of Kafka that some runs met, or a violation without a known cause.
struct KnownBug {
    std::string caveat;  // Empty: the cause is not known.
    std::string summary;
    std::string workaround;
    std::string fault;
    std::int64_t runs = 0;
    std::string plan = {};
};

struct AuditResult {
    Deployment deployment;  // Its notes include those about the simulation, the weightiest first.
    std::vector<TopicGroup> groups = {};
    std::vector<Row> rows = {};
    std::vector<KnownBug> known_bugs = {};
    std::string reproduce = {};  // The command that repeats these runs.
    /// All fixes at once, if the runs of their rows were repeated so, and their cells stayed clear.
    std::optional<Fix> all_fixes = std::nullopt;
    std::vector<std::string> topics_left_out = {};         // In no group: nothing is known of them.
    std::optional<std::string> file_error = std::nullopt;  // Set if a plan did not fit on the disk.
    bool is_completed = false;  // False while the audit runs, and after it was interrupted.
};

}  // namespace assize::scenarios::audit
