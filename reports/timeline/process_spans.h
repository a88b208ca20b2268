#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// The state of a process that does not depend on a partition.
struct ProcessLife {
    bool is_down = false;
    bool is_paused = false;
    bool is_controller = false;  // True while the process is the active controller.

    /// Applies an event of the process, given by the name of its kind.
    void take(std::string_view kind);
};

/// A state of a process, which lasts until the next span starts.
struct ProcessSpan {
    std::size_t from;  // The index of an event.
    Timeline::LaneStateKind state;
    std::int64_t leader_epoch;  // -1 unless the process leads the partition.
};

using ProcessSpans = std::map<std::string, std::vector<ProcessSpan>>;

/// Returns the spans of each process, with its role for one partition. All views draw these spans.
/// A broker is a leader while it acts as one, even after it has been replaced. The ISR is the one
/// that the controller has decided on. A process has no span before its start.
ProcessSpans process_spans(const EventLog& log, const Describer& describer,
                           std::string_view partition);

/// Returns for each partition the spans of the processes that have a role for it at some time. The
/// entry with the empty name has the spans of all processes, without their roles for partitions.
std::map<std::string, ProcessSpans> process_spans_by_partition(const EventLog& log,
                                                               const Describer& describer);

}  // namespace assize::reports
