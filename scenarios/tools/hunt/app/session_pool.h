#pragma once

#include <cstdint>
#include <filesystem>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reports/trace/run_summary.h"
#include "scenarios/os/stopwatch.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/plan/plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// One `assize serve` of a hunt. The destructor removes its files, unless `is_kept` is set.
struct HuntedSession {
    HuntedSession() = default;
    HuntedSession(const HuntedSession&) = delete;
    HuntedSession& operator=(const HuntedSession&) = delete;
    ~HuntedSession();

    /// Returns the last lines of output.txt: the output of COMMAND, and the errors of Assize.
    std::string end_of_output() const;

    std::uint64_t job = 0;  // The caller's number.
    Plan plan;
    std::filesystem::path out;  // Contains the run folder.
    std::filesystem::path run;  // With output.txt. Equal to `out` if no run folder was written.
    std::optional<int> exit_status;              // None: it was killed at its limit.
    std::optional<reports::RunSummary> summary;  // None: it has no verdict.
    std::int64_t wall_ns = 0;
    bool is_kept = false;
};

/// Runs sessions as child processes. The destructor kills them, with all their descendants.
class SessionPool {
public:
    struct Options {
        std::vector<std::string> serve;    // The program, "serve", and options for all sessions.
        std::vector<std::string> command;  // The application.
        std::filesystem::path folder;      // Is emptied, and gets a folder for each session.
        int size = 1;
    };
    explicit SessionPool(Options options);
    ~SessionPool();

    /// Returns false also for a moment after a start: applications need most CPU time to start.
    bool has_room() const;
    bool is_empty() const { return running_.empty(); }
    /// Fails: with a message, if a file cannot be written or Assize cannot be started.
    sim::Result<void, std::string> start(std::uint64_t job, Plan plan, std::int64_t limit_ns);
    /// Returns a session that has ended, or null after a short wait.
    std::shared_ptr<HuntedSession> take();
    /// Kills all sessions, and returns their jobs.
    std::vector<std::uint64_t> cancel();

private:
    struct Running {
        std::shared_ptr<HuntedSession> session;
        std::int64_t limit_ns = 0;
        Stopwatch clock;
        ChildProcess child;  // Ends before the files of the session are removed.
    };

    const Options options_;
    std::list<Running> running_;
    std::int64_t started_ = 0;
};

}  // namespace assize::scenarios
