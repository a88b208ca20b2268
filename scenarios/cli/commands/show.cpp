#include "scenarios/cli/command.h"
#include "scenarios/tools/inspect/events.h"

namespace assize::scenarios {

void add_show(Command& command) {
    auto& options =
        command.define("show", run_show, "Show one event of a run in detail, with its causes");
    command.footer("Example:\n  assize show out/latest 38");
    command.required("run", "RUN", options.run, "The folder of a run, such as out/latest");
    command.option("event", "EVENT", options.event,
                   "The id of the event, as `assize log` shows it, but without the #");
}

}  // namespace assize::scenarios
