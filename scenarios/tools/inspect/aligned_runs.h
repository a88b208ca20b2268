#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::scenarios {

/// The description of an event, and the event's index in the log.
struct DescribedEvent {
    std::size_t index;
    std::string who;   // The process, such as "broker-1". Empty if no process reported the event.
    std::string what;  // What happened, such as "crashed".
};

/// One row in a side-by-side comparison of two runs. Its event occurred in one or both runs.
struct AlignedRow {
    std::optional<DescribedEvent> one = std::nullopt;
    std::optional<DescribedEvent> other = std::nullopt;
    /// Returns the event of this row, from whichever run has it.
    /// Requires: `one` or `other` is set.
    const DescribedEvent& event() const { return one ? *one : *other; }
};

/// Aligns the events of two runs, ignoring their times. Events with the same process and the same
/// description can share a row. The result has as many shared rows as possible, and preserves the
/// order of both runs.
std::vector<AlignedRow> aligned(const std::vector<DescribedEvent>& one,
                                const std::vector<DescribedEvent>& other);

}  // namespace assize::scenarios
