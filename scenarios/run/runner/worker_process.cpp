#include "scenarios/run/runner/worker_process.h"

#include <execinfo.h>
#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <exception>
#include <string_view>
#include <system_error>
#include <utility>

#include "checkers/core/checker_assert.h"
#include "scenarios/run/branch.h"
#include "scenarios/run/runner/outcome_record.h"

namespace assize::scenarios {
namespace {

void clear_log() {
    if (lseek(STDERR_FILENO, 0, SEEK_CUR) == 0) return;
    [[maybe_unused]] const int cleared = ftruncate(STDERR_FILENO, 0);
    lseek(STDERR_FILENO, 0, SEEK_SET);
}

/// Reads exactly `size` bytes. Returns false if the parent process has closed the socket.
bool read_all(int socket, void* into, std::size_t size) {
    auto* at = static_cast<char*>(into);
    while (size > 0) {
        const ssize_t count = read(socket, at, size);
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return false;
        at += count;
        size -= static_cast<std::size_t>(count);
    }
    return true;
}

void write_all(int socket, std::string_view text) {
    while (!text.empty()) {
        const ssize_t count = write(socket, text.data(), text.size());
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) _exit(0);  // The parent has exited.
        text.remove_prefix(static_cast<std::size_t>(count));
    }
}

/// An empty record, with which a worker announces that its plan has real processes.
constexpr std::string_view kRealRunBegins("\0\0\0\0\0\0\0\0", sizeof(std::uint64_t));

/// Real processes keep their files in this folder. The parent removes it, because a worker that is
/// killed in the middle of a run cannot.
std::filesystem::path folder_of_worker(pid_t worker) {
    std::error_code ignored;
    return std::filesystem::temp_directory_path(ignored) / fmt::format("assize-{}", worker);
}

/// Waits for a child. If it crashed or was killed, ends this process in the same way.
void share_fate_of(pid_t child) {
    int status = 0;
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    if (status == 0) return;
    if (WIFSIGNALED(status)) {
        std::signal(WTERMSIG(status), SIG_DFL);
        raise(WTERMSIG(status));
    }
    _exit(WEXITSTATUS(status));
}

/// Reads job numbers from the socket, and writes the outcomes back. Ends this process when the
/// socket is closed. Standard error is a file, which is emptied before each job.
class JobLoop {
public:
    JobLoop(int socket, const WorkerJobs& jobs) : socket_(socket), jobs_(jobs) {}

    [[noreturn]] void go() {
        for (;;) {
            try {
                run_next();
            } catch (const std::exception& error) {
                respond({.ending = Outcome::Ending::kCrashed,
                         .failures = {crash_failure(error.what())}});
            }
        }
    }

private:
    void run_next() {
        if (!plan_) receive();
        const Plan trunk = *plan_;
        is_abandoned_ = false;
        if (has_real_processes(trunk)) {
            write_all(socket_, kRealRunBegins);
            if (mkdir(folder_.c_str(), 0700) == 0) setenv("TMPDIR", folder_.c_str(), 1);
        }
        RunOptions options{.interrupted = [this] { return is_abandoned_; },
                           .is_last_of_process = [this] { return is_branch_; }};
        if (jobs_.start == RunStart::kBranchPoint) {
            options.branch = [&]() -> const Plan& { return fork_branches(trunk); };
        } else if (jobs_.start == RunStart::kLastFault && late_branch_point(trunk)) {
            options.late_branch = [&](auto until) { return fork_late_branches(trunk, until); };
        }
        const Outcome outcome = jobs_.run_here(trunk, std::move(options));
        if (!is_abandoned_) respond(outcome);
    }

    /// Called when the run of `trunk` has reached its branch point. For each job that can continue
    /// from this point, the function forks a child and waits for it. In the child, the function
    /// returns the job's plan.
    ///
    /// Sooner or later, the parent receives a job that cannot continue from this point. The parent
    /// then abandons the run and returns `trunk`. The new job later runs from the beginning.
    const Plan& fork_branches(const Plan& trunk) {
        do {
            if (fork_for_job()) return *plan_;
        } while (can_branch(trunk, *plan_));
        is_abandoned_ = true;
        return trunk;  // NOLINT(bugprone-return-const-ref-from-parameter): it outlives the run.
    }

