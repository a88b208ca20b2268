#include "scenarios/batch/workers/job_loop.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <exception>
#include <optional>
#include <string>
#include <string_view>

#include "scenarios/batch/crash_failure.h"
#include "scenarios/batch/workers/outcome_record.h"
#include "scenarios/run/branch.h"

namespace assize::scenarios {

namespace {

void clear_log() {
    if (lseek(STDERR_FILENO, 0, SEEK_CUR) == 0) return;
    [[maybe_unused]] const int cleared = ftruncate(STDERR_FILENO, 0);
    lseek(STDERR_FILENO, 0, SEEK_SET);
}

/// Returns false if the parent has closed the socket.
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
        if (count <= 0) _exit(0);  // The parent has gone.
        text.remove_prefix(static_cast<std::size_t>(count));
    }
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

class JobLoop {
public:
    JobLoop(int socket, const WorkerJobs& jobs) : socket_(socket), jobs_(jobs) {}

    [[noreturn]] void go() {
        for (;;) {
            try {
                run_next();
            } catch (const std::exception& error) {
                answer({.ending = Outcome::Ending::kCrashed,
                        .failures = {crash_failure(error.what())}});
            }
        }
    }

private:
    void run_next() {
        if (!plan_) receive();
        const Plan trunk = *plan_;
        is_abandoned_ = false;
        RunOptions options{.interrupted = [this] { return is_abandoned_; }};
        if (jobs_.start == RunStart::kBranchPoint) {
            options.branch = [&]() -> const Plan& { return fork_branches(trunk); };
        }
        const Outcome outcome = attempt(trunk, jobs_.limits, std::move(options));
        if (!is_abandoned_) answer(outcome);
    }

    /// Returns in a child for each job that can continue the run. Returns in this process at the
    /// first job that cannot: the run is abandoned, and that job starts from the beginning.
    const Plan& fork_branches(const Plan& trunk) {
        const pid_t parent = getpid();
        do {
            const pid_t child = fork();
            if (child < 0) return *plan_;  // This process runs the job itself.
            if (child == 0) {
                prctl(PR_SET_PDEATHSIG, SIGKILL);
                if (getppid() != parent) _exit(0);
                is_branch_ = true;
                return *plan_;
            }
            share_fate_of(child);
            receive();
        } while (can_branch(trunk, *plan_));
        is_abandoned_ = true;
        return trunk;
    }

    void receive() {
        std::uint64_t job = 0;
        if (!read_all(socket_, &job, sizeof job)) _exit(0);
        clear_log();
        plan_ = jobs_.make_plan(job);
    }

    void answer(const Outcome& outcome) {
        const std::string record = to_record(outcome);
        const std::uint64_t size = record.size();
        write_all(socket_, {reinterpret_cast<const char*>(&size), sizeof size});
        write_all(socket_, record);
        if (is_branch_) _exit(0);
        plan_.reset();
    }

    const int socket_;
    const WorkerJobs& jobs_;
    std::optional<Plan> plan_;  // Of the job that is not answered yet.
    bool is_branch_ = false;
    bool is_abandoned_ = false;
};

}  // namespace

void run_job_loop(int socket, const WorkerJobs& jobs) {
    JobLoop(socket, jobs).go();
}

}  // namespace assize::scenarios
