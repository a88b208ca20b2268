#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/audit/audit_result.h"
#include "scenarios/run/runner/outcome.h"
#include "sim/time.h"

namespace assize::scenarios::audit {

/// Describes a table column that counts records: the impact that the column counts, and the verb
/// that describes what happened to the records.
struct RecordImpact {
    Impact kind;
    std::string_view verb;
};
inline constexpr RecordImpact kRecordImpacts[] = {
    {Impact::kLost, "lost"},           {Impact::kRepeated, "duplicated"},
    {Impact::kReordered, "reordered"}, {Impact::kSkipped, "skipped"},
    {Impact::kTorn, "torn"},
};

/// The impacts of one run, arranged by the columns of the audit's table.
struct ImpactColumns {
    struct Column {
        /// A sentence that explains the impact. Empty if the run did not have this impact.
        std::string cause = {};
        std::set<std::string> topics = {};  // The affected topics.
        /// The longest outage, even if it was too short to count as an impact.
        sim::Duration longest = sim::Duration::zero();
        /// The violated guarantee that explains the impact. May be empty.
        std::string property = {};
    };

    /// False if the run says nothing about the user's cluster. Such a run has no impacts.
    bool has_verdict = false;
    ByImpact<Column> columns = {};
    /// The bugs that occurred. Their fields `fault`, `runs` and `plan` are not set.
    std::vector<KnownBug> bugs = {};
    /// Each entry names a violated guarantee and, if it is known, the cause.
    std::set<std::string> violations = {};
    std::int64_t sent = 0;
    std::int64_t unacknowledged = 0;  // The number of sends that failed or never completed.
    /// The median latency of the sends before the fault.
    std::optional<sim::Duration> latency = std::nullopt;

    /// The reason why some acknowledged records could not be checked. Empty if all were checked.
    std::string why_unchecked = {};
    bool has_duplicates_in_log = false;
    std::optional<BrokenRun> broken = std::nullopt;  // Its field `plan` is not set.

    bool is_unchecked() const { return !why_unchecked.empty(); }
    bool has(Impact kind) const { return !columns[kind].cause.empty(); }
};

/// Returns whether the release has the bug, or std::nullopt if this is unknown.
std::optional<bool> release_has_bug(KafkaVersion release, const checkers::CaveatInfo& bug);

/// Summarizes a run for a cluster that uses the given Kafka release.
///
/// A run has no verdict if it did not finish, reached a gap in the model, or triggered a bug that
/// the release does not have. A run that shows no impact also has no verdict in these cases:
/// - Its fault had no effect.
/// - No send was acknowledged.
/// - A guarantee was undecided.
/// - Some records could not be checked.
///
/// Requires: `outcome` was judged with Judged::kAll.
ImpactColumns impact_of(const Outcome& outcome, KafkaVersion release);

/// Describes the cost of a change. Returns sentences about what became worse: new impacts, the send
/// latency, failed sends, and the longest outages.
std::string price_of(std::span<const ImpactColumns* const> before,
                     std::span<const ImpactColumns* const> after);

}  // namespace assize::scenarios::audit
