#include "checkers/state/cluster/written_batches.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checkers/core/checker_assert.h"

namespace assize::checkers::state {

namespace {

constexpr std::int64_t kEverything = std::numeric_limits<std::int64_t>::max();

/// Returns true if the replica's log is empty, and was created after the last leader took over.
bool is_unused_log(const WrittenBatches::Partition& partition,
                   const WrittenBatches::Replica& replica) {
    return replica.held.empty() && !partition.leaderships().empty() &&
           replica.created > partition.leaderships().back().event;
}

/// Gives each replica with an unused log the batches of its previous log. A ZooKeeper controller
/// that takes over during the deletion of a topic makes the brokers create the deleted logs again.
/// These empty logs say nothing about the records that the topic had when it was deleted.
void restore_replaced_logs(WrittenBatches::Partition& partition) {
    for (auto& [broker, replica] : partition.replicas) {
        if (!is_unused_log(partition, replica)) continue;
        replica.held.assign(replica.cut.rbegin(), replica.cut.rend());
        replica.cut.clear();
    }
}

}  // namespace

const WrittenBatches::Deletion* WrittenBatches::Partition::deletion_of(std::int64_t offset) const {
    const auto found = std::ranges::upper_bound(deletions, offset, {}, &Deletion::below);
    return found == deletions.end() ? nullptr : &*found;
}

std::optional<std::int32_t> WrittenBatches::Partition::leader() const {
    if (!history || !history->latest) return std::nullopt;
    return history->latest->leader.value();
}

const WrittenBatches::Replica* WrittenBatches::Partition::log_of_leader() const {
    const auto found = leader() ? replicas.find(*leader()) : replicas.end();
    return found == replicas.end() ? nullptr : &found->second;
}

const Leadership* WrittenBatches::Partition::election_without(std::int64_t offset,
                                                              std::int32_t epoch) const {
    return sim::find_where(leaderships(), [&](const Leadership& each) {
        return each.epoch.value() > epoch && each.log_end.value() <= offset;
    });
}

const Leadership* WrittenBatches::loss_before_deletion(std::uint32_t batch,
                                                       std::int64_t offset) const {
    if (batch == kNoNumber) return nullptr;
    const WrittenBatch& lost = written()[batch];
    const Partition& log = partitions()[lost.partition];
    const Leadership* election = log.election_without(offset, lost.leader_epoch);
    const Deletion* deletion = log.deletion_of(offset);
    if (!election || !deletion) return nullptr;
    // A replica that still has the batch can be elected next, and commit the batch after all.
    const auto restores = [&](const Leadership& each) {
        return each.epoch > election->epoch && each.leader.value() == lost.broker &&
               each.event < lost.committed;
    };
    if ((lost.survives && lost.committed != kNoEvent) ||
        std::ranges::any_of(log.leaderships(), restores))
        return nullptr;
    // A batch that was committed only after the deletion cannot have been lost before it.
    return std::max(election->event, lost.committed) <= deletion->event ? election : nullptr;
}

bool WrittenBatches::was_elected_without(const WrittenBatch& batch,
                                         const WrittenBatch& older) const {
    const auto lacks_it = [&](const Leadership& each) {
        return each.epoch.value() == batch.leader_epoch && each.log_end.value() <= older.base;
    };
    return older.leader_epoch < batch.leader_epoch &&
           std::ranges::any_of(partitions()[batch.partition].leaderships(), lacks_it);
}

void WrittenBatches::on(const sim::HostWiped&, const sim::Event& event) {
    for (const model::BrokerId broker : history_.processes.wiped_by(event.id)) {
        for (Partition& partition : all_) {
            auto* found = sim::lookup(partition.replicas, broker.value());
            if (!found) continue;
            *found = {.log_start = found->log_start, .created = found->created};
        }
    }
}

void WrittenBatches::on(const model::LogCreated& payload, Partition& partition,
                        const sim::Event& event) {
    Replica& replica = partition.replicas[payload.broker];
    // Keep the previous log in `cut` until the first append, for restore_replaced_logs().
    std::vector<std::uint32_t> previous(replica.held.rbegin(), replica.held.rend());
    if (is_unused_log(partition, replica)) previous = std::move(replica.cut);
    replica =
        Replica{.cut = std::move(previous), .log_start = payload.log_start, .created = event.id};
    if (partition.topic_deletion()) restore_replaced_logs(partition);
}

void WrittenBatches::on(const model::LogLoaded& payload, Partition& partition,
                        const sim::Event& event) {
    partition.loads.push_back({payload.broker, event.id});
    Replica& replica = partition.replicas[payload.broker];
    // Restore the truncated batches that are in the loaded log again. A power loss can undo a
    // truncation that was not flushed.
    while (!replica.cut.empty() && written_[replica.cut.back()].end() <= payload.log_end) {
        replica.held.push_back(replica.cut.back());
        replica.cut.pop_back();
    }
    cut(replica, payload.log_end, event.id);
    replica.cut.clear();
    replica.log_start = payload.log_start;
    replica.has_led = false;
}

void WrittenBatches::on(const model::BatchAppended& payload, Partition& partition,
                        const sim::Event& event) {
    const bool copied = payload.origin == model::AppendedBy::kReplication;
    std::uint32_t batch = copied ? original_of(partition, payload) : kNoNumber;
    if (batch == kNoNumber) batch = write(partition, payload, event);
    Replica& replica = partition.replicas[payload.broker];
    cut(replica, payload.base, event.id);
    replica.cut.clear();
    const std::int64_t end = replica.held.empty() ? 0 : written_[replica.held.back()].end();
    if (copied && end < partition.cleaned_end) {
        partition.late_copies.push_back({payload.broker, end,
                                         std::min(payload.end, partition.cleaned_end), event.id,
                                         event.at});
    }
    if (copied) inherit_removed(partition, replica, payload.base);
    CHECKER_ASSERT(written_[batch].partition == number_of(partition),
                   "a replica holds batches of its partition");
    replica.held.push_back(batch);
}

void WrittenBatches::on(const model::TxnMarkerAppended& event, Partition& partition,
                        const sim::Event&) {
    const Replica& replica = partition.replicas[event.broker];
    if (replica.held.empty()) return;
    WrittenBatch& marker = written_[replica.held.back()];
    if (marker.base != event.base) return;
    marker.part = event.commit ? TransactionPart::kCommitMarker : TransactionPart::kAbortMarker;
    marker.producer_id = event.producer_id;
    marker.producer_epoch = static_cast<std::int16_t>(event.producer_epoch);
}

void WrittenBatches::on(const model::ProducersExpired& payload, Partition& partition,
                        const sim::Event& event) {
    for (const std::int64_t id : payload.producer_ids) partition.expired.push_back({id, event.id});
}

void WrittenBatches::on(const model::LogTruncated& payload, Partition& partition,
                        const sim::Event& event) {
    partition.truncations += 1;
    partition.loads.push_back({payload.broker, event.id});
    cut(partition.replicas[payload.broker], payload.to, event.id);
}

void WrittenBatches::on(const model::LogTruncationFlushed& event, Partition& partition,
                        const sim::Event&) {
    partition.replicas[event.broker].cut.clear();
}

void WrittenBatches::on(const model::LogRestarted& payload, Partition& partition,
                        const sim::Event& event) {
    Replica& replica = partition.replicas[payload.broker];
    cut(replica, 0, event.id);
    partition.restarts.push_back({payload.broker, payload.at, event.id});
    replica = Replica{.log_start = payload.at, .created = event.id};
    inherit_removed(partition, replica, payload.at);
}

void WrittenBatches::on(const model::SegmentDeleted& payload, const sim::Event& event) {
    if (payload.reason == model::RetentionReason::kLogStart) return;
    Partition* partition = partition_of(event, payload.topic_id);
    if (!partition) return;
    const bool by_size = payload.reason == model::RetentionReason::kSize;
    auto& replica = partition->replicas[payload.broker];
    replica.retention = by_size ? DeletedBy::kRetentionBytes : DeletedBy::kRetentionMs;
    replica.deleted_age_ms = payload.now_ms - payload.largest_timestamp_ms;
}

void WrittenBatches::on(const model::LogStartMoved& payload, Partition& partition,
                        const sim::Event& event) {
    Replica& replica = partition.replicas[payload.broker];
    replica.log_start = std::max(replica.log_start, payload.to);
    if (payload.reason == model::LogStartReason::kLeader) replace_deleted(partition, replica);
    if (payload.to <= partition.deleted_below()) return;
    // Record what caused the deletion. A follower only adopts the deletions of its leader, so any
    // cause other than retention is a DeleteRecords request.
    const bool is_retention = payload.reason == model::LogStartReason::kRetention;
    const DeletedBy by = is_retention ? replica.retention : DeletedBy::kDeleteRecords;
    partition.deletions.push_back({payload.to, event.id, by, replica.deleted_age_ms});
}

void WrittenBatches::on(const model::LogCleaned& payload, Partition& partition,
                        const sim::Event& event) {
    if (payload.end <= partition.cleaned_end) return;
    partition.cleaned_end = payload.end;
    partition.cleanings.emplace(payload.end, event.id);
}

bool WrittenBatches::was_cleaned(std::uint32_t partition, std::int64_t offset,
                                 sim::EventId before) const {
    const auto& cleanings = at(partition).cleanings;
    const auto first = cleanings.upper_bound(offset);
    return first != cleanings.end() && first->second < before;
}

void WrittenBatches::on(const model::HighWatermarkMoved& payload, const sim::Event& event) {
    if (payload.reason != model::HighWatermarkReason::kLeader) return;
    Partition* partition = partition_of(event, payload.topic_id);
    if (!partition) return;
    Replica& replica = partition->replicas[payload.broker];
    CHECKER_ASSERT(replica.committed <= replica.held.size(),
                   "a replica holds its committed batches");
    while (replica.committed < replica.held.size()) {
        WrittenBatch& batch = written_[replica.held[replica.committed]];
        if (batch.end() > payload.to) break;
        if (batch.committed == kNoEvent) batch.committed = event.id;
        replica.committed += 1;
    }
}

void WrittenBatches::on(const model::BecameLeader& event, Partition& partition, const sim::Event&) {
    // Compare only the broker id and not the leader epoch. After a loss of metadata, the last
    // leader may lead again in an earlier epoch.
    if (partition.leader() == event.broker.value())
        partition.replicas[event.broker.value()].has_led = true;
}

void WrittenBatches::on(const model::TopicDeleted& payload, const sim::Event& event) {
    if (payload.topic_id.empty()) return;
    for (Partition& partition : all_) {
        if (partition.history && partition.history->topic_id == payload.topic_id) {
            partition.deletions.push_back({kEverything, event.id, DeletedBy::kTopicDeletion});
            restore_replaced_logs(partition);
        }
    }
}

/// Returns the broker whose log is used as the final log. This is normally the last leader. If that
/// leader restarted and no replica has led since, the leader may have lost records that other
/// replicas still have. In that case, returns the broker with the most up-to-date log.
std::optional<std::int32_t> WrittenBatches::final_replica(const Partition& partition) const {
    const Replica* leader = partition.log_of_leader();
    if (!leader || leader->has_led) return partition.leader();
    const auto position = [&](const auto& entry) {
        const auto& held = entry.second.held;
        if (held.empty()) return std::pair<std::int32_t, std::int64_t>(-1, 0);
        return std::pair(written_[held.back()].leader_epoch, written_[held.back()].end());
    };
    return std::ranges::max_element(partition.replicas, {}, position)->first;
}

void WrittenBatches::close() {
    for (Partition& partition : all_) {
        const auto last = final_replica(partition);
        // If no leader is known, a batch survives if any replica has it.
        for (const auto& [broker, replica] : partition.replicas) {
            if (last && broker != last) continue;
            for (const std::uint32_t batch : replica.held) written_[batch].survives = true;
            close_transactions(partition, replica);
        }
    }
}

void WrittenBatches::reopen() {
    for (WrittenBatch& batch : written_) {
        batch.survives = false;
        batch.closed_by = kNoNumber;
    }
    for (Partition& partition : all_) {
        partition.transactions.clear();
        partition.stable_end = kEverything;
    }
}

void WrittenBatches::assume(std::uint32_t number, std::int64_t log_start, std::int64_t stable_end) {
    Partition& log = partition(number);
    if (log_start > 0) log.deletions.push_back({log_start, kNoEvent, DeletedBy::kRetentionMs});
    log.cleaned_end = kEverything;
    log.cleanings.emplace(kEverything, kNoEvent);
    log.stable_end = stable_end;
}

void WrittenBatches::assume_deleted(std::uint32_t number, sim::EventId event) {
    partition(number).deletions.push_back({kEverything, event, DeletedBy::kTopicDeletion});
}

/// Matches each transaction in a replica's log with its marker. A marker ends the open transaction
/// of its producer.
void WrittenBatches::close_transactions(Partition& partition, const Replica& replica) {
    struct Open {
        std::size_t transaction;
        std::vector<std::uint32_t> batches;
    };
    std::map<std::int64_t, Open> open;  // By producer id.
    partition.transactions.clear();
    for (const std::uint32_t number : replica.held) {
        const WrittenBatch& batch = written_[number];
        if (batch.part == TransactionPart::kRecords) {
            const auto [found, is_new] =
                open.try_emplace(batch.producer_id, Open{partition.transactions.size(), {}});
            if (is_new) {
                partition.transactions.push_back({.first = batch.base, .opened_by = number});
            }
            found->second.batches.push_back(number);
        } else if (batch.is_marker()) {
            const auto found = open.find(batch.producer_id);
            if (found == open.end()) continue;
            OpenedTransaction& closed = partition.transactions[found->second.transaction];
            closed.marker = number;
            if (batch.committed == kNoEvent) {
                partition.stable_end = std::min(partition.stable_end, closed.first);
            }
            for (const std::uint32_t each : found->second.batches) {
                written_[each].closed_by = number;
            }
            open.erase(found);
        }
    }
    for (const auto& [producer_id, transaction] : open) {
        const std::int64_t first = partition.transactions[transaction.transaction].first;
        partition.stable_end = std::min(partition.stable_end, first);
    }
}

TransactionFate WrittenBatches::fate_of(const WrittenBatch& batch) const {
    if (batch.part != TransactionPart::kRecords) return TransactionFate::kNone;
    if (batch.closed_by == kNoNumber) return TransactionFate::kOpen;
    CHECKER_ASSERT(written_[batch.closed_by].is_marker(), "only a marker ends a transaction");
    return written_[batch.closed_by].part == TransactionPart::kCommitMarker
               ? TransactionFate::kCommitted
               : TransactionFate::kAborted;
}

WrittenBatches::Partition* WrittenBatches::partition_of(const sim::Event& event,
                                                        std::string_view topic_id) {
    const PartitionShadow* found = history_.partitions.find(event, topic_id);
    if (!found) return nullptr;
    if (numbers_.size() <= found->number) numbers_.resize(found->number + 1, kNoNumber);
    std::uint32_t& number = numbers_[found->number];
    if (number == kNoNumber) number = found->label.starts_with("__") ? kInternal : add(*found);
    return number == kInternal ? nullptr : &all_[number];
}

std::uint32_t WrittenBatches::add(const PartitionShadow& added) {
    // The partition's name may already have a number in `partitions_`, because clients can use the
    // name before the first log is created. We assign a new number only if an earlier partition has
    // this number.
    const std::uint32_t before = partitions_.of(added.label);
    const std::uint32_t number = partition(before).history ? partitions_.renew(before) : before;
    Partition& made = partition(number);
    CHECKER_ASSERT(!made.history, "two partitions do not share a number");
    made.history = &added;
    if (number == before) return number;
    made.before = before;
    // The topic may already be deleted, because a broker can create a log before it has applied the
    // deletion.
    if (const auto deleted = history_.partitions.deletion_of(added.topic_id))
        made.deletions.push_back({kEverything, *deleted, DeletedBy::kTopicDeletion});
    return number;
}

const WrittenBatches::Partition& WrittenBatches::at(std::uint32_t number) const {
    static const Partition kEmpty;
    return number < all_.size() ? all_[number] : kEmpty;
}

WrittenBatches::Partition& WrittenBatches::partition(std::uint32_t number) {
    if (all_.size() <= number) all_.resize(number + 1);
    return all_[number];
}

std::uint32_t WrittenBatches::write(Partition& partition, const model::BatchAppended& payload,
                                    const sim::Event& event) {
    const auto number = static_cast<std::uint32_t>(written_.size());
    const bool by_client = payload.origin == model::AppendedBy::kClient && !payload.control;
    WrittenBatch& batch = written_.emplace_back(WrittenBatch{
        .base = payload.base,
        .count = static_cast<std::uint32_t>(payload.end - payload.base),
        .leader_epoch = payload.leader_epoch,
        .crc = payload.crc,
        .partition = number_of(partition),
        .broker = payload.broker,
        .written = event.id,
        .control = payload.control,
        .by_client = by_client,
        .part = payload.transactional && !payload.control ? TransactionPart::kRecords
                                                          : TransactionPart::kNone,
        .producer_epoch = static_cast<std::int16_t>(payload.producer_epoch.value_or(-1)),
        .producer_id = payload.producer_id.value_or(-1),
        .base_sequence = payload.base_sequence.value_or(-1)});
    if (by_client) {
        const std::uint32_t sent_crc = payload.sent_crc.value_or(payload.crc);
        batch.sent = sends_.note_append(batch.partition, batch.base, sent_crc, batch.count);
    }
    auto& epoch = partition.by_epoch[payload.leader_epoch];
    // Drop the entries that this batch overwrites. A leader that lost the end of its log may write
    // the same offsets again in the same epoch.
    while (!epoch.empty() && written_[epoch.back()].end() > payload.base) epoch.pop_back();
    epoch.push_back(number);
    return number;
}

std::uint32_t WrittenBatches::original_of(const Partition& partition,
                                          const model::BatchAppended& event) const {
    const auto epoch = partition.by_epoch.find(event.leader_epoch);
    if (epoch == partition.by_epoch.end()) return kNoNumber;
    const auto base_of = [&](std::uint32_t batch) { return written_[batch].base; };
    const auto found = std::ranges::lower_bound(epoch->second, event.base, {}, base_of);
    if (found == epoch->second.end()) return kNoNumber;
    const WrittenBatch& batch = written_[*found];
    // Compaction can remove records from a batch. This changes the checksum but not the offset
    // range.
    const bool may_differ = event.end <= partition.cleaned_end;
    const bool same = batch.base == event.base && batch.end() == event.end &&
                      (batch.crc == event.crc || may_differ);
    return same ? *found : kNoNumber;
}

/// Adds to `replica.held` the batches that a follower never fetches because the leader has deleted
/// or compacted them. We treat these batches and their transactions as if the follower had once
/// stored them, like the other replicas.
void WrittenBatches::inherit_removed(const Partition& partition, Replica& replica,
                                     std::int64_t below) const {
    const std::int64_t from = replica.held.empty() ? 0 : written_[replica.held.back()].end();
    below = std::min(below, std::max(partition.cleaned_end, partition.deleted_below()));
    if (from >= below) return;
    const Replica* leader = partition.log_of_leader();
    if (!leader || leader == &replica) return;
    const std::vector<std::uint32_t>& all = leader->held;
    const auto base_of = [&](std::uint32_t batch) { return written_[batch].base; };
    for (auto each = std::ranges::lower_bound(all, from, {}, base_of);
         each != all.end() && written_[*each].end() <= below; ++each) {
        replica.held.push_back(*each);
    }
}

/// Copies the leader's batches over the follower's, for the offsets below the follower's log start
/// offset. The follower does not truncate diverging batches in this range, because the leader no
/// longer knows their epochs. The divergence is harmless, because no client can read these batches.
void WrittenBatches::replace_deleted(const Partition& partition, Replica& replica) const {
    const Replica* leader = partition.log_of_leader();
    if (!leader) return;
    const auto end_of = [&](std::uint32_t batch) { return written_[batch].end(); };
    std::vector<std::uint32_t>& own = replica.held;
    const auto own_end = std::ranges::upper_bound(own, replica.log_start, {}, end_of);
    if (own_end == own.begin()) return;
    const std::uint32_t last = *std::prev(own_end);
    const std::vector<std::uint32_t>& all = leader->held;
    const auto other = std::ranges::lower_bound(all, end_of(last), {}, end_of);
    if (other == all.end() || *other == last || end_of(*other) != end_of(last)) return;
    own.erase(own.begin(), own_end);
    own.insert(own.begin(), all.begin(), std::next(other));
    replica.committed = 0;
}

void WrittenBatches::cut(Replica& replica, std::int64_t to, sim::EventId event) {
    while (!replica.held.empty() && written_[replica.held.back()].end() > to) {
        written_[replica.held.back()].cut = event;
        replica.cut.push_back(replica.held.back());
        replica.held.pop_back();
    }
    replica.committed = std::min(replica.committed, replica.held.size());
}

}  // namespace assize::checkers::state
