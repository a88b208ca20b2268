#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"
#include "sim/trace.h"

namespace assize::reports {

/// Options that select the events of a timeline and limit its size.
struct TimelineOptions {
    /// The subjects to show. If empty, the subjects of the verdict's main guarantee are shown.
    std::vector<checkers::SubjectRange> subjects = {};
    /// If set, the timeline shows only the events with these ascending ids, and the faults between
    /// them. With `all`, it has no further faults.
    std::optional<std::vector<std::uint64_t>> only = std::nullopt;
    std::vector<std::string> about = {};  // The names by which the user has selected `only`.
    std::optional<sim::Instant> from = std::nullopt;
    std::optional<sim::Instant> to = std::nullopt;  // Inclusive.
    /// If true, the timeline shows every event in its time range, not only the important events.
    bool all = false;
    std::size_t max_rows = 60;   // The maximum number of rows on a page.
    std::size_t max_lanes = 12;  // Beyond this limit, the lanes with the fewest rows are dropped.
    /// The command that shows the omitted events. It is printed in the footer.
    std::string command = {};
    /// The value of RunSummary::target_name(). It is printed before the title.
    std::string target = {};
};

/// Returns the pages of a run's timeline. There is always at least one page.
///
/// If the verdict has a main guarantee, the timeline shows that guarantee's witness, the other
/// events about the same records and partition, and the messages between these events. If all
/// guarantees held, the timeline shows the faults and their effects. The timeline never omits the
/// witness, the faults, or changes of the partition's roles, leader epoch and ISR.
std::vector<Timeline> make_timelines(const EventLog& log, const checkers::Verdict& verdict,
                                     const TimelineOptions& options = {});
struct TimelineSources;
/// Requires: `sources` was made with the subjects of `options`.
std::vector<Timeline> make_timelines(const TimelineSources& sources,
                                     const TimelineOptions& options);

}  // namespace assize::reports
