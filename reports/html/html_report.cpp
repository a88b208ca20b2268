#include "reports/html/html_report.h"

#include "reports/drawing/cause_graph.h"
#include "reports/drawing/draw.h"
#include "reports/drawing/svg.h"
#include "reports/html/event_columns.h"
#include "reports/html/packed.h"
#include "reports/html/page.h"
#include "reports/html/run_data.h"
#include "reports/story/story_picture.h"
#include "reports/words/describe.h"

namespace assize::reports {

std::string html_report(const RunSummary& run, const EventLog& log, std::string_view plan) {
    const Describer describer(log);
    std::string html;
    for (const std::string_view piece : page_before_data()) html += piece;
    html += "<script id=\"run\" type=\"application/json\">";
    html += run_data(run, log, describer, plan);
    html += "</script>\n<script id=\"events\" type=\"text/plain\">";
    html += packed(event_columns(log, describer));
    html += "</script>\n<figure id=\"picture\">";
    const std::string picture = to_svg(story_picture(run, log));
    html += picture.substr(picture.find("<svg")) + "</figure>\n";
    if (const auto graph = make_cause_graph(log, run.verdict, run.needed_faults)) {
        const auto svg = draw_dot(to_dot(*graph, ""), PictureFormat::kSvg);
        html += "<figure id=\"causes\" aria-label=\"Happens-before graph of the violation\">";
        html +=
            svg ? svg->bytes.substr(svg->bytes.find("<svg")) : "Graphviz cannot draw the causes.";
        html += "</figure>\n";
    }
    for (const std::string_view piece : page_after_data()) html += piece;
    return html;
}

}  // namespace assize::reports
