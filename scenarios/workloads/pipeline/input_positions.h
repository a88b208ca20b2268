#pragma once

#include <vector>

#include "model/client/consumer/record.h"
#include "model/client/offsets.h"
#include "model/types.h"
#include "scenarios/workloads/group_member/record_offsets.h"

namespace assize::scenarios {

/// The progress of a pipeline worker in its input partitions: the offsets that its open transaction
/// commits, and those to return to if that is aborted.
class InputPositions {
public:
    explicit InputPositions(RecordOffsets offsets) : offsets_(offsets) {}

    /// Called with polled records before they are transformed.
    void on_polled(const std::vector<model::client::PartitionRecords>& records) {
        for (const model::client::PartitionRecords& some : records) {
            begin_.try_emplace(some.partition, offsets_.at(some.records.front()));
        }
    }
    void on_transformed(const model::TopicPartition& partition, const model::wire::Record& record) {
        done_.insert_or_assign(partition, offsets_.after(record));
    }

    /// Returns the offsets to commit with the open transaction.
    const model::client::Offsets& done() const { return done_; }
    /// Returns the offsets to return to after an abort.
    const model::client::Offsets& begin() const { return begin_; }

    void commit() {
        for (const auto& [partition, end] : done_) begin_.insert_or_assign(partition, end);
        done_.clear();
    }
    void abort() { done_.clear(); }
    void forget(const std::vector<model::TopicPartition>& partitions) {
        for (const model::TopicPartition& each : partitions) {
            begin_.erase(each);
            done_.erase(each);
        }
    }

private:
    RecordOffsets offsets_;
    model::client::Offsets begin_;
    model::client::Offsets done_;
};

}  // namespace assize::scenarios
