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

/// The events of a long run that are wanted besides those of its reports.
struct Interest {
    std::vector<std::uint64_t> events = {};  // Ids; each with the events around it.
    std::string property = {};               // Its witness in place of that of the leading one.
    std::vector<checkers::SubjectRange> subjects = {};  // The whole trace is searched for them.
    std::optional<EventFilter> filter = {};             // The same, after the event `after`.
    std::uint64_t after = 0;

    // Sizes, in events.
    std::uint64_t near = 2500;        // All events this close to the witness are read.
    std::uint64_t far = 50'000;       // Those this close are searched for its subjects.
    std::size_t found_most = 50'000;  // For subjects and filter each; exceeded by up to a frame.
};

/// The events of a run that were read.
struct Excerpt {
    EventLog log;
    /// The log has all events of the filter up to this id. None: up to the end of the trace.
    std::optional<std::uint64_t> filtered_until = {};
};

/// Reads the events for the reports of a run from its trace file. Without an outline these are all.
/// With one they are its key events, the witnesses, the events around them and around the first
/// faults, and what `interest` adds; only the frames of the file that have them are read.
/// Fails: a part of the file that is read is damaged.
tl::expected<Excerpt, TraceReadError> read_excerpt(const EventLog::Origin& origin,
                                                   const checkers::Verdict& verdict,
                                                   const Interest& interest = {});

}  // namespace assize::reports
