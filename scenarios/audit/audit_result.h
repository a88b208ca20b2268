#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "checkers/core/caveat_info.h"
#include "checkers/core/effect_names.h"
#include "checkers/core/impact.h"
#include "scenarios/audit/deployment.h"
#include "scenarios/audit/operation/better_plan.h"
#include "scenarios/run/exit_code.h"
#include "sim/sentence.h"
#include "sim/time.h"

namespace assize::scenarios::audit {

using checkers::Impact;

/// The columns of the audit's table. Here, kStuck means that a node or a partition was still
/// unusable or out of sync after the healing phase.
inline constexpr std::array kAllImpacts{
    Impact::kLost,       Impact::kStuck,       Impact::kRepeated,
    Impact::kReordered,  Impact::kSkipped,     Impact::kWriteOutage,
    Impact::kReadOutage, Impact::kFailedSends, Impact::kTorn};

/// Requires: `impact` is in kAllImpacts.
constexpr std::size_t column_of(Impact impact) {
    return static_cast<std::size_t>(std::ranges::find(kAllImpacts, impact) - kAllImpacts.begin());
}

/// One value for each column of the table.
template <class T>
struct ByImpact {
    std::array<T, kAllImpacts.size()> values;

    constexpr T& operator[](Impact impact) { return values.at(column_of(impact)); }
    constexpr const T& operator[](Impact impact) const { return values.at(column_of(impact)); }
};
/// Returns true if the impact affects records, as a loss or a duplicate does. The audit can rule
/// out such an impact only by reading the records of the run.
constexpr bool affects_records(Impact impact) {
    return impact < Impact::kStuck;
}
/// An outage counts as an impact only if it lasts longer than this. With Kafka's default timeouts,
/// an ordinary failover ends sooner. The slowest case is a consumer's session timeout of 45 s,
/// followed by a rebalance.
inline constexpr sim::Duration kLongestFailover = sim::Duration::seconds(55);

/// A group of topics that react to faults in the same way. One simulated topic represents the whole
/// group.
struct TopicGroup {
    std::string simulated;  // The name of the simulated topic.
    /// The names of the topics in this group. Only topics that the audit's inputs list are
    /// included.
    std::vector<std::string> names;
    std::string description;  // For example, "2 replicas in 1 rack, min.insync.replicas=1, delete".
    bool is_internal = false;
    /// True if the group includes future topics that are created with the brokers' defaults.
    bool has_new_topics = false;
};

/// The smallest configuration change that prevented an impact when the runs were repeated.
struct Fix {
    std::vector<Change> changes;
    std::vector<Edit> edits;  // The file edits that apply `changes`.
    std::string price;  // The cost in availability or latency, as measured in the repeated runs.
    /// The number of runs that were repeated with the fix. None of these runs had the impact.
    std::int64_t runs = 0;
};

/// The meaning of an impact for the overall result. The most serious value comes first.
enum class Concern : std::uint8_t {
    kRisk,           // The impact shows a weakness of the configuration.
    kAssumedClient,  // The impact depends on the settings of a client that no input describes.
    kAssumption,     // The impact depends on assumed racks, or on an assumed error handler.
    /// The fault hit all replicas of a cluster that has SmallCluster::has_safe_settings.
    kBeyondReplication,
    kRedelivery,        // A group processed records again, as at-least-once delivery allows.
    kErrorHandler,      // Spring's default error handler logged a poison record and skipped it.
    kWithoutOperation,  // The fault has the impact at least as often without the operation.
    kAllowed,  // --allow accepts an impact that would be kRisk, kAssumedClient or kAssumption.
};

/// A cell of the audit's table. It describes one kind of impact caused by one kind of fault.
struct Cell {
    /// The result of the search for a fix. kConflict means that a fix works alone, but stops
    /// working when it is combined with the fixes of other cells.
    enum class FixStatus : std::uint8_t { kNotNeeded, kFound, kNone, kOutOfTime, kConflict };

