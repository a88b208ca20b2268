#pragma once

#include <poll.h>

#include <functional>
#include <memory>
#include <span>
#include <thread>

#include "reports/trace/run_summary.h"
#include "scenarios/serve/app/command_runner.h"
#include "scenarios/serve/app/error_lines.h"
#include "scenarios/serve/sockets/mailbox.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/native/os/private_folder.h"
#include "sim/native/supervisor/supervisor.h"

namespace assize::scenarios::serve {

/// Creates the folder in which the ports of a session are files (see SupervisorOptions::sockets).
/// Fails: This machine does not allow virtual time, or the folder cannot be created.
sim::Result<os::PrivateFolder, std::string> prepare_virtual_time();

/// Runs the command under the supervisor, in a simulation of its own (see
/// docs/internals/decisions.md#two-simulations). That simulation has its own thread, which runs
/// only while the caller waits for it.
class VirtualTimeRunner final : public CommandRunner {
public:
    /// The command's clock starts at `date`, which is counted from sim::kWallEpoch. Its output and
    /// its system calls are stored next to CommandSetup::folder.
    VirtualTimeRunner(CommandSetup setup, const os::PrivateFolder& sockets, std::uint64_t seed,
                      sim::Duration date);
    ~VirtualTimeRunner() override;

    sim::Result<void, std::string> start(std::uint8_t copy, const ProgramSpec& spec) override;
    void signal(std::uint8_t copy, int number) override;
    std::optional<int> exit_status(std::uint8_t copy) override;
    std::uint8_t copy_at(int descriptor) override;
    sim::Duration elapsed() const override { return now_.since_origin(); }

    /// Runs the command until one of the caller's descriptors is ready, but for at most `most`.
    /// Returns the time that has passed.
    sim::Duration run(std::span<pollfd> descriptors, sim::Duration most);
    /// Lets `time` pass and returns true, if the programs sleep all that time.
    /// Requires: The caller has not used a socket of theirs since the last call of run().
    bool skip(sim::Duration time);
    /// Returns what the programs and Assize itself have cost so far.
    std::vector<reports::ProgramCost> costs() const;
    /// Returns true if the program has tried to create, change or delete a file.
    bool has_changed_files(const std::string& program, supervisor::FileReach reach) const;
    /// Returns a sentence for each thing that the command has tried, and that needs real time.
    std::vector<std::string> obstacles() const;
    /// Returns a sentence for each address to which the command has sent UDP packets in vain.
    std::vector<std::string> notes() const;
    std::vector<std::string> take_error_lines() { return error_lines_.take(); }

private:
    struct Machine;
    /// Calls `action` in the thread of the simulation, and then prints the command's new output.
    void in_simulation(const std::function<void()>& action);

    const CommandSetup setup_;
    const std::filesystem::path log_;
    os::OwnedDescriptor unprinted_;  // Reads log_.
    ErrorLines error_lines_;
    /// The current time. The simulation can be behind it, but has no event before it.
    sim::Instant now_ = sim::Instant::origin();
    sim::Instant next_event_ = sim::Instant::never();
    bool is_asleep_ = false;  // True if no program has run or had news since the last run().
    Mailbox mailbox_;
    std::unique_ptr<Machine> machine_;
    std::thread thread_;
};

}  // namespace assize::scenarios::serve
