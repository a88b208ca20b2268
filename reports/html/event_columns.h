#pragma once

#include <string>

#include "reports/trace/event_log.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// Returns the events as JSON columns, in the format that events.js reads:
///   texts      Each distinct string once. The other members refer to strings by index.
///   first      The id of the first event.
///   ids        The difference between each id and the previous id. Null if it is always 1.
///   times      The nanoseconds between each event and the previous event.
///   kinds      The names of the event kinds. `kind` has the kind of each event.
///   processes  The names of the processes. `process` has the process of each event, or -1.
///   changed    One digit for each event: 1 if the event changed some state, and otherwise 0.
///   fields     For each kind, [[name, type, values]] with one value for each event of that kind.
///              A number ("n") is the difference from the previous number. A text ("t") is an
///              index. A flag ("f") is 0 or 1. A list ("l") is unchanged. Null means no value.
///   subjects   The columns [kind, name, event, begin, length]. `event` and `begin` are
///              differences.
///   messages   The columns [event, message], as differences.
///   causes     The columns [event, cause], as differences.
///   lines      The descriptions that depend on earlier events (Describer::tells_of_history),
///              keyed by event index.
///   tags       What each event is about (see tag_columns.h).
/// In any column of differences, a number of more than 52 bits is written in full, as a string.
std::string event_columns(const EventLog& log, const Describer& describer);

}  // namespace assize::reports
