#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "reports/timeline/lane_names.h"
#include "reports/timeline/selection.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// The events of one row: they belong together and happened at one moment. The main event comes
/// first.
struct RowParts {
    std::vector<const Shown*> parts;
    std::vector<sim::EventId> folded = {};  // Events that have no mark of their own.

    const Shown& main() const { return *parts.front(); }
    /// Returns the place of its last event in the log.
    std::size_t last() const;
};

/// Joins the events of one process at one moment, a fault with the events of the processes that it
/// hits, and the sending of a batch with its arrival. Requires: the selection outlives the
/// result.
std::vector<RowParts> join_rows(const EventLog& log, const LaneNames& lanes,
                                const Selection& selection);

/// Returns the mark of a fault_began or fault_ended.
Timeline::MarkKind mark_of_fault(const EventLog& log, std::size_t index);
/// Returns the processes that a fault_began or fault_ended names.
std::vector<std::string_view> targets_of(const EventLog& log, std::size_t index);
bool is_fault_of_plan(const EventLog& log, std::size_t index);

}  // namespace assize::reports
