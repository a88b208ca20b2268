#include "scenarios/cli/options/plan_options.h"

#include <fmt/format.h>

#include "scenarios/cli/options/failure_options.h"
#include "scenarios/tools/run/exit_status.h"
#include "scenarios/tools/run/seed.h"

namespace assize::scenarios {

void add_set(CLI::App& parser, std::vector<std::string>& settings) {
    parser
        .add_option("--set", settings,
                    "Change a value of the scenario, such as cluster.brokers=5; repeatable")
        ->type_name("KEY=VALUE")
        ->expected(1)
        ->allow_extra_args(false)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
}

void add_broker_config(CLI::App& parser, std::optional<std::string>& path) {
    parser
        .add_option("--broker-config", path,
                    "Apply this server.properties to all nodes. It overrides the scenario's "
                    "[cluster.config]")
        ->type_name("FILE");
}

void add_plan_options(CLI::App& parser, PlanOptions& options) {
    parser
        .add_option("--seed", options.seed,
                    "The seed for all random choices, such as 42 or 0x2a. The same seed gives the "
                    "same run (default: the scenario's seed)")
        ->type_name("N");
    add_set(parser, options.settings);
    add_broker_config(parser, options.broker_config);
    parser
        .add_option("--out", options.out, "Write the results to a new folder in DIR (default: out)")
        ->type_name("DIR");
    parser
        .add_option("--bug,--variant", options.bug,
                    "Switch on a bug in the simulated cluster (see assize list bugs)")
        ->type_name("NAME");
    add_strict(parser, options.strict);
    add_caveat_policy(parser, options.caveats);
}

}  // namespace assize::scenarios
