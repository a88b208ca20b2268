#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "sim/native/os/stopwatch.h"
#include "sim/native/os/subprocess.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Runs several child programs concurrently. The destructor kills them and all their descendants.
class ChildPool {
public:
    /// `stagger` is the real time between two starts. The starts are spread out because programs
    /// use the most CPU while they start.
    ChildPool(int size, sim::Duration stagger) : size_(size), stagger_(stagger) {}

    struct Ended {
        std::uint64_t job;
        /// The program's exit status, or std::nullopt if the program was killed at its time limit.
        std::optional<int> exit_status;
        std::int64_t wall_ns;
    };

    bool has_room() const;
    std::size_t running() const { return children_.size(); }

    /// Starts a program. `job` is a number by which the caller identifies the program.
    /// Fails: The operating system cannot start the program.
    sim::Result<void, std::string> start(
        std::uint64_t job, const std::vector<std::string>& command, const os::ChildOptions& options,
        std::int64_t limit_ns = std::numeric_limits<std::int64_t>::max());

    /// Waits until a program has ended. Returns std::nullopt if no program is running, or if
    /// `interrupted` returned true. That function may call start().
    std::optional<Ended> take(const std::function<bool()>& interrupted);
    /// Sends SIGTERM to all programs, and kills those that have not ended after `patience`.
    void terminate(sim::Duration patience);
    void kill() { children_.clear(); }
    void kill(std::uint64_t job) {
        children_.remove_if([job](const Child& each) { return each.job == job; });
    }
    void signal(std::uint64_t job, int number) const {
        for (const Child& each : children_) {
            if (each.job == job) each.process.signal(number);
        }
    }

private:
    struct Child {
        std::uint64_t job = 0;
        std::int64_t limit_ns = 0;
        os::Stopwatch clock;
        os::ChildProcess process;
    };

    const int size_;
    const sim::Duration stagger_;
    std::list<Child> children_;  // Ordered by start time.
    os::Stopwatch since_start_;
};

}  // namespace assize::scenarios
