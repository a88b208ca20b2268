#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/native/os/stopwatch.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios::serve {

/// The files that the programs of a session share.
struct CommandSetup {
    std::filesystem::path folder;  // ASSIZE_APP_DIR.
    std::filesystem::path report;  // ASSIZE_REPORT.
    os::StandardOutput output;
};

/// The path at which a program sees ProgramSpec::own_folder in virtual time.
inline constexpr const char* kServiceFolderInSandbox = "/srv/service";

/// Describes a program to start: an instance of the application, a service or a task.
struct ProgramSpec {
    std::string name;  // For example "app-1".
    std::vector<std::string> words;
    std::map<std::string, std::string> environment = {};
    std::vector<std::string> hidden_variables = {};  // They are not inherited.
    std::filesystem::path working_folder = {};       // By default, it is inherited.
    std::filesystem::path own_folder = {};           // ASSIZE_SERVICE_DIR, if it is not empty.
    /// The file to which the program's output is appended. By default, Assize prints the output.
    std::filesystem::path log = {};
    std::filesystem::path standard_output = {};  // If it is not empty, it replaces `log` there.
    std::optional<uid_t> user = std::nullopt;    // Only in real time. See ChildOptions::user.
    std::uint16_t moved_port = 0;                // Only in virtual time. See Sandbox::moved_port.
};

/// Runs the programs of a session. They have the numbers of Input::copy.
class CommandRunner {
public:
    virtual ~CommandRunner() = default;

    /// Requires: The copy has never run, has exited, or has received SIGKILL.
    /// Fails: The command cannot be started.
    virtual sim::Result<void, std::string> start(std::uint8_t copy, const ProgramSpec& spec) = 0;
    /// Sends SIGTERM, SIGKILL, SIGSTOP or SIGCONT, as ChildProcess::signal() does.
    virtual void signal(std::uint8_t copy, int number) = 0;
    /// See ChildProcess::exit_status().
    virtual std::optional<int> exit_status(std::uint8_t copy) = 0;
    /// Returns the copy that opened a connection, or 0 if another program opened it.
    virtual std::uint8_t copy_at(int descriptor) = 0;
    /// Returns the time since this object was created, on the clock of the command.
    virtual sim::Duration elapsed() const = 0;
};

/// Runs the command as ordinary child processes.
class RealTimeRunner final : public CommandRunner {
public:
    explicit RealTimeRunner(CommandSetup setup) : setup_(std::move(setup)) {}

    sim::Result<void, std::string> start(std::uint8_t copy, const ProgramSpec& spec) override;
    void signal(std::uint8_t copy, int number) override { children_.at(copy).signal(number); }
    std::optional<int> exit_status(std::uint8_t copy) override {
        return children_.at(copy).exit_status();
    }
    std::uint8_t copy_at(int descriptor) override;
    sim::Duration elapsed() const override {
        return sim::Duration::nanoseconds(clock_.elapsed_ns());
    }

private:
    const CommandSetup setup_;
    const os::Stopwatch clock_;
    std::map<std::uint8_t, os::ChildProcess> children_;
    /// The process that opened the last connection of each copy. This cache avoids a search of all
    /// processes.
    std::map<std::uint8_t, pid_t> last_clients_;
};

}  // namespace assize::scenarios::serve
