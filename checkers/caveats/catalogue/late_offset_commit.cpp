#include <algorithm>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/positions.h"

namespace assize::checkers {

namespace {

/// Returns true if the commit of `newer` overtook the commit of `offset`. A late transactional
/// commit does not count, because this caveat does not cover transactions.
bool is_late(const state::Commits::OfPartition& commits, const state::CommittedOffset& offset,
             const state::CommittedOffset& newer) {
    return commits.is_overtaken(offset, commits.request_of(newer)) &&
           commits.request_of(offset)->transaction == state::kNoNumber;
}

void observe_late_offset_commit(Observation& seen) {
    const std::string text =
        "a coordinator accepts a member's commits in the order in which they arrive, and one "
        "commit was delayed";
    for (const Regress& each : seen.regressions()) {
        const auto& commits = seen.ledger().commits().find(each.group, each.partition);
        if (is_late(commits, *each.after, *each.before))
            seen.add(each, {each.after->written, text});
    }
    for (const Incident* each : seen.incidents()) {
        const state::CommittedOffset* setback = setback_of(*each, seen.ledger());
        const auto& commits = seen.ledger().commits().find(each->group, each->partition);
        const auto was_replaced = [&](const state::CommittedOffset& other) {
            return other.offset > each->last && other.written < setback->written &&
                   is_late(commits, *setback, other);
        };
        if (setback && std::ranges::any_of(commits.written, was_replaced))
            seen.add(*each, {setback->written, text});
    }
}

}  // namespace

const Caveat kLateOffsetCommit{
    .info = {.id = "late-offset-commit",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kSource,
             .summary = "An offset commit times out, and reaches the coordinator after the same "
                        "member's next commit. The committed offset therefore moves back, and the "
                        "partition's next owner processes records again",
             .reference = "OffsetMetadataManager.validateOffsetCommit",
             .versions = "trunk of October 2024",
             .workaround = "no workaround is known",
             .scenario = "late_offset_commit"},
    .explains = {Anomaly::kCommitRegression, Anomaly::kRepeatedProcessing},
    .observe = observe_late_offset_commit};

}  // namespace assize::checkers
