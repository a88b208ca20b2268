#pragma once

#include <sys/types.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reports/words/quoting.h"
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
/// The program does not inherit the environment variables named in `hidden_variables`.
std::optional<Finished> run_and_capture(const std::vector<std::string>& command,
                                        StandardError standard_error = StandardError::kShared,
                                        const std::vector<std::string>& hidden_variables = {});

/// Replaces this process by another program. Returns only if the program does not exist.
void become(const std::vector<std::string>& command);

using reports::for_shell;

enum class StandardOutput { kShared, kToStandardError };

struct ChildOptions {
    StandardOutput output = StandardOutput::kShared;
    /// If not empty, this file gets standard output and error, and there is no standard input.
    std::string file = {};
    bool appends = false;                                 // To `file`, instead of replacing it.
    std::map<std::string, std::string> environment = {};  // In addition to that of this process.
    std::vector<std::string> hidden_variables = {};       // Those that it does not inherit.
    std::string folder = {};                              // Its working directory, if not empty.
};

/// A program that runs beside this one, in a session of its own. Its parent is a guardian: a
/// process that adopts its orphans, and kills it with all descendants when it exits, when this
/// object is destroyed, and when the thread that started it ends, even by SIGKILL.
class ChildProcess {
public:
    ChildProcess() = default;
    ~ChildProcess();
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    /// Called at most once. Fails: with the error of the system, if it cannot be started.
    sim::Result<void, std::string> start(const std::vector<std::string>& command,
                                         const ChildOptions& options);
    /// Returns its exit status as in Finished, or none while any of its processes is left. Does
    /// not wait.
    std::optional<int> exit_status();
    /// Sends SIGTERM to its process group, and any other signal to all its processes.
    void signal(int number) const;
    /// Returns the program and its descendants.
    std::vector<pid_t> processes() const;

private:
    pid_t guardian_ = 0;  // 0 unless it runs.
    std::optional<int> exit_status_;
};

}  // namespace assize::scenarios
