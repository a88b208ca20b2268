#pragma once

#include <cstdint>
#include <limits>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/os/stopwatch.h"
#include "scenarios/os/subprocess.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Runs other programs, several at once. The destructor kills them, with all their descendants.
class ChildPool {
public:
    /// `stagger` is the real time between two starts: programs need most CPU time while they start.
    ChildPool(int size, sim::Duration stagger) : size_(size), stagger_(stagger) {}

    struct Ended {
        std::uint64_t job;
        std::optional<int> exit_status;  // None: the program was killed at its limit.
        std::int64_t wall_ns;
    };

    bool has_room() const;
    std::size_t running() const { return children_.size(); }

    /// Starts a program. `job` is the caller's number for it. Fails: with the error of the system.
    sim::Result<void, std::string> start(
        std::uint64_t job, const std::vector<std::string>& command, const ChildOptions& options,
        std::int64_t limit_ns = std::numeric_limits<std::int64_t>::max());

    /// Returns a program that has ended, or nothing after a short wait.
    std::optional<Ended> take();

    /// Sends SIGTERM to all programs, and kills those that have not ended after `patience`.
    void terminate(sim::Duration patience);
    void kill() { children_.clear(); }

private:
    struct Child {
        std::uint64_t job = 0;
        std::int64_t limit_ns = 0;
        Stopwatch clock;
        ChildProcess process;
    };

    const int size_;
    const sim::Duration stagger_;
    std::list<Child> children_;  // In the order of their starts.
    Stopwatch since_start_;
};

}  // namespace assize::scenarios
