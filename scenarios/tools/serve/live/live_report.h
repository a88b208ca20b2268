#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "reports/live/live_data.h"
#include "reports/live/live_timeline.h"
#include "reports/outline/outline_recorder.h"
#include "reports/trace/run_summary.h"
#include "scenarios/os/stopwatch.h"
#include "scenarios/run/run.h"

namespace assize::scenarios::serve {

enum class Freshness : std::uint8_t {
    kExact,   // All is decided now, in a time that is linear in the records.
    kRecent,  // For callers that ask all the time: it takes a bounded share of real time.
};

/// The verdict and the timeline of a session that is still running, as the JSON texts of
/// docs/control.md. Asking changes neither the trace nor the final verdict.
/// Requires: it is asked on the simulation's thread, between two events of an attached run.
class LiveReport {
public:
    using Event = reports::LiveEvent;
    using Summarize = std::function<reports::RunSummary(const RunResult&)>;
    using Complete = std::function<void(checkers::Verdict&)>;  // Adds what checkers do not see.

    /// A recent verdict is renewed when this many times its cost have passed.
    static constexpr std::int64_t kPauseFactor = 30;
    /// With more acknowledged and delivered records, a recent verdict renews only losses and
    /// invariants, so that it never stops the simulation for long.
    static constexpr std::int64_t kRecentRecordsMost = 100'000;

    LiveReport(Summarize summarize, Complete complete)
        : summarize_(std::move(summarize)), complete_(std::move(complete)) {}
    LiveReport(const LiveReport&) = delete;
    LiveReport& operator=(const LiveReport&) = delete;

    /// Forgets the run before, and follows the one with this trace.
    void attach(const sim::Trace& trace, reports::OutlineRecorder& outline);
    /// Gives it the rest of that run.
    void attach(RunSoFar& run) { run_ = &run; }

    std::string verdict(Freshness freshness);
    /// Returns the key events after the one with that id, all spans, and the plots.
    std::string timeline(std::uint64_t after) const;
    /// Returns the same key events. It costs next to nothing if there are none.
    std::vector<Event> events_after(std::uint64_t after) const {
        return reports::live_events(*timeline_, after);
    }

private:
    struct LastAnswer {
        std::string json = {};
        std::int64_t due_ns = 0;  // Real time, by `stopwatch_`.
        std::vector<std::uint64_t> story_ids = {};
        reports::EventLog story = {};

        // The last decision that searched all records.
        std::optional<checkers::VerdictSoFar> searched = std::nullopt;
        std::int64_t searched_at_ns = 0;  // Virtual time.
        std::int64_t search_due_ns = 0;
    };

    void answer(RunResult figures, checkers::VerdictSoFar so_far);

    Summarize summarize_;
    Complete complete_;
    Stopwatch stopwatch_;
    RunSoFar* run_ = nullptr;
    const reports::OutlineRecorder* outline_ = nullptr;
    std::optional<reports::LiveTimeline> timeline_;
    LastAnswer last_;
};

}  // namespace assize::scenarios::serve
