#include "checkers/app/protocol_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <type_traits>

#include "checkers/caveats/matching/producer_state.h"
#include "checkers/core/field.h"

namespace assize::checkers::app {

Responsibility Breach::as_cause() const {
    return {responsible.party, summary + ", and " + responsible.evidence, responsible.client};
}

void ProtocolHistory::on_reported(Reported kind, std::string_view client, std::string partition,
                                  Value value) {
    auto& all = reported_[{kind, std::string(client.substr(0, client.find('.'))), partition}];
    if (kind != Reported::kLeader || all.empty() || all.back().value != value.value)
        all.push_back(value);
}

std::vector<ProtocolHistory::Value> ProtocolHistory::reported(Reported kind,
                                                              std::string_view client,
                                                              std::string partition) const {
    const auto found =
        reported_.find({kind, std::string(client.substr(0, client.find('.'))), partition});
    return found == reported_.end() ? std::vector<Value>() : found->second;
}

bool ProtocolHistory::has_denied_write(const std::string& partition, sim::EventId after,
                                       sim::EventId before) const {
    return std::ranges::any_of(denied_writes_, [&](const auto& each) {
        return each.first == partition && each.second > after && each.second < before;
    });
}

void ProtocolHistory::on_event(const Events& event) {
    if (const auto* assigned = event.as<model::MemberAssigned>()) {
        assign(assigned->group, assigned->member, assigned->partitions, event.id);
    } else if (const auto* removed = event.as<model::GroupMemberRemoved>()) {
        assign(removed->group, removed->member, "", event.id);
    } else if (const auto* committed = event.as<model::OffsetCommitted>()) {
        on_commit(*committed, event.id);
    } else if (const auto* pending = event.as<model::OffsetPending>()) {
        transactional_groups_.emplace(pending->group);
        on_commit(*pending, event.id);
    } else if (const auto* response = event.as<model::ResponseInvented>()) {
        if (response->api == "Produce" && response->replaced && response->partition &&
            !names_in(kErrorsAfterAppend).contains(response->error))
            denied_writes_.emplace_back(*response->partition, event.id);
    }
}

void ProtocolHistory::assign(std::string_view group, std::string_view member,
                             std::string_view partitions, sim::EventId event) {
    const auto owned = names_in(partitions);
    std::erase_if(owners_, [&](const auto& each) {
        return each.first.first == group && each.second.member == member &&
               !owned.contains(each.first.second);
    });
    for (const std::string& partition : owned) {
        Owner& owner = owners_[{std::string(group), partition}];
        if (owner.member != member) owner = {std::string(member), event};
    }
}

/// A coordinator accepts a member's commit for any partition. Correct clients rely on this, because
/// they commit a revoked partition after they have received the new assignment. We therefore object
/// only after the new owner has committed, and only to a commit that makes the group repeat work.
/// Commits under different coordinators are not compared, because the owner may have been lost.
template <class Commit>
void ProtocolHistory::on_commit(const Commit& commit, sim::EventId event) {
    const auto found = owners_.find({std::string(commit.group), std::string(commit.partition)});
    if (found == owners_.end() || commit.member.empty()) return;
    Owner& owner = found->second;
    if (owner.member == commit.member) {
        owner = {owner.member, owner.assigned, event, commit.offset, commit.coordinator_epoch};
        return;
    }
    const bool repeats_work = std::is_same_v<Commit, model::OffsetPending>
                                  ? commit.offset != owner.offset
                                  : commit.offset < owner.offset;
    if (owner.coordinator_epoch != commit.coordinator_epoch || !repeats_work) return;
    foreign_.emplace_back(
        commit.group,
        Breach{fmt::format("a member of group {} committed offset {} of {} although another member "
                           "owned the partition and had committed offset {}",
                           commit.group, commit.offset, commit.partition, owner.offset),
               "commits only for the partitions that the member owns",
               {Party::kUnknown, "both the application and its library can choose what to commit"},
               {{owner.assigned, "the owner"},
                {owner.committed, "the commit of the owner"},
                {event, "the commit of another member"}}});
}

}  // namespace assize::checkers::app
