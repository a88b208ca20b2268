#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/batch/outcome.h"
#include "scenarios/tools/audit/audit_result.h"
#include "sim/time.h"

namespace assize::scenarios::audit {

/// A column that counts records, with the impact that it counts and the verb for the records.
struct HarmToRecords {
    Harm harm;
    checkers::Impact impact;
    std::string_view verb;
};
inline constexpr HarmToRecords kHarmsToRecords[] = {
    {Harm::kLost, checkers::Impact::kLost, "lost"},
    {Harm::kDuplicated, checkers::Impact::kRepeated, "duplicated"},
    {Harm::kReordered, checkers::Impact::kReordered, "reordered"},
    {Harm::kSkipped, checkers::Impact::kSkipped, "skipped"},
};

/// The result of one run in the terms of the table.
struct RunHarm {
    struct Column {
        std::string cause = {};                         // A sentence; empty without this harm.
        std::set<std::string> topics = {};              // Harmed.
        sim::Duration longest = sim::Duration::zero();  // Of an outage, also of a harmless one.
        std::string property = {};                      // That explains it, if any.
    };

    /// False if the run is no evidence about the user's cluster. It then has no harm.
    bool has_verdict = false;
    ByHarm<Column> columns = {};
    std::vector<KnownBug> bugs = {};        // Without `fault`, `runs` and `plan`.
    std::set<std::string> violations = {};  // Each a property and its known cause, if any.
    std::int64_t sent = 0;
    std::int64_t unacknowledged = 0;                      // Sends that failed or had no end.
    std::optional<sim::Duration> latency = std::nullopt;  // The median of sends before the fault.

    /// The reason why some acknowledged records could not be checked. Empty if all were checked.
    std::string why_unchecked = {};

    bool is_unchecked() const { return !why_unchecked.empty(); }
    bool has(Harm harm) const { return !columns[harm].cause.empty(); }
};

/// Sums up a run on a cluster of that release.
///
/// A run has no verdict if it did not end, or met a gap of the model or a bug that the release does
/// not have. A run without harm has none either if its fault hit nothing, no send was acknowledged,
/// a guarantee was left undecided, or some of its records could not be checked.
/// Requires: `outcome` was judged with Judged::kAll.
RunHarm harm_of(const Outcome& outcome, KafkaVersion release);

/// Returns sentences on the figures that are worse after a change than before it: new impacts, the
/// latency of sends, failed sends, and the longest outages.
std::string price_of(std::span<const RunHarm* const> before, std::span<const RunHarm* const> after);

}  // namespace assize::scenarios::audit
