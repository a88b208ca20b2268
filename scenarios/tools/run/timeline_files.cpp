#include "scenarios/tools/run/timeline_files.h"

#include <fmt/format.h>

#include <vector>

#include "reports/drawing/svg.h"
#include "reports/story/story_picture.h"
#include "reports/timeline/make_timeline.h"
#include "reports/timeline/text.h"
#include "reports/words/quoting.h"
#include "scenarios/console/safe_streams.h"

namespace assize::scenarios {

sim::Result<void, std::string> write_timelines(RunFolder& folder,
                                               const reports::RunSummary& summary,
                                               const reports::EventLog& log) {
    auto written = folder.write(kTimelineSvgFile, to_svg(reports::story_picture(summary, log)));
    if (!written) return written;
    const std::vector<reports::Timeline> pages = reports::make_timelines(
        log, summary.verdict,
        {.command = fmt::format("assize timeline {} --all", reports::for_shell(summary.folder)),
         .target = summary.target_name()});
    std::string text;
    for (const reports::Timeline& page : pages) {
        text += (text.empty() ? "" : "\n") + reports::to_text(page, {.legend = true});
    }
    return folder.write(kTimelineTextFile, with_controls_escaped(text));
}

}  // namespace assize::scenarios
