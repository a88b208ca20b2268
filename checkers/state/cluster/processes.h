#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include <optional>
#include <vector>
#include "checkers/core/event_of.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the state of each process from the facts of the simulation.
class Processes {
public:
    using Events = EventOf<WorldFacts>;

    /// Requires: `trace` outlives this object.
    explicit Processes(const sim::Trace& trace) : trace_(trace) {}

    struct Process {
        bool alive = false;
        bool paused = false;
        bool ended_in_order = false;  // True after a normal exit.
        std::int64_t host = -1;
        /// The first such fault of its host, even while the process was down.
        std::optional<sim::EventId> lost_power_at = std::nullopt;
        std::optional<sim::EventId> wiped_at = std::nullopt;
        bool has_false_syncs = false;       // Its disk reported syncs that had no effect ...
        bool has_lost_synced_data = false;  // ... and lost power afterwards.
        /// The files with a flipped bit that Kafka does not repair, since the last wipe.
        std::set<std::string> corrupt_files = {};
        sim::Duration clock_jumps = sim::Duration::zero();  // In total, in both directions.
        bool has_clock_gone_back = false;
        sim::EventId changed_at{0};  // The last start, end, pause or resumption.
        sim::Instant paused_since = sim::Instant::origin();
        sim::Duration paused_for = sim::Duration::zero();  // In total, without the current pause.
        std::vector<sim::EventId> connected_at = {};       // For each connection that it opened.
        /// The last connection that each host has refused to it.
        std::map<std::int64_t, sim::EventId> refused_by = {};

        bool has_connected_between(sim::EventId from, sim::EventId to) const;
    };

    void on_event(const Events& event);

    /// Returns a process that is not alive if the name is unknown.
    const Process& find(std::string_view name) const;
    bool is_running(std::string_view name) const {
        const Process& process = find(name);
        return process.alive && !process.paused;
    }

private:
    void on_host(const sim::Event& event);

    const sim::Trace& trace_;
    std::map<std::string, Process, std::less<>> processes_;
};

}  // namespace assize::checkers
