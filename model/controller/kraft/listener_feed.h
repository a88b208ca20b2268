#pragma once

#include <optional>
#include <span>
#include <vector>

#include "model/controller/kraft/listener.h"
#include "model/controller/kraft/metadata_log.h"
#include "model/events/kraft.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/result.h"

namespace assize::model::kraft {

/// Delivers committed records to the state machine, in order and without gaps, and announces
/// leaders. Announces this node as leader only after all earlier committed records.
class ListenerFeed {
public:
    ListenerFeed(RaftListener& listener, MetadataLog& log) : listener_(listener), log_(log) {}

    /// Returns the offset after the last delivered record.
    Offset next_offset() const { return next_; }
    /// Returns true if this node was the last leader announced to the state machine.
    bool writable() const { return writable_; }

    struct Context {
        sim::Incarnation incarnation;
        BrokerId node;
        KraftRole role;
        LeaderEpoch epoch;
    };
    /// Delivers all records up to the high watermark.
    /// Fails: a disk error; kCorruptMessage if a snapshot or batch cannot be read.
    sim::Result<void, wire::ErrorCode> advance(sim::Fiber& fiber, Offset high_watermark,
                                               const Context& context);

    /// Announces the leader if it has changed. `epoch_start`: of this node's leadership; none if it
    /// is not the leader.
    void notify_leader(const LeaderAndEpoch& leader, const std::optional<Offset>& epoch_start,
                       const Context& context);

private:
    sim::Result<void, wire::ErrorCode> load_snapshot(sim::Fiber& fiber, const LogPosition& id,
                                                     const Context& context);
    sim::Result<std::vector<CommittedBatch>, wire::ErrorCode> decode(
        std::span<const std::byte> batches, Offset high_watermark) const;

    RaftListener& listener_;
    MetadataLog& log_;
    Offset next_{0};
    std::optional<LeaderAndEpoch> reported_;
    bool writable_ = false;
};

}  // namespace assize::model::kraft
