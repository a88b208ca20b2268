#include "checkers/state/record_index.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace assize::checkers::state {
namespace {

/// The maximum number of locations that are stored for one send. The limit prevents quadratic
/// running time. A send with so many copies is clearly duplicated anyway.
constexpr int kMaxPlaces = 32;

/// Returns the offsets after which the final read continued at another leader.
std::set<std::int64_t> offsets_before_new_leader(const ReadSpan* read,
                                                 const WrittenBatches::Partition& log) {
    std::set<std::int64_t> offsets;
    for (const Leadership& each : log.leaderships()) {
        if (!read || each.event < read->assigned || read->final_read < each.event) continue;
        std::int64_t last = kNoOffset;
        for (const Delivery& delivery : read->deliveries) {
            if (delivery.event < each.event) last = delivery.offset;
        }
        offsets.insert(last);
    }
    return offsets;
}

}  // namespace

std::string_view to_string(SendFate fate) {
    switch (fate) {
        case SendFate::kAtOneOffset: return "at_one_offset";
        case SendFate::kAtSeveral: return "at_several_offsets";
        case SendFate::kDeleted: return "deleted";
        case SendFate::kCut: return "cut";
        case SendFate::kLost: return "lost";
        case SendFate::kNeverWritten: return "never_written";
        case SendFate::kOpen: return "open";
    }
    return "?";
}

RecordIndex::RecordIndex(Compaction compaction, const Sends& sends, const WrittenBatches& logs,
                         const ReadSpans& read_spans, const CommittedRead* read)
    : compaction_(std::move(compaction)),
      sees_nodes_(!read),
      sends_(sends),
      logs_(logs),
      read_spans_(read_spans),
      offsets_(compaction_.partitions.size()),
      final_(offsets_.size(), nullptr),
      unattributed_(offsets_.size(), 0) {
    number_sends();
    for (const ReadSpan& read_span : read_spans_.all()) {
        if (read_span.is_final()) final_[read_span.partition] = &read_span;
    }
    enter_deliveries();
    enter_final_reads();
    enter_written();
    enter_reported();
    if (read) enter_seen_fates(*read);
    const LostMarkers lost = find_lost_markers(logs_.written());
    settle_aborted_before_loss(lost);
    std::vector<LastOfKey> last_of_keys(partitions());
    for (std::uint32_t partition = 0; partition < partitions(); ++partition) {
        if (compaction_.partitions[partition]) {
            last_of_keys[partition] = settle_compacted(partition);
            settle_compacted_before_loss(partition, lost);
        }
        settle_offsets(partition);
    }
    settle_locations(last_of_keys);
    if (read) settle_overwritten();
}

void RecordIndex::number_sends() {
    std::size_t count = 0;
    for (std::uint32_t producer = 0; producer < sends_.producers(); ++producer) {
        base_.push_back(count);
        count += sends_.of(producer).size();
    }
    locations_.grow_to(count, {.partition = kNoNumber, .offset = kNoOffset});
    itemises_.assign(sends_.producers(), false);
    for (const SentBatch& batch : sends_.batches()) {
        if (batch.run_count > 0) itemises_[batch.producer] = true;
    }
}

template <class Edit>
void RecordIndex::update_location(SendRef send, std::uint32_t partition, std::int64_t offset,
                                  Edit edit) {
    int places = 0;
    for (std::size_t at = index_of(send); at != kNoNumber; ++places) {
        const RecordLocation known = locations_[at];
        if (known.offset == offset && known.partition == partition)
            return locations_.update(at, edit);
        at = known.next;
    }
    if (places == kMaxPlaces) return;
    RecordLocation added{.partition = partition, .offset = offset};
    if (const RecordLocation latest = locations_[index_of(send)]; latest.partition != kNoNumber) {
        added.next = static_cast<std::uint32_t>(locations_.size());
        locations_.push_back(latest);
    }
    edit(added);
    locations_.set(index_of(send), added);
}

void RecordIndex::enter_deliveries() {
    const auto& all = read_spans_.all();
    for (std::uint32_t read_span = 0; read_span < all.size(); ++read_span) {
        for (const Delivery& delivery : all[read_span].deliveries) {
            if (delivery.send.known()) enter_delivery(read_span, delivery);
        }
    }
}

