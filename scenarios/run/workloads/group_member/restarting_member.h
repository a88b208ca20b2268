#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "model/client/offsets.h"
#include "model/types.h"
#include "model/wire/record.h"
#include "scenarios/run/target/workload.h"
#include "scenarios/run/workloads/client_library.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Converts a polled record to the offset that an application commits or seeks to. The offset can
/// include the record's leader epoch.
class RecordOffsets {
public:
    explicit RecordOffsets(bool with_leader_epoch) : with_leader_epoch_(with_leader_epoch) {}

    model::client::OffsetAndMetadata at(const model::wire::Record& record) const {
        return {.offset = record.offset, .leader_epoch = epoch_of(record)};
    }
    model::client::OffsetAndMetadata after(const model::wire::Record& record) const {
        return {.offset = next(record.offset), .leader_epoch = epoch_of(record)};
    }

private:
    std::optional<model::LeaderEpoch> epoch_of(const model::wire::Record& record) const {
        return with_leader_epoch_ ? record.leader_epoch : std::nullopt;
    }

    bool with_leader_epoch_;
};

/// The state of a group member's application. It holds commands for the application, and the
/// application's progress.
struct MemberState {
    bool stops = false;  // Tells the application to close its clients and exit.
    sim::Duration slowed_by = sim::Duration::zero();
    std::int64_t delivered = 0;
    /// The consumer's position in each assigned partition. A position is stored only when all
    /// records before it have been processed.
    std::map<model::TopicPartition, model::Offset> reached = {};

    /// Emits an event for each record, and counts the records.
    void deliver(const sim::Incarnation& incarnation,
                 const std::vector<model::client::PartitionRecords>& records);
    /// Stores the positions of the consumer in `reached`.
    /// Requires: All polled records have been processed.
    void note_progress(sim::Fiber& fiber, ConsumerClient& consumer);
};

/// The application of a group member. The object survives restarts of its process. If a client
/// fails, the application creates new clients.
class RestartingMember : public Workload {
public:
    void run(sim::Fiber& fiber) final;
    bool shut_down() final;
    bool slow_down(sim::Duration by) final;
    /// Asks the application to close its clients and leave the group permanently. If a fault later
    /// restarts the process, the process exits immediately.
    void leave();

    bool has_left() const { return has_left_; }
    /// Returns true if the member owns the partition and has processed all records before `end`.
    bool has_reached(const model::TopicPartition& partition, model::Offset end) const;
    std::int64_t delivered() const { return state_.delivered; }

protected:
    /// Creates clients and uses them until they fail or `state_.stops` is set, then closes them.
    virtual void use_clients(sim::Fiber& fiber) = 0;

    MemberState state_;

private:
    bool has_left_ = false;
};

}  // namespace assize::scenarios
