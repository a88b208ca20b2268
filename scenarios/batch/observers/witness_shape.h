#pragma once

#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// Records the kind and the process of each event, so that failures can be compared without their
/// times and names. Memory: 16 bytes for each event.
class WitnessShapes final : public sim::TraceSubscriber {
public:
    explicit WitnessShapes(sim::Trace& trace);
    ~WitnessShapes() override;
    WitnessShapes(const WitnessShapes&) = delete;
    WitnessShapes& operator=(const WitnessShapes&) = delete;

    void on_event(const sim::Event& event) override;

    /// Returns the kinds of the events, each with the kind of its process: "batch_appended@broker".
    /// Repeated steps and the names, numbers and times of the run are left out.
    std::string shape_of(const std::vector<checkers::WitnessStep>& witness) const;
    /// Returns `property` and a hash of that shape: "durability.acked-survives-7b3e01c2".
    std::string signature(const std::string& property,
                          const std::vector<checkers::WitnessStep>& witness) const;

private:
    struct EventSource {
        const sim::FactKind* kind;
        std::int64_t process;  // -1: a host or the network.
    };

    sim::Trace& trace_;
    std::vector<EventSource> places_;  // By id of the event, from 1.
};

}  // namespace assize::scenarios
