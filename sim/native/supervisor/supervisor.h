#pragma once

#include <sched.h>

#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <string>

#include "sim/fiber.h"
#include "sim/native/os/call_log.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/native/os/private_folder.h"
#include "sim/native/supervisor/event_loop.h"
#include "sim/native/supervisor/sandbox.h"
#include "sim/native/supervisor/tracee.h"
#include "sim/result.h"

namespace assize::supervisor {

struct Guest;

struct SupervisorOptions {
    /// The folder for the programs' TCP sockets. A socket on IP:PORT is really the Unix domain
    /// socket of that name in this folder.
    os::PrivateFolder sockets;
    std::filesystem::path call_log = {};  // See CallLog.
    /// The mean virtual time of a system call. The seed chooses each call's time between a half and
    /// one and a half of this value. Computation between the calls takes no time.
    sim::Duration call_cost = sim::Duration::microseconds(60);
    /// The CPU time after which a thread that makes no system call lets other threads run. The run
    /// is then no longer repeatable.
    sim::Duration patience = sim::Duration::seconds(20);
    /// The number of calls in a row that take no time and let no other thread run. The count starts
    /// again when all threads of the program wait. The limit lets time pass in a busy loop.
    std::int64_t free_calls = 0;
    /// If true, the supervisor fills Supervisor::outside, keeps the programs from the machine's
    /// Unix domain sockets, and labels their connections for program_at().
    bool tracks_connections = false;
    /// Called regularly with the CPU time of the programs and of this process. Returns true if the
    /// caller wants to end the run. `patience` is then one second, so that the caller gets a turn.
    std::function<bool(sim::Duration cpu_time)> wants_to_stop = {};
};

/// The files that a program has tried to change. Devices do not count.
enum class FileReach : std::uint8_t { kNone, kMounts, kMachine };

/// The totals of all starts of one program.
struct ProgramUsage {
    sim::Duration cpu_time = sim::Duration::zero();  // Of the processes that have ended.
    std::int64_t timeouts = 0;                       // The waits that ended at their deadlines.
    FileReach changed_files = FileReach::kNone;
};

/// The state that the programs of one simulation share. While this object exists, the calling
/// thread and the programs stay on one processor, because they only ever take turns.
class Supervisor {
public:
    /// Requires: The loop uses Clock::kVirtual, find_obstacle() finds none, and this object
    /// outlives the fibers that run programs.
    Supervisor(EventLoop& event_loop, SupervisorOptions given);
    ~Supervisor();

    EventLoop& loop;
    const SupervisorOptions options;
    os::CallLog calls;
    /// Sentences about everything that a program tried and that the supervisor does not support.
    std::set<std::string> unsupported;
    /// The optional system calls that have failed (see LinuxCall), by the name of the program.
    std::map<std::string, std::set<std::string>> probes;
    /// The addresses and host names that a program tried to reach, and that no program serves.
    std::set<std::string> outside;
    std::set<std::string> datagram_targets;  // The addresses to which a program sent UDP packets.
    std::set<std::string> socket_files;  // The Unix domain sockets that the programs have bound.
    /// False if real time has influenced the run. `unsupported` then has the reason.
    bool is_repeatable = true;
    sim::Duration cpu_time = sim::Duration::zero();  // Of the processes that have ended.
    std::map<std::string, ProgramUsage> usage;       // By the name of the program.
    std::set<pid_t> running;                         // The processes of all programs.

    /// Adds up the CPU time, and asks SupervisorOptions::wants_to_stop.
    bool is_asked_to_stop() const;

private:
    Watchdog watchdog_;
    cpu_set_t processors_before_{};
    os::OwnedDescriptor claim_of_processor_;
};

/// Returns the name of the simulated process whose program opened an accepted connection.
/// Requires: SupervisorOptions::tracks_connections is true.
std::string program_at(int descriptor);

/// A real program that runs inside a simulated process. Each of its threads is a fiber of that
/// process, so only one thread runs at a time, and the simulation's seed determines their order.
/// The program reads the clocks of the simulated host. It is paused and killed with the process.
class Program {
public:
    /// If `disk_folder` is not empty, it is a path in the sandbox. The program's operations below
    /// that folder are also applied to the root of the host's simulated disk, which can delay them
    /// or make them fail.
    /// Requires: That folder and the disk have the same content (see disk_copy.h).
    Program(Supervisor& supervisor, Sandbox sandbox, std::string disk_folder = "");

    /// Runs the program, and returns its exit status as a shell reports it. When the function
    /// returns or the fiber is killed, all descendants of the program have ended.
    /// Fails: start_sandbox() fails, or Sandbox::image cannot be restored.
    sim::Result<int, std::string> run(sim::Fiber& fiber);
    /// Saves the running program in a new file, for Sandbox::image. `fiber` is on the program's
    /// host. See image.h for the parts that are saved.
    /// Fails: The program has ended or has several processes, or the file cannot be written.
    sim::Result<void, std::string> save_and_kill(sim::Fiber& fiber,
                                                 const std::filesystem::path& image);
    /// Sends SIGTERM to the program's process group. Does nothing if it is not running.
    void terminate();

private:
    Supervisor& supervisor_;
    const Sandbox sandbox_;
    const std::string disk_folder_;
    Guest* running_ = nullptr;
};

}  // namespace assize::supervisor
