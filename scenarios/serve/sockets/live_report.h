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
#include "scenarios/run/run.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios::serve {

enum class Freshness : std::uint8_t {
    kExact,  // Recomputes the whole verdict now. The time is linear in the number of records.
    /// May return a cached verdict, so that frequent callers use only a bounded share of real time.
    kRecent,
};

/// Provides the verdict and the timeline of a running session, in the JSON formats of
/// docs/reference/http-api.md. Queries change neither the trace nor the final verdict.
/// Requires: queries run on the simulation thread, between two events of an attached run.
class LiveReport {
public:
    using Event = reports::LiveEvent;
    using Summarize = std::function<reports::RunSummary(const RunResult&)>;

    /// If computing a verdict took time t, the verdict stays cached for kPauseFactor * t.
    static constexpr std::int64_t kPauseFactor = 30;
    /// Once more records than this have been acknowledged and delivered, Freshness::kRecent no
    /// longer recomputes the whole verdict, because that would block the simulation for too long.
    /// It then updates only the results for lost records and invariants.
    static constexpr std::int64_t kMaxRecentRecords = 100'000;

    explicit LiveReport(Summarize summarize) : summarize_(std::move(summarize)) {}
    LiveReport(const LiveReport&) = delete;
    LiveReport& operator=(const LiveReport&) = delete;

    /// Forgets the previous run, and starts to follow the run that has this trace.
    void attach(const sim::Trace& trace, reports::OutlineRecorder& outline);
    /// Attaches the run itself. Call this after the overload above.
    void attach(RunSoFar& run) { run_ = &run; }

    std::string verdict(Freshness freshness);
    /// Returns the key events after the event with the id `after`, and all spans and plots.
    std::string timeline(std::uint64_t after) const;
    /// Returns the same events as timeline(), but without the spans and plots. The call is cheap if
    /// there are no new events.
    std::vector<Event> events_after(std::uint64_t after) const {
        return reports::live_events(*timeline_, after);
    }

private:
    struct LastResponse {
        std::string json = {};
        std::int64_t due_ns = 0;  // Real time, measured by `stopwatch_`.
        std::vector<std::uint64_t> story_ids = {};
        reports::EventLog story = {};

        // The last verdict that was computed from all records.
        std::optional<checkers::VerdictSoFar> searched = std::nullopt;
        std::int64_t searched_at_ns = 0;  // The virtual time at which `searched` was computed.
        std::int64_t search_due_ns = 0;
    };

    void respond(RunResult figures, const checkers::VerdictSoFar& so_far);

    Summarize summarize_;
    os::Stopwatch stopwatch_;
    RunSoFar* run_ = nullptr;
    const reports::OutlineRecorder* outline_ = nullptr;
    std::optional<reports::LiveTimeline> timeline_;
    LastResponse last_;
};

}  // namespace assize::scenarios::serve
