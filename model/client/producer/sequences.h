#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

#include "model/client/producer/batch.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/cached_map.h"

namespace assize::model::client {

/// The producer id and epoch for the sequence numbers of batches.
struct ProducerIdAndEpoch {
    ProducerId id;
    ProducerEpoch epoch;

    auto operator<=>(const ProducerIdAndEpoch&) const = default;
};

/// Whether a partition is part of the open transaction.
enum class InTransaction : std::uint8_t {
    kNo,
    kNew,      // Has a batch; the coordinator does not know it yet.
    kPending,  // The request to the coordinator is in flight.
    kYes,
};

/// The sequence numbers of a producer in one partition.
/// Invariant: `in_flight` has the batches with a sequence number and no result yet, ordered by
/// sequence number.
struct PartitionSequences {
    std::optional<ProducerIdAndEpoch> identity = std::nullopt;  // None: no batch was sent with one.
    Sequence next{0};
    std::optional<Sequence> last_acknowledged = std::nullopt;
    std::vector<ProducerBatch*> in_flight = {};
    /// The sequence number after a batch that expired and may have been written. No new batch is
    /// sent until that is known.
    std::optional<Sequence> unresolved = std::nullopt;
    bool renumber = false;  // Use new numbers in the next epoch.
    InTransaction in_transaction = InTransaction::kNo;
};

/// The producer id and epoch of an idempotent producer, and the sequence numbers of its batches.
/// They let a leader detect duplicate and missing batches.
/// Source: Kafka, TransactionManager and TxnPartitionMap; KIP-360;
/// docs/internals/rules.md#sequence-numbers-of-producers.
class ProducerSequences {
public:
    enum class Of : std::uint8_t { kIdempotentProducer, kTransactionalProducer };

    explicit ProducerSequences(Of of, std::optional<PlantedBug> bug = std::nullopt)
        : transactional_(of == Of::kTransactionalProducer), bug_(bug) {}

    /// Returns none before the first one was obtained, and after the last epoch was used.
    const std::optional<ProducerIdAndEpoch>& identity() const { return identity_; }
    void set_identity(const ProducerIdAndEpoch& identity);

    /// The address of the entry does not change.
    PartitionSequences& of(const TopicPartition& partition) { return partitions_[partition]; }

    /// Returns true if the first batch in the queue of a partition can be sent: no other has to be
    /// sent before it.
    bool may_send(const PartitionSequences& partition, const ProducerBatch& front) const;
    /// Assigns the sequence number of a batch before it is first sent. Requires:
    /// may_send().
    void assign(PartitionSequences& partition, ProducerBatch& batch);
    /// Called for each part of a split batch, which keeps its part of the numbers.
    void add_part(ProducerBatch& part) { add_in_flight(of(part.partition()), part); }

    void on_acknowledged(const ProducerBatch& batch);
    /// Called when a batch was split, or failed in another way than below.
    void remove(const ProducerBatch& batch);
    /// Called when a batch has failed for good. kRefused: the leader rejected it, and its numbers
    /// can be used again.
    enum class Failure : std::uint8_t { kRefused, kUnknown };
    void on_failed(const ProducerBatch& batch, wire::ErrorCode error, Failure failure);
    /// Called after on_failed() if the expired batch was sent more than once.
    void on_expired(const ProducerBatch& batch);
    /// Returns true if a batch should be sent again after this error. Requests a new epoch if the
    /// leader is missing records that will never be sent.
    bool may_retry(const ProducerBatch& batch, wire::ErrorCode error);

    /// Returns true if resolve() or begin_requested_epoch() has work to do.
    bool needs_attention() const { return unresolved_ > 0 || epoch_requested_; }
    /// Checks partitions that have an unresolved sequence number and no batch in flight.
    /// Returns false if records of a transaction were lost: it has to be aborted.
    bool resolve();
    /// Starts the next epoch if one was requested, and renumbers batches in flight.
    /// After the last epoch the identity is none until a new one is set. Returns true if the epoch
    /// has changed. Requires: an idempotent producer.
    bool begin_requested_epoch();

    /// Resets all partitions, outside of a transaction. Requires: no batch is in flight.
    void reset();

private:
    static bool follows(const PartitionSequences& partition, Sequence sequence);
    void add_in_flight(PartitionSequences& partition, ProducerBatch& batch);
    void request_epoch(PartitionSequences& partition);
    void begin_at_zero(PartitionSequences& partition);
    void renumber_partitions();
    static void close_gap(PartitionSequences& partition, const ProducerBatch& failed);

    const bool transactional_;
    const std::optional<PlantedBug> bug_;
    std::optional<ProducerIdAndEpoch> identity_;
    sim::CachedMap<TopicPartition, PartitionSequences> partitions_;
    std::int32_t unresolved_ = 0;  // Number of partitions with an unresolved sequence number.
    bool epoch_requested_ = false;
};

}  // namespace assize::model::client
