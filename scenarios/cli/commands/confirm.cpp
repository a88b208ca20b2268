#include "scenarios/cli/shared_options.h"
#include "scenarios/kafka/nodes/distribution.h"
#include "scenarios/search/confirm/confirm_command.h"

namespace assize::scenarios {

void add_confirm(Command& command) {
    auto& options =
        command.define("confirm", confirm::run_confirm,
                       "Check whether a real Kafka shows the same failure as a simulated run");
    command
        .option(
            "run", "RUN|PLAN|CAVEAT", options.path,
            "A run folder, a plan, a scenario, or the id of a known bug (see assize list caveats)")
        ->required();
    command
        .option("--runs", "N", options.attempts,
                "Try at most N seeds, until one shows the failure (default: 5)")
        ->check(CLI::Range(1, confirm::kMaxAttempts));
    command
        .option("--on", "kafka:VERSION|kafka:FOLDER", options.releases,
                "The Kafka release, or the folder of a distribution; repeat it to compare releases "
                "(default: the one that the plan names, or the release that the model follows)")
        ->allow_extra_args(false)
        ->check([](const std::string& on) {
            const auto parsed = real::parse_kafka_choice(on);
            return parsed ? std::string() : parsed.error();
        });
    command
        .option("--clients", "java:VERSION|java:FOLDER|model", options.clients,
                "The clients (default: those that the plan names, or the Java clients of the "
                "release of --on. If these cannot run the plan, the model's clients)")
        ->check([](const std::string& clients) {
            const auto parsed = real::parse_kafka_choice(clients, true);
            return parsed || clients == "model" ? std::string() : parsed.error();
        });
    command.flag("--real-time", options.real_time,
                 "Run Kafka in real time. The seed then does not determine the run");
    add_jobs(command, options.jobs, "The number of parallel attempts (default: 1)");
    command.option("--seed", "N", options.seed,
                   "The first seed, in decimal or as 0x... (default: the scenario's seed)");
    add_set(command, options.settings);
    command.option("--out", "DIR", options.out,
                   "Create the result folder in this folder (default: out)");
}

}  // namespace assize::scenarios
