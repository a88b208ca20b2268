#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <utility>

#include "reports/outline/plot_lines.h"
#include "reports/trace/run_outline.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::reports {

/// Records a summary of a run (RunOutline), including the run's key events. Key events are the
/// events that every timeline shows, such as faults and leader changes. The tables in reports/words
/// say which kinds of events are key events.
class OutlineRecorder final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    /// The following constants limit how many events of one kind are kept. If a kind exceeds its
    /// limit, half of the kept events come from the start of the run, and half from the end.
    /// kMaxNeededEvents applies to the kinds that a timeline never omits (Weight::kMust).
    static constexpr std::size_t kMaxNeededEvents = 4000;
    static constexpr std::size_t kMaxOtherEvents = 500;
    static constexpr std::size_t kMaxLostMessages = 10'000;

    /// Subscribes to the trace. The outline's event count and last time are always up to date. The
    /// rest of the outline is complete only after the recorder has been destroyed.
    /// Requires: the trace and the outline outlive this object.
    OutlineRecorder(sim::Trace& trace, RunOutline& outline);
    ~OutlineRecorder() override;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event& run) override;

    /// Sets a callback for every key event, including the events that the outline does not keep.
    void set_listener(std::function<void(const sim::Event&)> listener) {
        listener_ = std::move(listener);
    }
    /// Returns an outline that contains only the event count, the last time, and the plots so far.
    RunOutline plots_so_far() const;

private:
    struct KeyKind {
        /// The number of events to keep. It is 0 for kinds that are not key events.
        std::size_t most = 0;
        std::size_t count = 0;  // The number of events seen so far.
        std::deque<std::uint64_t> last = {};
    };
    void keep(const sim::Event& event, KeyKind& kind);

    sim::Trace& trace_;
    RunOutline& outline_;
    PlotLines plots_;
    std::function<void(const sim::Event&)> listener_;
    sim::CachedMap<std::uint64_t, KeyKind> kinds_;  // Keyed by the hash of the kind's name.
};

}  // namespace assize::reports
