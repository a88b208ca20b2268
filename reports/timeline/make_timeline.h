#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"
#include "sim/trace.h"

namespace assize::reports {

/// The choice of events for a timeline, and its size.
struct TimelineOptions {
    /// Used instead of the subjects of the leading property. Empty: those of the verdict.
    std::vector<checkers::SubjectRange> subjects = {};
    std::optional<sim::Instant> from = std::nullopt;
    std::optional<sim::Instant> to = std::nullopt;  // Inclusive.
    /// Shows all events of the window.
    bool all = false;
    std::size_t rows_most = 60;   // On a page.
    std::size_t lanes_most = 12;  // The lanes with the fewest rows are left out.
    std::string title = {};       // Empty: made from the verdict.
    std::string command = {};     // Shows the events that were left out; for the footer.
    std::string target = {};      // Precedes the title: RunSummary::target_name().
};

/// Returns the pages of a run's timeline, at least one.
///
/// If a property leads the verdict, the timeline shows its witness, the other events about the same
/// records and their partition, and the messages between them. If all properties held, it shows the
/// faults and their effects. The witness, faults, and changes of role, epoch and ISR of the
/// partition are never left out.
std::vector<Timeline> make_timelines(const EventLog& log, const checkers::Verdict& verdict,
                                     const TimelineOptions& options = {});

}  // namespace assize::reports
