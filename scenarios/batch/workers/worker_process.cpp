#include "scenarios/batch/workers/worker_process.h"

#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <system_error>
#include <utility>

#include "scenarios/batch/workers/outcome_record.h"
#include "scenarios/batch/workers/worker_main.h"

namespace assize::scenarios {

namespace {

/// A crash can print a lot: its beginning is kept.
constexpr std::size_t kMessageBytes = 4096;

[[noreturn]] void fail(const char* what) {
    throw std::system_error(errno, std::generic_category(), what);
}

/// Returns how a process ended. Kills it if it is still running.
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
    socket_ = OwnedDescriptor(ends[0]);
    const OwnedDescriptor of_child(ends[1]);
    log_ = OwnedDescriptor(memfd_create("worker", MFD_CLOEXEC));
    if (log_.get() < 0) fail("memfd_create");
    std::fflush(stdout);  // Otherwise the child has the unwritten rest, too.
    const WorkerEnds worker{.socket = of_child.get(), .log = log_.get(), .parent = getpid()};
    process_ = fork();
    if (process_ < 0) fail("fork");
    if (process_ == 0) serve_jobs(worker, jobs);
}

WorkerProcess::~WorkerProcess() {
    if (process_ > 0) end_of(process_);
}

bool WorkerProcess::give(std::uint64_t job) {
    return send(socket_.get(), &job, sizeof job, MSG_NOSIGNAL) == static_cast<ssize_t>(sizeof job);
}

WorkerProcess::Answer WorkerProcess::read() {
    std::array<char, 16384> buffer;
    const ssize_t count = recv(socket_.get(), buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (count < 0 && (errno == EAGAIN || errno == EINTR)) return {};
    if (count <= 0) return {.kind = Answer::Kind::kEnded};
    received_.append(buffer.data(), static_cast<std::size_t>(count));
    std::uint64_t size = 0;
    if (received_.size() < sizeof size) return {};
    std::memcpy(&size, received_.data(), sizeof size);
    if (received_.size() < sizeof size + size) return {};
    auto outcome = read_record(std::string_view(received_).substr(sizeof size));
    received_.clear();
    if (!outcome) return {.kind = Answer::Kind::kEnded};
    return {.kind = Answer::Kind::kOutcome, .outcome = std::move(outcome)};
}

WorkerProcess::Death WorkerProcess::death() {
    const int status = end_of(std::exchange(process_, -1));
    std::string message = beginning_of(log_.get());
    if (message.empty()) message = words_for(status);
    return {.message = std::move(message), .from_outside = is_from_outside(status)};
}

}  // namespace assize::scenarios
