#pragma once

#include <map>
#include <optional>

#include "checkers/core/run_config.h"
#include "model/client/admin/admin.h"
#include "model/client/consumer.h"
#include "model/types.h"
#include "scenarios/run/target/operator.h"
#include "scenarios/run/target/world.h"
#include "scenarios/run/workloads/consumer/consumer_workload.h"
#include "scenarios/run/workloads/workloads.h"
#include "sim/fiber.h"

namespace assize::scenarios {

using checkers::kCommittedReader;
using checkers::kFinalReader;

/// Checks repeatedly after healing whether the pipelines of a run have transformed all their
/// inputs. The outputs of one pipeline may be the inputs of another. So the pipelines count as
/// finished only if two checks in a row find the same log end offsets.
class Drain {
public:
    /// Requires: The arguments must outlive this object, and this object must exist as long as the
    /// simulation runs.
    Drain(World& world, Operator& by, const Workloads& workload);

    bool is_done() const { return done_; }
    /// Stops checking.
    void stop() { stopped_ = true; }

private:
    std::optional<Workloads::Ends> ask_for_ends(sim::Fiber& fiber, model::client::Admin& admin);

    World& world_;
    const Workloads& workload_;
    bool done_ = false;
    bool stopped_ = false;
};

/// The final read. A new consumer, "reader-1", reads each partition that has a leader. It reads
/// from the log start offset to the end offset that the leader reports, and emits an event for each
/// partition.
class FinalRead {
public:
    /// Requires: `world` must outlive this object, and this object must exist as long as the
    /// simulation runs.
    explicit FinalRead(World& world);

    /// Returns true if all available partitions were read.
    bool is_done() const { return done_; }
    /// Returns the end offsets of the partitions to read.
    const std::map<model::TopicPartition, model::Offset>& ends() const { return ends_; }

private:
    struct Span {
        model::Offset begin;
        model::Offset end;
    };
    using Spans = std::map<model::TopicPartition, Span>;

    Spans ask_leaders(sim::Fiber& fiber);
    void read(sim::Fiber& fiber, Spans spans);
    void drop_finished_spans(sim::Fiber& fiber, model::client::Consumer& consumer, Spans& spans);

    World& world_;
    std::map<model::TopicPartition, model::Offset> ends_;
    bool done_ = false;
};

/// The final read for transactions. A new consumer with isolation.level=read_committed reads all
/// partitions from the start.
class CommittedRead {
public:
    /// Requires: `world` must outlive this object, and this object must exist as long as the
    /// simulation runs.
    explicit CommittedRead(World& world);

    /// Returns true if the consumer has read up to these end offsets.
    bool is_done(const std::map<model::TopicPartition, model::Offset>& ends) const;

private:
    ConsumerWorkload user_;
};

}  // namespace assize::scenarios
