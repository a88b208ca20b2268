#include "checkers/properties/group/skips.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

namespace assize::checkers {

using model::PositionReason;
using state::CommitRequest;
using state::Delivery;
using state::kNoEvent;
using state::OffsetFate;
using state::OffsetRow;
using state::ReadSpan;

namespace {

/// The first delivery of the record at an offset to a member of the group.
struct FirstDelivery {
    sim::EventId event = kNoEvent;
    const ReadSpan* read_span = nullptr;
};

class SkippedRecords {
public:
    SkippedRecords(const state::Ledger& ledger, const GroupPartition& history,
                   const ProcessedOffsets& processed, const Obstacles& obstacles)
        : ledger_(ledger), history_(history), processed_(processed), obstacles_(obstacles) {}

    Skips search() {
        note_last_stretches();
        note_deliveries();
        note_last_commit();
        note_processed();
        const auto& rows = ledger_.record_index().offsets(history_.partition);
        rows.for_each([&](std::int64_t offset, const OffsetRow& row) {
            if (is_processed(offset, row)) return;
            const bool is_hidden = history_.reads_committed && !ledger_.is_for_committed_readers(
                                                                   history_.partition, offset, row);
            if (is_hidden) return;
            // A record that was delivered to the group must be processed, even if a later fetch may
            // omit it. Pipelines are exempt, because they fetch their inputs again if the
            // transaction aborts.
            const bool is_given = given_.find(offset) && history_.inputs.empty();
            if (row.may_be_left_out(history_.reads_committed) && !is_given) return;
            const auto last = std::ranges::find_if(last_, [&](std::size_t stretch) {
                return history_.stretches[stretch].begin <= offset;
            });
            if (last == last_.end()) return look_before_start(offset, row);
            if (row.fate != OffsetFate::kRead && row.fate != OffsetFate::kDeleted) return;
            if (row.compacted_elsewhere && passed_after_cleaning(history_.stretches[*last], offset))
                return;
            const state::WrittenBatches::Deletion* deletion = log().deletion_of(offset);
            // Ignore a record that compaction removed. Compaction is the cause if the record is
            // gone but no known deletion covers its offset.
            if (row.fate == OffsetFate::kDeleted && (!deletion || row.compacted_elsewhere)) return;
            if (deletion && !was_passed(offset, *last, *deletion)) {
                found_.never_seen += 1;
                found_.expired += deletion->is_by_retention() ? 1 : 0;
            } else {
                look_at(offset, row, *last);
            }
        });
        for (auto& [key, incident] : incidents_) found_.incidents.push_back(incident);
        return std::move(found_);
    }

private:
    /// Fills `last_` with the periods of continuous reading (stretches), newest first. A period is
    /// omitted if a later period started at the same or a lower offset.
    void note_last_stretches() {
        for (std::size_t i = history_.stretches.size(); i-- > 0;) {
            const std::int64_t begin = history_.stretches[i].begin;
            if (last_.empty() || begin < history_.stretches[last_.back()].begin) last_.push_back(i);
        }
    }

    void note_deliveries() {
        for (const ReadSpan* read_span : history_.read_spans) {
            for (const Delivery& delivery : read_span->deliveries) {
                const FirstDelivery given = given_.get(delivery.offset);
                if (given.event != kNoEvent && given.event < delivery.event) continue;
                given_.set(delivery.offset, {delivery.event, read_span});
            }
        }
    }

    bool is_processed(std::int64_t offset, const OffsetRow& row) const {
        const auto known = processed_.find(offset);
        return known && known->times > 0 && (!row.send.known() || known->send == row.send);
    }

    /// Returns the period of continuous reading (Stretch) in which the group continued after
    /// `offset`, or null. The returned period may have started earlier than the period with the
    /// index `stretch`. This happens if consumer 2 takes over the partition, and the former owner
    /// then moves its own position back.
    const Stretch* after(std::size_t stretch, std::int64_t offset) const {
        const std::vector<Stretch>& all = history_.stretches;
        if (stretch + 1 < all.size()) return first_beyond(all[stretch + 1], offset);
        const ReadSpan& own = *all[stretch].read_span;
        if (own.over == kNoEvent) return nullptr;
        for (auto it = all.rbegin(); it != all.rend(); ++it) {
            const Stretch& each = *it;
            if (own.assigned < each.read_span->assigned)
                return each.begin > offset ? first_beyond(each, offset) : nullptr;
        }
        return nullptr;
    }

    /// Returns the stretch with which the consumer of `later` got beyond `offset`. Its later moves,
    /// such as the seek after an aborted transaction, have not skipped that record.
    const Stretch* first_beyond(const Stretch& later, std::int64_t offset) const {
        const Stretch* first = &later;
        for (const Stretch* each = first; each != history_.stretches.data();) {
            --each;
            if (each->read_span != later.read_span) continue;
            if (each->begin <= offset) break;
            first = each;
        }
        return first;
    }

    const state::WrittenBatches::Partition& log() const {
        return ledger_.logs().at(history_.partition);
    }

