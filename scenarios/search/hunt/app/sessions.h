#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/program_runner.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Runs the sessions of an application with `assize serve`. The outcomes are those of outcome_of().
class SessionRunner final : public ProgramRunner {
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
    struct Session {
        Plan plan;
        std::int64_t limit_ns;  // The session is cut off after this time.
        /// The result of run_references() for the plan's input. If it is empty, the session finds
        /// them itself.
        std::string references;
        std::string saved_setup;  // See SessionShortcuts::saved_setup.
    };
    SessionRunner(Options options, AttemptLimits limits,
                  const std::function<Session(std::uint64_t job)>& make_session);
    ~SessionRunner() override;

    /// Returns true if the limit `size`, the processors and the memory allow one more session.
    bool has_room() const override;
    std::optional<Done> take(const std::function<bool()>& interrupted) override;
    /// Returns the time between two starts at which the sessions leave a quarter of the processors
    /// idle. It is estimated from the sessions that have ended.
    std::int64_t pace_ns() const { return pace_ns_; }

private:
    sim::Result<Command, std::string> command_of(Session wanted);

    const Options options_;
    const AttemptLimits limits_;
    std::uint64_t started_ = 0;
    std::int64_t ended_ = 0;
    std::int64_t pace_ns_ = 0;
    std::int64_t fit_in_memory_ = 1;  // The number of sessions that half of the memory can hold.
};

/// Returns the last lines of a session's output.txt, which has the application's output and
/// Assize's errors.
std::string end_of_output(const ProgramRun& session);

/// Summarizes a session for a hunt. The signature of a failure consists of the guarantee and a hash
/// of the scenario's name and title. The hash lets several applications share a corpus. It also
/// separates the sessions that violate client.protocol, because their failures have another cause,
/// and the stalls of different kinds of work.
///
/// The application is not blamed if it stopped making progress after an error that allows it to
/// give up. The session is then undecided.
///
/// A session that was cut off can have failures. Otherwise it is undecided.
Outcome outcome_of(const ProgramRun& session, const AttemptLimits& limits);

/// Returns true if the application got stuck in a session with an error that allows it to give up.
bool may_have_given_up(const ProgramRun& session);

/// Returns the session's plan without the faults that had no effect.
Plan effective_plan(const ProgramRun& session);

/// Returns a sentence for each guarantee of the application that the session could not check.
std::set<std::string> unchecked_in(const ProgramRun& session);

}  // namespace assize::scenarios
