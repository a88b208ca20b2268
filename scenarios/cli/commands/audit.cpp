#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/audit/audit_command.h"
#include "scenarios/audit/operation/steps.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/shared_options.h"
#include "scenarios/plan/permissions.h"

namespace assize::scenarios {

void add_audit(Command& command) {
    auto& options = command.define(
        "audit", run_audit_command,
        "Find the faults that lose data in your cluster, and the settings that prevent it");
    const auto add = [&](const char* name, std::string& value, const char* meaning,
                         const char* type) {
        return command.option(name, type, value, meaning)->take_last();
    };
    command.option("file", "FILE...", options.paths,
                   "Your configuration: server.properties, Docker Compose, Kubernetes manifests, "
                   "Strimzi, Helm values, client settings, or the output of terraform show -json "
                   "or of Kafka's tools, such as kafka-topics --describe");
    command
        .option("--brokers", "N", options.brokers, "The number of brokers, if no file states it")
        ->check(CLI::Range(1, 1000).description(""));
    CLI::Option* servers = add("--bootstrap-server", options.bootstrap_server,
                               "Read the configuration from a running cluster", "HOSTS");
    add("--command-config", options.command_config,
        "The TLS and SASL settings for --bootstrap-server", "FILE")
        ->needs(servers);
    command.parser
        ->add_flag("--allow-commands", permissions().commands,
                   "Let --command-config name a command or a library, as for Kerberos")
        ->needs(servers);
    // A value that is dropped or empty would leave a part of the operation unchecked.
    const auto add_whole = [&](const char* name, std::string& value, const char* meaning,
                               const char* type) {
        return command.option(name, type, value, meaning)->check([](const std::string& text) {
            return std::string(text.empty() ? "the value is empty" : "");
        });
    };
    add_whole("--racks", options.racks, "The rack of each broker, such as 1:a,2:b,3:c", "LIST")
        ->join(',');
    CLI::Option* reassign = add_whole("--reassign", options.operation.reassign,
                                      "Check this JSON of kafka-reassign-partitions", "FILE");
    add("--throttle", options.operation.throttle, "Its throttle, such as 50MB/s", "RATE")
        ->needs(reassign);
    add_whole("--remove", options.operation.remove,
              "Check that these brokers can then stop permanently", "IDS")
        ->join(',');
    command.repeatable("--restart", "all|IDS|rack:NAME", options.operation.restarts,
                       "Check that these brokers can then restart together, or all in turn");
    add("--budget", options.budget,
        "Finish within this real time. Without --runs, the default is 60s", "TIME");
    add("--runs", options.runs,
        "Run each fault N times. Without --budget, the result is repeatable", "N");
    add("--seed", options.seed,
        "The first seed (default: 1). 'commit' derives it from the git revision", "N");
    add("-j,--jobs", options.workers, "The number of parallel runs (default: one for each core)",
        "N");
    add("--fail-on", options.fail_on,
        "Also fail for these effects where they are no risk: lost, stuck, duplicated, reordered, "
        "skipped, torn, wrong, outage, write-outage, read-outage, failed-sends, or any",
        "LIST");
    add_caveat_policy(command, options.caveats,
                      {audit::Risk::kNames.begin(), audit::Risk::kNames.end()});
    CLI::Option* allow = command.parser->get_option("--allow");
    allow->description(fmt::format("{}. Also accepts a risk of an operation: {}",
                                   allow->get_description(), fmt::join(audit::Risk::kNames, ", ")));
    add("--out", options.out, "The folder for the results (default: out/audit-FILE)", "DIR");
    command.outputs["--junit"] = OutputKind::kJunit;
    add("--junit", options.junit, "Also write the results as JUnit XML", "FILE");
    command.outputs["--emit-scenario"] = OutputKind::kScenario;
    add("--emit-scenario", options.emit_scenario,
        "Write the cluster as a scenario file. Add --runs 0 to skip the audit", "FILE");
}

}  // namespace assize::scenarios
