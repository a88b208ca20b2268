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
#include "scenarios/batch/attempt.h"
#include "scenarios/batch/child_pool.h"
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

    bool has_room() const { return children_.has_room(); }
    bool is_empty() const { return running_.empty(); }
    /// Fails: with a message, if a file cannot be written or Assize cannot be started.
    sim::Result<void, std::string> start(std::uint64_t job, Plan plan, std::int64_t limit_ns);
    /// Returns a session that has ended, or null after a short wait.
    std::shared_ptr<HuntedSession> take();
    /// Kills all sessions, and returns their jobs.
    std::vector<std::uint64_t> cancel();

private:
    const Options options_;
    std::map<std::uint64_t, std::shared_ptr<HuntedSession>> running_;  // By their numbers.
    ChildPool children_{options_.size, sim::Duration::milliseconds(150)};
    std::uint64_t started_ = 0;
};

/// Sums up a session for a hunt. A signature is the property and a hash of the name and the title
/// of the scenario, so that the plans of several applications can share a corpus.
///
/// The session is undecided, and the application is not accused, if a known cause in Kafka has
/// broken a promise, or if it makes no progress after an error at which it may give up.
Outcome outcome_of(const HuntedSession& session, const AttemptLimits& limits);

/// Returns the kind_in_words() of each fault that began and hit something.
std::vector<std::string> fired_in(const HuntedSession& session);

/// Returns a sentence for each property of the application that the session could not check.
std::set<std::string> unchecked_in(const HuntedSession& session);

}  // namespace assize::scenarios
