#include "reports/outline/excerpt.h"

#include <algorithm>
#include <set>
#include <utility>

namespace assize::reports {

namespace {

constexpr std::size_t kFaultsWithNeighbours = 40;
constexpr std::int64_t kMaxRecordsOfSubject = 64;

/// Selects the events of an excerpt, processing one frame of the trace file at a time.
class ExcerptChoice {
public:
    ExcerptChoice(const RunOutline& outline, const checkers::Verdict& verdict,
                  const Interest& interest)
        : outline_(outline), interest_(interest), taken_(outline.key_events) {
        take_around(1, interest.near / 10);
        take_around(outline.events, 0);
        std::size_t faults = 0;
        for (const auto& [id, sends] : outline.sends) {
            if (++faults <= kFaultsWithNeighbours) take_around(id, interest.near / 10);
        }
        take_witnesses(verdict);
        for (const std::uint64_t id : interest.events) take_around(id, interest.near);
    }

    /// Returns true if the frame must be searched, because it may contain wanted events whose ids
    /// are not known in advance.
    bool is_searched(const TraceFrames::Frame& frame, const TraceFrames::Frame* next) const {
        return is_filtered(frame, next) || has_subjects(frame, next);
    }
    bool is_taken(std::uint64_t id) const { return taken_.contains(id); }
    bool takes_from(const TraceFrames::Frame& frame, const TraceFrames::Frame* next) const {
        const auto id = taken_.lower_bound(frame.first_id);
        return id != taken_.end() && (!next || *id < next->first_id);
    }

    /// Adds the selected events of a frame to the excerpt.
    void add(const EventLog& events, const TraceFrames::Frame& frame,
             const TraceFrames::Frame* next, Excerpt& excerpt) {
        std::vector<std::size_t> filtered;
        if (is_filtered(frame, next)) {
            filtered = matching(events, *interest_.filter);
            filtered_ += filtered.size();
            if (next && filtered_ >= interest_.max_found) {
                excerpt.filtered_until = next->first_id - 1;
            }
        }
        const bool is_near_subjects = has_subjects(frame, next);
        for (std::size_t i = 0; i < events.size(); ++i) {
            const bool is_found = is_near_subjects && is_about_subjects(events, i);
            if (is_found) found_ += 1;
            if (is_found || is_taken(events[i].id.value()) ||
                std::ranges::binary_search(filtered, i)) {
                excerpt.log.add_copy(events, i);
            }
        }
    }

private:
    void take_around(std::uint64_t id, std::uint64_t distance) {
        if (id > outline_.events) return;
        for (std::uint64_t each = id - std::min(id, distance); each <= id + distance; ++each) {
            taken_.insert(each);
        }
    }

    void take_witnesses(const checkers::Verdict& verdict) {
        const auto take = [&](const std::vector<checkers::WitnessStep>& witness,
                              std::uint64_t distance) {
            for (const auto& step : witness) take_around(step.event.value(), distance);
        };
        const std::uint64_t beside = interest_.near / 100;
        for (const auto& property : verdict.properties) take(property.witness, beside);
        for (const auto& group : verdict.groups) {
            for (const auto& cause : group.causes) take(cause.witness, beside);
        }
        for (const auto& pipeline : verdict.pipelines) {
            for (const auto& cause : pipeline.causes) take(cause.witness, beside);
        }
        for (const auto& each : verdict.run_impact.rejections) take_around(each.first.value(), 0);
        for (const auto& each : verdict.run_impact.client_errors) {
            take_around(each.first.value(), 0);
        }
        const checkers::PropertyVerdict* shown =
            interest_.property.empty() ? verdict.leading() : verdict.find(interest_.property);
        if (!shown) return;
        take(shown->witness, interest_.near);
        for (const auto& step : shown->witness) steps_.insert(step.event.value());
        for (const checkers::SubjectRange& subject : shown->subjects) search_for(subject);
    }

