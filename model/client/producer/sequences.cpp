#include "model/client/producer/sequences.h"

#include <algorithm>
#include <limits>

#include "model/planted_bug_list.h"
#include "sim/invariant.h"

namespace assize::model::client {
namespace {

/// Returns the sequence number `count` before another one.
Sequence sequence_before(Sequence sequence, std::size_t count) {
    constexpr std::size_t kSequences = std::size_t{1} << 31;
    return sequence_after(sequence, kSequences - count);
}

Sequence base_of(const ProducerBatch& batch) {
    return *batch.stamp()->base_sequence;
}

}  // namespace

void ProducerSequences::set_identity(const ProducerIdAndEpoch& identity) {
    identity_ = identity;
    renumber_partitions();
}

bool ProducerSequences::may_send(const PartitionSequences& partition,
                                 const ProducerBatch& front) const {
    if (!identity_ || epoch_requested_) return false;
    const bool any_in_flight = !partition.in_flight.empty();
    // A retried batch is sent first, and alone: otherwise the next one would be rejected.
    if (front.stamp()) return !any_in_flight || partition.in_flight.front() == &front;
    if (any_in_flight && partition.identity != identity_) return false;
    return !partition.unresolved;
}

void ProducerSequences::assign(PartitionSequences& partition, ProducerBatch& batch) {
    if (partition.identity != identity_) begin_at_zero(partition);
    batch.set_stamp(
        {.id = identity_->id, .epoch = identity_->epoch, .base_sequence = partition.next});
    partition.next = sequence_after(partition.next, batch.record_count());
    partition.in_flight.push_back(&batch);
}

void ProducerSequences::add_in_flight(PartitionSequences& partition, ProducerBatch& batch) {
    const auto behind = std::ranges::find_if(partition.in_flight, [&](const ProducerBatch* other) {
        return base_of(batch) < base_of(*other);
    });
    partition.in_flight.insert(behind, &batch);
}

void ProducerSequences::remove(const ProducerBatch& batch) {
    std::erase(of(batch.partition()).in_flight, &batch);
}

void ProducerSequences::on_acknowledged(const ProducerBatch& batch) {
    PartitionSequences& partition = of(batch.partition());
    const Sequence last = sequence_after(base_of(batch), batch.record_count() - 1);
    if (!partition.last_acknowledged || *partition.last_acknowledged < last) {
        partition.last_acknowledged = last;
    }
    remove(batch);
}

void ProducerSequences::on_failed(const ProducerBatch& batch, wire::ErrorCode error,
                                  Failure failure) {
    PartitionSequences& partition = of(batch.partition());
    remove(batch);
    if (!batch.stamp()) return;
    if (error == wire::ErrorCode::kOutOfOrderSequenceNumber && !transactional_) {
        request_epoch(partition);
    } else if (error == wire::ErrorCode::kUnknownProducerId) {
        // The leader accepts 0 from an unknown producer.
        const InTransaction in_transaction = partition.in_transaction;
        unresolved_ -= partition.unresolved ? 1 : 0;
        partition = PartitionSequences{.in_transaction = in_transaction};
    } else if (failure == Failure::kRefused) {
        if (transactional_) {
            close_gap(partition, batch);
        } else {
            request_epoch(partition);
        }
    }
}

void ProducerSequences::on_expired(const ProducerBatch& batch) {
    PartitionSequences& partition = of(batch.partition());
    const Sequence next = sequence_after(base_of(batch), batch.record_count());
    if (!partition.unresolved) unresolved_ += 1;
    partition.unresolved = std::max(partition.unresolved.value_or(next), next);
}

bool ProducerSequences::may_retry(const ProducerBatch& batch, wire::ErrorCode error) {
    PartitionSequences& partition = of(batch.partition());
    const bool bumps = bug_ == PlantedBug::kEpochBumpAfterAppend &&
                       error == wire::ErrorCode::kNotEnoughReplicasAfterAppend;
    if ((error == wire::ErrorCode::kUnknownProducerId || bumps) && !transactional_) {
        request_epoch(partition);
        return true;
    }
    if (error != wire::ErrorCode::kOutOfOrderSequenceNumber) return wire::is_retriable(error);

    const bool is_next = follows(partition, base_of(batch));
    if (!partition.unresolved && (batch.was_renumbered() || !is_next)) {
        return true;  // An earlier batch has not been written yet.
    }
    if (transactional_) return false;
    if (!partition.unresolved || *partition.unresolved == base_of(batch)) request_epoch(partition);
    return true;
}

bool ProducerSequences::resolve() {
    if (unresolved_ == 0) return true;
    bool nothing_lost = true;
    for (auto& [name, partition] : partitions_) {
        if (!partition.unresolved || !partition.in_flight.empty()) continue;
        partition.unresolved = std::nullopt;
        unresolved_ -= 1;
        if (follows(partition, partition.next)) continue;  // Later batches were written.
        if (transactional_) {
            nothing_lost = false;
        } else {
            request_epoch(partition);
        }
    }
    return nothing_lost;
}

bool ProducerSequences::begin_requested_epoch() {
    if (!epoch_requested_ || !identity_) return false;
    INVARIANT(!transactional_, "the coordinator gives epochs to transactional producers");
    constexpr std::int16_t kLastEpoch = std::numeric_limits<std::int16_t>::max();
    if (identity_->epoch.value() == kLastEpoch) {
        identity_ = std::nullopt;
        return false;
    }
    const auto epoch = static_cast<std::int16_t>(identity_->epoch.value() + 1);
    set_identity({identity_->id, ProducerEpoch(epoch)});
    return true;
}

void ProducerSequences::reset() {
    for (auto& [name, partition] : partitions_) partition = PartitionSequences();
    unresolved_ = 0;
}

// The first sequence number is 0.
bool ProducerSequences::follows(const PartitionSequences& partition, Sequence sequence) {
    const auto& last = partition.last_acknowledged;
    return sequence == (last ? sequence_after(*last, 1) : Sequence(0));
}

void ProducerSequences::request_epoch(PartitionSequences& partition) {
    epoch_requested_ = true;
    partition.renumber = true;
}

void ProducerSequences::begin_at_zero(PartitionSequences& partition) {
    partition.identity = identity_;
    partition.next = Sequence(0);
    partition.last_acknowledged = std::nullopt;
    for (ProducerBatch* batch : partition.in_flight) {
        batch->renumber(
            {.id = identity_->id, .epoch = identity_->epoch, .base_sequence = partition.next});
        partition.next = sequence_after(partition.next, batch->record_count());
    }
}

void ProducerSequences::renumber_partitions() {
    if (!epoch_requested_) return;
    epoch_requested_ = false;
    for (auto& [name, partition] : partitions_) {
        if (!partition.renumber) continue;
        partition.renumber = false;
        begin_at_zero(partition);
        if (partition.unresolved) unresolved_ -= 1;
        partition.unresolved = std::nullopt;
    }
}

// The batches after a rejected one take over its numbers; otherwise they would be rejected, too.
void ProducerSequences::close_gap(PartitionSequences& partition, const ProducerBatch& failed) {
    partition.next = sequence_before(partition.next, failed.record_count());
    for (ProducerBatch* batch : partition.in_flight) {
        if (base_of(*batch) < base_of(failed)) continue;
        wire::ProducerStamp stamp = *batch->stamp();
        stamp.base_sequence = sequence_before(*stamp.base_sequence, failed.record_count());
        batch->renumber(stamp);
    }
}

}  // namespace assize::model::client
