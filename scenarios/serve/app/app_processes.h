#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "scenarios/serve/app/application.h"
#include "scenarios/serve/app/command_runner.h"
#include "scenarios/serve/app/programs.h"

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
    bool is_discarded = false;  // True if nothing depends on an orderly end of the process.
    bool is_last = true;        // True if the process will not be started again.
};

/// The real processes that run the copies (instances) of the user's command, and the services. If
/// the plan has an [app] table, each real process mirrors the state of a simulated process (see
/// AppCopy). Otherwise there is one copy. The real processes can outlive a cluster.
class AppProcesses {
public:
    /// `say` prints a line for the user. If it is null, the messages do not name the copies.
    /// Requires: `runner` and `programs` outlive this object.
    AppProcesses(CommandRunner& runner, Programs& programs,
                 std::function<void(const std::string&)> say)
        : runner_(runner), programs_(programs), say_(std::move(say)) {}

    /// A program that is held does not start until it is released, although its simulated process
    /// runs.
    void hold(std::uint8_t copy) { held_.insert(copy); }
    void release(std::uint8_t copy) { held_.erase(copy); }
    /// Returns the simulated incarnation for which the real process runs now, if it runs.
    std::optional<sim::IncarnationId> running(std::uint8_t copy) const;

    /// After a cluster reset, assigns the real processes that are still running to the application
    /// instances of the new cluster.
    void adopt(const Application& app);
    /// Starts and signals the real processes, so that they match the simulated processes. Called
    /// before the clients receive any output of the simulation.
    void follow(const Application& app);
    void follow(std::uint8_t copy, const WantedState& wanted);
    /// Kills each process that has ignored SIGTERM for longer than its plan or `longest_grace`
    /// allows. Then returns a kAppExit input for each process that has exited since the last call.
    std::vector<Input> take_exits(sim::Duration longest_grace);

    /// last_error() returns the most recent process exit that had an error, unless our own
    /// signal caused the exit. Application::end() tells whether that exit ended the test.
    ///
    /// forced_stop() returns a failure if a process had to be stopped with SIGKILL at the end,
    /// although the plan does not allow that with `stop_within`.
    const std::optional<CommandFailure>& last_error() const { return last_error_; }
    const std::optional<CommandFailure>& forced_stop() const { return forced_stop_; }
    /// Sets last_error() to the failure of a service or a task, whose output is in `log`.
    void fail(CommandFailure failure, const std::filesystem::path& log);
    /// Returns the end of the log that belongs to last_error(), or an empty string.
    const std::string& end_of_log() const { return end_of_log_; }

private:
    struct RealCopy {
        std::optional<sim::IncarnationId> incarnation;
        std::string start_error;
        bool has_run = false;
        bool runs = false;
        bool is_stopped = false;  // True while SIGSTOP has paused the process.
        bool was_paused = false;  // WantedState::is_paused at the previous call of follow().
        bool is_last = false;
        bool is_skipped = false;  // True if it was discarded, or told to stop while it was held.
        std::optional<sim::Duration> signalled_at = std::nullopt;  // See CommandRunner::elapsed().
    };
    void say(const std::string& line) const {
        if (say_) say_(line);
    }

    sim::Duration grace_of(std::uint8_t copy) const;
    void on_unexpected_exit(std::uint8_t copy, int status);
    std::string name_of(std::uint8_t copy) const;

    CommandRunner& runner_;
    Programs& programs_;
    const std::function<void(const std::string&)> say_;
    std::map<std::uint8_t, RealCopy> copies_;
    std::set<std::uint8_t> held_;
    std::optional<CommandFailure> last_error_;
    std::string end_of_log_;
    std::optional<CommandFailure> forced_stop_;
};

}  // namespace assize::scenarios::serve
