#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/search/batch/observers/probes/probe_state.h"
#include "scenarios/search/batch/observers/probes/rules.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// A coverage probe, which is a rare state that random runs should reach. A hunt counts how many
/// runs reached each probe. If no run reaches a probe, that state has not been tested.
struct Probe {
    std::string_view name;     // The area and the state, such as "replication.two-leaders".
    std::string_view meaning;  // A sentence without a full stop.
    bool operator==(const Probe&) const = default;
};

/// Returns all probes, sorted by name.
const std::vector<Probe>& all_probes();

/// Records which coverage probes a run reaches. Each event costs only one table lookup, because the
/// probes' conditions are indexed by the kind of event. Once a probe has been reached, its
/// condition is no longer checked.
class ProbeRecorder final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    /// Subscribes to the trace.
    /// Requires: `trace` must outlive this object.
    explicit ProbeRecorder(sim::Trace& trace);
    ~ProbeRecorder() override;

    void on_event(const sim::Event& event) override;

    /// Returns the names of the probes that were reached, sorted.
    std::vector<std::string> reached() const;

private:
    /// The probe conditions to check, and the ProbeState updates to make, for one kind of event.
    struct Watch {
        const sim::EventKind* kind;
        /// The definitions of the probes that the run has not reached yet.
        std::vector<const probes::Rule*> rules = {};
        std::vector<const probes::Memory*> memories = {};
    };
    static constexpr std::size_t kSlots = 256;

    Watch& watch_of(const sim::EventKind& kind);

    sim::Trace& trace_;
    probes::ProbeState probe_state_;
    /// Indexed by the hash of the event kind's name.
    std::array<std::vector<Watch>, kSlots> watches_;
    std::vector<std::string> reached_;  // In the order in which they were reached.
};

}  // namespace assize::scenarios
