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

/// The user's command, and the files that its copies (instances) share.
struct CommandSetup {
    std::vector<std::string> words;
    std::filesystem::path folder;  // ASSIZE_APP_DIR.
    std::filesystem::path report;  // ASSIZE_REPORT.
    os::StandardOutput output;
};

/// Runs the copies of the user's command, which are numbered from 1.
class CommandRunner {
public:
    virtual ~CommandRunner() = default;

    /// Requires: The copy has never run, has exited, or has received SIGKILL.
    /// Fails: The command cannot be started.
    virtual sim::Result<void, std::string> start(std::uint8_t copy) = 0;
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

    sim::Result<void, std::string> start(std::uint8_t copy) override;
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
