#include "reports/html/html_report.h"

#include "reports/drawing/cause_graph.h"
#include "reports/drawing/draw.h"
#include "reports/html/event_columns.h"
#include "reports/html/packed.h"
#include "reports/html/page.h"
#include "reports/html/run_data.h"
#include "reports/html/run_views.h"

namespace assize::reports {

std::string html_report(const RunSummary& run, const EventLog& log, std::string_view plan,
                        const std::vector<std::string>& about) {
    return html_report(RunViews(run, log, {.about = about}), plan);
}

std::string html_report(const RunViews& views, std::string_view plan) {
    const RunSummary& run = views.run;
    const EventLog& log = views.sources.log;
    std::string html;
    for (const std::string_view piece : page_before_data()) html += piece;
    html += "<script id=\"run\" type=\"application/json\">";
    html += run_data(views, plan);
    html += "</script>\n<script id=\"events\" type=\"text/plain\">";
    html += packed(event_columns(log, views.describer));
    html += "</script>\n<figure id=\"picture\">";
    html += views.story_svg.substr(views.story_svg.find("<svg")) + "</figure>\n";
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
