#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "reports/document/document.h"
#include "reports/story/headline.h"
#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"

namespace assize::reports {

/// One step of an explanation.
struct StoryStep {
    /// Units: nanoseconds since the start of the faults phase, which is the clock of `at` in a
    /// scenario. Earlier times are negative.
    std::int64_t at_ns = 0;
    std::string sentence;                   // One or more complete sentences.
    std::string process = {};               // The process that acts. Empty if there is none.
    std::vector<sim::EventId> events = {};  // The events that the sentence describes.
    std::vector<std::int64_t> faults = {};  // The faults that it describes, by their place from 0.
};

/// The explanation of a run, for a reader who knows Kafka but not Assize. The terminal, the
/// picture, the report, the live page and the messages of tests all show this one explanation.
/// Invariant: there are at most kStepsMost steps, in the order of time.
struct Story {
    static constexpr std::size_t kStepsMost = 7;

    Headline headline;
    std::vector<std::string> reasons = {};  // The cause of the result, and other effects.
    std::string about_exit_code = {};       // Empty for a pass, and if the code is not known.
    std::vector<StoryStep> steps = {};
    std::string about_steps = {};  // Says how the faults were selected, if not by experiment.
    std::vector<std::string> clients = {};  // The effects that clients saw.
    std::vector<std::string> advice = {};   // Each has a change and its cost.
    std::int64_t origin_ns = 0;             // The start of the faults phase in the trace.
    std::string partition = {};  // The partition that the story is about; empty if there is none.
};

/// Explains a run. The log may be empty or an excerpt; steps whose events it lacks are left out.
/// Requires: `run` outlives the story.
Story make_story(const RunSummary& run, const EventLog& log);

class StoryEvents;
/// Explains a run whose events the caller has already indexed.
Story make_story(const RunSummary& run, const StoryEvents& events);

/// Returns a time of a story as "3.004 s".
std::string story_time(std::int64_t at_ns);

}  // namespace assize::reports
