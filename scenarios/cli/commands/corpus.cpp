#include "scenarios/search/hunt/corpus.h"
#include "scenarios/cli/shared_options.h"

namespace assize::scenarios {

void add_corpus(Command& command) {
    auto& options = command.define(
        "corpus", run_corpus, "Save failures in a folder, and run them again as regression tests");
    command.footer(
        "Examples:\n"
        "  assize corpus add out/latest\n"
        "  assize corpus verify");
    command.required(
        "action", "add|list|verify", options.action,
        "`add` saves the failure of a run, `list` shows the saved failures, and `verify` "
        "fails if one of them still occurs");
    command.option("run", "RUN|PLAN", options.plan, "The run folder or plan file to add");
    command.option("--corpus", "DIR", options.folder,
                   "The folder of the saved failures (default: corpus)");
    add_jobs(command, options.workers,
             "Run this many plans at a time (default: one for each core)");
    command.flag("--update", options.update,
                 "With verify, turn failures that no longer happen into regression tests, "
                 "which must pass from then on");
    command.flag("--must-fail", options.must_fail,
                 "With verify, pass only if each failure that is not marked as fixed still occurs");
    add_strict(command, options.limits.strict);
    add_caveat_policy(command, options.limits.caveats);
}

}  // namespace assize::scenarios
