#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "model/types.h"
#include "sim/id.h"
#include "sim/time.h"
#include "sim/trace.h"

namespace assize::sim {
class Fiber;
class Simulation;
}  // namespace assize::sim

namespace assize::scenarios::monitor {

/// The upper bounds of the buckets of request durations. A last bucket has all longer ones.
inline constexpr std::array kDurationBounds{
    sim::Duration::microseconds(250), sim::Duration::milliseconds(1),
    sim::Duration::milliseconds(5),   sim::Duration::milliseconds(25),
    sim::Duration::milliseconds(100), sim::Duration::milliseconds(250),
    sim::Duration::seconds(1),        sim::Duration::seconds(5),
    sim::Duration::seconds(30)};

/// The requests of one API on one node.
struct ApiCounts {
    std::int64_t received = 0;
    std::map<std::string_view, std::int64_t> responses = {};  // By their first error, or "NONE".
    std::array<std::uint64_t, kDurationBounds.size() + 1> durations = {};
    sim::Duration duration_sum = sim::Duration::zero();
};

/// The batches that a leader appended.
struct AppendCounts {
    std::int64_t records = 0;
    std::int64_t bytes = 0;
};

/// The counters of one incarnation of a node.
struct NodeCounts {
    std::map<std::string_view, ApiCounts> apis = {};
    std::map<sim::NameId, AppendCounts> appends = {};  // By partition.
    /// Counts the changes that this leader asked for, as Kafka does: not those
    /// that the controller makes when a broker is fenced.
    std::int64_t isr_shrinks = 0;
    std::int64_t isr_expands = 0;
    /// Decided by this controller, without the first leader of a partition.
    std::int64_t clean_elections = 0;
    std::int64_t unclean_elections = 0;
};

/// Counts the facts of each node from its construction on. The counters of a node return to zero
/// when its process ends.
/// Requires: destroyed before the simulation.
class NodeCounters final : public sim::TraceSubscriber {
public:
    explicit NodeCounters(sim::Simulation& simulation);
    ~NodeCounters() override;
    NodeCounters(const NodeCounters&) = delete;
    NodeCounters& operator=(const NodeCounters&) = delete;

    void on_event(const sim::Event& event) override;
    /// Only sends come in runs, and they are not counted.
    bool takes_run(const sim::Event&) override { return true; }
    NodeCounts of(sim::ProcessId process) const;

private:
    using Arrival = std::pair<const sim::Fiber*, sim::Instant>;
    struct Proposal {
        std::vector<model::BrokerId> isr;
        bool expands;
    };
    struct Counted {
        NodeCounts counts = {};
        /// The requests without a response yet. One fiber serves all requests of a connection in
        /// order, so it links a response to its request, which no field of the facts does.
        std::vector<Arrival> arrivals = {};
        std::map<sim::NameId, Proposal> proposals = {};  // Of a new ISR, by partition.
    };
    Counted& emitter_of(const sim::Event& event);
    std::vector<Arrival>::iterator arrival_in(Counted& node) const;
    void count_request(const sim::Event& event, std::string_view api);
    void count_response(const sim::Event& event, std::string_view api, std::string_view error);

    sim::Simulation& simulation_;
    std::vector<Counted> processes_;  // By id.
};

}  // namespace assize::scenarios::monitor
