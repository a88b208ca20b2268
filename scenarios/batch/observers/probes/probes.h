#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/batch/observers/probes/probe_state.h"
#include "scenarios/batch/observers/probes/rules.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// A coverage probe: a rare state that random runs should reach. A hunt counts the runs that
/// reached each: states that no run reaches are not tested.
struct Probe {
    std::string_view name;     // Its area and the state: "replication.two-leaders".
    std::string_view meaning;  // A sentence without a full stop.
    bool operator==(const Probe&) const = default;
};

/// Returns all probes, by name.
const std::vector<Probe>& all_probes();

/// Records which probes a run reaches. Cost: one table look-up for each event, because the rules
/// are found by the kind of the event, and a rule is dropped once its moment was reached.
class ProbeRecorder final : public sim::TraceSubscriber {
public:
    /// Subscribes. Requires: the trace outlives this.
    explicit ProbeRecorder(sim::Trace& trace);
    ~ProbeRecorder() override;
    ProbeRecorder(const ProbeRecorder&) = delete;
    ProbeRecorder& operator=(const ProbeRecorder&) = delete;

    void on_event(const sim::Event& event) override;

    /// Returns the names of the probes that were reached, sorted.
    std::vector<std::string> reached() const;

private:
    /// All that depends on one kind of events.
    struct Watch {
        const sim::FactKind* kind;
        std::vector<const probes::Rule*> rules = {};  // Those not reached yet.
        std::vector<const probes::Memory*> memories = {};
    };
    static constexpr std::size_t kSlots = 256;

    Watch& watch_of(const sim::FactKind& kind);

    sim::Trace& trace_;
    probes::ProbeState probe_state_;
    std::array<std::vector<Watch>, kSlots> watches_;  // By the hash of the kind's name.
    std::vector<std::string> reached_;                // In the order of time.
};

}  // namespace assize::scenarios
