#pragma once

#include <sys/types.h>

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/non_copyable.h"
#include "sim/result.h"

namespace assize::os {

/// The result of another program.
struct Finished {
    int exit_status;  // As in a shell, the status is 128 + n if signal n ended the program.
    std::string standard_output;
};

/// Converts a status of wait(2) to the form of Finished::exit_status.
int shell_status_of(int status);
/// Returns the null-terminated argument array for exec. The array points into `command`.
std::vector<char*> arguments_of(const std::vector<std::string>& command);

/// Returns the absolute paths of the programs with this name in `folders`, which have the form of
/// PATH. Relative folders are skipped, because a scenario's folder could then supply the program.
std::vector<std::filesystem::path> programs_in(std::string_view folders, std::string_view name);
/// Returns the value of PATH, or an empty string.
std::string search_path();

enum class StandardError { kShared, kDropped };

/// Runs a program, and returns its exit status and standard output. `command` contains the program
/// and its arguments. The program is searched for in PATH unless its name contains a slash. It does
/// not inherit the environment variables named in `hidden_variables`. Returns std::nullopt if the
/// program does not exist.
std::optional<Finished> run_and_capture(const std::vector<std::string>& command,
                                        StandardError standard_error = StandardError::kShared,
                                        const std::vector<std::string>& hidden_variables = {});

/// Replaces this process by another program. Returns only if the program does not exist.
void become(const std::vector<std::string>& command);

enum class StandardOutput { kShared, kToStandardError };

struct ChildOptions {
    StandardOutput output = StandardOutput::kShared;
    /// If this is not empty, standard output and standard error go to this file, and standard input
    /// is /dev/null.
    std::string file = {};
    /// If true, output is appended to `file` instead of replacing its content.
    bool appends = false;
    /// Environment variables to set in addition to the inherited ones.
    std::map<std::string, std::string> environment = {};
    /// Environment variables that the child does not inherit.
    std::vector<std::string> hidden_variables = {};
    /// The child's working directory. If this is empty, the directory is inherited.
    std::string folder = {};
    /// If this is not empty, it replaces `file` for standard output, and is emptied first.
    std::string output_file = {};
    /// The id of the user and of the group with which the child runs. Only root may set it.
    std::optional<uid_t> user = std::nullopt;
};

/// A program that runs in the background, in its own session.
///
/// The program's parent is a helper process called the guardian, which adopts the program's
/// orphans. The guardian kills the program and all its descendants in three cases: when the program
/// exits, when this object is destroyed, and when the thread that started the program ends (even by
/// SIGKILL).
class ChildProcess : sim::NonCopyable {
public:
    ~ChildProcess();

    /// Starts the program. Call this at most once.
    /// Fails: The program cannot be started. The message contains the operating system's error.
    sim::Result<void, std::string> start(const std::vector<std::string>& command,
                                         const ChildOptions& options);
    /// Returns the exit status, in the same form as Finished::exit_status. Returns std::nullopt if
    /// the program or any descendant is still running. Does not block.
    std::optional<int> exit_status();
    /// Waits until the program and its descendants have ended, and returns the exit status.
    /// Requires: start() has succeeded.
    int wait();
    /// Sends a signal. SIGTERM goes to the program's process group. Any other signal goes to the
    /// program and all its descendants.
    void signal(int number) const;
    /// Returns the program and its descendants.
    std::vector<pid_t> processes() const;

private:
    pid_t guardian_ = 0;  // The guardian's process id, or 0 if no guardian is running.
    std::optional<int> exit_status_;
};

}  // namespace assize::os
