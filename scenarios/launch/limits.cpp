#include "scenarios/launch/limits.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <fstream>
#include <string_view>
#include <utility>

#include "scenarios/console/interrupt.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/run/exit_code.h"
#include "sim/native/os/machine_state.h"

namespace assize::scenarios {

namespace {

/// The interval of the timer that detects stuck runs. The timer counts the CPU time of the run's
/// thread, so that a run does not appear stuck while it waits for real clients.
constexpr long kLimitTickNs = 20'000'000;
constexpr int kTicksOfStuckRun = 25;
/// After a limit is reached, the program ends if step() is not called for this many ticks. The
/// value is generous, because one step of a very large cluster can take seconds, and such a run
/// should still get its verdict.
constexpr int kTicksOfLongestStep = 500;

std::atomic<LimitGuard*> active_limit_guard = nullptr;

void print_from_handler(std::string_view text) {
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, text.data(), text.size());
}

}  // namespace

std::int64_t default_memory_limit() {
    constexpr std::int64_t kMiB = 1 << 20;
    return os::total_memory_bytes() / 2 / kMiB * kMiB;
}

LimitGuard::LimitGuard(const Limits& limits, const std::string& reproduce,
                       std::vector<std::string> half_written)
    : limits_(limits),
      memory_name_("--max-memory " + format::bytes_to_text(limits.memory_bytes)),
      events_name_(fmt::format("--max-events {}", limits.events)),
      wall_name_("--max-wall " + format::to_text(limits.wall)),
      cpu_name_("--max-cpu " + format::to_text(limits.cpu)),
      last_words_(fmt::format(" while simulated time stood still, so there is no result\n"
                              "Reproduce:  {}\n",
                              reproduce)),
      half_written_(std::move(half_written)) {
    check_memory();
    active_limit_guard = this;
    // The handler is never uninstalled, because a last tick may arrive after the timer is deleted.
    struct sigaction action{};
    action.sa_handler = &on_tick;
    action.sa_flags = SA_RESTART | SA_ONSTACK;
    sigaction(SIGALRM, &action, nullptr);
    timer_t timer{};
    if (timer_create(CLOCK_THREAD_CPUTIME_ID, nullptr, &timer) != 0) return;
    timer_ = timer;
    const timespec tick{.tv_sec = 0, .tv_nsec = kLimitTickNs};
    const itimerspec ticks{.it_interval = tick, .it_value = tick};
    timer_settime(timer, 0, &ticks, nullptr);
}

bool LimitGuard::step(std::uint64_t events) {
    ticks_since_step_.store(0, std::memory_order_relaxed);
    if (events >= limits_.events) reach(events_name_);
    check_wall();
    return reached_ != nullptr;
}

void LimitGuard::stop_timer() {
    active_limit_guard = nullptr;
    if (timer_) timer_delete(*timer_);
    timer_.reset();
}

std::optional<std::string> LimitGuard::reached() const {
    const std::string* const limit = reached_;
    return limit ? std::optional(*limit) : std::nullopt;
}

bool LimitGuard::is_at_limit() {
    const LimitGuard* const guard = active_limit_guard;
    return guard && guard->reached_ != nullptr;
}

bool LimitGuard::check_time(sim::Duration cpu_time) {
    if (LimitGuard* const guard = active_limit_guard) {
        guard->check_wall();
        if (cpu_time >= guard->limits_.cpu) guard->reach(guard->cpu_name_);
    }
    return is_at_limit();
}

void LimitGuard::set_paused(bool is_paused) {
    if (LimitGuard* const guard = active_limit_guard) guard->is_paused_ = is_paused;
}

void LimitGuard::on_tick(int) {
    LimitGuard* const guard = active_limit_guard;
    if (!guard) return;
    const int errno_before = errno;
    const std::int64_t memory = guard->check_memory();
    guard->check_wall();
    const int ticks = guard->is_paused_ ? 0 : ++guard->ticks_since_step_;
    if (ticks >= kTicksOfStuckRun) {
        const bool is_urgent = InterruptGuard::is_interrupt_requested() ||
                               memory / 3 * 2 >= guard->limits_.memory_bytes;
        if (is_urgent || (guard->reached_ != nullptr && ticks >= kTicksOfLongestStep))
            guard->end_program();
    }
    errno = errno_before;
}

void LimitGuard::reach(const std::string& limit) {
    const std::string* none = nullptr;
    reached_.compare_exchange_strong(none, &limit);
}

std::int64_t LimitGuard::check_memory() {
    const std::int64_t bytes = os::resident_memory_bytes();
    if (bytes >= limits_.memory_bytes) reach(memory_name_);
    return bytes;
}

void LimitGuard::check_wall() {
    if (limits_.wall == sim::Duration::max()) return;
    if (stopwatch_.elapsed_ns() >= limits_.wall.nanoseconds()) reach(wall_name_);
}

void LimitGuard::end_program() const {
    const bool is_interrupted = InterruptGuard::is_interrupt_requested();
    print_from_handler(is_interrupted ? "assize: interrupted" : "assize: the run reached ");
    if (!is_interrupted) print_from_handler(*reached_.load());
    print_from_handler(last_words_);
    for (const std::string& path : half_written_) std::remove(path.c_str());
    _exit(static_cast<int>(is_interrupted ? ExitCode::kInterrupted : ExitCode::kUndecided));
}

}  // namespace assize::scenarios
