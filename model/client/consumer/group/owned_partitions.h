#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "model/client/consumer/membership.h"
#include "model/client/consumer/partition_state.h"
#include "model/client/metadata.h"
#include "model/client/rebalance_listener.h"
#include "model/types.h"
#include "sim/fiber.h"

namespace assize::model::client {

/// Returns the elements of `some` that are not in `others`. Requires: both are sorted.
inline std::vector<TopicPartition> without(const std::vector<TopicPartition>& some,
                                           const std::vector<TopicPartition>& others) {
    std::vector<TopicPartition> rest;
    std::ranges::set_difference(some, others, std::back_inserter(rest));
    return rest;
}

/// The partitions that a consumer reads for its group. Changes are reported to the application's
/// listener and to the trace: an assigned partition first to the trace, a revoked one first to the
/// listener. So the consumer never owns a partition longer than the trace shows.
/// Source: Kafka, ConsumerRebalanceListenerInvoker.
class OwnedPartitions {
public:
    OwnedPartitions(std::string group, Assignment& assignment, Metadata& metadata)
        : group_(std::move(group)), assignment_(assignment), metadata_(metadata) {}

    /// Sets the listener; null if the application has none.
    void set_listener(RebalanceListener* listener) { listener_ = listener; }

    std::vector<TopicPartition> all() const;
    /// Also calls the listener if there is nothing to assign.
    void assign(sim::Fiber& fiber, const MemberIdentity& member,
                const std::vector<TopicPartition>& partitions);
    /// Returns no more records of these partitions while their positions are committed.
    void hold(const std::vector<TopicPartition>& partitions);
    /// Also calls the listener if there is nothing to revoke.
    void revoke(sim::Fiber& fiber, const MemberIdentity& member,
                const std::vector<TopicPartition>& partitions);
    /// Called for partitions that the group may have reassigned already.
    void lose(sim::Fiber& fiber, const MemberIdentity& member,
              const std::vector<TopicPartition>& partitions);

private:
    enum class Lost : std::uint8_t { kNo, kYes };
    void remove(sim::Fiber& fiber, const MemberIdentity& member,
                const std::vector<TopicPartition>& partitions, Lost lost);

    const std::string group_;
    Assignment& assignment_;
    Metadata& metadata_;
    RebalanceListener* listener_ = nullptr;
};

}  // namespace assize::model::client
