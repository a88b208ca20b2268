#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>

#include "reports/timeline/sources.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Finds the lane of an event: the lane of its process, or of the process on its host. Events of
/// these have lanes of their own, whatever the broker is, and so have the ends of their messages:
///     "group billing"       the coordinator of a consumer group
///     "transaction ledger"  the coordinator of a transactional id
///     "partition orders-0"  the leader of a partition, in a timeline about transactions
/// The sources must outlive this object.
class LaneNames {
public:
    explicit LaneNames(const TimelineSources& sources) : sources_(sources) {}

    static std::string of_group(std::string_view group);
    static std::string of_transaction(std::string_view transactional_id);
    static std::string of_partition(std::string_view partition);
    static Timeline::Role role_of(std::string_view lane);
    /// Returns the name at the head of a lane.
    static std::string head_of(std::string_view lane);

    const std::set<std::string_view>& zookeepers() const {
        return sources_.describer.zookeeper().servers();
    }
    /// Returns the lane of the event at that place; empty if it is on none.
    std::string of(std::size_t index) const;
    /// Returns the lane that the message comes from which led to the event at `index`.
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
