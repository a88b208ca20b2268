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

/// The upper bounds of the histogram buckets for request durations. One more bucket holds all
/// longer durations.
inline constexpr std::array kDurationBounds{
    sim::Duration::microseconds(250), sim::Duration::milliseconds(1),
    sim::Duration::milliseconds(5),   sim::Duration::milliseconds(25),
    sim::Duration::milliseconds(100), sim::Duration::milliseconds(250),
    sim::Duration::seconds(1),        sim::Duration::seconds(5),
    sim::Duration::seconds(30)};

/// The requests of one API on one node.
struct ApiCounts {
    std::int64_t received = 0;
    /// The number of responses, by their first error code or "NONE".
    std::map<std::string_view, std::int64_t> responses = {};
    std::array<std::uint64_t, kDurationBounds.size() + 1> durations = {};
    sim::Duration duration_sum = sim::Duration::zero();
};

/// The batches that a leader appended.
struct AppendCounts {
    std::int64_t records = 0;
    std::int64_t bytes = 0;
};

/// The counters of a node since its process last started.
struct NodeCounts {
    std::map<std::string_view, ApiCounts> apis = {};
    std::map<sim::NameId, AppendCounts> appends = {};  // By partition.
    /// The ISR changes that this leader requested. As in Kafka, changes that the controller makes
    /// when it fences a broker are not counted.
    std::int64_t isr_shrinks = 0;
    std::int64_t isr_expands = 0;
    /// The elections that this controller decided. The first leader of a partition is not counted.
    std::int64_t clean_elections = 0;
    std::int64_t unclean_elections = 0;
};

/// Counts the events of each node, starting when this object is constructed. The counters of a node
/// are reset when its process ends.
/// Requires: This object is destroyed before the simulation.
class NodeCounters final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    explicit NodeCounters(sim::Simulation& simulation);
    ~NodeCounters() override;

    void on_event(const sim::Event& event) override;
    /// The trace can pass a series of similar events (a "run") to on_event() in a single call. Only
    /// sends form runs, and this class ignores sends, so it accepts every run.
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
        /// The requests that have no response yet. The events have no field that links a response
        /// to its request. The fiber provides that link, because one fiber serves all requests of a
        /// connection in order.
        std::vector<Arrival> arrivals = {};
        /// The ISR changes that the leader has requested, by partition.
        std::map<sim::NameId, Proposal> proposals = {};
    };
    Counted& emitter_of(const sim::Event& event);
    std::vector<Arrival>::iterator arrival_in(Counted& node) const;
    void count_request(const sim::Event& event, std::string_view api);
    void count_response(const sim::Event& event, std::string_view api, std::string_view error);

    sim::Simulation& simulation_;
    std::vector<Counted> processes_;  // Indexed by process id.
};

}  // namespace assize::scenarios::monitor
