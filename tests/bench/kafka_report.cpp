// The CPU time of a run on real Kafka, on warm JVMs, on cold JVMs, and in real time.

#include <fmt/format.h>

#include "sim/native/os/private_folder.h"
#include "sim/native/os/subprocess.h"
#include "tests/bench/reports.h"

namespace assize::bench {

namespace {

constexpr int kRoundsOfKafkaRuns = 3;
constexpr const char* kModesOfKafka[] = {"warm", "cold", "real"};

/// Returns the verdict, or null if the run did not pass.
Figures run_leader_crash(std::string_view mode, int seed) {
    const auto folder = os::make_private_folder().value();
    std::vector<std::string> command{
        assize_program(),
        "run",
        "leader_crash",
        "--json",
        "--progress=none",
        "--on=kafka:4.4.0",
        fmt::format("--seed={}", seed),
        "--out=" + folder->string(),
        R"(--set=cluster={brokers=3,roles="combined",timeouts="short"})"};
    command.push_back(mode == "real" ? "--real-time" : fmt::format("--set=kafka.jvms={}", mode));
    const auto run = os::run_and_capture(command);
    return run && run->exit_status == 0 ? Figures::parse(run->standard_output) : Figures();
}

}  // namespace

std::optional<Figures> measure_kafka() {
    Figures figures;
    for (int seed = 1; seed <= kRoundsOfKafkaRuns; ++seed) {
        for (const char* mode : kModesOfKafka) {
            const Figures verdict = run_leader_crash(mode, seed);
            if (verdict.is_null() ||
                (verdict["clock"] == "real") != (mode == std::string_view("real"))) {
                fmt::print(stderr, "Kafka was not measured: no {} run passed\n", mode);
                return std::nullopt;
            }
            Figures& means = figures[mode];
            const auto add = [&](const char* key, const Figures& ns) {
                const double before = means.contains(key) ? means[key].get<double>() : 0;
                means[key] = before + ns.get<double>() / 1e9 / kRoundsOfKafkaRuns;
            };
            add("nodes_cpu_s", verdict["target"]["nodes_cpu_ns"]);
            add("assize_cpu_s", verdict["target"]["assize_cpu_ns"]);
            add("wall_s", verdict["stats"]["wall_ns"]);
        }
    }
    for (Figures& means : figures) {
        means["runs_per_cpu_hour"] =
            3600 / (means["nodes_cpu_s"].get<double>() + means["assize_cpu_s"].get<double>());
    }
    return figures;
}

void print_kafka(const Figures& figures) {
    fmt::print("leader_crash on three combined nodes of Kafka 4.4.0, means of {} runs\n",
               kRoundsOfKafkaRuns);
    fmt::print("{:<9}{:>13}{:>14}{:>8}{:>19}\n", "mode", "nodes CPU s", "Assize CPU s", "wall s",
               "runs per CPU hour");
    for (const char* mode : kModesOfKafka) {
        const auto of = [&](const char* key) { return figures[mode][key].get<double>(); };
        fmt::print("{:<9}{:>13.1f}{:>14.1f}{:>8.1f}{:>19.0f}\n", mode, of("nodes_cpu_s"),
                   of("assize_cpu_s"), of("wall_s"), of("runs_per_cpu_hour"));
    }
}

}  // namespace assize::bench