void RecordIndex::enter_delivery(std::uint32_t read_span, const Delivery& delivery) {
    const std::uint32_t partition = read_spans_.all()[read_span].partition;
    OffsetRow row = offsets_[partition].get(delivery.offset);
    if (!row.was_consumed && !read_spans_.all()[read_span].is_final()) {
        row.was_consumed = true;
        if (row.send.known()) offsets_[partition].set(delivery.offset, row);
    }
    if (row.send == delivery.send) return;
    update_location(delivery.send, partition, delivery.offset, [&](RecordLocation& at) {
        if (at.delivered == kNoEvent || delivery.event < at.delivered)
            at.delivered = delivery.event;
    });
    if (!row.send.known()) {
        row.send = delivery.send;
        row.seen = delivery.event;
        row.read_span = read_span;
        return offsets_[partition].set(delivery.offset, row);
    }
    disagreement_count_ += 1;
    if (disagreements_.size() == kMaxKept) return;
    disagreements_.push_back({.partition = partition,
                              .offset = delivery.offset,
                              .one = row.send,
                              .one_seen = row.seen,
                              .one_read_span = row.read_span,
                              .other = delivery.send,
                              .other_seen = delivery.event,
                              .other_read_span = read_span});
}

void RecordIndex::enter_final_reads() {
    for (const ReadSpan* read_span : final_) {
        if (!read_span) continue;
        for (const Delivery& delivery : read_span->deliveries) {
            if (!delivery.send.known()) continue;
            offsets_[read_span->partition].update(delivery.offset, [&](OffsetRow& row) {
                row.send = delivery.send;
                row.fate = OffsetFate::kRead;
            });
            update_location(delivery.send, read_span->partition, delivery.offset,
                            [&](RecordLocation& at) { at.final_read = delivery.event; });
        }
    }
}

void RecordIndex::enter_written() {
    const auto count = static_cast<std::uint32_t>(logs_.written().size());
    // Enter the surviving batches last, so that they overwrite other batches at the same offsets.
    for (std::uint32_t number = 0; number < count; ++number) {
        if (!logs_.written()[number].survives) enter_written(number);
    }
    for (std::uint32_t number = 0; number < count; ++number) {
        if (logs_.written()[number].survives) enter_written(number);
    }
}

void RecordIndex::enter_written(std::uint32_t number) {
    const WrittenBatch& batch = logs_.written()[number];
    const SentBatch* sent = batch.sent == kNoNumber ? nullptr : &sends_.batches()[batch.sent];
    if (sent && sends_.is_itemised(*sent)) {
        CHECKER_ASSERT(sent->records == batch.count,
                       "a written batch has the size of its sent batch");
        sends_.for_each_send_in(*sent, [&](std::uint32_t index, std::uint32_t send) {
            enter_written(number, batch.base + index, {sent->producer, send});
        });
        return;
    }
    for (std::int64_t offset = batch.base; offset < batch.end(); ++offset) {
        enter_written(number, offset, {});
        const bool unknown = batch.by_client && !offsets_[batch.partition].get(offset).send.known();
        if (unknown) unattributed_[batch.partition] += 1;
    }
}

void RecordIndex::enter_written(std::uint32_t number, std::int64_t offset, SendRef send) {
    const WrittenBatch& batch = logs_.written()[number];
    OffsetRow row = offsets_[batch.partition].get(offset);
    const bool read = row.fate == OffsetFate::kRead;
    // A consumer may have read a different record at this offset. In that case, do not overwrite
    // the row with this batch if log truncation removed the batch before it was committed.
    const bool is_other = row.seen != kNoEvent && send.known() && send != row.send;
    const bool was_committed = batch.committed != kNoEvent || batch.cut == kNoEvent;
    if (!is_other || batch.survives || was_committed) {
        if (!read && send.known()) row.send = send;
        row.written = number;
    }
    if (batch.survives && !read) {
        row.fate = batch.control ? OffsetFate::kControl : OffsetFate::kUnread;
    }
    offsets_[batch.partition].set(offset, row);
    // If the send is unknown, assume that the batch contains the record that was delivered from
    // this offset.
    const SendRef whose = send.known() ? send : row.send;
    if (!whose.known() || batch.control) return;
    update_location(whose, batch.partition, offset, [&](RecordLocation& at) {
        // A former leader may write the record at the same offset after the new leader did. Ignore
        // that write.
        const bool is_outdated = at.written != kNoNumber &&
                                 batch.leader_epoch < logs_.written()[at.written].leader_epoch &&
                                 !batch.survives;
        if (!is_outdated && (send.known() || !at.was_read_before(batch))) at.written = number;
    });
}

