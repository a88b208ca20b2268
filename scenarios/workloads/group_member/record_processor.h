#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "model/client/consumer/record.h"
#include "model/client/offsets.h"
#include "model/types.h"
#include "scenarios/plan/plan.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Processes the records of a group member one by one, in the order of poll(), and emits
/// record_processed for each. Stores the offsets that can be committed.
class RecordProcessor {
public:
    /// `slowed_by` is added to the time of each record. Requires: both outlive this object.
    RecordProcessor(const MembershipPlan& plan, const sim::Duration& slowed_by)
        : plan_(plan), slowed_by_(slowed_by) {}

    void add(const model::client::PartitionRecords& records);
    /// Processes all waiting records.
    void process_all(sim::Fiber& fiber);
    /// Processes records as they arrive, until the fiber is killed.
    void work(sim::Fiber& fiber);

    bool is_idle() const { return waiting_.empty() && !current_; }
    void wait_until_idle(sim::Fiber& fiber);
    /// Removes the waiting records of these partitions, and waits for the one in progress.
    void drop(sim::Fiber& fiber, const std::vector<model::TopicPartition>& partitions);

    /// The offset after the last processed record of each partition, without those of forget().
    const model::client::Offsets& processed() const { return processed_; }
    void forget(const std::vector<model::TopicPartition>& partitions);

private:
    struct Waiting {
        model::TopicPartition partition;
        model::Offset offset;
        std::string value;
        model::client::OffsetAndMetadata after;  // The offset to commit.
    };

    void process_next(sim::Fiber& fiber);

    const MembershipPlan& plan_;
    const sim::Duration& slowed_by_;
    std::deque<Waiting> waiting_;
    std::optional<model::TopicPartition> current_;  // Of the record in progress.
    model::client::Offsets processed_;
    sim::Condition changed_;  // Records were added, or one was processed.
};

}  // namespace assize::scenarios
