#pragma once

#include <fmt/format.h>

#include <string>
#include <string_view>

#include "sim/trace.h"

namespace assize::sim {

/// Appends an event to `out` as one line of JSON, newline included:
///
///     {"id":7,"t":2191402000,"process":"b1","incarnation":1,"kind":"process_died",
///      "changed":true,"causes":[5],"message":12,
///      "subjects":[{"kind":"records","name":"orders-0","begin":40,"end":42}],
///      "event":{"death":"crash"}}
///
/// `t` is virtual time in nanoseconds. Process and incarnation are omitted for events that belong
/// to no process; causes, message and subjects are omitted if there are none.
///
/// A run (EventRun) is the line of its first event, with this as the first member:
///
///     "run":{"count":3,"counting":["send","value"],"listed":"key","texts":["a",null,"c"]}
void append_trace_line(fmt::memory_buffer& out, const Event& event, const Trace& trace);

/// Returns a text as a JSON string with its quotes. Invalid UTF-8 is replaced.
std::string json_quoted(std::string_view text);

}  // namespace assize::sim
