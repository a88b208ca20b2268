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

// The JSON texts about a run that goes on: docs/control.md#the-verdict-and-the-timeline.

struct LiveEvent {
    std::uint64_t id;  // In the trace.
    std::string kind;
    std::string json;
};

/// Returns the events of a timeline after the one with that id; of a kind only the last 50.
std::vector<LiveEvent> live_events(const LiveTimeline& timeline, std::uint64_t after);

/// Returns those events, all spans, and the plots of an outline with at most 12 lines each.
std::string live_timeline_json(const LiveTimeline& timeline, std::uint64_t after,
                               const RunOutline& outline);

/// Returns the ids of the events that the story of a verdict tells, in ascending order.
std::vector<std::uint64_t> story_of(const checkers::Verdict& verdict);

/// Returns the events of a story from a trace file, among those of the timeline that its words
/// refer to. An event that cannot be read is left out.
EventLog read_story(const std::vector<std::uint64_t>& story, const std::filesystem::path& trace,
                    const LiveTimeline& timeline);

/// Returns verdict.json for `so_far`, which replaces the verdict of the summary.
std::string live_verdict_json(RunSummary run, const checkers::VerdictSoFar& so_far,
                              std::int64_t checked_ns, int exit_code, const EventLog& story);

}  // namespace assize::reports