    /// Like fork_branches(), for the jobs whose last faults start until the given time. Returns
    /// null in the parent, whose run goes on to the fault of the next job unless that time has
    /// passed.
    const Plan* fork_late_branches(const Plan& trunk, sim::Duration until) {
        while (!is_abandoned_ && *late_branch_point(*plan_) <= until) {
            const sim::Duration reached = *late_branch_point(*plan_);
            if (fork_for_job()) return &*plan_;
            is_abandoned_ = !can_branch_late(trunk, *plan_) || *late_branch_point(*plan_) < reached;
        }
        return nullptr;
    }

    /// Returns true in the process that must run the current job, which is this one if fork()
    /// fails. In the parent, returns false when the job has ended and the next one has been
    /// received.
    bool fork_for_job() {
        const pid_t parent = getpid();
        const pid_t child = fork();
        if (child < 0) return true;
        if (child == 0) {
            prctl(PR_SET_PDEATHSIG, SIGKILL);
            if (getppid() != parent) _exit(0);
            is_branch_ = true;
            return true;
        }
        share_fate_of(child);
        receive();
        return false;
    }

    void receive() {
        std::uint64_t job = 0;
        if (!read_all(socket_, &job, sizeof job)) _exit(0);
        clear_log();
        plan_ = jobs_.make_plan(job);
    }

    void respond(const Outcome& outcome) {
        const std::string record = to_record(outcome);
        const std::uint64_t size = record.size();
        write_all(socket_, {reinterpret_cast<const char*>(&size), sizeof size});
        write_all(socket_, record);
        if (is_branch_) _exit(0);
        plan_.reset();
    }

    const int socket_;
    const WorkerJobs& jobs_;
    const std::filesystem::path folder_ = folder_of_worker(getpid());
    std::optional<Plan> plan_;  // The plan of the job whose outcome has not been sent yet.
    bool is_branch_ = false;
    bool is_abandoned_ = false;
};

struct WorkerEnds {
    int socket;    // Job numbers come in, outcomes go out.
    int log;       // Receives standard output and standard error. It is emptied before each job.
    pid_t parent;  // The worker's parent process. The worker ends when its parent ends.
};

constexpr std::array kFatalSignals{SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};
/// Printed text above this size is dropped.
constexpr rlim_t kLogBytes = 1 << 20;
/// The memory limit. It stops an endless loop of allocations before the machine runs out of memory.
constexpr rlim_t kMemoryBytes = rlim_t{4} << 30;

std::array<void*, 32> frames;
/// Signal handlers need their own stack, because a fiber's stack may be full.
alignas(16) std::array<std::byte, std::size_t{256} * 1024> signal_stack;

void set_handler(int signal, void (*handler)(int)) {
    struct sigaction action = {};
    action.sa_handler = handler;
    action.sa_flags = SA_ONSTACK;
    sigaction(signal, &action, nullptr);
}

/// Prints the signal and a backtrace, and then lets the signal end the process. If an invariant has
/// failed, its message has already been printed.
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
    // The first call of backtrace() loads a library, which must not happen in a signal handler.
    backtrace(frames.data(), 1);
    const stack_t stack{
        .ss_sp = signal_stack.data(), .ss_flags = 0, .ss_size = signal_stack.size()};
    sigaltstack(&stack, nullptr);
    for (const int signal : kFatalSignals) set_handler(signal, &on_fatal_signal);
}

/// Sets only the soft limit, so that a run on real nodes can lift it.
void limit(__rlimit_resource resource, rlim_t most) {
    rlimit both{};
    getrlimit(resource, &both);
    both.rlim_cur = std::min(most, both.rlim_max);
    setrlimit(resource, &both);
}

void set_limits() {
    limit(RLIMIT_CORE, 0);
    limit(RLIMIT_FSIZE, kLogBytes);
    set_handler(SIGXFSZ, SIG_IGN);
#ifndef ASSIZE_SANITIZED  // Sanitizers map terabytes of memory.
    limit(RLIMIT_DATA, kMemoryBytes);
#endif
}

/// Redirects the output to the log, and closes all other descriptors except the socket. The fork
/// has inherited the parent's sockets to the other workers. If these sockets stayed open here, the
/// other workers would not notice when the parent closes them.
void keep_only(const WorkerEnds& ends) {
    constexpr unsigned kFirst = 3;
    dup2(ends.log, STDOUT_FILENO);
    dup2(ends.log, STDERR_FILENO);
    const auto kept = static_cast<unsigned>(ends.socket);
    if (kept > kFirst) close_range(kFirst, kept - 1, 0);
    close_range(kept + 1, ~0U, 0);
}

