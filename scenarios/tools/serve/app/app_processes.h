#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/os/stopwatch.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/tools/serve/app/application.h"

namespace assize::scenarios::serve {

/// Describes how the user's command failed.
struct CommandFailure {
    int exit_status;  // 0 if the command was stopped because the session ended.
    std::string what;
};

/// The real time between SIGTERM and SIGKILL when the user ends a session.
inline constexpr sim::Duration kCommandGrace = sim::Duration::seconds(5);

CommandFailure failure_to_start(const std::string& program, const std::string& error);
CommandFailure failure_to_stop(const std::string& program, sim::Duration grace);

/// The real processes that run the copies (instances) of the user's application. Each real process
/// mirrors the state of a simulated process (see AppCopy). The real processes can outlive a
/// cluster.
class AppProcesses {
public:
    /// `say` prints a line for the user.
    AppProcesses(std::vector<std::string> command, ChildOptions options,
                 std::function<void(const std::string&)> say)
        : command_(std::move(command)), options_(std::move(options)), say_(std::move(say)) {}

    /// After a cluster reset, assigns the real processes that are still running to the application
    /// instances of the new cluster.
    void adopt(const Application& app);
    /// Starts and signals the real processes, so that they match the simulated processes. Called
    /// before the clients receive any output of the simulation.
    void follow(const Application& app);
    /// Kills each process that has ignored SIGTERM for longer than `grace`. Then returns a kAppExit
    /// input for each process that has exited since the last call.
    std::vector<Input> take_exits(const Application& app, sim::Duration grace);
    /// Returns the number of the application instance that opened the connection, or 0 if another
    /// program opened it.
    std::uint8_t copy_at(int descriptor) const;

    /// last_error() returns the most recent process exit that had an error, unless our own
    /// signal caused the exit. Application::end() tells whether that exit ended the test.
    ///
    /// forced_stop() returns a failure if a process had to be stopped with SIGKILL at the end.
    const std::optional<CommandFailure>& last_error() const { return last_error_; }
    const std::optional<CommandFailure>& forced_stop() const { return forced_stop_; }

private:
    struct RealCopy {
        std::optional<ChildProcess> child;
        std::optional<sim::IncarnationId> incarnation;
        std::string start_error;
        bool runs = false;
        bool is_stopped = false;  // True while SIGSTOP has paused the process.
        std::optional<Stopwatch> since_signal;
        /// The process that opened the last connection of this application instance. The process id
        /// is cached to avoid a search of all processes.
        mutable pid_t last_client = 0;
    };
    void start(RealCopy& real, const AppCopy& copy);

    const std::vector<std::string> command_;
    ChildOptions options_;
    const std::function<void(const std::string&)> say_;
    std::deque<RealCopy> copies_;
    std::optional<CommandFailure> last_error_;
    std::optional<CommandFailure> forced_stop_;
};

}  // namespace assize::scenarios::serve
