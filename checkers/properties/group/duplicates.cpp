#include "checkers/properties/group/duplicates.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <tuple>
#include <utility>

#include "checkers/core/checker_assert.h"

namespace assize::checkers {

using model::PositionReason;
using state::CommitRequest;
using state::CommittedOffset;
using state::kNoEvent;
using state::Processing;
using state::ReadSpan;
using state::ReadSpanEnd;

namespace {

/// The commits that could have prevented the next owner from repeating records.
struct CommitsBetween {
    /// The last commit that was acknowledged before the next owner's position was determined.
    const CommitRequest* in_force = nullptr;
    /// The highest commit that was acknowledged before the next owner's position was determined.
    const CommitRequest* highest = nullptr;
    /// The previous owner's highest commit that was rejected.
    const CommitRequest* rejected = nullptr;
    /// The previous owner's highest commit that received no response in time.
    const CommitRequest* unanswered = nullptr;
    const CommittedOffset* written = nullptr;  // The last commit that a coordinator had written.
};

void keep_higher(const CommitRequest*& highest, const CommitRequest& request) {
    if (!highest || request.offset >= highest->offset) highest = &request;
}

CommitsBetween commits_between(const GroupPartition& history, const Stretch& former,
                               const Stretch& later) {
    const sim::EventId decided = later.decided();
    CommitsBetween found{.written = history.commits->in_force_at(decided)};
    for (const CommitRequest& request : history.commits->requests) {
        if (request.began > later.began) break;
        if (request.ok() && request.ended < decided) {
            found.in_force = &request;
            keep_higher(found.highest, request);
        }
        const ReadSpan& read_span = *former.read_span;
        if (request.reader != read_span.reader || request.incarnation != read_span.incarnation)
            continue;
        if (request.rejected()) keep_higher(found.rejected, request);
        if (!request.rejected() && (!request.ok() || request.ended > decided)) {
            keep_higher(found.unanswered, request);
        }
    }
    return found;
}

class RepeatSearch {
public:
    explicit RepeatSearch(const GroupPartition& history) : history_(history) {}

    Repeats search() {
        // Merges the processed records of all read spans in chronological order. `next` has one
        // entry for each span, which describes the span's next record. The key is (the record's
        // event, the span's index). The value is the record's index in the span.
        std::map<std::pair<sim::EventId, std::size_t>, std::size_t> next;
        for (std::size_t i = 0; i < history_.processed.size(); ++i) {
            if (!history_.processed[i]->empty())
                next[{history_.processed[i]->front().event, i}] = 0;
        }
        while (!next.empty()) {
            auto first = next.extract(next.begin());
            const auto& processed = *history_.processed[first.key().second];
            take(processed[first.mapped()++], first.key().second);
            if (first.mapped() == processed.size()) continue;
            first.key().first = processed[first.mapped()].event;
            next.insert(std::move(first));
        }
        for (auto& [key, incident] : incidents_) found_.incidents.push_back(incident);
        return std::move(found_);
    }

private:
    void take(const Processing& now, std::size_t read_span) {
        const Stretch* stretch = history_.stretch_with(read_span, now.offset, now.event);
        if (!stretch) return;
        Processed known = found_.offsets.get(now.offset);
        CHECKER_ASSERT(known.last <= now.event,
                       "records are taken in the order of their processing");
        // After a log truncation, the offset can hold a different record. Such a record is new, so
        // it does not count as a repetition.
        if (known.times == 0 || known.send != now.send) {
            known = {.send = now.send, .times = 0};
            found_.records += 1;
        } else {
            add(known, now, *stretch);
        }
        known.times += 1;
        known.last = now.event;
        known.stretch = stretch;
        found_.offsets.set(now.offset, known);
    }

    void add(const Processed& known, const Processing& now, const Stretch& stretch) {
        Incident found = explain(known, now, stretch);
        const auto number = [&](const Stretch& each) { return &each - history_.stretches.data(); };
        const Key key{number(*known.stretch), number(stretch), static_cast<int>(found.kind)};
        Incident& incident = incidents_.try_emplace(key, found).first->second;
        incident.first = std::min(incident.first, now.offset);
        incident.last = std::max(incident.last, now.offset);
        if (known.times > 1) return;
        incident.records += 1;
        found_.repeated += 1;
    }

