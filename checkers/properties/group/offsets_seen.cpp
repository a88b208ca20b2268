#include "checkers/properties/group/offsets_seen.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/properties/group/commit_monotonic.h"

namespace assize::checkers {

namespace {

using model::PositionReason;
using state::CommitRequest;
using state::ReadSpan;

/// The commits of one group for one partition, as the members of the group observed them.
class SeenCommits {
public:
    SeenCommits(Findings& findings, const RunState& run, std::uint32_t group,
                std::uint32_t partition)
        : findings_(findings),
          run_(run),
          group_(group),
          partition_(partition),
          requests_(run.ledger().commits().find(group, partition).requests) {}

    void check() {
        const CommitRequest* last = nullptr;
        for (const CommitRequest& each : requests_) {
            if (!each.ok()) continue;
            findings_.was_tested = true;
            const bool is_lower = last && last->ended < each.began && each.offset < last->offset;
            if (is_lower && !was_set_back(run_.ledger(), last, each, partition_)) {
                check_decrease(*last, each, each.ended);
            }
            last = &each;
        }
        for (const ReadSpan& each : run_.ledger().read_spans().all()) {
            const bool is_own = each.group == group_ && each.partition == partition_;
            if (!is_own || each.turns.empty()) continue;
            const ReadSpan::Turn& turn = each.turns.front();
            if (turn.reason == PositionReason::kReset) {
                check_response({each.assigned, std::nullopt, turn.event, turn.at});
            } else if (turn.reason == PositionReason::kCommitted) {
                check_response({each.assigned, turn.position, turn.event, turn.at});
            }
        }
    }

    void check_response(const OffsetsOfOperator::Response& response) {
        const CommitRequest* acknowledged = nullptr;
        for (const CommitRequest& each : requests_) {
            if (is_due_in(response, each)) acknowledged = &each;
        }
        if (!acknowledged) return;
        if (!response.offset) {
            if (may_have_expired(*acknowledged, response.at)) return;
            return add(Property::kOffsetsSurvive, *acknowledged, std::nullopt, response.event);
        }
        for (const auto& [event, reset] : run_.obstacles().resets) {
            if (acknowledged->began < event && event < response.event &&
                reset.to == response.offset && reset.group == run_.ledger().group_name(group_) &&
                reset.partition == run_.ledger().partition_name(partition_))
                return;
        }
        const CommitRequest* source = nullptr;
        for (const CommitRequest& each : requests_) {
            if (each.began < response.event && each.offset == response.offset && !each.rejected())
                source = &each;
        }
        if (source && source->began >= acknowledged->began) return;
        // If the commit of the fetched offset (`source`) had not succeeded when the `acknowledged`
        // commit began, it may have taken effect later. The response is then not stale, so we check
        // only whether the committed offset decreased.
        if (source && !(source->ok() && source->ended < acknowledged->began)) {
            return check_decrease(*acknowledged, *source, response.event);
        }
        add(Property::kOffsetsSurvive, *acknowledged, response.offset, response.event);
    }

private:
    bool is_due_in(const OffsetsOfOperator::Response& response, const CommitRequest& commit) const {
        if (!commit.ok()) return false;
        if (commit.transaction == state::kNoNumber) return commit.ended < response.asked;
        // The producer is told about its commit before the offsets take effect, and only a request
        // for stable offsets waits for that.
        const state::Transaction& sent_in = run_.ledger().transactions().all()[commit.transaction];
        return response.is_stable && sent_in.is_reported(state::Transaction::End::kCommit) &&
               sent_in.ended < response.asked;
    }

