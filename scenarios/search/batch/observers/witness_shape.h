#pragma once

#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// Records the kind and the process of each event, so that failures can be compared regardless of
/// times and names. Uses 16 bytes of memory for each event.
class WitnessShapes final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    explicit WitnessShapes(sim::Trace& trace);
    ~WitnessShapes() override;

    void on_event(const sim::Event& event) override;

    /// A witness is the list of events that explain a violation. This function returns its shape, a
    /// text that gives only the kind of each event and of its process, such as
    /// "batch_appended@broker". The shape omits repeated steps, and all names, numbers and times.
    std::string shape_of(const std::vector<checkers::WitnessStep>& witness) const;
    /// Returns `property` followed by a hash of the witness's shape, such as
    /// "durability.acked-survives-7b3e01c2".
    std::string signature(const std::string& property,
                          const std::vector<checkers::WitnessStep>& witness) const;

private:
    struct EventSource {
        const sim::EventKind* kind;
        std::int64_t process;  // -1 if the event came from a host or from the network.
    };

    sim::Trace& trace_;
    std::vector<EventSource> places_;  // Ordered by event id. The ids start at 1.
};

}  // namespace assize::scenarios
