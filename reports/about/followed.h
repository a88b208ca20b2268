#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "reports/trace/event_log.h"
#include "reports/trace/trace_reader.h"

namespace assize::reports {

/// The events about the things that a reader has named, such as "orders-0@41" or "broker-1".
struct Followed {
    std::vector<std::uint64_t> events = {};  // Their ids, in ascending order.
    /// The partitions, groups and transactional ids that the things are or belong to.
    std::vector<checkers::SubjectRange> subjects = {};
    /// The names of other records that were written at a named offset.
    std::vector<std::string> others = {};
    /// The texts that no event is about.
    std::vector<std::string> unknown = {};
    /// The names of the run without prefixes and numbers, from which to suggest one.
    std::vector<std::string> names = {};
};

/// Returns the events that are about any of the named things (see EventTagger). If the log is an
/// excerpt of a long run, the whole trace is read twice.
/// Fails: the trace is damaged.
tl::expected<Followed, TraceReadError> follow(const EventLog& log,
                                              const std::vector<std::string>& texts);

}  // namespace assize::reports