void RecordIndex::enter_reported() {
    sends_.for_each([&](SendRef ref) {
        const Send send = sends_.at(ref);
        if (!send.ok() || send.offset == kNoOffset || send.partition == kNoNumber) return;
        OffsetRow row = offsets_[send.partition].get(send.offset);
        const bool is_newer = row.fate != OffsetFate::kRead && send.ended > row.seen &&
                              shares_offset(ref, row.send) &&
                              send.ended > sends_.at(row.send).ended;
        if (!row.send.known() || is_newer) {
            row.send = ref;
            offsets_[send.partition].set(send.offset, row);
        }
        update_location(ref, send.partition, send.offset,
                        [](RecordLocation& at) { at.reported = true; });
    });
}

/// Returns true if only clients are seen, and a broker has acknowledged both sends for one offset.
bool RecordIndex::shares_offset(SendRef one, SendRef other) const {
    if (sees_nodes_ || !other.known() || one == other) return false;
    const Send first = sends_.at(one);
    const Send second = sends_.at(other);
    return second.ok() && first.partition == second.partition && first.offset == second.offset &&
           !logs_.at(first.partition).topic_deletion();
}

/// A deletion removes only the record that the log has at an offset. Any other record that was
/// acknowledged for this offset had been lost before.
void RecordIndex::settle_overwritten() {
    sends_.for_each([&](SendRef ref) {
        const Send send = sends_.at(ref);
        if (!send.ok() || send.offset == kNoOffset || send.partition == kNoNumber) return;
        const SendRef successor = offsets_[send.partition].get(send.offset).send;
        if (!shares_offset(ref, successor)) return;
        overwritten_.emplace(ref, std::max(send.ended, sends_.at(successor).ended));
        update_location(ref, send.partition, send.offset,
                        [](RecordLocation& at) { at.deleted = false; });
    });
}

void RecordIndex::enter_seen_fates(const CommittedRead& read) {
    sends_.for_each([&](SendRef send) {
        for_each_location(send, [&](const RecordLocation& each) {
            using enum CommittedRead::Presence;
            const bool is_compacted = compaction_.partitions[each.partition];
            const bool is_found = each.final_read != kNoEvent;
            auto presence = is_found && !is_compacted ? kKept : kUncertain;
            if (is_compacted && !is_found && each.offset < read.stable_end(each.partition))
                presence = kCompacted;
            const TransactionFate fate = read.fate_of(send, each.partition, each.offset, presence);
            update_location(send, each.partition, each.offset,
                            [&](RecordLocation& at) { at.seen_fate = fate; });
            offsets_[each.partition].update(each.offset, [&](OffsetRow& row) {
                if (row.send == send) row.seen_fate = fate;
            });
        });
    });
}

