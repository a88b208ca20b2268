#include "checkers/explain/accounts/record_classes.h"

#include <algorithm>
#include <iterator>

#include "checkers/properties/delivery/missing_batches.h"
#include "checkers/properties/unchecked_records.h"

namespace assize::checkers {

namespace {

/// If a retry has written several copies of a record, the first of these classes that a copy has
/// is the class of the record. For example, the reader can still get a record with a pending copy.
constexpr RecordClass kPrecedenceOfCopies[] = {RecordClass::kPending,     RecordClass::kSkipped,
                                               RecordClass::kUnchecked,   RecordClass::kDeleted,
                                               RecordClass::kBeforeStart, RecordClass::kAborted};

}  // namespace

RecordClass class_by_copies(
    state::SendRef send, const RunState& run, const MissingRecords& without_offsets,
    const std::function<RecordClass(const state::RecordLocation&)>& class_of_copy) {
    const state::RecordIndex& index = run.ledger().record_index();
    if (index.is_lost(send)) {
        const bool may_exist =
            may_survive_unread(send, run) || may_have_unseen_tombstone(send, run);
        return may_exist ? RecordClass::kUnchecked : RecordClass::kLost;
    }
    if (without_offsets.lost.contains(send)) return RecordClass::kLost;
    if (without_offsets.unchecked.contains(send)) return RecordClass::kUnchecked;
    if (is_gone_unseen(send, run.ledger())) return RecordClass::kDeleted;
    const RecordClass* found = std::end(kPrecedenceOfCopies);
    index.for_each_location(send, [&](const state::RecordLocation& copy) {
        if (copy.survives || copy.deleted)
            found = std::find(std::begin(kPrecedenceOfCopies), found, class_of_copy(copy));
    });
    return found == std::end(kPrecedenceOfCopies) ? RecordClass::kUnchecked : *found;
}

UnprocessedRecords::UnprocessedRecords(const ReaderHistory& reader, const RunState& run,
                                       const std::vector<GroupDelivery::Part>& parts,
                                       const MissingRecords& without_offsets)
    : reader_(reader), run_(run), without_offsets_(without_offsets) {
    for (const GroupDelivery::Part& part : parts) {
        if (!reader.only_receives() && part.group == reader.name) skips_[part.number] = &part.skips;
    }
}

RecordClass UnprocessedRecords::class_of(state::SendRef send) const {
    return class_by_copies(send, run_, without_offsets_,
                           [&](const auto& copy) { return class_of_copy(send, copy); });
}

const state::WrittenBatches::Deletion* UnprocessedRecords::harmful_deletion(
    state::SendRef send) const {
    const state::Ledger& ledger = run_.ledger();
    for (const state::RecordLocation& copy : ledger.record_index().locations_of(send)) {
        const auto* deletion = ledger.logs().at(copy.partition).deletion_of(copy.offset);
        if (!deletion || deletion->event < reader_.started || is_before_start(send, copy)) continue;
        const state::OffsetRow row = ledger.record_index().offsets(copy.partition).get(copy.offset);
        if (row.compacted_elsewhere ||
            (reader_.reads_committed &&
             !ledger.is_for_committed_readers(copy.partition, copy.offset, row)))
            continue;
        const auto reads_later = [&](const state::ReadSpan* each) {
            return !each->deliveries.empty() && each->deliveries.back().event > deletion->event &&
                   ledger.partition_name(each->partition) == ledger.partition_name(copy.partition);
        };
        if (!reader_.is_real || std::ranges::any_of(reader_.spans, reads_later)) return deletion;
    }
    return nullptr;
}

RecordClass UnprocessedRecords::class_of_copy(state::SendRef send,
                                              const state::RecordLocation& copy) const {
    using enum RecordClass;
    const state::Ledger& ledger = run_.ledger();
    // Clients cannot tell the offsets of a recreated topic from the offsets of the deleted topic.
    if (!ledger.sees_nodes() && ledger.logs().at(copy.partition).topic_deletion())
        return copy.deleted ? kDeleted : kUnchecked;
    const state::OffsetRow row = ledger.record_index().offsets(copy.partition).get(copy.offset);
    // The reader may have passed this offset when it had another record.
    if (copy.deleted && row.send != send) return kDeleted;
    if (reader_.reads_committed &&
        (ledger.fate_of(copy) == state::TransactionFate::kAborted || row.aborted_before_loss))
        return kAborted;

    // A group can also skip a record by a commit, although no member has moved past the record.
    const Skips* skips = sim::value_or(skips_, copy.partition, nullptr);
    const auto has_copy = [&](const Incident& each) {
        return each.first <= copy.offset && copy.offset <= each.last;
    };
    if (skips && !row.compacted_elsewhere && std::ranges::any_of(skips->incidents, has_copy))
        return kSkipped;
    if (is_before_start(send, copy))
        return reader_.from_earliest && copy.deleted ? kDeleted : kBeforeStart;
    if (row.compacted_elsewhere || is_deleted_unread(copy)) return kDeleted;

    const ReaderHistory::Path* path = sim::lookup(reader_.paths, copy.partition);
    if (!path || copy.offset >= path->next) return kPending;
    if (reader_.reads_committed &&
        !ledger.is_for_committed_readers(copy.partition, copy.offset, row))
        return copy.deleted ? kDeleted : kUnchecked;
    if (reader_.only_receives()) return kSkipped;
    // A group may have received the record, and may still process it or receive it again.
    if (!skips || (skips->behind > 0 && copy.offset >= skips->behind_from))
        return copy.deleted ? kDeleted : kPending;
    return copy.survives && copy.final_read == state::kNoEvent ? kUnchecked : kSkipped;
}

bool UnprocessedRecords::is_before_start(state::SendRef send,
                                         const state::RecordLocation& copy) const {
    const ReaderHistory::Path* path = sim::lookup(reader_.paths, copy.partition);
    if (path && copy.offset >= path->positions.front().offset) return false;
    return (path && path->is_initial) ||
           (!reader_.from_earliest && run_.ledger().sends().at(send).invoked < reader_.started);
}

/// Returns true if the copy was deleted, unless the reader had already jumped over it by then.
bool UnprocessedRecords::is_deleted_unread(const state::RecordLocation& copy) const {
    const auto* deletion = run_.ledger().logs().at(copy.partition).deletion_of(copy.offset);
    if (!deletion) return copy.deleted;
    const ReaderHistory::Path* path = sim::lookup(reader_.paths, copy.partition);
    if (!path || copy.offset >= path->next) return true;
    const auto after = std::ranges::lower_bound(path->positions, deletion->event, {},
                                                &ReaderHistory::Position::event);
    return after == path->positions.begin() || std::prev(after)->offset <= copy.offset;
}

}  // namespace assize::checkers
