#include "scenarios/cli/command.h"
#include "scenarios/tools/info/info_commands.h"

namespace assize::scenarios {

void add_bench(Command& command) {
    auto& options = command.define("bench", run_bench, "Measure the speed of Assize itself");
    command.option("benchmark", "TEXT", options.benchmark,
                   "What to measure: kernel, cluster, checkers, timeline, hunt, serve, audit, "
                   "scale, proxy, kafka or virtual (default: kernel)");
    command.option("--out", "FILE", options.out, "Write to FILE instead of standard output");
    std::string group = "Options of hunt, scale and virtual";
    const auto pass_on = [&](const std::string& name, const char* type, const char* meaning) {
        const auto add = [&options, name](const std::string& value) {
            options.of_script.push_back(name + "=" + value);
        };
        command.parser->add_option_function<std::string>(name, add, meaning)
            ->type_name(type)
            ->group(group);
    };
    pass_on("--only", "NAME[,NAME]",
            "Run only these parts of the benchmark (see docs/hunt.md and docs/performance.md)");
    group = "Options of hunt";
    pass_on("--hunts", "N", "The number of hunts for each bug (default: 5)");
    pass_on("--runs", "N", "Stop a hunt after this many runs (default: 10000)");
    pass_on("--keep", "FILE",
            "Save each hunt in this file, and skip the hunts that are already in it");
    pass_on("--page", "DIR", "Write museum.md with its plans and pictures to this folder");
    group = "Options of scale";
    pass_on("--before", "PROGRAM", "Compare with this earlier build of assize");
    pass_on("--kafka", "HOSTS", "Compare with this real Kafka cluster of three nodes");
    pass_on("--size", "PERCENT",
            "Scale the records, partitions and times by this percentage (default: 100)");
    pass_on("--pairs", "N", "The number of measurements for each ratio (default: 5)");
}

}  // namespace assize::scenarios
