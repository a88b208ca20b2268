#include "checkers/white_box/offsets_checker.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::checkers {

void OffsetsChecker::on_event(const Events& event) {
    if (const auto* committed = event.as<model::OffsetCommitted>()) {
        add(*committed, false);
    } else if (const auto* removed = event.as<model::CommittedOffsetRemoved>()) {
        remove_pending(*removed);
        add(*removed, true);
    } else if (const auto* pending = event.as<model::OffsetPending>()) {
        add(*pending);
    } else if (const auto* decided = event.as<model::PendingOffsetsDecided>()) {
        decide(*decided);
    } else if (const auto* fetched = event.as<model::CommittedOffsetFetched>()) {
        check(*fetched);
    } else if (const auto* loaded = event.as<model::CoordinatorLoaded>()) {
        check(*loaded);
    } else {
        topic_.on_event(event);
    }
}

OffsetsChecker::Log& OffsetsChecker::log_of(std::string_view group) {
    const auto [partition, is_new] = partition_of_.try_emplace(std::string(group));
    if (is_new) partition->second = topic_.partition_of(group);
    return logs_[partition->second];
}

void OffsetsChecker::add(const model::OffsetPending& fact) {
    // The records of a coordinator that was replaced are never committed.
    if (fact.coordinator_epoch < log_of(fact.group).coordinator_epoch) return;
    pending_[std::string(fact.group)].push_back({.partition = std::string(fact.partition),
                                                 .producer_id = fact.producer_id,
                                                 .at = fact.written_at,
                                                 .coordinator_epoch = fact.coordinator_epoch,
                                                 .event = violations_.event()});
}

void OffsetsChecker::remove_pending(const model::CommittedOffsetRemoved& fact) {
    const auto found = pending_.find(fact.group);
    if (found == pending_.end()) return;
    std::erase_if(found->second,
                  [&](const Pending& each) { return each.partition == fact.partition; });
}

/// Also called for old decisions: a coordinator reports them again when it loads its log.
void OffsetsChecker::decide(const model::PendingOffsetsDecided& fact) {
    const auto found = pending_.find(fact.group);
    if (found == pending_.end()) return;
    if (fact.coordinator_epoch < log_of(fact.group).coordinator_epoch) return;
    const auto is_decided = [&](const Pending& each) {
        return each.producer_id == fact.producer_id && each.at < fact.written_at;
    };
    for (const Pending& each : found->second) {
        if (!fact.commit || !is_decided(each)) continue;
        add(model::OffsetCommitted{.group = fact.group,
                                   .partition = each.partition,
                                   .offset = 0,
                                   .member = "",
                                   .generation = -1,
                                   .coordinator_epoch = fact.coordinator_epoch,
                                   .written_at = fact.written_at},
            false);
    }
    std::erase_if(found->second, is_decided);
}

void OffsetsChecker::check(const model::CommittedOffsetFetched& fact) {
    const auto found = pending_.find(fact.group);
    if (!fact.require_stable || found == pending_.end()) return;
    for (const Pending& each : found->second) {
        const bool is_known = fact.coordinator_epoch >= each.coordinator_epoch;
        if (each.partition != fact.partition || !is_known) continue;
        violations_.add(
            "G8", {.about = fmt::format("group {}", fact.group),
                   .expected = fmt::format("no offset of {} before the transaction of producer "
                                           "id {} has ended",
                                           fact.partition, each.producer_id),
                   .observed = fact.offset ? fmt::format("offset {}", *fact.offset)
                                           : std::string("the answer that it has none"),
                   .witnesses = {each.event}});
        return;
    }
}

template <class F>
void OffsetsChecker::add(const F& fact, bool is_tombstone) {
    Log& log = log_of(fact.group);
    if (fact.coordinator_epoch < log.coordinator_epoch) return;  // An old coordinator.
    log.records[{std::string(fact.group), std::string(fact.partition)}].push_back(
        {.at = fact.written_at, .event = violations_.event(), .is_tombstone = is_tombstone});
}

void OffsetsChecker::check(const model::CoordinatorLoaded& fact) {
    Log& log = logs_[std::string(fact.partition)];
    log.coordinator_epoch = fact.coordinator_epoch;
    for (auto& [group, pending] : pending_) {
        if (topic_.partition_of(group) != fact.partition) continue;
        std::erase_if(pending, [&](const Pending& each) { return each.at >= fact.end; });
    }
    std::int64_t offsets = 0;
    sim::EventId last{0};
    for (auto& [key, records] : log.records) {
        while (!records.empty() && records.back().at >= fact.end) records.pop_back();
        if (records.empty() || records.back().is_tombstone) continue;
        offsets += 1;
        last = std::max(last, records.back().event);
    }
    if (offsets == fact.offsets) return;
    violations_.add("G10", {.about = std::string(fact.partition),
                            .expected = fmt::format("{} committed offsets", offsets),
                            .observed = fmt::format("{}", fact.offsets),
                            .witnesses = {last}});
}

}  // namespace assize::checkers
