#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Measures how fast records are sent to topics and how fast group members process new records. A
/// record is new if its offset is higher than all offsets that the group has processed in the
/// partition.
class Paces {
public:
    using Events = EventOf<model::SendInvoked, model::RecordProcessed, model::RecordTransformed,
                           model::PhaseBegan>;

    /// A count of records, with the times of the first and the last record.
    struct Pace {
        std::int64_t records = 0;
        sim::Instant first = sim::Instant::origin();
        sim::Instant last = sim::Instant::origin();

        void add(sim::Instant at, std::int64_t count);
        /// Returns the mean time between two records, or std::nullopt if there are too few records.
        std::optional<sim::Duration> interval() const;
    };

    /// Requires: The trace must outlive this object.
    explicit Paces(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    Pace of_topic(std::string_view topic) const { return pace_in(topics_, topic); }
    /// Returns how fast a group member processed records. The count of records is reset to 0 when
    /// the final check starts. `last` is not reset, so it can be a time before the final check.
    Pace of_member(std::string_view process) const { return pace_in(members_, process); }

private:
    template <class T>
    using ByName = std::map<std::string, T, std::less<>>;

    static Pace pace_in(const ByName<Pace>& paces, std::string_view name);
    template <class Payload>
    void on_processed(const Payload& payload, const sim::Event& event);

    const sim::Trace& trace_;
    ByName<Pace> topics_;
    ByName<Pace> members_;
    /// For each group and partition, the offset after the highest processed record.
    ByName<ByName<std::int64_t>> next_;
};

}  // namespace assize::checkers