/// Runs jobs until the parent closes the socket, then ends this process. Called in a forked child.
[[noreturn]] void serve_jobs(const WorkerEnds& ends, const WorkerJobs& jobs) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != ends.parent) _exit(0);
    // Ctrl-C is sent to the whole process group, but only the parent should handle it.
    set_handler(SIGINT, SIG_IGN);
    set_handler(SIGTERM, SIG_DFL);
    keep_only(ends);
    set_limits();
    report_fatal_signals();
    JobLoop(ends.socket, jobs).go();
}

/// A crash can print a lot of text, so only this many bytes from the start are kept.
constexpr std::size_t kMessageBytes = 4096;

[[noreturn]] void fail(const char* what) {
    throw std::system_error(errno, std::generic_category(), what);
}

/// Kills the process if it is still running. Then returns how the process ended.
int end_of(pid_t process) {
    kill(process, SIGKILL);
    int status = 0;
    while (waitpid(process, &status, 0) < 0 && errno == EINTR) {
    }
    return status;
}

std::string beginning_of(int file) {
    std::string text(kMessageBytes, '\0');
    const ssize_t size = pread(file, text.data(), text.size(), 0);
    text.resize(size < 0 ? 0 : static_cast<std::size_t>(size));
    while (text.ends_with('\n')) text.pop_back();
    return text;
}

std::string words_for(int status) {
    if (WIFEXITED(status)) {
        return fmt::format("the process ended itself with exit code {}", WEXITSTATUS(status));
    }
    const int signal = WTERMSIG(status);
    return fmt::format("SIG{}: {}", sigabbrev_np(signal), sigdescr_np(signal));
}

bool is_from_outside(int status) {
    if (!WIFSIGNALED(status)) return false;
    const int signal = WTERMSIG(status);
    return signal == SIGKILL || signal == SIGTERM || signal == SIGHUP || signal == SIGQUIT;
}

}  // namespace

WorkerProcess::WorkerProcess(const WorkerJobs& jobs) {
    std::array<int, 2> ends{};
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) fail("socketpair");
    socket_ = os::OwnedDescriptor(ends[0]);
    const os::OwnedDescriptor of_child(ends[1]);
    log_ = os::OwnedDescriptor(memfd_create("worker", MFD_CLOEXEC));
    if (log_.get() < 0) fail("memfd_create");
    // Flush before forking, so that the child does not inherit the buffered output.
    std::fflush(stdout);
    const WorkerEnds worker{.socket = of_child.get(), .log = log_.get(), .parent = getpid()};
    process_ = fork();
    if (process_ < 0) fail("fork");
    if (process_ == 0) serve_jobs(worker, jobs);
}

WorkerProcess::~WorkerProcess() {
    if (process_ > 0) end_of(process_);
    std::error_code ignored;
    if (!folder_.empty()) std::filesystem::remove_all(folder_, ignored);
}

bool WorkerProcess::give(std::uint64_t job) {
    is_real_ = false;
    return send(socket_.get(), &job, sizeof job, MSG_NOSIGNAL) == static_cast<ssize_t>(sizeof job);
}

WorkerProcess::Response WorkerProcess::read() {
    std::array<char, 16384> buffer;
    const ssize_t count = recv(socket_.get(), buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (count < 0 && (errno == EAGAIN || errno == EINTR)) return {};
    if (count <= 0) return {.kind = Response::Kind::kEnded};
    received_.append(buffer.data(), static_cast<std::size_t>(count));
    if (received_.starts_with(kRealRunBegins)) {
        received_.erase(0, kRealRunBegins.size());
        is_real_ = true;
        folder_ = folder_of_worker(process_);
    }
    std::uint64_t size = 0;
    if (received_.size() < sizeof size) return {};
    std::memcpy(&size, received_.data(), sizeof size);
    if (received_.size() < sizeof size + size) return {};
    auto outcome = read_record(std::string_view(received_).substr(sizeof size));
    received_.clear();
    if (!outcome) return {.kind = Response::Kind::kEnded};
    return {.kind = Response::Kind::kOutcome, .outcome = std::move(outcome)};
}

WorkerProcess::Death WorkerProcess::death() {
    const int status = end_of(std::exchange(process_, -1));
    std::string message = beginning_of(log_.get());
    if (message.empty()) message = words_for(status);
    return {.message = std::move(message),
            .from_outside = is_from_outside(status),
            .is_internal_error =
                WIFEXITED(status) && WEXITSTATUS(status) == checkers::kFailedAssertionExitCode};
}

}  // namespace assize::scenarios
