#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// Conditions for events of a log. An event must satisfy all of them.
struct EventFilter {
    std::vector<std::string> kinds = {};      // The accepted event kinds. Empty accepts all.
    std::vector<std::string> processes = {};  // The accepted processes. Empty accepts all.
    /// If set, the ids of the accepted events, in ascending order (see reports/about/followed.h).
    std::optional<std::vector<std::uint64_t>> ids = {};
    std::optional<sim::Instant> from = {};
    std::optional<sim::Instant> to = {};  // Inclusive.
    bool changed = false;                 // If true, only events that changed some state match.
};

/// Returns the indexes of the matching events, in ascending order.
std::vector<std::size_t> matching(const EventLog& log, const EventFilter& filter);

/// The events that come just before and just after a given event. An event is included only if it
/// changed some state, and shares a subject with the given event. Each list is sorted by time, and
/// has at most `most` entries.
struct Neighbours {
    std::vector<std::size_t> before;
    std::vector<std::size_t> after;
};
Neighbours neighbours_of(const EventLog& log, std::size_t index, std::size_t most);

}  // namespace assize::reports
