#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/outcome.h"
#include "scenarios/os/owned_descriptor.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// The start of the runs of a worker.
enum class RunStart : std::uint8_t {
    kBeginning,
    /// A run stops at its branch point, and is forked for each job that can continue it: see
    /// scenarios/run/branch.h. The outcomes are the same as from the beginning.
    kBranchPoint,
};

/// The jobs of a worker.
struct WorkerJobs {
    std::function<Plan(std::uint64_t job)> make_plan;
    AttemptLimits limits = {};
    RunStart start = RunStart::kBeginning;
};

/// A forked process that runs jobs one after the other, and returns an Outcome for each. It dies
/// with its parent, and ignores Ctrl-C.
class WorkerProcess {
public:
    /// Forks. Fails: throws std::system_error if the system has no process or memory left.
    explicit WorkerProcess(const WorkerJobs& jobs);
    /// Kills the process.
    ~WorkerProcess();
    WorkerProcess(const WorkerProcess&) = delete;
    WorkerProcess& operator=(const WorkerProcess&) = delete;

    /// Returns false if the process has ended.
    bool give(std::uint64_t job);

    /// Readable when there is an outcome, or the process has ended.
    int descriptor() const { return socket_.get(); }

    struct Answer {
        enum class Kind : std::uint8_t { kNotYet, kOutcome, kEnded };
        Kind kind = Kind::kNotYet;
        std::optional<Outcome> outcome = std::nullopt;  // For kOutcome.
    };
    /// Reads what there is, without waiting.
    Answer read();

    /// The end of a process.
    struct Death {
        std::string message;     // Its first line says why it ended.
        bool from_outside;       // By a signal that no program sends to itself, such as SIGKILL.
        bool is_internal_error;  // An assertion of a checker has failed.
    };
    /// Returns why the process ended. Requires: read() returned kEnded; called once.
    Death death();

private:
    OwnedDescriptor socket_;
    OwnedDescriptor log_;  // A file in memory: all that the current job printed.
    pid_t process_ = -1;
    std::string received_;
};

}  // namespace assize::scenarios
