#pragma once

#include <string>
#include <vector>

#include "reports/timeline/make_timeline.h"
#include "reports/timeline/sources.h"
#include "reports/trace/run_summary.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// The parts that report.html shares with the other files of a run. Each of them takes a pass over
/// all events, so they are made once.
struct RunViews : sim::NonCopyable {
    /// Requires: `summary` and `log` outlive this object, and `options` has no subjects.
    RunViews(const RunSummary& summary, const EventLog& log, const TimelineOptions& options = {});

    const RunSummary& run;
    const Describer describer;
    const TimelineSources sources;
    const std::vector<Timeline> pages;
    const std::string story_svg;
    const std::vector<std::string> about;  // The things that the report follows when it opens.
};

}  // namespace assize::reports
