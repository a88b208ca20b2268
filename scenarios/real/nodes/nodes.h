#pragma once

#include <csignal>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/real/nodes/addresses.h"
#include "scenarios/real/nodes/distribution.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::scenarios::real {

/// The JVM of one node, over all its restarts. No function waits for the JVM. A signal to a JVM
/// that does not run has no effect. The JVM is killed with this object, and when this process ends
/// in any way.
class NodeProcess {
public:
    struct Setup {
        std::vector<std::string> command;
        /// Each start appends to it. Its folder is the working directory.
        std::filesystem::path log;
        std::filesystem::path data;
        /// Makes `data` as on a new, formatted disk. Disks are counted from 1.
        std::function<sim::Result<void, std::string>(int disk)> format;
    };
    explicit NodeProcess(Setup setup) : setup_(std::move(setup)) {}

    /// Starts a JVM, which listens some seconds later. Requires: !is_running().
    /// Fails: with the error of the system.
    sim::Result<void, std::string> start();
    /// Returns true from start() until the JVM has ended, which is some milliseconds after kill().
    bool is_running();
    /// Returns the status of the last JVM as in a shell, or none if it runs or was never started.
    std::optional<int> exit_status();

    void kill() { signal(SIGKILL); }
    void pause() { signal(SIGSTOP); }
    void resume() { signal(SIGCONT); }
    /// Starts an orderly shutdown.
    void terminate() { signal(SIGTERM); }
    /// Kills the JVM. The next one starts with an empty disk that is formatted for the cluster.
    void wipe();
    /// Kills the JVM and, unlike all other functions, waits for its end.
    void stop() { jvm_.reset(); }

    const std::filesystem::path& log() const { return setup_.log; }
    /// Returns the last lines of the log, for the message about a node that ended by itself.
    std::string end_of_log() const;

private:
    void signal(int number);

    Setup setup_;
    std::unique_ptr<ChildProcess> jvm_;  // Null before the first start, and after stop().
    bool needs_blank_disk_ = true;
    int disks_ = 0;
};

/// The real nodes of one run. Their folder keeps NAME.properties, NAME.hosts and NAME.log of each
/// node; its subfolder data/ exists only during the run.
class Nodes {
public:
    /// Reserves addresses, and writes the settings. Starts no node. The
    /// first call for a release or a set of features runs Java for some seconds, and later calls
    /// use the cache. Files of an earlier run in `folder` are replaced.
    /// Fails: refused_settings() is not empty, Kafka refuses the features, or a write fails.
    static sim::Result<std::unique_ptr<Nodes>, std::string> prepare(
        const Distribution& distribution, const model::ClusterConfig& cluster,
        const std::filesystem::path& folder, const Progress& progress = {});
    Nodes(const Nodes&) = delete;
    Nodes& operator=(const Nodes&) = delete;
    ~Nodes() { stop(); }

    const Addresses& addresses() const { return addresses_; }
    /// Requires: addresses() has the node.
    NodeProcess& node(std::string_view name);

    /// Kills all JVMs, waits for their end, and removes their data. Can be called again.
    void stop();
    /// Returns the processor time, user and system, of the JVMs that have ended: all after stop().
    /// Requires: this process has waited for no other child since prepare().
    sim::Duration cpu_time() const;

private:
    Nodes(Addresses addresses, std::filesystem::path folder);
    /// Like prepare(), with the option that makes Java read or write an archive of classes.
    static sim::Result<std::unique_ptr<Nodes>, std::string> make(
        const Distribution& distribution, const model::ClusterConfig& cluster,
        const std::filesystem::path& folder, const std::string& archive_option);
    static sim::Result<void, std::string> archive_classes(const Distribution& distribution,
                                                          const std::filesystem::path& folder);

    Addresses addresses_;
    std::filesystem::path folder_;
    std::map<std::string, NodeProcess, std::less<>> processes_;
    sim::Duration cpu_time_before_ = sim::Duration::zero();
};

}  // namespace assize::scenarios::real
