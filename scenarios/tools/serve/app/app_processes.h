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

/// The result of a command that did not succeed.
struct CommandFailure {
    int exit_status;  // 0 if the end of the session stopped it.
    std::string what;
};

/// The real time between SIGTERM and SIGKILL when the user ends a session.
inline constexpr sim::Duration kCommandGrace = sim::Duration::seconds(5);

CommandFailure failure_to_start(const std::string& program, const std::string& error);
CommandFailure failure_to_stop(const std::string& program, sim::Duration grace);

/// The real processes of the copies of the application. They follow the simulated ones, and can
/// outlive a cluster.
class AppProcesses {
public:
    /// `say` prints a line for the user.
    AppProcesses(std::vector<std::string> command, ChildOptions options,
                 std::function<void(const std::string&)> say)
        : command_(std::move(command)), options_(std::move(options)), say_(std::move(say)) {}

    /// Lets the processes that run stand for the copies of a new cluster.
    void adopt(const Application& app);
    /// Starts and signals the processes. Called before clients get any output of the simulation.
    void follow(const Application& app);
    /// Returns the exits since the last call. Kills a copy that has ignored SIGTERM for `grace`.
    std::vector<Input> take_exits(const Application& app, sim::Duration grace);
    /// Returns the number of the copy at the other end of a connection, or 0.
    std::uint8_t copy_at(int descriptor) const;

    /// Returns the last exit with an error that no signal had asked for, or a stop by SIGKILL at
    /// the end. See Application::end() for whether it has ended the trial.
    const std::optional<CommandFailure>& last_error() const { return last_error_; }
    const std::optional<CommandFailure>& forced_stop() const { return forced_stop_; }

private:
    struct RealCopy {
        std::optional<ChildProcess> child;
        std::optional<sim::IncarnationId> incarnation;
        std::string start_error;
        bool runs = false;
        bool is_stopped = false;  // By SIGSTOP.
        std::optional<Stopwatch> since_signal;
        /// The process that had its last connection, which spares a search of all processes.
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
