#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reports/trace/run_summary.h"
#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/child_pool.h"
#include "sim/native/os/private_folder.h"
#include "sim/result.h"

namespace assize::scenarios {

/// One `assize serve` session of a hunt. The destructor removes the session's files, unless
/// `is_kept` is set.
struct HuntedSession {
    HuntedSession() = default;
    HuntedSession(const HuntedSession&) = delete;
    HuntedSession& operator=(const HuntedSession&) = delete;
    ~HuntedSession();

    /// Returns the last lines of output.txt, which contains the application's output and Assize's
    /// errors.
    std::string end_of_output() const;

    std::uint64_t job = 0;  // The number that the caller assigned to the session.
    Plan plan;
    std::filesystem::path out;  // The parent folder of the run folder.
    /// The run folder, which contains output.txt. If the session wrote no run folder, this path is
    /// equal to `out`.
    std::filesystem::path run;
    /// The exit status of the session, or std::nullopt if the session had to be killed.
    std::optional<int> exit_status;
    /// The result of the session, or std::nullopt if the session has no verdict.
    std::optional<reports::RunSummary> summary;
    std::int64_t wall_ns = 0;
    /// The real time after which the session is asked to stop and to judge what has happened.
    std::int64_t limit_ns = 0;
    os::Stopwatch clock;
    os::PrivateFolder temporary;  // The session's TMPDIR, if it needs one outside `out`.
    bool was_cut_off = false;
    bool is_kept = false;
};

/// Runs sessions as child processes. The destructor kills them, with all their descendants.
class SessionPool {
public:
    struct Options {
        /// The start of every session's command line: the program, "serve", and the common options.
        std::vector<std::string> serve;
        std::vector<std::string> command;  // The command that starts the application.
        /// This folder is emptied first, and then gets a subfolder for each session.
        std::filesystem::path folder;
        int size = 1;
        bool has_virtual_time = false;  // True if `serve` contains --virtual-time.
    };
    explicit SessionPool(Options options);
    ~SessionPool();

    /// Returns true if the limit `size`, the processors and the memory allow one more session.
    bool has_room() const;
    /// Returns the time between two starts at which the sessions leave a quarter of the processors
    /// idle. It is estimated from the sessions that have ended.
    std::int64_t pace_ns() const { return pace_ns_; }
    int running() const { return static_cast<int>(running_.size()); }
    /// Starts a session that is cut off after `limit_ns`. `references` is the result of
    /// run_references() for the plan's input. If it is empty, the session finds them itself.
    /// Fails: a file cannot be written, or Assize cannot be started.
    sim::Result<void, std::string> start(std::uint64_t job, Plan plan, std::int64_t limit_ns,
                                         const std::string& references = "");
    /// Waits until a session has ended. See ChildPool::take().
    std::optional<std::shared_ptr<HuntedSession>> take(const std::function<bool()>& interrupted);
    /// Kills the sessions whose jobs are at least `first_job`.
    void cancel(std::uint64_t first_job = 0);

private:
    const Options options_;
    /// The running sessions, by their numbers in `children_`.
    std::map<std::uint64_t, std::shared_ptr<HuntedSession>> running_;
    ChildPool children_{options_.size, sim::Duration::milliseconds(150)};
    std::uint64_t started_ = 0;
    std::int64_t ended_ = 0;
    os::Stopwatch since_start_;
    std::int64_t pace_ns_ = 0;
    std::int64_t fit_in_memory_ = 1;  // The number of sessions that half of the memory can hold.
};

/// Summarizes a session for a hunt. The signature of a failure consists of the guarantee and a hash
/// of the scenario's name and title. The hash lets several applications share a corpus. It also
/// separates the sessions that violate client.protocol, because their failures have another cause,
/// and the stalls of different kinds of work.
///
/// The application is not blamed if it stopped making progress after an error that allows it to
/// give up. The session is then undecided.
///
/// A session that was cut off can have failures. Otherwise it is undecided.
Outcome outcome_of(const HuntedSession& session, const AttemptLimits& limits);

/// Returns true if the application got stuck in a session with an error that allows it to give up.
bool may_have_given_up(const HuntedSession& session);

/// Returns the session's plan without the faults that had no effect.
Plan effective_plan(const HuntedSession& session);

/// Returns a sentence for each guarantee of the application that the session could not check.
std::set<std::string> unchecked_in(const HuntedSession& session);

}  // namespace assize::scenarios
