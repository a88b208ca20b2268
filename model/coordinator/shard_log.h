#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "model/config/values.h"
#include "model/coordinator/outcome.h"
#include "model/coordinator/record.h"
#include "model/planted_bug.h"
#include "model/replication/partition.h"
#include "model/types.h"
#include "model/wire/control_batch.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::model::coordinator {

/// The partition of an internal topic that stores the state of a coordinator. Any number of fibers
/// can wait for records; append() has one caller at a time.
/// Source: Kafka, CoordinatorPartitionWriter, CoordinatorLoaderImpl.
class ShardLog {
public:
    using Appended = replication::Partition::Appended;
    template <class T>
    using Result = replication::Partition::Result<T>;

    explicit ShardLog(std::shared_ptr<replication::Partition> partition,
                      std::optional<PlantedBug> bug = std::nullopt,
                      config::Release release = config::Release::k4_4)
        : partition_(std::move(partition)), bug_(bug), release_(release) {}

    const TopicPartition& partition() const { return partition_->partition(); }
    /// Returns the high watermark of the leader. In Kafka 3.9, all that was loaded counts, too.
    Offset committed() const;

    /// Callbacks for the records of the log, in order and with their offsets.
    struct Reader {
        std::function<void(CoordinatorRecord, Offset)> take_record;
        std::function<void(const wire::EndTransactionMarker&, Offset)> take_marker;
        std::function<bool()> is_wanted;  // Reading stops if it returns false.
    };
    /// Reads the whole log. Returns the offset after the last record read.
    /// Fails: like reading the log; kCorruptMessage for a batch that cannot be decoded.
    Result<Offset> read_all(sim::Fiber& fiber, const Reader& reader);

    /// Appends the records as one batch. Fails: like Partition::append().
    Result<Appended> append(sim::Fiber& fiber, const std::vector<CoordinatorRecord>& records,
                            Now now, const std::optional<WriteTransaction>& transaction,
                            const log::OnWritten& on_written);
    /// Appends the marker of a transaction. Fails: like append().
    Result<Appended> append_marker(sim::Fiber& fiber, const wire::EndTransactionMarker& marker,
                                   std::int8_t transaction_version, Now now,
                                   const log::OnWritten& on_written);
    /// Fails: like Partition::wait_until_committed().
    Result<void> wait_until_committed(sim::Fiber& fiber, const Appended& appended,
                                      sim::Deadline deadline);
    /// Waits until all records in the log are committed.
    /// Fails: kRequestTimedOut, kNotLeaderOrFollower.
    Result<void> wait_for_earlier(sim::Fiber& fiber, sim::Deadline deadline) const;

private:
    Result<Appended> append_batch(sim::Fiber& fiber, const std::vector<std::byte>& batch,
                                  const log::TransactionContext& terms,
                                  const log::OnWritten& on_written);

    const std::shared_ptr<replication::Partition> partition_;
    const std::optional<PlantedBug> bug_;
    const config::Release release_;
    std::optional<Offset> last_written_;  // Or last read, when the state was loaded.
    Offset acknowledged_{0};              // The value of committed() when a write last succeeded.
    /// Log end and high watermark when the state was loaded.
    struct Loaded {
        Offset end{0};
        Offset committed{0};
    };
    Loaded loaded_;
};

}  // namespace assize::model::coordinator
