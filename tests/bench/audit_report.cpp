#include <fmt/format.h>
#include <poll.h>
#include <sys/resource.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "sim/native/os/private_folder.h"
#include "sim/native/os/stopwatch.h"
#include "sim/native/os/subprocess.h"
#include "tests/bench/reports.h"

namespace assize::bench {

namespace {

/// Returns the output of `kafka-topics --describe` for topics with six partitions on three
/// replicas. They have four kinds of settings.
std::string described_topics(int brokers, int topics) {
    std::string text;
    for (int topic = 0; topic < topics; ++topic) {
        text += fmt::format(
            "Topic: t{}\tPartitionCount: 6\tReplicationFactor: 3\t"
            "Configs: min.insync.replicas={},cleanup.policy={}\n",
            topic, 1 + topic % 2, topic % 4 < 2 ? "delete" : "compact");
        for (int partition = 0; partition < 6; ++partition) {
            const int first = 6 * topic + partition;
            text += fmt::format(
                "\tTopic: t{0}\tPartition: {1}\tLeader: {2}\tReplicas: {2},{3},{4}\tIsr: "
                "{2},{3},{4}\n",
                topic, partition, 1 + first % brokers, 1 + (first + 1) % brokers,
                1 + (first + 2) % brokers);
        }
    }
    return text;
}

/// Returns the fewest runs of a row in audit.json, or 0 if there is no such file.
std::int64_t fewest_runs_in(const std::filesystem::path& path) {
    const Figures audit = Figures::parse(std::ifstream(path), nullptr, false);
    if (audit.is_discarded()) return 0;
    std::vector<std::int64_t> runs;
    for (const Figures& row : audit["rows"]) {
        if (row["not_applicable"].is_null()) runs.push_back(row["runs"]);
    }
    return std::ranges::min(runs);
}

/// Audits a cluster with two workers. Returns none if the audit fails.
std::optional<Figures> timed_audit(int brokers, int topics, const std::string& limit) {
    const auto folder = os::make_private_folder();
    if (!folder) return std::nullopt;
    const std::filesystem::path input = **folder / "topics.txt";
    const std::filesystem::path output = **folder / "audit.json";
    std::ofstream(input) << described_topics(brokers, topics);

    const os::Stopwatch stopwatch;
    const auto seconds = [&] { return static_cast<double>(stopwatch.elapsed_ns()) / 1e9; };
    os::ChildProcess audit;
    if (!audit.start({assize_program(), "audit", input, limit, "-j2", "--quiet", "--out", **folder},
                     {.output = os::StandardOutput::kToStandardError})) {
        return std::nullopt;
    }
    Figures figures{{"first_table_s", nullptr}};
    for (; !audit.exit_status(); poll(nullptr, 0, 100)) {
        if (figures["first_table_s"].is_null() && fewest_runs_in(output) > 0) {
            figures["first_table_s"] = seconds();
        }
    }
    if (audit.exit_status() > 2) return std::nullopt;
    figures["total_s"] = seconds();
    figures["runs_per_row"] = fewest_runs_in(output);
    return figures;
}

}  // namespace

std::optional<Figures> measure_audit() {
    std::optional<Figures> figures = timed_audit(3, 1, "--budget=60s");
    const auto small = timed_audit(3, 1, "--runs=10");
    const auto large = timed_audit(30, 5'000, "--runs=10");
    if (!figures || !small || !large) {
        fmt::print(stderr, "assize audit failed\n");
        return std::nullopt;
    }
    rusage usage{};
    getrusage(RUSAGE_CHILDREN, &usage);
    (*figures)["small_s"] = small->at("total_s");
    (*figures)["large_s"] = large->at("total_s");
    (*figures)["large_to_small"] =
        large->at("total_s").get<double>() / small->at("total_s").get<double>();
    (*figures)["rss_mib"] = static_cast<double>(usage.ru_maxrss) / 1024;
    return figures;
}

void print_audit(const Figures& figures) {
    const auto line = [&](const char* what, const char* key, const char* unit) {
        fmt::print("{:<50}{:>10.1f} {}\n", what, figures[key].get<double>(), unit);
    };
    fmt::print("assize audit with two workers: 3 brokers, 1 topic, a budget of a minute\n\n");
    line("The first table after", "first_table_s", "s");
    line("The end after", "total_s", "s");
    line("Runs of the row with the fewest", "runs_per_row", "");
    fmt::print("\nWith --runs 10, including fixes and examples\n\n");
    line("3 brokers, 1 topic", "small_s", "s");
    line("30 brokers, 5 000 topics of four kinds", "large_s", "s");
    line("The second compared with the first", "large_to_small", "x");
    line("Memory of the largest process", "rss_mib", "MiB");
}

}  // namespace assize::bench