    /// Returns true if the consumer of `stretch` did not receive the record at `offset` because of
    /// compaction. This requires that the log cleaner had cleaned the offset before the consumer
    /// passed it. The result is true even if an earlier consumer received the record and died
    /// before processing it.
    bool passed_after_cleaning(const Stretch& stretch, std::int64_t offset) const {
        if (stretch.end <= offset) return false;
        for (const Delivery& each : stretch.read_span->deliveries) {
            if (each.event < stretch.began || each.offset < offset) continue;
            return each.offset > offset &&
                   ledger_.logs().was_cleaned(history_.partition, offset, each.event);
        }
        return false;
    }

    /// Returns true if the group had received the record, or had moved past it, before the record
    /// was deleted.
    bool was_passed(std::int64_t offset, std::size_t last,
                    const state::WrittenBatches::Deletion& deletion) const {
        const Stretch* next = after(last, offset);
        return given_.find(offset) || (next && next->began < deletion.event);
    }

    void look_at(std::int64_t offset, const OffsetRow& row, std::size_t last) {
        const Stretch& stretch = history_.stretches[last];
        const auto given = given_.find(offset);
        Incident found{.anomaly = GroupAnomaly::kSkipped,
                       .kind = CauseKind::kNotDelivered,
                       .group = history_.group,
                       .partition = history_.partition,
                       .first = offset,
                       .last = offset,
                       .send = row.send,
                       .one = given ? given->read_span : stretch.read_span};
        if (given) found.processed = given->event;
        const sim::EventId given_up = given_up_at(offset, stretch);
        const Stretch* next = after(last, offset);
        if (history_.undecided.contains(offset) ||
            (!next && !is_left_behind(offset, stretch, given_up))) {
            // Ignore a record beyond the end of the final read. A delayed Produce request can write
            // such a record while the final read runs.
            if (final_read_ && offset >= final_read_->final_end) return;
            if (found_.behind == 0) found_.behind_from = offset;
            found_.behind += 1;
            return;
        }
        if (given_up != kNoEvent) {
            // The application gave up on the record, so a later commit or rebalance is not the
            // cause.
            found.kind = CauseKind::kNotProcessed;
            found.again = given_up;
        } else if (next) {
            explain(found, *next, given);
        } else if (stretch.read_span->over != kNoEvent) {
            found.request = last_commit_;
            found.kind = given ? CauseKind::kCommitBeforeProcessing : CauseKind::kCommitAhead;
        } else if (given) {
            found.kind = CauseKind::kNotProcessed;
            found.again = highest_[stretch.read_span_index]->event;
        }
        add(found, last);
    }

    /// Handles a record before the position at which the group started. The record counts as
    /// skipped if the group was already running when the record was sent, or if it started at a
    /// position from a deleted topic.
    void look_before_start(std::int64_t offset, const OffsetRow& row) {
        const bool is_deleted = row.fate == OffsetFate::kDeleted && log().deletion_of(offset);
        if (row.fate != OffsetFate::kRead && !is_deleted) return;
        const bool is_due = history_.due_since && !is_deleted &&
                            ledger_.sends().at(row.send).invoked > *history_.due_since;
        if (!is_due) {
            found_.before_start += 1;
            return;
        }
        Incident found{.anomaly = GroupAnomaly::kSkipped,
                       .kind = CauseKind::kNoOffset,
                       .group = history_.group,
                       .partition = history_.partition,
                       .first = offset,
                       .last = offset,
                       .send = row.send};
        explain(found, history_.stretches.front(), std::nullopt);
        found.is_inherited = history_.due_since == kNoEvent;
        if (found.is_inherited) found.one = found.other;
        add(found, history_.stretches.size());
    }

    void add(const Incident& found, std::size_t last) {
        found_.skipped += 1;
        const Key key{last, static_cast<int>(found.kind)};
        Incident& incident = incidents_.try_emplace(key, found).first->second;
        incident.last = found.first;
        incident.records += 1;
    }

    /// Decides whether an unprocessed record was skipped, if no later consumer has started. The
    /// record is not skipped if the current consumer can still process it, or if the next consumer
    /// will start before it. `given_up` is the result of given_up_at().
    bool is_left_behind(std::int64_t offset, const Stretch& stretch, sim::EventId given_up) const {
        if (stretch.read_span->over != kNoEvent)
            return last_commit_ && last_commit_->offset > offset;
        if (!given_.find(offset)) return offset < stretch.end;
        const auto& later = highest_[stretch.read_span_index];
        return given_up != kNoEvent || (later && later->offset >= offset);
    }

    /// Returns the event at which the application decided to skip the record at `offset`, or
    /// kNoEvent. If the record is the last one in its partition, nothing else shows that the group
    /// has moved on.
    sim::EventId given_up_at(std::int64_t offset, const Stretch& stretch) const {
        for (const auto& [event, failed] : obstacles_.abandoned_records) {
            if (failed.reaction == model::PoisonPolicy::kSkip && event > stretch.began &&
                failed.offset == offset && failed.group == ledger_.group_name(history_.group) &&
                failed.partition == ledger_.partition_name(history_.partition))
                return event;
        }
        return kNoEvent;
    }

