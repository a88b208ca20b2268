#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "scenarios/serve/app/application.h"
#include "scenarios/serve/app/command_runner.h"

namespace assize::scenarios::serve {

using checkers::CommandFailure;

/// The time between SIGTERM and SIGKILL when the user ends a session.
inline constexpr sim::Duration kCommandGrace = sim::Duration::seconds(5);

/// The state that a real process should have.
struct WantedState {
    /// The process is started again whenever this number changes.
    sim::IncarnationId incarnation{0};
    bool runs = true;
    bool is_paused = false;
    bool is_signalled = false;  // True if the process should get SIGTERM.
    bool is_last = true;        // True if the process will not be started again.
};

/// The real processes that run the copies (instances) of the user's command. If the plan has an
/// [app] table, each real process mirrors the state of a simulated process (see AppCopy). Otherwise
/// there is one copy. The real processes can outlive a cluster.
class AppProcesses {
public:
    /// `say` prints a line for the user. If it is null, the messages do not name the copies.
    /// Requires: `runner` outlives this object.
    AppProcesses(CommandRunner& runner, std::string program,
                 std::function<void(const std::string&)> say)
        : runner_(runner), program_(std::move(program)), say_(std::move(say)) {}

    /// After a cluster reset, assigns the real processes that are still running to the application
    /// instances of the new cluster.
    void adopt(const Application& app);
    /// Starts and signals the real processes, so that they match the simulated processes. Called
    /// before the clients receive any output of the simulation.
    void follow(const Application& app);
    void follow(std::uint8_t copy, const WantedState& wanted);
    /// Kills each process that has ignored SIGTERM for longer than `grace`. Then returns a kAppExit
    /// input for each process that has exited since the last call.
    std::vector<Input> take_exits(sim::Duration grace);

    /// last_error() returns the most recent process exit that had an error, unless our own
    /// signal caused the exit. Application::end() tells whether that exit ended the test.
    ///
    /// forced_stop() returns a failure if a process had to be stopped with SIGKILL at the end.
    const std::optional<CommandFailure>& last_error() const { return last_error_; }
    const std::optional<CommandFailure>& forced_stop() const { return forced_stop_; }

private:
    struct RealCopy {
        std::optional<sim::IncarnationId> incarnation;
        std::string start_error;
        bool has_run = false;
        bool runs = false;
        bool is_stopped = false;  // True while SIGSTOP has paused the process.
        bool is_last = false;
        std::optional<sim::Duration> signalled_at = std::nullopt;  // See CommandRunner::elapsed().
    };
    void say(const std::string& line) const {
        if (say_) say_(line);
    }

    CommandRunner& runner_;
    const std::string program_;
    const std::function<void(const std::string&)> say_;
    std::map<std::uint8_t, RealCopy> copies_;
    std::optional<CommandFailure> last_error_;
    std::optional<CommandFailure> forced_stop_;
};

}  // namespace assize::scenarios::serve