    void search_for(checkers::SubjectRange subject) {
        const bool concerns_records = subject.kind == "records" || subject.kind == "send";
        if (concerns_records && subject.end - subject.begin > kMaxRecordsOfSubject) {
            subject.end = subject.begin + kMaxRecordsOfSubject;
        }
        // Nearly all events of a partition, group or producer match these three kinds of subjects,
        // so a search would find too many events. We therefore clear the subject's kind. The search
        // then finds only events of the kinds in RunOutline::cut_kinds (see is_about_subjects()).
        if (subject.kind == "leader_epoch" || subject.kind == "group" ||
            subject.kind == "transaction") {
            subject.kind.clear();
        }
        subjects_.push_back(std::move(subject));
    }

    bool is_filtered(const TraceFrames::Frame& frame, const TraceFrames::Frame* next) const {
        const auto& filter = interest_.filter;
        if (!filter || frame.first_id <= interest_.after) return false;
        if (filtered_ >= interest_.max_found) return false;
        if (filter->to && frame.from > *filter->to) return false;
        if (filter->ids) {
            const auto id = std::ranges::lower_bound(*filter->ids, frame.first_id);
            if (id == filter->ids->end() || (next && *id >= next->first_id)) return false;
        }
        return !filter->from || !next || next->from >= *filter->from;
    }

    bool has_subjects(const TraceFrames::Frame& frame, const TraceFrames::Frame* next) const {
        if (found_ >= interest_.max_found) return false;
        const auto step =
            steps_.lower_bound(frame.first_id - std::min(frame.first_id, interest_.far));
        return step != steps_.end() && (!next || *step < next->first_id + interest_.far);
    }

    // Returns true if the event is about one of `subjects_`. Normally the subject's name, kind and
    // range must match. For the event kinds in RunOutline::cut_kinds, only the name must match.
    bool is_about_subjects(const EventLog& events, std::size_t index) const {
        for (const EventLog::Subject& its : events.subjects_of(index)) {
            for (const checkers::SubjectRange& wanted : subjects_) {
                if (events.text(its.name) != wanted.name) continue;
                const bool touches = events.text(its.kind) == wanted.kind &&
                                     its.begin < wanted.end && wanted.begin < its.end;
                if (touches || outline_.cut_kinds.contains(events.kind_of(index))) return true;
            }
        }
        return false;
    }

    const RunOutline& outline_;
    const Interest& interest_;
    std::set<std::uint64_t> taken_;
    std::set<std::uint64_t> steps_;  // The ids of the witness events that the timeline shows.
    std::vector<checkers::SubjectRange> subjects_;
    std::size_t found_ = 0;
    std::size_t filtered_ = 0;
};

}  // namespace

tl::expected<Excerpt, TraceReadError> read_excerpt(const EventLog::Origin& origin,
                                                   const checkers::Verdict& verdict,
                                                   const Interest& interest) {
    Excerpt excerpt;
    if (!origin.outline) {
        auto whole = read_trace(origin.file);
        if (!whole) return tl::unexpected(whole.error());
        excerpt.log = std::move(*whole);
        excerpt.log.set_origin(origin);
        excerpt.log.set_time_zero(verdict.time_zero);
        return excerpt;
    }
    auto file = TraceFrames::open(origin.file);
    if (!file) return tl::unexpected(file.error());
    ExcerptChoice choice(*origin.outline, verdict, interest);
    const std::vector<TraceFrames::Frame>& frames = file->frames();
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const TraceFrames::Frame* next = i + 1 < frames.size() ? &frames[i + 1] : nullptr;
        const bool is_searched = choice.is_searched(frames[i], next);
        if (!is_searched && !choice.takes_from(frames[i], next)) continue;
        const auto events =
            file->read(i, [&](std::uint64_t id) { return is_searched || choice.is_taken(id); });
        if (!events) return tl::unexpected(events.error());
        choice.add(*events, frames[i], next, excerpt);
    }
    if (excerpt.log.empty() ||
        excerpt.log[excerpt.log.size() - 1].id.value() < origin.outline->events) {
        return tl::unexpected(
            TraceReadError{TraceReadError::Cause::kDamaged, 0, "the file is cut off"});
    }
    excerpt.log.set_origin(origin);
    excerpt.log.set_time_zero(verdict.time_zero);
    return excerpt;
}

}  // namespace assize::reports