    /// An old offset expires only while no member of the group has a partition of its topic. In a
    /// classic group, that must have lasted for offsets.retention.minutes. A member that has lost
    /// its partition may have been removed long before it noticed, so it does not count.
    bool may_have_expired(const CommitRequest& commit, sim::Instant until) const {
        // One wrong clock can stamp the commit, and another one can measure its age.
        const std::int64_t error_ms = run_.white_box().retention().largest_clock_error_ms();
        const sim::Duration retention =
            run_.setup().cluster.offsets_retention - sim::Duration::milliseconds(2 * error_ms);
        if (until - commit.began_at < retention) return false;
        const state::ReadSpans& spans = run_.ledger().read_spans();
        const std::string_view topic = topic_of(run_.ledger().partition_name(partition_));
        bool is_classic = false;
        const auto expires_in = [&](sim::Instant from, sim::Instant to) {
            return to > from && to - (is_classic ? from : commit.began_at) >= retention;
        };
        sim::Instant owned_until = commit.began_at;
        for (const ReadSpan& each : spans.all()) {
            if (each.group != group_ ||
                topic_of(run_.ledger().partition_name(each.partition)) != topic ||
                each.turns.empty() || each.turns.front().at >= until ||
                each.over_at < commit.began_at)
                continue;
            const ConsumerSetup* member = run_.setup().consumer(spans.reader_name(each.reader));
            if (!member || !member->membership) return true;
            is_classic = member->membership->is_classic;
            if (expires_in(owned_until, each.turns.front().at)) return true;
            if (each.end != state::ReadSpanEnd::kLost)
                owned_until = std::max(owned_until, std::min(each.over_at, until));
        }
        return expires_in(owned_until, until);
    }

    void check_decrease(const CommitRequest& before, const CommitRequest& after, sim::EventId at) {
        if (after.offset >= before.offset) return;
        add(Property::kCommitMonotonic, before, after.offset, at);
    }

    void add(Property property, const CommitRequest& before, std::optional<std::int64_t> after,
             sim::EventId at) {
        if (property != findings_.property) return;
        const Scope scope{.partition = run_.ledger().partition_name(partition_),
                          .offsets = Range::of(before.offset - 1),
                          .group = run_.ledger().group_name(group_)};
        auto describe = [scope, &before, after, at](PropertyVerdict& verdict) {
            verdict.summary =
                describe_moved_offset(scope.group, scope.partition, before.offset, after);
            verdict.expected = fmt::format("offset {}, which was acknowledged", before.offset);
            verdict.observed = after ? std::to_string(*after) : "none";
            verdict.witness = {{before.ended, fmt::format("{} is committed", before.offset)},
                               {at, "violated here"}};
            keep_few(verdict.witness);
        };
        findings_.violations.push_back({.anomaly = property == Property::kOffsetsSurvive
                                                       ? Anomaly::kStaleOffsetFetch
                                                       : Anomaly::kCommitRegression,
                                        .scope = scope,
                                        .at = at,
                                        .describe = std::move(describe)});
    }

    Findings& findings_;
    const RunState& run_;
    const std::uint32_t group_;
    const std::uint32_t partition_;
    const std::vector<CommitRequest>& requests_;
};

}  // namespace

void add_offsets_seen_by_members(Findings& findings, const RunState& run) {
    run.ledger().commits().for_each([&](std::uint32_t group, std::uint32_t partition, const auto&) {
        SeenCommits(findings, run, group, partition).check();
    });
}

void OffsetsOfOperator::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->api != "OffsetFetch" || sent->side != model::MessageSide::kRequest) return;
        // Concurrent readers can use the same correlation id, so a response can match two requests.
        // We keep the earlier request, because that choice cannot cause a false violation.
        callers_[event.emitter->process].open.try_emplace({sent->peer, sent->correlation_id},
                                                          event.id);
    } else if (const auto* got = event.as<model::MessageReceived>()) {
        if (got->api != "OffsetFetch" || got->side != model::MessageSide::kResponse) return;
        Caller& caller = callers_[event.emitter->process];
        const auto request = caller.open.extract({got->peer, got->correlation_id});
        caller.responded = request ? request.mapped() : sim::EventId(0);
    } else if (const auto* fetched = event.as<model::CommittedOffsetFetched>()) {
        auto& responses =
            responses_[{std::string(fetched->group), std::string(fetched->partition)}];
        if (!responses.empty() && responses.back().offset == fetched->offset) responses.pop_back();
        responses.push_back({callers_[event.emitter->process].responded, fetched->offset, event.id,
                             event.at, fetched->require_stable});
    }
}

void OffsetsOfOperator::add_stale(Findings& findings, const RunState& run) const {
    for (const auto& [names, responses] : responses_) {
        const std::uint32_t group = run.ledger().find_group(names.first);
        const std::uint32_t partition = run.ledger().find_partition(names.second);
        if (group == state::kNoNumber || partition == state::kNoNumber) continue;
        SeenCommits commits(findings, run, group, partition);
        for (const Response& each : responses) commits.check_response(each);
    }
}

}  // namespace assize::checkers
