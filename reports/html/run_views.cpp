#include "reports/html/run_views.h"

#include "reports/drawing/svg.h"
#include "reports/story/story_picture.h"

namespace assize::reports {

RunViews::RunViews(const RunSummary& summary, const EventLog& log, const TimelineOptions& options)
    : run(summary),
      describer(log),
      sources(log, describer, summary.verdict),
      pages(make_timelines(sources, options)),
      story_svg(to_svg(story_picture(summary, log))),
      about(options.about) {}

}  // namespace assize::reports
