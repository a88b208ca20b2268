#pragma once

#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/result.h"

namespace assize::scenarios {

/// The result of another program.
struct Finished {
    int exit_status;  // As in a shell: 128 + n after signal n.
    std::string standard_output;
};

enum class StandardError { kShared, kDropped };

/// Runs a program and returns its standard output. `command` is the program, searched in PATH
/// unless it contains a slash, and its arguments. Returns nothing if the program does not exist.
std::optional<Finished> run_and_capture(const std::vector<std::string>& command,
                                        StandardError standard_error = StandardError::kShared);

/// Replaces this process by another program. Returns only if the program does not exist.
void become(const std::vector<std::string>& command);

/// Returns the word as a shell reads it: unchanged, or in single quotes.
std::string for_shell(const std::string& word);

enum class StandardOutput { kShared, kToStandardError };

/// A program that runs beside this one, in a process group of its own. The whole group is killed
/// when the program ends, and by the destructor.
class ChildProcess {
public:
    ChildProcess() = default;
    ~ChildProcess();
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    /// Called at most once. Fails: with the error of the system, if it cannot be started.
    sim::Result<void, std::string> start(const std::vector<std::string>& command,
                                         StandardOutput output);
    /// Returns its exit status as in Finished, or none unless it has ended. Does not wait.
    std::optional<int> exit_status();
    /// Sends a signal to its group, if it runs.
    void signal(int number) const;
    /// Kills the group of the one that was started last, if it runs. Safe in a signal handler.
    static void kill_latest();

private:
    void reap();

    pid_t id_ = 0;  // 0 unless it runs.
    std::optional<int> exit_status_;
};

}  // namespace assize::scenarios
