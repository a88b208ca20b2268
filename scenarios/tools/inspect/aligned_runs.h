#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::scenarios {

/// An event of a run in words, and its place in the log.
struct DescribedEvent {
    std::size_t index;
    std::string who;   // "broker-1"; empty if no process stated it.
    std::string what;  // "crashed"
};

/// One row of two runs side by side: an event that happened in both, or in only one of them.
struct AlignedRow {
    std::optional<DescribedEvent> one = std::nullopt;
    std::optional<DescribedEvent> other = std::nullopt;
    /// Requires: the row has an event.
    const DescribedEvent& event() const { return one ? *one : *other; }
};

/// Aligns the events of two runs, whatever their times: events with the same process and the same
/// words share a row, as many as possible. Both runs stay in order.
std::vector<AlignedRow> aligned(const std::vector<DescribedEvent>& one,
                                const std::vector<DescribedEvent>& other);

}  // namespace assize::scenarios
