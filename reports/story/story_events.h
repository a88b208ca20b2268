#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/story/headline.h"
#include "reports/trace/event_log.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// The events of a run, indexed for building its story. An event is identified by its index in the
/// log. The log and the verdict must outlive this object.
class StoryEvents {
public:
    /// One occurrence of a fault of the plan.
    struct Fault {
        std::int64_t number;  // The fault's zero-based index in the plan.
        std::size_t began;
        std::optional<std::size_t> ended;
        std::vector<std::string> targets;  // The names of the affected processes.
        bool stops_targets;                // True for a crash, a shutdown, a power loss or a wipe.
    };

    StoryEvents(const EventLog& events, const checkers::Verdict& verdict);

    /// Returns the events of these kinds, in order.
    std::vector<std::size_t> of(std::initializer_list<std::string_view> kinds) const;
    /// Returns the events of these kinds that are about the partition of the story.
    std::vector<std::size_t> of_partition(std::initializer_list<std::string_view> kinds) const;
    /// Returns the event that ends the faults phase, unless the run was stopped before it.
    std::optional<std::size_t> start_of_healing() const;

    /// Returns the time of an event in the trace, in nanoseconds.
    std::int64_t time(std::size_t event) const {
        return log[event].at.since_origin().nanoseconds();
    }
    /// Returns a numeric field of an event, or 0 if the event has no such field.
    std::int64_t number(std::size_t event, FieldName field) const {
        return log.number(event, field).value_or(0);
    }
    /// Returns a text field of an event, or an empty string if the event has no such field.
    std::string text(std::size_t event, FieldName field) const {
        return std::string(log.text(event, field).value_or(""));
    }

    const EventLog& log;
    const Describer describer;
    const Headline headline;
    std::int64_t origin_ns = 0;  // The start of the faults phase.
    std::vector<Fault> faults;   // Sorted by start time.
    /// The index and the role of each event in the headline's witness. Events that are missing from
    /// the log are omitted.
    std::vector<std::pair<std::size_t, checkers::WitnessStep>> witness;
    /// The outage that the story explains. Null if it explains only a witness.
    const checkers::ClientOutage* outage = nullptr;
    std::string partition;  // The partition that the story is about, if any.

private:
    void find_faults();
    const checkers::ClientOutage* find_outage(const checkers::RunImpact& run_impact) const;
    const checkers::ClientOutage* outage_with_failed_send(
        const checkers::RunImpact& run_impact) const;
    std::string find_partition() const;
};

}  // namespace assize::reports
