#pragma once

#include <csignal>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "model/cluster.h"
#include "scenarios/kafka/nodes/addresses.h"
#include "scenarios/kafka/nodes/distribution.h"
#include "scenarios/kafka/nodes/settings.h"
#include "scenarios/plan/kafka_plan.h"
#include "sim/native/os/subprocess.h"
#include "sim/native/supervisor/supervisor.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::scenarios::real {

/// The JVM of one node. The object survives restarts of the JVM. A signal has no effect if the JVM
/// is not running. The JVM is killed when Assize ends for any reason.
///
/// In virtual time, run() runs the JVM, which follows its simulated process by itself. In real
/// time, start() starts the JVM, and the caller pauses and kills it. Only stop() then waits for the
/// JVM.
class NodeProcess {
public:
    struct Setup {
        /// In real time, only the command and the log file are used. Each start appends to that
        /// file, and its folder is the JVM's working directory.
        supervisor::Sandbox jvm;
        std::filesystem::path data;
        /// Creates `data` with the content of a newly formatted disk. Disks are numbered from 1.
        std::function<sim::Result<void, std::string>(int disk)> format;
    };
    explicit NodeProcess(Setup setup) : setup_(std::move(setup)) {}

    /// Runs a JVM in virtual time on the disk of the fiber's host, and returns its exit status.
    /// `has_disk_faults` says whether a fault may delay a read or make it fail.
    /// Fails: The operating system reports an error, or the new disk cannot be formatted.
    sim::Result<int, std::string> run(sim::Fiber& fiber, supervisor::Supervisor& supervisor,
                                      bool has_disk_faults);
    /// Replaces the data folder. A start does that by itself when it is necessary.
    sim::Result<void, std::string> format_blank_disk();
    /// Replaces the command for later starts.
    void use(supervisor::Sandbox jvm) { next_jvm_ = std::move(jvm); }
    /// Makes the next JVM start with what the simulated disk has kept.
    void lose_power() { has_lost_power_ = true; }
    /// Returns false if the data folder still has what a power loss or a wipe has destroyed.
    bool has_current_files() const { return !has_lost_power_ && !needs_blank_disk_; }

    /// Starts a JVM, which opens its ports a few seconds later.
    /// Requires: is_running() is false.
    /// Fails: The operating system reports an error.
    sim::Result<void, std::string> start();
    /// Returns true from start() until the JVM has ended. After kill(), the JVM takes a few
    /// milliseconds to end.
    bool is_running();
    /// Returns the exit status of the last JVM, as a shell reports it. Returns std::nullopt if the
    /// JVM is running or was never started.
    std::optional<int> exit_status();

    void kill() { signal(SIGKILL); }
    void pause() { signal(SIGSTOP); }
    void resume() { signal(SIGCONT); }
    /// Starts an orderly shutdown.
    void terminate() { supervised_ ? supervised_->terminate() : signal(SIGTERM); }
    /// Kills the JVM. The next JVM starts with an empty disk that is formatted for the cluster.
    void wipe();
    /// Kills the JVM and waits until it has ended.
    void stop() { jvm_.reset(); }

    const std::filesystem::path& log() const { return setup_.jvm.output; }
    /// Returns the last lines of the log, for the error message about a node that exited by itself.
    std::string end_of_log() const;

private:
    void signal(int number);

    Setup setup_;
    std::optional<supervisor::Sandbox> next_jvm_;
    std::unique_ptr<os::ChildProcess> jvm_;  // Null before the first start, and after stop().
    std::optional<supervisor::Program> supervised_;
    bool needs_blank_disk_ = true;
    bool has_lost_power_ = false;
    bool is_all_cached_ = true;  // False once a power loss has emptied the page cache.
    int disks_ = 0;
};

/// The real nodes of one run. Their folder contains NAME.properties, NAME.hosts and NAME.log for
/// each node. The subfolder data/ exists only during the run.
class Nodes : sim::NonCopyable {
public:
    /// Reserves addresses and writes the settings, but does not start any node. Replaces the files
    /// of an earlier run in `folder`. The first call for a release or a set of features runs Java
    /// for a few seconds. Later calls use the cache.
    /// Fails: rejected_settings() is not empty, Kafka rejects the features, or a write fails.
    /// The nodes run in virtual time if `supervised` is given, which is their JVM in `folder`.
    /// Requires: With virtual time, no simulation exists in this thread.
    static sim::Result<std::unique_ptr<Nodes>, std::string> prepare(
        const Distribution& distribution, const model::ClusterConfig& cluster,
        const std::filesystem::path& folder, const Progress& progress = {},
        const KafkaPlan& kafka = {}, const std::optional<supervisor::Sandbox>& supervised = {});
    /// Returns a JVM that starts afresh in `folder`, with an archive of a node's classes.
    /// Fails: jvm_for() fails, or in virtual time, the node that writes the archive fails.
    static sim::Result<supervisor::Sandbox, std::string> cold_jvm(
        const Distribution& distribution, const std::filesystem::path& folder,
        supervisor::Clock clock, const Progress& progress = {});
    ~Nodes() { stop(); }

    const std::filesystem::path& folder() const { return folder_; }
    const Addresses& addresses() const { return addresses_; }
    /// Requires: addresses() contains the node.
    NodeProcess& node(std::string_view name);
    /// Gives a name to the JVM of another release.
    void add_release(const std::string& name, const supervisor::Sandbox& jvm) {
        releases_[name] = jvm;
    }
    /// Makes a node use such a release from its next start in virtual time.
    void set_release(const std::string& node, const std::string& name);

    /// Rewrites a node's settings for its next start. Requires: The plan has a migration.
    sim::Result<void, std::string> set_mode(const std::string& node, MetadataMode mode);

    /// Kills all JVMs, waits until they have ended, and removes their data. May be called
    /// repeatedly.
    void stop();
    /// Returns the CPU time (user and system) of the JVMs that have ended. After stop(), this
    /// includes all JVMs.
    /// Requires: This process has not waited for any other child process since prepare().
    sim::Duration cpu_time() const;

private:
    Nodes(Addresses addresses, std::filesystem::path folder);
    static sim::Result<std::unique_ptr<Nodes>, std::string> make(
        const Distribution& distribution, const model::ClusterConfig& cluster,
        const std::filesystem::path& folder, const supervisor::Sandbox& jvm,
        supervisor::Clock clock, const KafkaPlan& kafka = {});
    static sim::Result<void, std::string> archive_classes(const Distribution& distribution,
                                                          const std::filesystem::path& folder,
                                                          supervisor::Clock clock);

    Addresses addresses_;
    std::filesystem::path folder_;
    std::map<std::string, NodeProcess, std::less<>> processes_;
    std::map<std::string, supervisor::Sandbox> releases_;
    /// For a migration, each node's settings for all modes, and its current mode.
    std::map<std::string, std::pair<model::config::Settings, MetadataMode>> modes_;
    sim::Duration cpu_time_before_ = sim::Duration::zero();
};

}  // namespace assize::scenarios::real