    void explain(Incident& found, const Stretch& next, const std::optional<FirstDelivery>& given) {
        found.other = next.read_span;
        found.began = next.began;
        found.began_at = next.begin;
        found.position_by = next.set_by();
        const auto reason = next.turn ? next.turn->reason : PositionReason::kCommitted;
        if (reason == PositionReason::kSeek || reason == PositionReason::kTruncation) {
            found.kind = CauseKind::kPositionMoved;
        } else if (reason == PositionReason::kReset) {
            found.kind =
                next.follows_out_of_range() ? CauseKind::kOutOfRange : CauseKind::kNoOffset;
            found.written = history_.commits->in_force_at(next.decided());
        } else {
            found.request = request_before(next, found.first);
            found.written = history_.commits->in_force_at(next.began);
            const bool in_time = found.request && given && given->event < found.request->began;
            found.kind = !found.request ? CauseKind::kCommittedFromOutside
                         : in_time      ? CauseKind::kCommitBeforeProcessing
                                        : CauseKind::kCommitAhead;
        }
    }

    /// Returns the commit that determined the start position of `next`, or null. We prefer the last
    /// commit whose offset equals that position. If there is no such commit, we use the last commit
    /// above `offset`.
    const CommitRequest* request_before(const Stretch& next, std::int64_t offset) {
        if (request_of_ != &next) {
            request_of_ = &next;
            request_ = nullptr;
            for (const CommitRequest& request : history_.commits->requests) {
                if (request.began > next.began) break;
                if (!request.rejected() && request.offset == next.begin) request_ = &request;
            }
        }
        if (request_) return request_;
        const CommitRequest* found = nullptr;
        for (const CommitRequest& request : history_.commits->requests) {
            if (request.began > next.began) break;
            if (!request.rejected() && request.offset > offset) found = &request;
        }
        return found;
    }

    void note_last_commit() {
        const bool is_recreated = log().before != state::kNoNumber;
        const auto* earlier =
            is_recreated ? ledger_.logs().at(log().before).topic_deletion() : nullptr;
        for (const CommitRequest& request : history_.commits->requests) {
            // A commit for an earlier topic of this name says nothing about the records of this
            // topic. If a member starts from such a commit, explain() finds the skip.
            if (earlier && request.began < earlier->event) continue;
            // Stop at the deletion of the topic, because later commits can belong to a new topic
            // with the same name.
            if (log().topic_deletion() && request.began > log().topic_deletion()->event) return;
            if (request.ok()) last_commit_ = &request;
        }
    }

    /// Returns true if a pipeline dropped the input, and has committed no offset beyond it. Such an
    /// input does not show that the pipeline is done with the earlier inputs, because their
    /// transaction may have been aborted.
    bool is_dropped_without_commit(const state::Processing& input, const ReadSpan& span) const {
        if (history_.inputs.empty() || (last_commit_ && input.offset < last_commit_->offset))
            return false;
        for (const state::Processing& each : span.processed) {
            if (each.event == input.event) return true;
        }
        return false;
    }

    void note_processed() {
        for (std::size_t i = 0; i < history_.processed.size(); ++i) {
            std::optional<state::Processing>& highest = highest_.emplace_back();
            for (const state::Processing& each : *history_.processed[i]) {
                if (highest && each.offset <= highest->offset) continue;
                if (!is_dropped_without_commit(each, *history_.read_spans[i])) highest = each;
            }
        }
    }

    using Key = std::tuple<std::size_t, int>;

    const state::Ledger& ledger_;
    const GroupPartition& history_;
    const ProcessedOffsets& processed_;
    const Obstacles& obstacles_;
    const ReadSpan* const final_read_ = ledger_.read_spans().final_of(history_.partition);
    Skips found_;
    /// The skips found so far. The key consists of the last period of reading that started at or
    /// before the record (an index into GroupPartition::stretches) and the kind of cause.
    std::map<Key, Incident> incidents_;
    /// Indexes into GroupPartition::stretches, sorted by decreasing start offset.
    std::vector<std::size_t> last_;
    state::OffsetMap<FirstDelivery> given_;
    /// The highest processed record in each read span.
    std::vector<std::optional<state::Processing>> highest_;
    const CommitRequest* last_commit_ = nullptr;  // The last acknowledged commit.
    /// A cache for request_before(): `request_of_` is the last argument, and `request_` is the
    /// commit that was found for it.
    const Stretch* request_of_ = nullptr;
    const CommitRequest* request_ = nullptr;
};

}  // namespace

bool had_read(const state::Ledger& ledger, const state::CommitRequest& request,
              std::uint32_t number) {
    return std::ranges::any_of(ledger.read_spans().all(), [&](const state::ReadSpan& span) {
        return span.reader == request.reader && span.partition == number &&
               !span.deliveries.empty() && span.deliveries.front().event < request.began;
    });
}

Skips find_skips(const state::Ledger& ledger, const GroupPartition& history,
                 const ProcessedOffsets& processed, const Obstacles& obstacles) {
    return SkippedRecords(ledger, history, processed, obstacles).search();
}

}  // namespace assize::checkers
