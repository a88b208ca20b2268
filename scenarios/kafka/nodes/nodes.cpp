#include "scenarios/kafka/nodes/nodes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <poll.h>
#include <sys/resource.h>

#include <system_error>
#include <tuple>
#include <utility>

#include "model/events.h"
#include "scenarios/kafka/nodes/formatted_disk.h"
#include "scenarios/kafka/nodes/java.h"
#include "scenarios/kafka/nodes/remote_store.h"
#include "scenarios/kafka/nodes/settings.h"
#include "scenarios/plan/format/java_properties.h"
#include "scenarios/plan/kafka_release.h"
#include "sim/invariant.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/native/supervisor/disk_copy.h"
#include "sim/simulation.h"

namespace assize::scenarios::real {
namespace {

sim::Duration cpu_time_of_ended_children() {
    rusage usage{};
    getrusage(RUSAGE_CHILDREN, &usage);
    return sim::Duration::seconds(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
           sim::Duration::microseconds(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec);
}

/// Waits until the JVM has ended or `is_done` returns true, for two minutes at most.
void await_jvm(NodeProcess& jvm, const std::function<bool()>& is_done) {
    for (int i = 0; i < 1200 && jvm.is_running() && !is_done(); ++i) poll(nullptr, 0, 100);
}

supervisor::Sandbox as_node(supervisor::Sandbox jvm, const std::filesystem::path& folder,
                            const std::string& name) {
    const char* main_class = model::role_of_process(name) == model::ProcessRole::kZooKeeper
                                 ? "org.apache.zookeeper.server.quorum.QuorumPeerMain"
                                 : "kafka.Kafka";
    return with_main_class(std::move(jvm), folder, name, {main_class, "./" + name + ".properties"});
}

}  // namespace

sim::Result<void, std::string> NodeProcess::format_blank_disk() {
    // Rename the old data folder, because deleting it would take too long during a run.
    std::error_code error;
    const std::string old_disk = fmt::format("{}.disk-{}", setup_.data.string(), disks_);
    if (std::filesystem::exists(setup_.data, error))
        std::filesystem::rename(setup_.data, old_disk, error);
    if (!error) std::filesystem::create_directories(setup_.data, error);
    if (error) return sim::Failure(fmt::format("cannot make {}: {}", old_disk, error.message()));
    return setup_.format(++disks_);
}

sim::Result<int, std::string> NodeProcess::run(sim::Fiber& fiber,
                                               supervisor::Supervisor& supervisor,
                                               bool has_disk_faults) {
    if (needs_blank_disk_) {
        TRY(format_blank_disk());
        if (const auto copied = supervisor::copy_to_disk(fiber, setup_.data); !copied)
            return sim::Failure(
                fmt::format("formatting its disk failed: {}", to_string(copied.error())));
    } else if (has_lost_power_) {
        TRY(supervisor::copy_from_disk(fiber, setup_.data));
    }
    is_all_cached_ = needs_blank_disk_ || (is_all_cached_ && !has_lost_power_);
    needs_blank_disk_ = has_lost_power_ = false;
    if (next_jvm_) setup_.jvm = *next_jvm_;
    // A third of a broker's calls read the header of a batch, mostly from the page cache.
    setup_.jvm.short_reads = is_all_cached_ && !has_disk_faults ? supervisor::ShortReads::kUntrapped
                                                                : supervisor::ShortReads::kFree;
    const auto data =
        setup_.jvm.working_folder / setup_.data.lexically_relative(log().parent_path());
    return supervised_.emplace(supervisor, setup_.jvm, data.lexically_normal()).run(fiber);
}

sim::Result<void, std::string> NodeProcess::start() {
    INVARIANT(!is_running(), "the last JVM of the node has ended");
    if (needs_blank_disk_) TRY(format_blank_disk());
    needs_blank_disk_ = false;
    jvm_ = std::make_unique<os::ChildProcess>();
    return jvm_->start(setup_.jvm.command, logging_to(log())).map_error([&](const auto& why) {
        jvm_.reset();
        return fmt::format("cannot start {}: {}", setup_.jvm.command.front(), why);
    });
}

bool NodeProcess::is_running() {
    return jvm_ && !jvm_->exit_status();
}

std::optional<int> NodeProcess::exit_status() {
    return jvm_ ? jvm_->exit_status() : std::nullopt;
}

void NodeProcess::signal(int number) {
    if (jvm_) jvm_->signal(number);
}

void NodeProcess::wipe() {
    kill();
    needs_blank_disk_ = true;
}

std::string NodeProcess::end_of_log() const {
    return last_lines_of(log());
}

Nodes::Nodes(Addresses addresses, std::filesystem::path folder)
    : addresses_(std::move(addresses)), folder_(std::move(folder)) {}

sim::Result<std::unique_ptr<Nodes>, std::string> Nodes::prepare(
    const Distribution& distribution, const model::ClusterConfig& cluster,
    const std::filesystem::path& folder, const Progress& progress, const KafkaPlan& kafka,
    const std::optional<supervisor::Sandbox>& supervised) {
    if (const auto error = model::check(cluster)) return sim::Failure(error->message);
    if (const auto rejected = rejected_settings(cluster); !rejected.empty()) {
        return sim::Failure(fmt::to_string(fmt::join(rejected, "\n")));
    }
    model::ClusterConfig whole = cluster;
    add_migration_controllers(kafka, whole);
    const std::filesystem::path absolute = std::filesystem::absolute(folder);
    using enum supervisor::Clock;
    if (supervised) return make(distribution, whole, absolute, *supervised, kVirtual, kafka);
    return make(distribution, whole, absolute,
                TRY(cold_jvm(distribution, absolute, kReal, progress)), kReal, kafka);
}

sim::Result<supervisor::Sandbox, std::string> Nodes::cold_jvm(const Distribution& distribution,
                                                              const std::filesystem::path& folder,
                                                              supervisor::Clock clock,
                                                              const Progress& progress) {
    // The class archive halves the startup time. It is valid only for jars with the same paths and
    // dates. In real time, a failure does not fail the run, because Java does without the archive.
    const std::filesystem::path archive =
        clock == supervisor::Clock::kReal
            ? distribution.derived / ("archive-" + stamp_of(distribution.named_jars()))
            : distribution.derived / "archive-of-sandbox";
    if (distribution.java_release() >= 13) {
        const auto made = make_once(archive, [&](const std::filesystem::path& part) {
            if (progress) progress("archiving the classes of Kafka once, for faster starts");
            return archive_classes(distribution, part, clock);
        });
        if (!made && clock == supervisor::Clock::kVirtual) return sim::Failure(made.error());
    }
    return jvm_for(distribution, folder, archive / kArchiveOfClasses, clock);
}

void Nodes::set_release(const std::string& name_of_node, const std::string& name) {
    node(name_of_node).use(as_node(releases_.at(name), folder_, name_of_node));
}

sim::Result<void, std::string> Nodes::set_mode(const std::string& node, MetadataMode mode) {
    auto& [settings, current] = modes_.at(node);
    current = mode;
    return os::write_whole_file(folder_ / (node + ".properties"),
                                properties_text(in_mode(settings, mode)));
}

sim::Result<std::unique_ptr<Nodes>, std::string> Nodes::make(const Distribution& distribution,
                                                             const model::ClusterConfig& cluster,
                                                             const std::filesystem::path& folder,
                                                             const supervisor::Sandbox& jvm,
                                                             supervisor::Clock clock,
                                                             const KafkaPlan& kafka) {
    auto reserved = TRY(clock == supervisor::Clock::kReal ? Addresses::reserve(cluster)
                                                          : Addresses::in_folder(cluster));
    std::unique_ptr<Nodes> nodes(new Nodes(std::move(reserved), folder));
    const Addresses& addresses = nodes->addresses_;
    nodes->stop();  // Removes the data of a run that was killed.

    if (kafka.tiered_storage == true) TRY(install_remote_store(distribution, folder));
    auto done = write_logging_settings(folder);
    const auto add = [&](const std::string& name, const model::config::Settings& settings,
                         const auto& format) {
        if (done)
            done = os::write_whole_file(folder / (name + ".properties"), properties_text(settings));
        if (done)
            done = os::write_whole_file(folder / (name + ".hosts"), addresses.hosts_file(name));
        if (done) done = os::write_whole_file(folder / (name + ".log"), "");
        nodes->processes_.emplace(name, NodeProcess::Setup{.jvm = as_node(jvm, folder, name),
                                                           .data = folder / data_folder_of(name),
                                                           .format = format});
    };
    for (const model::NodeConfig& node : cluster.nodes) {
        auto settings = kafka_settings(cluster, node, addresses);
        if (kafka.voters) use_dynamic_quorum(settings);
        if (kafka.tiered_storage == true) add_remote_store(settings, cluster, node);
        // Before 3.9, a node refuses to advertise its controller listener, which comes last.
        if (node.is_controller() && !distribution.is_at_least(3, 9)) {
            std::string& listeners = settings.at("advertised.listeners");
            listeners = listeners.substr(0, listeners.rfind(','));
            if (!node.is_broker()) settings.erase("advertised.listeners");
        }
        using enum MetadataMode;
        const MetadataMode first = cluster.zookeepers == 0 ? kKraft
                                   : node.is_broker()      ? kZooKeeper
                                                           : kMigrating;
        const MetadataMode& mode = (nodes->modes_[node.name()] = {settings, first}).second;
        std::optional<FormattedDisk> disk;
        if (first == kKraft || kafka.migration_controllers)
            disk = TRY(FormattedDisk::prepare(distribution, cluster, node, settings, folder, clock,
                                              kafka.voters));
        // With ZooKeeper, a broker formats its folders itself.
        add(node.name(), kafka.migration_controllers ? in_mode(settings, first) : settings,
            [&mode, disk, is_broker = node.is_broker()](int number) {
                return is_broker && mode != MetadataMode::kKraft ? sim::Result<void, std::string>()
                                                                 : disk->write(number);
            });
    }
    for (std::int32_t server = 1; server <= cluster.zookeepers; ++server) {
        const std::string name = model::zookeeper_name(server);
        const std::filesystem::path id_file =
            folder / (data_folder_of(name) + kFolderOfZooKeeper) / "myid";
        add(name, zookeeper_settings(cluster, server, addresses),
            [=](int) { return os::write_whole_file(id_file, std::to_string(server)); });
    }
    if (!done) return sim::Failure(done.error());
    nodes->cpu_time_before_ = cpu_time_of_ended_children();
    return nodes;
}

// Creates the class archive by starting a cluster of one node and shutting it down. When the JVM
// exits, it writes the classes that it has loaded.
sim::Result<void, std::string> Nodes::archive_classes(const Distribution& distribution,
                                                      const std::filesystem::path& folder,
                                                      supervisor::Clock clock) {
    const auto sandbox = TRY(jvm_for(distribution, folder, "", clock));
    const auto nodes =
        TRY(make(distribution, model::ClusterConfig::combined(1), folder, sandbox, clock));
    NodeProcess& jvm = nodes->node("broker-1");
    // There is no proxy, so the node must reach itself directly.
    const std::string hosts = nodes->addresses().own_address("broker-1") + " broker-1\n";
    TRY(os::write_whole_file(folder / "broker-1.hosts", hosts));
    if (clock == supervisor::Clock::kVirtual) {
        const auto start_and_stop = [&](sim::Fiber& fiber, supervisor::Supervisor& supervisor) {
            fiber.spawn([&](sim::Fiber& own) {
                own.sleep(sim::Duration::seconds(10));
                jvm.terminate();
            });
            return jvm.run(fiber, supervisor, false);
        };
        return run_alone(start_and_stop, 128 + SIGTERM).map_error([&](const std::string& why) {
            return fmt::format("a first start of Kafka {}:\n{}", why, jvm.end_of_log());
        });
    }
    TRY(jvm.start());
    await_jvm(jvm, [&] {
        return os::read_whole_file(jvm.log()).value_or("").find("Kafka Server started") !=
               std::string::npos;
    });
    jvm.terminate();
    await_jvm(jvm, [] { return false; });
    if (jvm.is_running() || jvm.exit_status() == 128 + SIGKILL) {
        return sim::Failure(std::string("the archive may be incomplete"));
    }
    return {};
}

NodeProcess& Nodes::node(std::string_view name) {
    const auto found = processes_.find(name);
    INVARIANT(found != processes_.end(), "there is a node of that name");
    return found->second;
}

void Nodes::stop() {
    // Kill all nodes before waiting for any, so that no node logs errors about the end of the
    // others.
    for (auto& [name, process] : processes_) process.kill();
    for (auto& [name, process] : processes_) process.stop();
    std::error_code ignored;
    std::filesystem::remove_all(folder_ / data_folder_of(""), ignored);
}

sim::Duration Nodes::cpu_time() const {
    return cpu_time_of_ended_children() - cpu_time_before_;
}

}  // namespace assize::scenarios::real
