#pragma once

#include <atomic>
#include <cstdint>
#include <ctime>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "sim/native/os/stopwatch.h"
#include "sim/non_copyable.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Returns half of the memory of the machine, or of the container if that has less.
std::int64_t default_memory_limit();

/// The resources that a run may use.
struct Limits {
    /// The limit on the resident memory of the whole process.
    std::int64_t memory_bytes = default_memory_limit();
    std::uint64_t events = std::numeric_limits<std::uint64_t>::max();
    sim::Duration wall = sim::Duration::max();
    /// The CPU time of a session in virtual time, including that of its application.
    sim::Duration cpu = sim::Duration::seconds(600);
};

/// Enforces the limits of a run. The run calls step() regularly, and stops itself at a limit.
///
/// If the code under test is stuck in a busy loop, the run never calls step(). A timer detects this
/// case. After a limit is reached, the timer ends the program if step() was not called for ten
/// seconds of CPU time. Half a second is enough if the user pressed Ctrl-C, or if the memory use is
/// 50% above its limit.
/// Requires: only one LimitGuard exists at a time.
class LimitGuard : sim::NonCopyable {
public:
    /// If the timer ends the program, it prints `reproduce` and removes `half_written`, as
    /// CrashGuard does.
    LimitGuard(const Limits& limits, const std::string& reproduce,
               std::vector<std::string> half_written);
    ~LimitGuard() { stop_timer(); }

    /// Records that the run is making progress and has produced `events` events. Returns true if
    /// the run has reached a limit.
    bool step(std::uint64_t events);
    /// Stops the detection of stuck runs. Call this function after the last event. The checks that
    /// follow can take a long time without calling step(), so the run would appear stuck.
    void stop_timer();
    /// Returns the first limit that was reached, such as "--max-events 1000".
    std::optional<std::string> reached() const;

    /// Returns true if a run is in progress, and has reached a limit.
    static bool is_at_limit();
    /// Checks the limits of time while a supervised program runs, and returns is_at_limit(). The
    /// supervisor's thread may call this function while the run's thread waits for it.
    static bool check_time(sim::Duration cpu_time);
    /// Pauses or resumes the detection of stuck runs. Pause it while the thread does other work
    /// that is sure to finish, such as computing a verdict in the middle of a session.
    static void set_paused(bool is_paused);

private:
    static void on_tick(int);
    void reach(const std::string& limit);
    /// Checks the memory limit, and returns the resident memory in bytes.
    std::int64_t check_memory();
    void check_wall();
    [[noreturn]] void end_program() const;

    const Limits limits_;
    // These texts are built in advance, because the signal handler that prints them must not
    // allocate memory.
    const std::string memory_name_;
    const std::string events_name_;
    const std::string wall_name_;
    const std::string cpu_name_;
    const std::string last_words_;
    const std::vector<std::string> half_written_;
    const os::Stopwatch stopwatch_;
    std::optional<timer_t> timer_;
    std::atomic<const std::string*> reached_ = nullptr;
    std::atomic<int> ticks_since_step_ = 0;
    std::atomic<bool> is_paused_ = false;
};

}  // namespace assize::scenarios
