#pragma once

#include <map>
#include <string>
#include <string_view>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Knows why processes are down: "disk full", "crashed".
class DownReasons {
public:
    using Events = EventOf<WorldFacts, model::LogDirectoryFailed, model::NodeFailed>;

    /// Requires: the trace outlives this.
    explicit DownReasons(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    /// Returns why the latest incarnation of a process ended. Empty if it runs, or never ran.
    std::string of(std::string_view process) const;
    /// Returns true if a process runs on after a failure, such as that of a log directory.
    bool runs_after_failure(std::string_view process) const;

private:
    struct Incarnation {
        bool alive = false;
        std::string failure = {};  // The first thing that went wrong.
        std::string death = {};
    };

    const sim::Trace& trace_;
    std::map<std::string, Incarnation, std::less<>> node_tracker_;  // The latest of each process.
};

}  // namespace assize::checkers
