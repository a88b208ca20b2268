#include "scenarios/cli/interrupt.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdint>
#include <fstream>
#include <initializer_list>
#include <string_view>
#include <utility>

#include "scenarios/cli/exit_code.h"
#include "scenarios/file/units.h"
#include "scenarios/run/stopwatch.h"
#include "scenarios/system/subprocess.h"

namespace assize::scenarios {

namespace {

/// timeout(1) signals the process and then its group, and a closing terminal may send SIGHUP twice.
constexpr std::int64_t kSameRequestNs = 100'000'000;

/// In processor time, so that a run that waits for real clients does not seem to be stuck.
constexpr long kLimitTickNs = 20'000'000;
constexpr int kTicksOfStuckRun = 25;

const long bytes_per_page = sysconf(_SC_PAGESIZE);
std::atomic<LimitGuard*> active_limit_guard = nullptr;

volatile std::sig_atomic_t asked = 0;
Stopwatch since_asked;

extern "C" void on_interrupt(int signal) {
    if (asked != signal) {
        asked = signal;
        since_asked = Stopwatch();
        return;
    }
    if (signal == SIGHUP || since_asked.elapsed_ns() < kSameRequestNs) return;
    ChildProcess::kill_latest();
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

extern "C" void on_broken_pipe(int) {}

/// Returns true under nohup.
bool ignores_hangup() {
    struct sigaction action = {};
    sigaction(SIGHUP, nullptr, &action);
    return action.sa_handler == SIG_IGN;
}

void set(int signal, void (*handler)(int), int flags) {
    struct sigaction action = {};
    action.sa_handler = handler;
    action.sa_flags = flags;
    sigaction(signal, &action, nullptr);
}

/// Returns 0 if the system does not tell. Safe in a signal handler.
std::int64_t resident_memory_bytes() {
    const int statm = ::open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
    if (statm < 0) return 0;
    std::array<char, 128> text{};
    const ssize_t length = ::read(statm, text.data(), text.size());
    ::close(statm);
    const char* const begin = text.data();
    const char* const end = begin + std::max<ssize_t>(length, 0);
    const char* const space = std::find(begin, end, ' ');
    std::int64_t pages = 0;
    if (space != end) std::from_chars(space + 1, end, pages);
    return pages * bytes_per_page;
}

void print_from_handler(std::string_view text) {
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, text.data(), text.size());
}

}  // namespace

InterruptGuard::InterruptGuard() {
    asked = 0;
    for (const int signal : {SIGINT, SIGTERM}) set(signal, &on_interrupt, SA_RESTART);
    if (!ignores_hangup()) set(SIGHUP, &on_interrupt, SA_RESTART);
}

InterruptGuard::~InterruptGuard() {
    for (const int signal : {SIGINT, SIGTERM}) set(signal, SIG_DFL, 0);
    if (!ignores_hangup()) set(SIGHUP, SIG_DFL, 0);
}

// A handler in place of SIG_IGN, which other programs would inherit.
void survive_closed_output() {
    set(SIGPIPE, &on_broken_pipe, SA_RESTART);
}

bool InterruptGuard::asked_to_leave_off() {
    return asked != 0;
}

std::int64_t default_memory_limit() {
    constexpr std::int64_t kMiB = 1 << 20;
    std::int64_t bytes = std::int64_t{sysconf(_SC_PHYS_PAGES)} * sysconf(_SC_PAGESIZE);
    for (const char* path :
         {"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"}) {
        std::ifstream limit(path);
        if (std::int64_t allowed = 0; limit >> allowed) bytes = std::min(bytes, allowed);
    }
    return bytes / 2 / kMiB * kMiB;
}

LimitGuard::LimitGuard(const Limits& limits, const std::string& reproduce, std::string half_written)
    : limits_(limits),
      memory_name_("--max-memory " + file::bytes_to_text(limits.memory_bytes)),
      events_name_(fmt::format("--max-events {}", limits.events)),
      wall_name_("--max-wall " + file::to_text(limits.wall)),
      last_words_(fmt::format(" while virtual time stood still: there is no verdict\n"
                              "reproduce  {}\n",
                              reproduce)),
      half_written_(std::move(half_written)) {
    check_memory();
    active_limit_guard = this;
    // The handler stays installed: the last tick may arrive after the timer is gone.
    set(SIGALRM, &on_tick, SA_RESTART | SA_ONSTACK);
    timer_t timer{};
    if (timer_create(CLOCK_PROCESS_CPUTIME_ID, nullptr, &timer) != 0) return;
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

void LimitGuard::on_tick(int) {
    LimitGuard* const guard = active_limit_guard;
    if (!guard) return;
    const int errno_before = errno;
    guard->check_memory();
    guard->check_wall();
    const bool is_stuck = ++guard->ticks_since_step_ >= kTicksOfStuckRun;
    if (is_stuck && (asked != 0 || guard->reached_ != nullptr)) guard->end_program();
    errno = errno_before;
}

void LimitGuard::reach(const std::string& limit) {
    const std::string* none = nullptr;
    reached_.compare_exchange_strong(none, &limit);
}

void LimitGuard::check_memory() {
    if (resident_memory_bytes() >= limits_.memory_bytes) reach(memory_name_);
}

void LimitGuard::check_wall() {
    if (limits_.wall == sim::Duration::max()) return;
    if (stopwatch_.elapsed_ns() >= limits_.wall.nanoseconds()) reach(wall_name_);
}

void LimitGuard::end_program() const {
    const bool is_interrupted = asked != 0;
    print_from_handler(is_interrupted ? "assize: interrupted" : "assize: the run reached ");
    if (!is_interrupted) print_from_handler(*reached_.load());
    print_from_handler(last_words_);
    if (!half_written_.empty()) unlink(half_written_.c_str());
    ChildProcess::kill_latest();
    _exit(static_cast<int>(is_interrupted ? ExitCode::kInterrupted : ExitCode::kUndecided));
}

}  // namespace assize::scenarios