/// Marks the records that compaction may have deleted. Compaction keeps the last committed record
/// of each key. It may delete earlier records of the key, and records of aborted transactions. It
/// deletes an expired tombstone only after it has deleted the earlier values of the key.
RecordIndex::LastOfKey RecordIndex::settle_compacted(std::uint32_t partition) {
    OffsetMap<OffsetRow>& rows = offsets_[partition];
    const auto key_of = [&](const OffsetRow& row) {
        return row.send.known() ? sends_.at(row.send).key : kNoNumber;
    };
    const auto is_aborted = [&](const OffsetRow& row) {
        return fate_of(row) == TransactionFate::kAborted;
    };
    // True for a missing record whose producer did not learn the result of its commit.
    const auto may_be_aborted = [&](const OffsetRow& row) {
        return row.seen_fate == TransactionFate::kOpen && row.fate != OffsetFate::kRead;
    };
    // Truncation removed the records beyond the end of the log, so compaction does not decide their
    // fate. But the replicas that had these records may have compacted them before that.
    const ReadSpan* log = final_[partition];
    const auto is_behind = [&](std::int64_t offset) { return log && offset >= log->final_end; };
    LastOfKey last, last_behind;
    // The keys for which the final read found a value at an earlier offset.
    std::set<std::uint32_t> with_value;
    rows.for_each([&](std::int64_t offset, const OffsetRow& row) {
        if (is_behind(offset) ? row.aborted_before_loss : is_aborted(row)) return;
        if (may_be_aborted(row) && !compaction_.expired_tombstones.contains(row.send)) return;
        const bool is_committed =
            row.fate == OffsetFate::kRead || !sees_nodes_ ||
            (row.written != kNoNumber && logs_.written()[row.written].committed != kNoEvent);
        if (is_committed && key_of(row) != kNoNumber)
            (is_behind(offset) ? last_behind : last)[key_of(row)] = offset;
    });
    const std::int64_t cleaned_end = logs_.at(partition).cleaned_end;
    const std::set<std::int64_t> switches = offsets_before_new_leader(log, logs_.at(partition));
    rows.for_each([&](std::int64_t offset, OffsetRow row) {
        const LastOfKey& last_of_key = is_behind(offset) ? last_behind : last;
        const bool is_replaced = sim::optional_at(last_of_key, key_of(row)) > offset;
        const bool is_expired = compaction_.expired_tombstones.contains(row.send);
        if (is_behind(offset)) {
            row.compacted_elsewhere =
                offset < cleaned_end &&
                (is_replaced || is_expired || is_aborted(row) || row.aborted_before_loss);
            return rows.set(offset, row);
        }
        const bool is_obsolete = is_replaced || (is_expired && !with_value.contains(key_of(row)));
        if (may_be_aborted(row) && !is_obsolete && log && offset >= log->final_from) {
            // Compaction would have kept the record if it was committed.
            row.seen_fate = TransactionFate::kAborted;
            update_location(row.send, partition, offset,
                            [&](RecordLocation& at) { at.seen_fate = row.seen_fate; });
        }
        if (is_obsolete || is_aborted(row)) {
            row.compacted_elsewhere = offset < cleaned_end;
            row.is_expired_tombstone = is_expired;
            if (row.fate != OffsetFate::kRead) row.fate = OffsetFate::kDeleted;
            rows.set(offset, row);
        }
        const bool has_value = !sends_.tombstones().contains(row.send) && !is_aborted(row);
        if (row.fate == OffsetFate::kRead && has_value) with_value.insert(key_of(row));
        // Each replica compacts its own log. A value from one leader therefore does not prove that
        // the next leader has kept the value and removed only its tombstone.
        if (switches.contains(offset)) with_value.clear();
    });
    return last;
}

/// Marks records that compaction deleted on the basis of a committed batch that was later lost. For
/// example, record 2 has the same key as record 1, so compaction deletes record 1. A fault then
/// loses record 2. The lost batch can also be the commit marker of record 2, or the abort marker of
/// record 1.
void RecordIndex::settle_compacted_before_loss(std::uint32_t partition, const LostMarkers& lost) {
    std::set<std::uint32_t> replaced_keys;
    for (std::size_t number = logs_.written().size(); number-- > 0;) {
        const WrittenBatch& batch = logs_.written()[number];
        if (batch.partition != partition || batch.committed == kNoEvent) continue;
        const LostEnds ends = lost[number];
        const bool was_cleaned = batch.base < logs_.partitions()[partition].cleaned_end;
        if (!was_cleaned || batch.sent == kNoNumber) continue;

        const SentBatch& sent = sends_.batches()[batch.sent];
        sends_.for_each_send_in(sent, [&](std::uint32_t index, std::uint32_t send) {
            const std::uint32_t key = sends_.at({sent.producer, send}).key;
            if (!batch.survives || ends.commit) replaced_keys.insert(key);
            const bool may_be_gone = ends.abort || replaced_keys.contains(key);
            offsets_[partition].update(batch.base + index, [&](OffsetRow& row) {
                if (!batch.survives || !may_be_gone) return;
                if (row.fate == OffsetFate::kRead) row.compacted_elsewhere = true;
                if (row.fate != OffsetFate::kUnread && row.fate != OffsetFate::kDeleted) return;
                row.fate = OffsetFate::kDeleted;
                row.compacted_before_loss = true;
            });
        });
    }
}

