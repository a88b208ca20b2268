#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/id.h"
#include "sim/time.h"
#include "sim/trace.h"

namespace assize::sim {
class Simulation;
}

namespace assize::scenarios::monitor {

/// The upper bounds of the buckets of request durations. A last bucket has all longer ones.
inline constexpr std::array<std::int64_t, 10> kDurationBoundsUs{
    250, 1'000, 2'500, 10'000, 25'000, 100'000, 250'000, 1'000'000, 5'000'000, 30'000'000};

/// The requests of one API on one node.
struct ApiCounts {
    std::int64_t received = 0;
    std::map<std::string_view, std::int64_t> responses = {};  // By their first error, or "NONE".
    std::array<std::uint64_t, kDurationBoundsUs.size() + 1> durations = {};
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
    /// As in Kafka, only the changes that this leader asked for and got a response to: not those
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
    NodeCounts of(sim::ProcessId process) const;

private:
    struct Counted {
        NodeCounts counts = {};
        /// The arrival of each request without a response yet, by the fiber of its connection.
        std::map<std::uint64_t, sim::Instant> arrivals = {};
        std::map<sim::NameId, bool> is_expanding = {};  // The last ISR proposal, by partition.
    };
    Counted& emitter_of(const sim::Event& event);
    void count_response(const sim::Event& event, std::string_view api, std::string_view error);

    sim::Simulation& simulation_;
    std::vector<Counted> processes_;  // By id.
};

}  // namespace assize::scenarios::monitor
