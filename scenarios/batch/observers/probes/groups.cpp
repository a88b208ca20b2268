#include <algorithm>
#include <array>

#include "model/facts.h"
#include "scenarios/batch/observers/probes/rule.h"

namespace assize::scenarios::probes {

namespace {

/// Errors for a member that its group has replaced or removed.
constexpr std::array<std::string_view, 5> kFencingErrors{"ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID",
                                                         "FENCED_INSTANCE_ID", "STALE_MEMBER_EPOCH",
                                                         "FENCED_MEMBER_EPOCH"};

bool is_any_group_committing(const sim::Event& event, const ProbeState& probe_state) {
    return std::ranges::any_of(event.about.subjects, [&](const sim::Subject& subject) {
        return subject.kind == "group" && probe_state.is_committing(subject.name);
    });
}

constexpr Rule kGroupRules[]{
    rule<model::OffsetCommitEnded>(
        "groups.commit-fenced",
        "an offset commit failed, because the group had replaced or removed the member",
        [](const auto& fact) {
            return std::ranges::find(kFencingErrors, fact.error) != kFencingErrors.end();
        }),
    rule<model::OffsetCommitEnded>(
        "groups.commit-unknown", "a consumer did not learn whether its offsets were committed",
        [](const auto& fact) { return fact.outcome == model::CommitOutcome::kUnknown; }),
    rule<model::CoordinatorLoaded>(
        "groups.coordinator-moved-during-commit",
        "the coordinator of a group moved during an offset commit",
        [](const auto&, const sim::Event& event, const ProbeState& probe_state) {
            return is_any_group_committing(event, probe_state);
        }),
    rule<model::GroupMemberRemoved>(
        "groups.session-expired", "a coordinator removed a member without heartbeats",
        [](const auto& fact) { return fact.reason == model::MemberRemoval::kSessionExpired; }),
    rule<model::GroupMemberRemoved>(
        "groups.rebalance-timeout",
        "a coordinator removed a member that did not take part in a rebalance in time",
        [](const auto& fact) { return fact.reason == model::MemberRemoval::kRebalanceTimeout; }),
    rule<model::GroupMemberRemoved>(
        "groups.static-member-replaced",
        "a new process replaced a static member of a group (KIP-345)",
        [](const auto& fact) { return fact.reason == model::MemberRemoval::kReplaced; }),
    rule<model::PartitionRevoked>(
        "groups.partition-lost",
        "a consumer lost a partition that its group had already given to another one",
        [](const auto& fact) { return fact.lost; }),
    rule<model::CommittedOffsetRemoved>(
        "groups.offset-expired", "a committed offset expired",
        [](const auto& fact) { return fact.reason == model::OffsetRemoval::kExpired; }),
};

}  // namespace

std::span<const Rule> group_rules() {
    return kGroupRules;
}

}  // namespace assize::scenarios::probes