void RecordIndex::settle_aborted_before_loss(const LostMarkers& lost) {
    for (std::size_t number = 0; number < lost.size(); ++number) {
        if (!lost[number].abort) continue;
        const WrittenBatch& batch = logs_.written()[number];
        for (std::int64_t offset = batch.base; offset < batch.end(); ++offset) {
            offsets_[batch.partition].update(
                offset, [](OffsetRow& row) { row.aborted_before_loss = true; });
        }
    }
}

void RecordIndex::settle_offsets(std::uint32_t partition) {
    const WrittenBatches::Partition& log = logs_.at(partition);
    const ReadSpan* last = final_[partition];
    const std::int64_t start = std::max(log.deleted_below(), last ? last->final_from : 0);
    std::int64_t next = last ? last->final_from : 0;
    OffsetMap<OffsetRow>& rows = offsets_[partition];
    rows.for_each([&](std::int64_t offset, OffsetRow row) {
        if (last && offset >= last->final_from && offset < last->final_end) {
            if (offset > next) holes_.push_back({partition, next, offset});
            next = offset + 1;
        }
        // A control record stays kControl even if it was deleted. Its deletion does not matter,
        // because consumers never receive control records.
        if (row.fate == OffsetFate::kRead || row.fate == OffsetFate::kControl) return;
        const bool is_beyond = last && offset >= last->final_end && row.fate == OffsetFate::kUnread;
        if (!is_beyond && offset >= start) return;
        row.fate = is_beyond ? OffsetFate::kNotCommitted : OffsetFate::kDeleted;
        // The same holds for a control record that the last log no longer had.
        if (!row.send.known() && row.written != kNoNumber && logs_.written()[row.written].control)
            row.fate = OffsetFate::kControl;
        rows.set(offset, row);
    });
    if (last && next < last->final_end) holes_.push_back({partition, next, last->final_end});
}

/// Returns true if the record at `location` lost its offset to an older batch, but compaction had
/// deleted it before another broker became the leader. A follower keeps such an older batch if the
/// leader has already compacted the offset, because the leader then has no record to compare it
/// with.
bool RecordIndex::is_compacted_under(const RecordLocation& location, const OffsetRow& row,
                                     const LastOfKey& last) const {
    const WrittenBatch& batch = logs_.written()[location.written];
    const Leadership* successor =
        sim::find_where(logs_.at(location.partition).leaderships(), [&](const Leadership& each) {
            return each.epoch.value() > batch.leader_epoch && each.leader.value() != batch.broker;
        });
    if (batch.sent == kNoNumber ||
        logs_.written()[row.written].leader_epoch >= batch.leader_epoch || !successor ||
        !logs_.was_cleaned(location.partition, location.offset, successor->event))
        return false;
    const SentBatch& sent = sends_.batches()[batch.sent];
    std::uint32_t key = kNoNumber;
    sends_.for_each_send_in(sent, [&](std::uint32_t index, std::uint32_t send) {
        if (batch.base + index == location.offset) key = sends_.at({sent.producer, send}).key;
    });
    return sim::optional_at(last, key) > location.offset;
}

