#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>

#include "reports/timeline/sources.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Determines the lane of an event. Usually this is the lane of the event's process, or of the
/// process on the event's host. The following roles have their own lanes, regardless of which
/// broker has the role. Their messages also start and end on these lanes.
///   "group billing"       the coordinator of a consumer group
///   "transaction ledger"  the coordinator of a transactional id
///   "partition orders-0"  the leader of a partition, in a timeline about transactions
/// The sources must outlive this object.
class LaneNames {
public:
    explicit LaneNames(const TimelineSources& sources) : sources_(sources) {}

    static std::string of_group(std::string_view group);
    static std::string of_transaction(std::string_view transactional_id);
    static std::string of_partition(std::string_view partition);
    static Timeline::Role role_of(std::string_view lane);
    /// Returns the heading of a lane.
    static std::string head_of(std::string_view lane);

    const std::set<std::string_view>& zookeepers() const {
        return sources_.describer.zookeeper().servers();
    }
    /// Returns the lane of the event at `index`, or an empty string if the event has no lane.
    std::string of(std::size_t index) const;
    /// Returns the lane of the message's sender. `index` is the event that the message caused.
    std::string sender_of(const Message& message, std::size_t index) const;
    std::string sender_of(const Message& message) const;
    std::string receiver_of(const Message& message) const;

private:
    std::string of_broker(std::size_t index, std::string_view broker) const;
    std::string end_of(std::string_view api, std::string_view end, std::string_view other) const;
    std::string_view partition_served(std::size_t index) const;

    const TimelineSources& sources_;
};

}  // namespace assize::reports
