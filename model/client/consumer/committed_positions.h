#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "model/client/backoff.h"
#include "model/client/consumer/membership.h"
#include "model/client/consumer/partition_state.h"
#include "model/client/coordinator.h"
#include "model/client/metadata.h"
#include "model/client/offsets.h"
#include "model/config/client_config.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::client {

/// The committed offsets of a consumer's group: partitions without a position start there, or
/// according to `auto.offset.reset` if there is none.
/// Source: Kafka, ConsumerCoordinator.initWithCommittedOffsetsIfNeeded.
class CommittedPositions {
public:
    CommittedPositions(const config::ConsumerConfig& config, Coordinator& coordinator,
                       Metadata& metadata, Assignment& assignment, sim::TaskGroup& tasks,
                       sim::Random random, std::optional<PlantedBug> bug);

    /// Sets the member; null if the consumer is not subscribed.
    void act_for(Membership* member) { member_ = member; }

    /// Returns the committed offsets. Waits until no open transaction includes one.
    /// Fails: REQUEST_TIMED_OUT past the deadline; errors that are not retriable.
    sim::Result<FetchedOffsets, wire::ErrorCode> fetch(
        sim::Fiber& fiber, const std::vector<TopicPartition>& partitions, sim::Deadline deadline);
    /// Starts to look up the positions of partitions without one. Does nothing during an earlier
    /// attempt.
    void look_up();
    /// Returns true if look_up() has work to do.
    bool needs_look_up() const { return !under_way_ && assignment_.is_initializing(); }

private:
    /// Versions of partition states without a position, to detect a position that was set
    /// meanwhile.
    using Queries = std::map<TopicPartition, std::uint64_t>;

    Queries without_position() const;
    sim::Result<FetchedOffsets, wire::ErrorCode> attempt(
        sim::Fiber& fiber, const std::vector<TopicPartition>& partitions, sim::Deadline deadline);
    void respond(sim::Fiber& fiber, const Queries& questions);
    void begin_at(sim::Fiber& fiber, TopicPartitionState& state,
                  const std::optional<OffsetAndMetadata>& committed);
    MemberIdentity identity() const;

    const config::ConsumerConfig& config_;
    Coordinator& coordinator_;
    Metadata& metadata_;
    Assignment& assignment_;
    sim::TaskGroup& tasks_;
    const Backoff backoff_;
    sim::Random random_;
    const StableOffsets require_stable_;
    Membership* member_ = nullptr;
    bool under_way_ = false;
    std::uint32_t failures_ = 0;  // Failed attempts of look_up(), in a row.
};

}  // namespace assize::model::client
