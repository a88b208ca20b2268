#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <utility>

#include "reports/outline/plot_lines.h"
#include "reports/trace/run_outline.h"
#include "sim/trace.h"

namespace assize::reports {

/// Collects the outline of a run. Key events are those of the kinds that a timeline shows whichever
/// records it is about (reports/words).
class OutlineRecorder final : public sim::TraceSubscriber {
public:
    /// The events that are kept of a kind: half of them the first, half of them the last.
    static constexpr std::size_t kNeededEventsMost = 4000;  // If it has Weight::kMust.
    static constexpr std::size_t kOtherEventsMost = 500;
    static constexpr std::size_t kLostMessagesMost = 10'000;

    /// Subscribes. The outline has the current number and time of events at any time, and is
    /// complete when the recorder is gone. Requires: trace and outline outlive this.
    OutlineRecorder(sim::Trace& trace, RunOutline& outline);
    ~OutlineRecorder() override;
    OutlineRecorder(const OutlineRecorder&) = delete;
    OutlineRecorder& operator=(const OutlineRecorder&) = delete;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event& run) override;

    /// Sets a function that gets each key event, also those that the outline does not keep.
    void set_listener(std::function<void(const sim::Event&)> listener) {
        listener_ = std::move(listener);
    }
    /// Returns an outline with the number and time of events, and the plots so far.
    RunOutline plots_so_far() const;

private:
    struct KeyKind {
        std::size_t most = 0;   // 0: its events are routine.
        std::size_t count = 0;  // Of its events so far.
        std::deque<std::uint64_t> last = {};
    };
    void keep(const sim::Event& event, KeyKind& kind);

    sim::Trace& trace_;
    RunOutline& outline_;
    PlotLines plots_;
    std::function<void(const sim::Event&)> listener_;
    std::map<std::uint64_t, KeyKind> kinds_;  // By the hash of the name.
};

}  // namespace assize::reports
