#include "scenarios/cli/shared_options.h"
#include "scenarios/search/hunt/hunt_command.h"
#include "scenarios/search/hunt/mpi/mpi_ranks.h"
#include "scenarios/search/real_hunt/real_hunt.h"

namespace assize::scenarios {

namespace {

void add_merging(Command& command, HuntSettings& options) {
    CLI::Option* merge =
        command.flag("--merge", options.merges,
                     "Run nothing, and combine the results of shards in out/merged. The arguments "
                     "are then their folders, such as out/hunt-1of4");
    command.exclude_others(merge, {"--out", "--junit", "--all-probes"});
}

void add_systematic(Command& command, HuntSettings& options) {
    command.flag(
        "--systematic", options.systematic,
        "Inject one fault at each step of the scenario in turn (the default with COMMAND)");
    command
        .option("--depth", "N", options.depth,
                "With 2, also inject a second fault at each step of a recovery")
        ->take_last();
    CLI::Option* from_case =
        command.option("--from-case", "N", options.from_case,
                       "Continue a systematic hunt at this case, and keep its earlier results");
    command
        .option("--case", "N", options.only_case,
                "Run only this case of a systematic hunt, and draw its timeline")
        ->excludes(from_case->take_last());
}

void add_real_kafka(Command& command, HuntSettings& options) {
    command.option(
        "--on", "TARGET", options.on,
        "Search in a real Kafka. TARGET is a version, such as kafka:4.4.0, or kafka:FOLDER");
    command.option(
        "--clients", "LIBRARY", options.clients,
        "Use Kafka's own Java clients. LIBRARY is a version, such as java:4.4.0, or java:FOLDER");
    command
        .option("--screen", "N", options.screen,
                "Simulate N plans to choose the plan of each real run (default: 24)")
        ->check(CLI::Range(1, 500))
        ->group(kHiddenOptions);
    command
        .option("--stalls", "N", options.stalls,
                "Add up to N stalls of Kafka's threads to each run (default: 32 in random "
                "clusters, and otherwise 0)")
        ->check(CLI::Range(0, 60));
    command.flag("--coverage", options.coverage,
                 "Write a JaCoCo report on the code of Kafka that the runs have executed");
    command.flag("--compare", options.compare,
                 "Also fail if the model and the real processes behave differently");
}

}  // namespace

void add_hunt(Command& command) {
    auto& options = command.define(
        "hunt", run_hunt, "Search for failures with random faults, or with a fault at every step");
    command.footer(
        "To test your own application, add -- COMMAND [ARG...] after the options. Assize starts "
        "it\n"
        "many times, as assize serve does, and injects faults at its requests. It tries all\n"
        "cases, unless --runs or --budget asks for a sample.");
    options.join_ranks = join_mpi_ranks;
    options.real_options = real_hunt_options;

    const auto add = [&](const char* name, std::string& value, const char* meaning,
                         const char* type) {
        command.option(name, type, value, meaning)->take_last();
    };
    command.option("scenario", "SCENARIO...", options.paths,
                   "Scenarios or plans to run with new seeds (default: random clusters)");
    add_systematic(command, options);
    add("--budget", options.budget,
        "Stop after this real time, including shrinking (default without --runs or COMMAND: 5m)",
        "TIME");
    add("--runs", options.runs, "Stop after N runs", "N");
    add("--max-fail", options.max_fail, "Stop after N new kinds of failure", "N");
    add("--seed", options.seed,
        "The first seed; 'commit' derives it from the git revision (default: random, or 1 with "
        "--systematic)",
        "N");
    add("-j,--jobs", options.workers,
        "Parallel runs (default: one per core, or up to 20 per core with COMMAND)", "N");
    add("--shard", options.shard,
        "Run one shard, such as 2/4; 'auto' reads it from the CI's environment variables", "I/N");
    add("--out", options.out, "Write the results to this folder (default: out/hunt)", "DIR");
    add("--corpus", options.corpus,
        "Try the failures in DIR first, and save new ones there instead of in OUT/corpus", "DIR");
    add("--new-to", options.new_to, "Save new failures in this folder instead of the corpus",
        "DIR");
    command.outputs["--junit"] = OutputKind::kJunit;
    add("--junit", options.junit, "Write the result as JUnit XML", "FILE");
    add("--bug", options.bug, "Plant a bug in the model (see assize list bugs)", "NAME");
    add("--speed", options.speed, "With COMMAND, simulate N seconds per real second (default: 1)",
        "N");
    command.flag("--virtual-time", options.virtual_time,
                 "Run COMMAND in virtual time, so that long faults are fast and failures repeat");
    add_allow_commands(command);
    add_real_kafka(command, options);
    add_set(command, options.settings);
    // Replace the example in the help of --set. Without a scenario file, a hunt generates random
    // scenarios, and --set then accepts only a few keys.
    command.parser->get_option("--set")->description(
        "Override a value, such as phases.faults=20s; may be repeated");
    add_broker_config(command, options.broker_config);
    command.flag("--no-shrink", options.no_shrink,
                 "Do not reduce failures to their smallest example");
    add_strict(command, options.strict);
    add_caveat_policy(command, options.caveats);
    add_all_probes(command, options.all_probes);
    add_merging(command, options);
}

}  // namespace assize::scenarios
