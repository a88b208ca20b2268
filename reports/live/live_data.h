#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "reports/live/live_timeline.h"
#include "reports/trace/event_log.h"
#include "reports/trace/run_outline.h"
#include "reports/trace/run_summary.h"

namespace assize::reports {

// This file produces the JSON data about a run that is still in progress. The formats are described
// in docs/reference/http-api.md#the-verdict-so-far.

struct LiveEvent {
    std::uint64_t id;  // The event's id in the trace.
    std::string kind;
    std::string json;
};

/// Returns the timeline's events whose id is greater than `after`. Only the last 50 events of each
/// kind are included.
std::vector<LiveEvent> live_events(const LiveTimeline& timeline, std::uint64_t after);

/// Returns JSON with the events of live_events(), all spans, and the outline's plots. Each plot has
/// at most 12 lines.
std::string live_timeline_json(const LiveTimeline& timeline, std::uint64_t after,
                               const RunOutline& outline);

/// Returns the ids of the events that the verdict's story mentions, in ascending order.
std::vector<std::uint64_t> story_of(const checkers::Verdict& verdict);

/// Reads the events with the ids in `story` from a trace file. An event that cannot be read is
/// skipped. The result also contains events from `timeline`, which are needed to describe the
/// story's events.
EventLog read_story(const std::vector<std::uint64_t>& story, const std::filesystem::path& trace,
                    const LiveTimeline& timeline);

/// Returns a provisional verdict.json for a run in progress. The verdict comes from `so_far`, not
/// from `run`. `story` holds the events that read_story() returned.
std::string live_verdict_json(RunSummary run, const checkers::VerdictSoFar& so_far,
                              std::int64_t checked_ns, int exit_code, const EventLog& story);

}  // namespace assize::reports
