#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "checkers/core/event_of.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Maps nodes to their processes and hosts, and tracks faults of their disks. Facts of the
/// simulation are found by name, which is stable.
class NodeTracker {
public:
    using Events = EventOf<WorldFacts>;

    struct Node {
        std::optional<sim::ProcessId> process;
        std::uint64_t died_at = 0;        // Event id; 0: never.
        std::uint64_t lost_power_at = 0;  // Even if it was not running.
        std::uint64_t wiped_at = 0;
        std::uint64_t disk_erred_at = 0;  // Bit rot, misdirected writes, or syncs without effect.
    };

    void on_event(const Events& event);
    /// Called with each event that has a fact about the activity of `node`.
    void note(std::int32_t node, const sim::Event& event);

    const Node& node(std::int32_t id) const;
    /// Returns the host of a node's process, if known.
    std::optional<std::int64_t> host_of(std::int32_t id) const;
    /// Returns true if a host lost power or its disk with this event.
    bool is_disaster(const sim::Event& event) const { return disaster_ == event.id.value(); }
    /// Returns the nodes whose disk this event has wiped.
    std::vector<std::int32_t> wiped_by(const sim::Event& event) const;

private:
    struct Process {
        std::optional<std::int64_t> host;
        std::optional<std::int32_t> node;
    };
    template <class Mark>
    void for_nodes_of(std::int64_t host, Mark mark);

    std::map<sim::ProcessId, Process> processes_;
    std::map<std::int32_t, Node> nodes_;
    std::uint64_t disaster_ = 0;
};

}  // namespace assize::checkers
