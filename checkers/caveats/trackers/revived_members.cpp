#include "checkers/caveats/trackers/revived_members.h"

#include <algorithm>
#include <utility>

namespace assize::checkers {

void RevivedMembers::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* loaded = event.as<model::CoordinatorLoaded>()) {
        on_load(std::string(loaded->partition), event);
    } else if (const auto* added = event.as<model::GroupMemberAdded>()) {
        Revival* revival = open_revival(added->group, added->member);
        if (!revival) return forget_removal(added->group, added->member);  // It has joined again.
        revival->is_confirmed = true;
    } else if (const auto* removed = event.as<model::GroupMemberRemoved>()) {
        if (Revival* revival = open_revival(removed->group, removed->member))
            revival->until = event.id;
        forget_removal(removed->group, removed->member);
        Log& log = logs_[run_.offsets_partition_of(removed->group)];
        log.removals.emplace(
            log.ends[event.emitter->process] - 1,
            Removal{std::string(removed->group), std::string(removed->member), event.at});
    } else if (const auto* changed = event.as<model::GroupStateChanged>()) {
        std::erase_if(all_, [&](const Revival& each) {
            return !each.is_confirmed && each.group == changed->group;
        });
    } else {
        on_log(event);
    }
}

void RevivedMembers::on_log(const Events& event) {
    const auto name = partition_of(event);
    if (!name) return;
    const std::string_view partition = run_.trace().name(*name);
    if (!partition.starts_with("__consumer_offsets-")) return;
    Log& log = logs_[std::string(partition)];
    const auto for_each_removal = [&](std::int64_t begin, std::int64_t end, auto visit) {
        for (auto at = log.removals.lower_bound(begin); at != log.removals.end() && at->first < end;
             ++at)
            visit(at->second);
    };
    if (const auto* cleaned = event.as<model::LogCleaned>()) {
        return for_each_removal(cleaned->base, cleaned->end, [&](Removal& each) {
            each.is_compacted |= event.at - each.at >= run_.delete_retention(partition);
        });
    }
    const auto& batch = *event.as<model::BatchAppended>();
    const std::int64_t old_end = std::exchange(log.ends[event.emitter->process], batch.end);
    if (batch.origin != model::AppendedBy::kReplication) return;
    for_each_removal(std::min(old_end, batch.base), batch.end, [&](Removal& each) {
        if (each.is_compacted) each.missed_by.insert(event.emitter->process);
    });
}

void RevivedMembers::on_load(const std::string& partition, const sim::Event& event) {
    for (Revival& each : all_) {
        if (!each.until && run_.offsets_partition_of(each.group) == partition)
            each.until = event.id;
    }
    for (const auto& [offset, each] : logs_[partition].removals) {
        if (each.missed_by.contains(event.emitter->process))
            all_.push_back({each.group, each.member, event.emitter->process, event.id});
    }
}

RevivedMembers::Revival* RevivedMembers::open_revival(std::string_view group,
                                                      std::string_view member) {
    return sim::find_where(all_, [&](const Revival& each) {
        return !each.until && each.group == group && each.member == member;
    });
}

void RevivedMembers::forget_removal(std::string_view group, std::string_view member) {
    std::erase_if(logs_[run_.offsets_partition_of(group)].removals, [&](const auto& each) {
        return each.second.group == group && each.second.member == member;
    });
}

}  // namespace assize::checkers