    std::int64_t runs = 0;  // The number of runs that had this impact.
    /// The longest outage, even if it was too short to count as an impact.
    sim::Duration longest = sim::Duration::zero();
    /// The affected topic groups, as indexes in AuditResult::groups.
    std::vector<std::size_t> groups = {};
    std::string cause = {};  // A sentence that explains the impact in the example run.
    /// `plan`, `timeline` and `report` are file paths. The files belong to a shrunk run that shows
    /// the impact. Each path starts with the audit's folder. The paths are empty if no run had the
    /// impact.
    std::string plan = {};
    std::string timeline = {};  // An SVG file.
    std::string report = {};    // An HTML file.
    FixStatus fix_status = FixStatus::kNotNeeded;
    std::optional<Fix> fix = std::nullopt;  // Set only if `fix_status` is kFound.
    Concern concern = Concern::kRisk;
};

/// How often a kind of fault occurs in practice.
enum class Frequency : std::uint8_t {
    kCommon,  // A single node, client or message fails, or the cluster gets a rolling restart.
    /// Several nodes fail for the same reason, or a node crashes while a follower is slow.
    /// This value also covers faults that rest on a mistake or on an assumed figure.
    kOccasional,
    kRare,  // Hardware fails while replicas are missing, or it fails on all hosts at once.
};

struct Row {
    std::string fault;  // The name of the fault, such as "disk-loss".
    /// A singular noun phrase for the fault, such as "One lost disk". The report starts its
    /// sentences with this phrase.
    std::string subject;
    std::int64_t runs = 0;
    /// The number of runs that ended without a verdict. They are not included in `runs`.
    std::int64_t undecided = 0;
    /// If the fault cannot occur in this cluster, this field gives the reason.
    std::string not_applicable = {};
    ByImpact<Cell> cells = {};
    /// Sentences that describe the injected faults and their durations.
    sim::Sentence description = {};
    Frequency frequency = Frequency::kCommon;
    /// The number of runs in which some acknowledged records could not be checked. This includes
    /// runs without a verdict.
    std::int64_t unchecked = 0;
    /// The reason why one of the unchecked runs could not be checked.
    std::string why_unchecked = {};
    std::optional<Impact> intended = std::nullopt;  // This impact is not counted.
    bool has_assumption = false;  // True if `description` is also listed as an assumption.
    /// True if the fault can stop the only replica of a topic. The topic is then unavailable for as
    /// long as the fault lasts, so the row is not survived even if its simulated fault is short.
    bool stops_only_replica = false;
    struct StepCase {
        std::size_t group;  // An index in Steps::groups.
        std::size_t fault;
        std::size_t runs;  // The number of runs that tries each leader with each victim.
    };
    std::optional<StepCase> step = std::nullopt;  // Set if the fault occurs during an operation.
};

/// Returns a sort key that is smaller for a more urgent cell. Risks come first, and among them the
/// more common faults. Among the impacts, duplicates come last, because most applications must
/// tolerate them anyway.
inline std::tuple<Concern, Frequency, int> urgency_of(const Row& row, Impact impact) {
    constexpr ByImpact<int> kRankByImpact{{0, 1, 8, 7, 2, 4, 5, 6, 3}};
    return {row.cells[impact].concern, row.frequency, kRankByImpact[impact]};
}

/// A run in which Assize itself failed.
struct BrokenRun {
    ExitCode code;  // kInternal or kCrashed.
    std::string message;
    std::string plan = {};  // The path of the run's plan.
};

/// A Kafka bug that occurred in some runs, or a violation without a known cause.
struct KnownBug {
    std::string caveat;  // The id of the known cause. Empty if the cause is unknown.
    std::string summary;
    std::string workaround;
    std::string fault;
    std::int64_t runs = 0;
    std::string plan = {};
};

/// The user's changes to the rule that decides the result of an audit.
struct AuditPolicy {
    /// The impacts that --fail-on names. They fail the audit, unless they are beyond replication.
    std::set<Impact> fail_on = {};
    checkers::CaveatPolicy named = {};  // The arguments of --allow and --deny.
    bool has_operation = false;         // If true, only its own name accepts a kind of risk.

    bool allows(Impact impact) const;
    bool allows(Risk::Kind risk) const;
    bool fails(const Row& row, Impact impact) const;
    /// Returns true if the row has unchecked records, which may hide an impact that is not allowed.
    bool doubts(const Row& row) const;
    bool allows_unchecked() const { return named.allowed.contains(checkers::kNothingToCheck); }
};

/// The present state of a cluster, and the exact answer for an operation, which may be empty.
struct AuditedOperation {
    ClusterState before;
    Operation operation;
    Steps answer = steps_of(operation, before);
    RestartOrder order = restart_order_of(operation, answer);

    bool has_steps() const { return answer.steps.size() > 1; }
};

/// A better reassignment, and the result line of its own audit.
struct Correction {
    std::string path;
    std::int64_t changed, undone;  // See CorrectedMoves.
    std::string label;
    std::string sentence;  // If the result is undecided, further sentences say why.
};

struct AuditResult {
    /// The audited deployment. Its notes include the notes about the simulation, and are sorted
    /// with the most important first.
    Deployment deployment;
    std::vector<TopicGroup> groups = {};
    std::vector<Row> rows = {};
    std::vector<KnownBug> known_bugs = {};
    std::string reproduce = {};  // The command that repeats these runs.
    /// All fixes combined into one fix. The audit repeats the runs of the affected rows with the
    /// combined fix. This field is set only if none of the fixed impacts came back in these runs.
    std::optional<Fix> all_fixes = std::nullopt;
    /// The topics that belong to no simulated group. The audit says nothing about them.
    std::vector<std::string> topics_left_out = {};
    /// Set if a plan could not be written because the disk was full.
    std::optional<std::string> file_error = std::nullopt;
    bool is_completed = false;  // False while the audit runs, and after it was interrupted.
    AuditPolicy policy = {};
    std::optional<BrokenRun> broken_run = std::nullopt;
    /// Null if no input has the state of the partitions.
    std::shared_ptr<const AuditedOperation> operation = nullptr;
    std::optional<Correction> correction = std::nullopt;

    /// Returns true if the audit is about an operation, and not about the configuration.
    bool has_steps() const { return operation && operation->has_steps(); }
};

}  // namespace assize::scenarios::audit
