#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reports/timeline/lane_names.h"
#include "reports/timeline/selection.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// The related, simultaneous events that form one row. The main event comes first.
struct RowParts {
    std::vector<const Shown*> parts;
    /// The events that belong to this row, but get no label of their own.
    std::vector<sim::EventId> folded = {};

    const Shown& main() const { return *parts.front(); }
    /// Returns the index of the row's last event.
    std::size_t last() const;
};

/// Groups the selected events into rows. Simultaneous events of one process share a row. A fault
/// shares a row with its effects on its targets, and the send of a batch shares a row with the
/// batch's arrival.
/// Requires: the selection outlives the result.
std::vector<RowParts> join_rows(const EventLog& log, const LaneNames& lanes,
                                const Selection& selection);

/// Returns the kind of mark for a fault_began or fault_ended event.
Timeline::MarkKind mark_of_fault(const EventLog& log, std::size_t index);
/// Returns the target processes of a fault_began or fault_ended event.
std::vector<std::string_view> targets_of(const EventLog& log, std::size_t index);
/// Returns the side of each process in a fault_began event of the network. No side has the number
/// 0.
std::map<std::string, std::size_t> sides_of_fault(const EventLog& log, std::size_t index);
bool is_fault_of_plan(const EventLog& log, std::size_t index);

}  // namespace assize::reports