    Incident explain(const Processed& known, const Processing& now, const Stretch& stretch) {
        const Stretch& former = *known.stretch;
        Incident found{.anomaly = GroupAnomaly::kRepeated,
                       .kind = CauseKind::kReadAgain,
                       .group = history_.group,
                       .partition = history_.partition,
                       .first = now.offset,
                       .last = now.offset,
                       .send = now.send,
                       .one = former.read_span,
                       .other = stretch.read_span,
                       .processed = known.last,
                       .again = now.event,
                       .began = stretch.began,
                       .began_at = stretch.begin,
                       .position_by = stretch.set_by()};
        if (&former == &stretch) return found;
        const bool overlaps =
            former.began < stretch.began ? known.last > stretch.began : now.event > former.began;
        if (overlaps && former.read_span != stretch.read_span) {
            found.kind = CauseKind::kZombie;
            const Stretch& next = former.began > stretch.began ? former : stretch;
            if (&next == &former) std::swap(found.one, found.other);
            found.began = next.began;
            found.written = history_.commits->in_force_at(next.decided());
            return found;
        }
        Incident by_commit = found;
        blame_commit(by_commit, former, stretch);
        // A commit can lower the committed offset so far that the offset is out of range. The
        // consumer then resets its position. In that case, we blame the commit and not the reset.
        const bool went_back = by_commit.kind == CauseKind::kOffsetWentBack &&
                               stretch.set_by() == PositionReason::kReset && stretch.replaces_turn;
        if (went_back || !was_moved(stretch)) return by_commit;
        found.kind = CauseKind::kPositionSetBack;
        return found;
    }

    static bool was_moved(const Stretch& stretch) {
        return stretch.set_by() == PositionReason::kSeek ||
               stretch.set_by() == PositionReason::kTruncation || stretch.follows_out_of_range();
    }

    void blame_commit(Incident& found, const Stretch& former, const Stretch& later) {
        const std::int64_t offset = found.first;
        const auto passes = [&](const CommitRequest* request) {
            return request && request->offset > offset;
        };
        const CommitsBetween commits = commits_between_cached(former, later);
        found.written = commits.written;
        const bool was_removed = commits.written && commits.written->removed != kNoEvent &&
                                 commits.written->removed < later.began;
        if (passes(commits.highest) && was_removed) {
            found.request = commits.highest;
            const bool expired = commits.written->removal == model::OffsetRemoval::kExpired;
            found.kind = expired ? CauseKind::kOffsetExpired : CauseKind::kOffsetDeleted;
        } else if (passes(commits.highest)) {
            const bool is_lower =
                !passes(commits.in_force) || (commits.written && commits.written->offset <= offset);
            found.request = commits.highest;
            found.kind = is_lower ? CauseKind::kOffsetWentBack : CauseKind::kOffsetLost;
        } else if (passes(commits.rejected)) {
            found.request = commits.rejected;
            found.kind = CauseKind::kCommitRefused;
        } else if (passes(commits.unanswered)) {
            found.request = commits.unanswered;
            found.kind = CauseKind::kCommitUnanswered;
        } else {
            const ReadSpanEnd end = former.read_span->end;
            const bool died = end == ReadSpanEnd::kDied || end == ReadSpanEnd::kStopped;
            found.kind = died ? CauseKind::kCrashBeforeCommit : CauseKind::kMovedBeforeCommit;
        }
    }

    CommitsBetween commits_between_cached(const Stretch& former, const Stretch& later) {
        if (former_ != &former || later_ != &later) {
            former_ = &former;
            later_ = &later;
            between_ = commits_between(history_, former, later);
        }
        return between_;
    }

    using Key = std::tuple<std::ptrdiff_t, std::ptrdiff_t, int>;

    const GroupPartition& history_;
    Repeats found_;
    /// The repetitions found so far. The key consists of the two periods of reading (indexes into
    /// GroupPartition::stretches) and the kind of cause.
    std::map<Key, Incident> incidents_;
    /// A cache: `between_` holds the commits between the periods of reading `former_` and `later_`.
    const Stretch* former_ = nullptr;
    const Stretch* later_ = nullptr;
    CommitsBetween between_;
};

}  // namespace

Repeats find_repeats(const GroupPartition& history) {
    return RepeatSearch(history).search();
}

}  // namespace assize::checkers
