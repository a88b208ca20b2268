#pragma once

#include <csignal>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/os/subprocess.h"
#include "sim/result.h"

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

}  // namespace assize::scenarios::real
