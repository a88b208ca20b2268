#pragma once

#include <atomic>
#include <cstdint>
#include <ctime>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/os/stopwatch.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Returns half of the memory of the machine, or of the container if that has less.
std::int64_t default_memory_limit();

/// The resources that a run may use.
struct Limits {
    std::int64_t memory_bytes = default_memory_limit();  // Resident, of the whole process.
    std::uint64_t events = std::numeric_limits<std::uint64_t>::max();
    sim::Duration wall = sim::Duration::max();
};

/// Watches the limits of a run. The run calls step() regularly, and stops itself.
///
/// Code under test that loops without waiting never returns to the run. So a timer ends the program
/// if a limit is pending and there was no step for ten seconds of processor time; for half a
/// second after Ctrl-C, or if the memory is half above its limit.
/// Requires: only one exists at a time.
class LimitGuard {
public:
    /// If the timer ends the program, it prints `reproduce` and removes `half_written`, as
    /// CrashGuard does.
    LimitGuard(const Limits& limits, const std::string& reproduce,
               std::vector<std::string> half_written);
    ~LimitGuard() { stop_timer(); }
    LimitGuard(const LimitGuard&) = delete;
    LimitGuard& operator=(const LimitGuard&) = delete;

    /// Notes that the run advances, and has that many events. Returns true if it is at a limit.
    bool step(std::uint64_t events);
    /// Called after the last event: checking a long run takes time without steps.
    void stop_timer();
    /// Returns the first limit that was reached, such as "--max-events 1000".
    std::optional<std::string> reached() const;

    /// Returns true if a run is in progress, and has reached a limit.
    static bool is_at_limit();
    /// While paused, the time without a step does not count: the thread is doing other work that
    /// ends by itself, such as a verdict in the middle of a session.
    static void set_paused(bool is_paused);

private:
    static void on_tick(int);
    void reach(const std::string& limit);
    /// Returns the resident bytes.
    std::int64_t check_memory();
    void check_wall();
    [[noreturn]] void end_program() const;

    const Limits limits_;
    // The signal handler must not allocate memory, so its texts are made in advance.
    const std::string memory_name_;
    const std::string events_name_;
    const std::string wall_name_;
    const std::string last_words_;
    const std::vector<std::string> half_written_;
    const Stopwatch stopwatch_;
    std::optional<timer_t> timer_;
    std::atomic<const std::string*> reached_ = nullptr;
    std::atomic<int> ticks_since_step_ = 0;
    std::atomic<bool> is_paused_ = false;
};

}  // namespace assize::scenarios
