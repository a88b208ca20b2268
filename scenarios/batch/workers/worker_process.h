#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>

#include "scenarios/batch/outcome.h"
#include "scenarios/batch/workers/job_loop.h"
#include "scenarios/os/owned_descriptor.h"

namespace assize::scenarios {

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
        std::string message;  // Its first line says why it ended.
        bool from_outside;    // By a signal that no program sends to itself, such as SIGKILL.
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
