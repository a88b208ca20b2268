#include "scenarios/batch/workers/worker_main.h"

#include <execinfo.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstddef>
#include <cstring>
#include <string_view>

namespace assize::scenarios {

namespace {

constexpr std::array kFatalSignals{SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};
/// Printed text above this size is dropped.
constexpr rlim_t kLogBytes = 1 << 20;
/// An endless loop that allocates must end before the machine is out of memory.
constexpr rlim_t kMemoryBytes = rlim_t{4} << 30;

std::array<void*, 32> frames;
alignas(16) std::array<std::byte, 256 * 1024> signal_stack;  // A fiber's stack can be full.

void set_handler(int signal, void (*handler)(int)) {
    struct sigaction action = {};
    action.sa_handler = handler;
    action.sa_flags = SA_ONSTACK;
    sigaction(signal, &action, nullptr);
}

/// Prints the signal and a backtrace, then lets the signal end the process. An invariant has
/// printed its own message before.
extern "C" void on_fatal_signal(int signal) {
    for (const int each : kFatalSignals) set_handler(each, SIG_DFL);
    const std::string_view name = signal == SIGABRT ? "aborted" : strsignal(signal);
    [[maybe_unused]] auto written = write(STDERR_FILENO, name.data(), name.size());
    written = write(STDERR_FILENO, "\n", 1);
    const int count = backtrace(frames.data(), static_cast<int>(frames.size()));
    backtrace_symbols_fd(frames.data(), count, STDERR_FILENO);
    raise(signal);
}

void report_fatal_signals() {
    backtrace(frames.data(), 1);  // The first call loads a library, which a handler must not do.
    const stack_t stack{
        .ss_sp = signal_stack.data(), .ss_flags = 0, .ss_size = signal_stack.size()};
    sigaltstack(&stack, nullptr);
    for (const int signal : kFatalSignals) set_handler(signal, &on_fatal_signal);
}

void limit(__rlimit_resource resource, rlim_t most) {
    const rlimit both{.rlim_cur = most, .rlim_max = most};
    setrlimit(resource, &both);
}

void set_limits() {
    limit(RLIMIT_CORE, 0);
    limit(RLIMIT_FSIZE, kLogBytes);
    set_handler(SIGXFSZ, SIG_IGN);
#ifndef ASSIZE_SANITIZED  // A sanitizer maps terabytes of shadow memory.
    limit(RLIMIT_DATA, kMemoryBytes);
#endif
}

/// Takes over the socket and the log. All other descriptors are closed: other workers must see the
/// end of their sockets.
void keep_only(const WorkerEnds& ends) {
    constexpr unsigned kFirst = 3;
    dup2(ends.log, STDOUT_FILENO);
    dup2(ends.log, STDERR_FILENO);
    const auto kept = static_cast<unsigned>(ends.socket);
    if (kept > kFirst) close_range(kFirst, kept - 1, 0);
    close_range(kept + 1, ~0U, 0);
}

}  // namespace

void serve_jobs(const WorkerEnds& ends, const WorkerJobs& jobs) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != ends.parent) _exit(0);
    set_handler(SIGINT, SIG_IGN);  // Ctrl-C reaches the whole group: the parent decides.
    set_handler(SIGTERM, SIG_DFL);
    keep_only(ends);
    set_limits();
    report_fatal_signals();
    run_job_loop(ends.socket, jobs);
}

}  // namespace assize::scenarios