void RecordIndex::settle_locations(const std::vector<LastOfKey>& last_of_keys) {
    for (std::size_t index = 0; index < locations_.size(); ++index) {
        RecordLocation location = locations_[index];
        if (location.partition == kNoNumber) continue;
        const auto row = offsets_[location.partition].find(location.offset);
        CHECKER_ASSERT(row, "the offset of each location has a row");
        CHECKER_ASSERT(location.final_read == kNoEvent || row->fate == OffsetFate::kRead,
                       "an offset that the final read found counts as read");
        const ReadSpan* last = final_[location.partition];
        const WrittenBatch* batch =
            location.written == kNoNumber ? nullptr : &logs_.written()[location.written];
        const bool seen_by_all = batch && batch->committed != kNoEvent;
        // A record still counts as lost, and not as deleted, if its batch was lost and another
        // batch took its offset. If compaction later emptied the offset, it removed the other
        // batch's record.
        const bool is_displaced =
            batch && !batch->survives && row->written != kNoNumber &&
            logs_.written()[row->written].survives &&
            location.offset >= logs_.partitions()[location.partition].deleted_below() &&
            (!last || location.offset >= last->final_from);
        location.deleted = row->fate == OffsetFate::kDeleted &&
                           (!is_displaced ||
                            is_compacted_under(location, *row, last_of_keys[location.partition])) &&
                           !logs_.loss_before_deletion(location.written, location.offset) &&
                           (location.delivered != kNoEvent || seen_by_all || location.reported);
        location.survives = location.final_read != kNoEvent;
        // If the topic was deleted and the run has no events from brokers, the record counts as
        // deleted unless the final read found it. A new topic with the same name can have a
        // different record at this offset.
        if (!sees_nodes_ && logs_.partitions()[location.partition].topic_deletion())
            location.deleted = !location.survives;
        if (!last || location.offset >= last->final_end) {
            const bool is_in_log = batch && batch->survives && !location.deleted &&
                                   !logs_.partitions()[batch->partition].topic_deletion();
            location.survives = location.survives || is_in_log;
        }
        CHECKER_ASSERT(!location.survives || !location.deleted,
                       "a deleted record does not survive");
        locations_.set(index, location);
    }
}

std::vector<RecordLocation> RecordIndex::locations_of(SendRef send) const {
    std::vector<RecordLocation> locations;
    for_each_location(send, [&](const RecordLocation& location) { locations.push_back(location); });
    std::ranges::sort(locations, [](const RecordLocation& a, const RecordLocation& b) {
        return std::tie(a.partition, a.offset) < std::tie(b.partition, b.offset);
    });
    return locations;
}

bool RecordIndex::is_lost(SendRef send) const {
    if (!sends_.at(send).ok()) return false;
    const SendFate fate = row_of(send).fate;
    return fate == SendFate::kLost || fate == SendFate::kNeverWritten;
}

bool RecordIndex::is_duplicated(SendRef send) const {
    int surviving = 0, deleted = 0, delivered = 0;
    for_each_location(send, [&](const RecordLocation& location) {
        surviving += location.survives ? 1 : 0;
        deleted += location.deleted && !location.survives ? 1 : 0;
        delivered += location.delivered != kNoEvent ? 1 : 0;
    });
    return surviving + deleted > 1 && (surviving > 0 || delivered > 1);
}

SendRow RecordIndex::row_of(SendRef ref) const {
    const Send& send = sends_.at(ref);
    std::size_t all = 0, surviving = 0, deleted = 0, unknown = 0;
    for_each_location(ref, [&](const RecordLocation& location) {
        all += 1;
        surviving += location.survives ? 1 : 0;
        deleted += location.deleted ? 1 : 0;
        const bool looked = location.written != kNoNumber || final_[location.partition] != nullptr;
        unknown += looked ? 0 : 1;
    });
    if (surviving > 0 && surviving + deleted > 1) return {SendFate::kAtSeveral, ""};
    if (surviving == 1) return {SendFate::kAtOneOffset, ""};
    if (deleted > 0) return {SendFate::kDeleted, ""};
    if (all > 0 && unknown == all) return {SendFate::kOpen, "nobody looked where it was to be"};
    if (all > 0) return {send.ok() ? SendFate::kLost : SendFate::kCut, ""};

    if (send.failed()) return {SendFate::kNeverWritten, "its producer says so"};
    if (send.batch == kNoNumber) {
        if (!itemises_[ref.producer]) return {SendFate::kOpen, "nobody says where it went"};
        return {SendFate::kNeverWritten, "it never left its producer"};
    }
    if (send.partition != kNoNumber && unattributed_[send.partition] > 0) {
        return {SendFate::kOpen, "its log has records that cannot be told apart"};
    }
    if (!sees_nodes_ && send.partition != kNoNumber) {
        const bool has_gaps = compaction_.partitions[send.partition] ||
                              logs_.partitions()[send.partition].deleted_below() > 0;
        if (has_gaps) return {SendFate::kOpen, "it may have been deleted"};
        return {SendFate::kNeverWritten, "no reader got it"};
    }
    return {SendFate::kNeverWritten, "no leader ever wrote its batch"};
}

}  // namespace assize::checkers::state
