#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checkers/verdict.h"
#include "reports/trace/event_filter.h"
#include "reports/trace/event_log.h"
#include "reports/trace/trace_reader.h"

namespace assize::reports {

/// Specifies which events to read from a long run, in addition to the events that its reports need.
struct Interest {
    /// The ids of events to read, together with the events around them.
    std::vector<std::uint64_t> events = {};
    /// If set, the witness of this guarantee is read instead of the main guarantee's witness.
    std::string property = {};
    /// The trace is searched for matching events whose id is greater than `after`.
    std::optional<EventFilter> filter = {};
    std::uint64_t after = 0;

    // The following limits are numbers of events.
    /// All events are read that are at most this many events before or after a witness event.
    std::uint64_t near = 2500;
    /// Up to this many events before or after a witness event, we read only the events about the
    /// same subjects (such as records) as the witness.
    std::uint64_t far = 50'000;
    /// The search stops after this many matches. Matches of the witness's subjects and of `filter`
    /// are counted separately. The current frame of the trace file is always searched to its end,
    /// so the result can have more matches.
    std::size_t max_found = 50'000;
};

/// The events of a run that were read.
struct Excerpt {
    EventLog log;
    /// The id of the last event that was searched, if the search for Interest::filter stopped
    /// early. It is std::nullopt if the whole trace was searched.
    std::optional<std::uint64_t> filtered_until = {};
};

/// Reads the events that the reports need from a run's trace file. For a short run, which has no
/// RunOutline, all events are read. For a long run, the result contains the outline's key events,
/// the witnesses of violations, the events around the witnesses and around the first faults, and
/// the events that `interest` requests. Only the parts (frames) of the file that contain these
/// events are read.
/// Fails: a frame that must be read is damaged.
tl::expected<Excerpt, TraceReadError> read_excerpt(const EventLog::Origin& origin,
                                                   const checkers::Verdict& verdict,
                                                   const Interest& interest = {});

}  // namespace assize::reports
