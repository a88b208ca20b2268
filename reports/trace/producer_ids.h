#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// The producers of a log by producer id and by process.
/// Requires: the log is complete, and outlives it.
class ProducerIds {
public:
    explicit ProducerIds(const EventLog& log);

    /// Returns the transactional id that has a producer id; empty if none.
    std::string_view transactional_id(std::int64_t producer_id) const;
    /// Returns the transactional id of the producer in a process; empty if none.
    std::string_view transactional_id_in(std::string_view process) const;
    /// Returns the transactional id that an event names, itself or by a producer id; empty if none.
    std::string_view transactional_id_of(std::size_t index) const;
    /// Returns the transactional id, else the process of a producer, else "producer 1000".
    std::string name(std::int64_t producer_id) const;
    /// All producer ids that have a name.
    const std::map<std::int64_t, std::string>& names() const { return names_; }

private:
    void learn(std::size_t index);

    const EventLog& log_;
    std::map<std::int64_t, std::string_view> transactional_ids_;           // By producer id.
    std::map<std::string_view, std::string_view, std::less<>> processes_;  // The same, by process.
    std::map<std::int64_t, std::string> names_;
};

}  // namespace assize::reports
