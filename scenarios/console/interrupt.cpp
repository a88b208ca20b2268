#include "scenarios/console/interrupt.h"

#include <csignal>
#include <cstdint>
#include <initializer_list>

#include "sim/native/os/stopwatch.h"

namespace assize::scenarios {

namespace {

/// Signals that arrive within this time count as one request. For example, timeout(1) signals the
/// process and then its process group, and a closing terminal may send SIGHUP twice.
constexpr std::int64_t kSameRequestNs = 100'000'000;

volatile std::sig_atomic_t asked = 0;
os::Stopwatch since_asked;
int interrupt_guards = 0;

extern "C" void on_interrupt(int signal) {
    if (asked != signal) {
        asked = signal;
        since_asked = os::Stopwatch();
        return;
    }
    if (signal == SIGHUP || since_asked.elapsed_ns() < kSameRequestNs) return;
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

extern "C" void on_broken_pipe(int) {}

/// Returns true if SIGHUP is ignored, as it is under nohup.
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

}  // namespace

InterruptGuard::InterruptGuard() {
    if (interrupt_guards++ > 0) return;
    asked = 0;
    for (const int signal : {SIGINT, SIGTERM}) set(signal, &on_interrupt, SA_RESTART);
    if (!ignores_hangup()) set(SIGHUP, &on_interrupt, SA_RESTART);
}

InterruptGuard::~InterruptGuard() {
    if (--interrupt_guards > 0) return;
    for (const int signal : {SIGINT, SIGTERM}) set(signal, SIG_DFL, 0);
    if (!ignores_hangup()) set(SIGHUP, SIG_DFL, 0);
}

// This installs an empty handler instead of SIG_IGN, because child processes would inherit SIG_IGN.
void survive_closed_output() {
    set(SIGPIPE, &on_broken_pipe, SA_RESTART);
}

bool InterruptGuard::is_interrupt_requested() {
    return asked != 0;
}

}  // namespace assize::scenarios
