#include "checkers/properties/group/offsets_seen.h"

#include <fmt/format.h>

#include <string>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/properties/group/commit_monotonic.h"

namespace assize::checkers {

namespace {

using ledger::CommitRequest;
using ledger::ReadSpan;
using model::PositionReason;

/// The commits of one group in one partition, as its members saw them.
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
            if (is_own && !each.turns.empty()) check_begin(each.assigned, each.turns.front());
        }
    }

private:
    void check_decrease(const CommitRequest& before, const CommitRequest& after, sim::EventId at) {
        if (after.offset >= before.offset) return;
        add(Property::kCommitMonotonic, before, std::to_string(after.offset), at);
    }

    void check_begin(sim::EventId assigned, const ReadSpan::Turn& turn) {
        const CommitRequest* acknowledged = nullptr;
        for (const CommitRequest& each : requests_) {
            // A transaction is reported as committed before its offsets take effect.
            if (each.ok() && each.ended < assigned && each.transaction == ledger::kNoNumber)
                acknowledged = &each;
        }
        if (!acknowledged) return;
        if (turn.reason == PositionReason::kReset) {
            if (turn.at - acknowledged->began_at >= run_.setup().cluster.offsets_retention) return;
            return add(Property::kOffsetsSurvive, *acknowledged, "none", turn.event);
        }
        if (turn.reason != PositionReason::kCommitted) return;
        const CommitRequest* source = nullptr;
        for (const CommitRequest& each : requests_) {
            if (each.began < turn.event && each.offset == turn.position && !each.refused())
                source = &each;
        }
        if (source && source->began >= acknowledged->began) return;
        // A commit without an answer may take effect at any later time.
        if (source && !(source->ok() && source->ended < acknowledged->began)) {
            return check_decrease(*acknowledged, *source, turn.event);
        }
        add(Property::kOffsetsSurvive, *acknowledged, std::to_string(turn.position), turn.event);
    }

    void add(Property property, const CommitRequest& before, const std::string& after,
             sim::EventId at) {
        if (property != findings_.property) return;
        const Scope scope{.partition = run_.ledger().partition_name(partition_),
                          .offsets = Range::of(before.offset - 1),
                          .group = run_.ledger().group_name(group_)};
        auto describe = [scope, &before, after, at](PropertyVerdict& verdict) {
            verdict.summary =
                fmt::format("the committed offset of group {} for {} went back from {} to {}",
                            scope.group, scope.partition, before.offset, after);
            verdict.expected = fmt::format("offset {}, which was acknowledged", before.offset);
            verdict.observed = after;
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

}  // namespace assize::checkers
