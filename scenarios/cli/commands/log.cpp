#include "scenarios/cli/command.h"
#include "scenarios/cli/inspect/about_option.h"
#include "scenarios/cli/inspect/events.h"

namespace assize::scenarios {

void add_log(Command& command) {
    auto& options = command.define("log", run_log, "List the events of a run, one per line");
    command.footer(
        "Each line has the time in ms since the faults phase began, the event's id, and its "
        "process.\n\n"
        "Examples:\n"
        "  assize log out/latest --kind log_truncated,isr_committed\n"
        "  assize log out/latest --about orders-0@41 --process broker-1\n"
        "  assize log out/latest --event 38");
    command.required("run", "RUN", options.words, "The folder of a run, such as out/latest")
        ->option_text("RUN REQUIRED");
    command
        .repeatable("--kind", "KIND[,KIND]", options.kinds,
                    "Show only these kinds of events (see assize list events)")
        ->delimiter(',');
    command
        .repeatable("--process", "NAME[,NAME]", options.processes,
                    "Show only the events of these processes, such as broker-1")
        ->delimiter(',');
    command.repeatable("--about", "WHAT", options.about, kAboutHelp);
    command.option("--from", "TIME", options.from,
                   "Start at this time, such as 2.9s. A number without a unit is in ms");
    command.option("--to", "TIME", options.to, "Stop at this time");
    command.flag("--changed", options.changed,
                 "Leave out the events that changed nothing, such as heartbeats and empty fetches");
    CLI::Option* event = command.parser->add_option_function<std::string>(
        "--event", [&options](const std::string& id) { options.event = id; },
        "Show one event in detail, with its causes. Write its id without the #");
    // A shell takes "#38" for a comment, and run_log() explains that.
    command.exclude_others(event->expected(0, 1)->type_name("ID"), {});
}

}  // namespace assize::scenarios
