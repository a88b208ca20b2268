#include "scenarios/kafka/warm/warm_jvm.h"

#include <fmt/format.h>

#include <array>
#include <fstream>
#include <map>

#include "scenarios/kafka/clients/driver_jar.h"
#include "scenarios/kafka/hooks/hook_file.h"
#include "scenarios/kafka/nodes/java.h"
#include "scenarios/kafka/nodes/nodes.h"
#include "scenarios/plan/kafka_release.h"
#include "sim/native/os/machine_state.h"
#include "sim/native/os/output_file.h"
#include "sim/native/supervisor/image_format.h"
#include "sim/native/supervisor/processor.h"
#include "sim/sync/task_group.h"

namespace assize::scenarios::real {

namespace {

constexpr std::string_view kSourceOfWarmJvm =
#include "scenarios/kafka/warm/WarmJvm.java.inc"
    ;
constexpr std::string_view kSourceOfWarmUp =
#include "scenarios/kafka/warm/WarmUp.java.inc"
    ;
constexpr const char* kImageFile = "image";
constexpr const char* kVisitsFile = "visits.tsv";

constexpr std::array kOptionsOfWarmJvm{
    // A copy pays for each page that it touches for the first time.
    "-Xmn16m", "-Xms256m",
    // What is compiled in the warm-up need not be compiled again in every copy.
    "-XX:CompileThresholdScaling=0.1", "-XX:+UnlockDiagnosticVMOptions",
    "-XX:-BytecodeVerificationRemote", "-Djdk.net.hosts.file=/srv/hosts",
    "--add-opens=java.base/java.lang=ALL-UNNAMED", "--add-opens=java.base/java.util=ALL-UNNAMED",
    "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED"};

sim::Result<supervisor::Sandbox, std::string> jvm_with_classes(const Distribution& distribution,
                                                               const std::filesystem::path& folder,
                                                               const std::filesystem::path& cache) {
    auto jvm = TRY(
        jvm_for(distribution, folder, kNoArchive, supervisor::Clock::kVirtual, cache / "classes"));
    jvm.command.insert(jvm.command.end(), kOptionsOfWarmJvm.begin(), kOptionsOfWarmJvm.end());
    jvm.command.emplace_back("WarmJvm");
    return jvm;
}

model::ClusterConfig cluster_of_warm_up(const Distribution& distribution) {
    model::ClusterConfig cluster = model::ClusterConfig::combined(3);
    cluster.settings = {
        {"broker.heartbeat.interval.ms", "500"},      {"broker.session.timeout.ms", "2000"},
        {"group.initial.rebalance.delay.ms", "0"},    {"log.cleaner.backoff.ms", "1000"},
        {"log.retention.check.interval.ms", "1000"},  {"offsets.topic.num.partitions", "3"},
        {"transaction.state.log.num.partitions", "3"}};
    add_features_of_release(distribution.version, cluster);
    return cluster;
}

/// Runs the JVM until it has created the file `ready`, and saves it together with its visits.
sim::Result<void, std::string> run_and_save(const supervisor::Sandbox& jvm, HookFile& hooks,
                                            const std::filesystem::path& folder) {
    sim::Result<void, std::string> saved;
    PeriodsWithVisits periods;
    const auto body = [&](sim::Fiber& fiber, supervisor::Supervisor& supervisor) {
        supervisor::Program program(supervisor, jvm);
        sim::TaskGroup watcher(fiber);
        watcher.spawn([&](sim::Fiber& own) {
            for (std::error_code ignored; !std::filesystem::exists(folder / "ready", ignored);) {
                own.sleep(sim::Duration::milliseconds(100));
                for (const std::size_t place : hooks.take_visited()) ++periods[place];
            }
            saved = program.save_and_kill(own, folder / kImageFile);
        });
        return program.run(fiber);
    };
    TRY(run_alone(body, 128 + SIGKILL, sim::Duration::seconds(900))
            .map_error([&](const std::string& why) {
                return fmt::format("the warm-up {}:\n{}", why, last_lines_of(jvm.output));
            }));
    TRY(saved);
    std::string table;
    for (const auto& [place, count] : periods) table += fmt::format("{}\t{}\n", place, count);
    return os::write_whole_file(folder / kVisitsFile, table);
}

sim::Result<void, std::string> warm_up(const Distribution& distribution,
                                       const std::filesystem::path& folder) {
    auto sources = sources_of_driver(distribution);
    sources.insert({{"WarmJvm.java", kSourceOfWarmJvm}, {"WarmUp.java", kSourceOfWarmUp}});
    TRY(compile_java(distribution, sources, folder));
    supervisor::Sandbox jvm = TRY(jvm_with_classes(distribution, folder, folder));
    const auto nodes =
        TRY(Nodes::prepare(distribution, cluster_of_warm_up(distribution), folder, {}, {}, jvm));
    // All nodes run in this one JVM, and reach each other without a proxy.
    std::string& hosts = jvm.texts["hosts"] = "127.0.0.1 localhost\n";
    for (const NodeServices& each : nodes->addresses().nodes()) {
        hosts += fmt::format("{} {}\n", nodes->addresses().own_address(each.name), each.name);
        TRY(nodes->node(each.name).format_blank_disk());
    }
    jvm.output = folder / "warm-up.log";
    jvm.short_reads = supervisor::ShortReads::kUntrapped;
    const auto hooks = TRY(HookFile::create(folder / "hooks"));
    hooks->show_to(jvm);
    jvm.texts["name"] = "warm-up";
    TRY(run_and_save(jvm, *hooks, folder));
    // A machine that cannot restore the image should fall back now, and not fail in each run.
    jvm.image = folder / kImageFile;
    jvm.texts["arguments"] = "";
    return run_alone(jvm);
}

}  // namespace

sim::Result<supervisor::Sandbox, std::string> warm_jvm(const Distribution& distribution,
                                                       const std::filesystem::path& folder,
                                                       const Progress& progress) {
    if (!distribution.is_at_least(3, 5))
        return sim::Failure(std::string("the warm-up needs Kafka 3.5 or later"));
    // An image has addresses that the kernel has chosen, and code for the visible processor.
    const std::string machine =
        sha256_in_hex(os::kernel_release() + supervisor::describe_visible_processor());
    const auto cache = distribution.derived / fmt::format("warm-{:.8}", machine);
    // The image is large, so somebody may have deleted it to make room.
    if (std::error_code ignored;
        std::filesystem::exists(cache, ignored) && !supervisor::is_whole_image(cache / kImageFile))
        std::filesystem::remove_all(cache, ignored);
    TRY(make_once(cache, [&](const std::filesystem::path& part) {
        if (progress)
            progress(fmt::format("warming up Kafka {} once, which takes a minute or two",
                                 distribution.version));
        return warm_up(distribution, part);
    }));
    supervisor::Sandbox jvm = TRY(jvm_with_classes(distribution, folder, cache));
    jvm.image = cache / kImageFile;
    return jvm;
}

PeriodsWithVisits visits_in_warm_up(const supervisor::Sandbox& warm) {
    PeriodsWithVisits periods;
    std::ifstream table(warm.image.parent_path() / kVisitsFile);
    for (std::size_t place = 0; table >> place;) table >> periods[place];
    return periods;
}

}  // namespace assize::scenarios::real
