#include "scenarios/cli/inspect/timeline.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/inspect/about_option.h"

namespace assize::scenarios {

void add_timeline(Command& command) {
    auto& options = command.define("timeline", run_timeline,
                                   "Draw the timeline of a run, as text or as a picture");
    command.required("run", "RUN", options.run, "The folder of the run: out/latest");
    command.outputs["--out"] = OutputKind::kTimeline;
    command.repeatable("-o,--out", "FILE", options.outputs,
                       "Output file (default: standard output): " + timeline_suffixes());
    command.repeatable("--about", "WHAT", options.about, kAboutHelp);
    command.option("--view", "VIEW", options.view,
                   "story (the default), messages (a message diagram), or causes (a graph)");
    command.option("--property", "NAME", options.property, "Show the violation of this guarantee");
    command.option("--from", "TIME", options.from,
                   "Start at this time of the event log, such as 2.9s");
    command.option("--to", "TIME", options.to, "End at this time");
    command.flag("--all", options.all, "Show all events");
    command.option("--rows", "N", options.rows, "Rows on each page (default: 60)");
    command.option("--width", "N", options.text.width, "Columns of text (default: 100)");
    command.flag("--ascii", options.text.ascii, "Use only ASCII characters in text");
    command.flag("--legend", options.text.legend, "Explain the symbols");
    command.footer(
        "The options from --about on, except --view, select the message diagram.\n"
        "Example: assize timeline out/latest -o story.png");
    command.parser->callback([&options, parser = command.parser] {
        for (const CLI::Option* each : parser->get_options()) {
            if (each->count() > 0) options.given.insert(each->get_name());
        }
    });
}

}  // namespace assize::scenarios
