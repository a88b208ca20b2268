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
    std::vector<std::string> kinds = {};      // One of these; empty: any.
    std::vector<std::string> processes = {};  // One of these; empty: any.
    std::string about = {};                   // A subject's name: "orders-0"; empty: any.
    std::optional<std::int64_t> offset = {};  // Of a record that the subject covers.
    std::optional<sim::Instant> from = {};
    std::optional<sim::Instant> to = {};  // Inclusive.
    bool changed = false;                 // Only events that changed something.
};

/// Returns the places of these events in the log, in order.
std::vector<std::size_t> matching(const EventLog& log, const EventFilter& filter);

/// Returns the nearest events before and after an event that changed something and share a subject
/// with it: at most `most` each, in order of time.
struct Neighbours {
    std::vector<std::size_t> before;
    std::vector<std::size_t> after;
};
Neighbours neighbours_of(const EventLog& log, std::size_t index, std::size_t most);

}  // namespace assize::reports
