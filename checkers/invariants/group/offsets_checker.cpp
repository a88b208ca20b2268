#include "checkers/invariants/group/offsets_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "checkers/invariants/invariant_table.h"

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
        follow_epoch(decided->group, decided->coordinator_epoch);
        decide(*decided);
    } else if (const auto* fetched = event.as<model::CommittedOffsetFetched>()) {
        follow_epoch(fetched->group, fetched->coordinator_epoch);
        check(*fetched);
    } else if (const auto* loaded = event.as<model::CoordinatorLoaded>()) {
        check(*loaded);
    } else if (const auto* cleaned = event.as<model::LogCleaned>()) {
        if (const auto* partition = shadows_.find(event, cleaned->topic_id))
            compact(*cleaned, *partition);
    } else {
        topic_.on_event(event);
    }
}

OffsetsChecker::Log& OffsetsChecker::log_of(std::string_view group) {
    const auto [partition, is_new] = partition_of_.try_emplace(std::string(group));
    if (is_new) partition->second = topic_.partition_of(group);
    return logs_[partition->second];
}

/// Updates a group's pending offsets if its coordinator has a new epoch but has not reloaded its
/// log. For example, broker 1 leads in epoch 1. Broker 2 then leads in epoch 2, but broker 1 does
/// not notice. If broker 1 is elected in epoch 3, it does not reload its log, which is missing the
/// records of epoch 2.
void OffsetsChecker::follow_epoch(std::string_view group, std::int32_t epoch) {
    const auto pending = pending_.find(group);
    if (pending == pending_.end() || epoch <= log_of(group).coordinator_epoch) return;
    const EpochRuns& log =
        shadows_.log_of_leader(topic_.partition_of(group), model::LeaderEpoch(epoch));
    if (!log.empty()) reload_pending(pending->first, log, log.end());
}

void OffsetsChecker::reload_pending(const std::string& group, const EpochRuns& log,
                                    std::int64_t end) {
    CoordinatorRecords<Pending>& pending = pending_[group];
    CoordinatorRecords<Decided>& decided = decided_[group];
    decided.on_loaded(log, end);
    std::set<sim::EventId> seen;
    for (const Decided& each : decided.present) seen.insert(each.offset.event);
    const auto is_seen = [&](const Pending& each) { return !seen.insert(each.event).second; };
    std::erase_if(pending.present, is_seen);
    std::erase_if(pending.absent, is_seen);
    for (const Decided& each : decided.absent) {
        if (!is_seen(each.offset)) pending.absent.push_back(each.offset);
    }
    pending.on_loaded(log, end);
}

void OffsetsChecker::add(const model::OffsetPending& event) {
    const bool is_replaced = event.coordinator_epoch < log_of(event.group).coordinator_epoch;
    pending_[std::string(event.group)].add({.partition = std::string(event.partition),
                                            .producer_id = event.producer_id,
                                            .written_at = event.written_at,
                                            .coordinator_epoch = event.coordinator_epoch,
                                            .event = violations_.event()},
                                           is_replaced);
}

void OffsetsChecker::remove_pending(const model::CommittedOffsetRemoved& event) {
    const auto found = pending_.find(event.group);
    if (found == pending_.end()) return;
    std::erase_if(found->second.present,
                  [&](const Pending& each) { return each.partition == event.partition; });
}

void OffsetsChecker::decide(const model::PendingOffsetsDecided& event) {
    const auto found = pending_.find(event.group);
    if (found == pending_.end()) return;
    if (event.coordinator_epoch < log_of(event.group).coordinator_epoch)
        return decide_in_old_log(event);
    const auto is_decided = [&](const Pending& each) {
        return each.producer_id == event.producer_id && each.written_at < event.written_at;
    };
    // Look up the marker's epoch in the log, because that epoch may be earlier than the epoch of
    // the coordinator that reports the marker.
    const EpochRuns& log = shadows_.log_of_leader(topic_.partition_of(event.group),
                                                  model::LeaderEpoch(event.coordinator_epoch));
    const std::int32_t epoch = log.epoch_at(event.written_at).value_or(event.coordinator_epoch);
    for (const Pending& each : found->second.present) {
        if (is_decided(each)) add_decision(each, event, epoch);
    }
    std::erase_if(found->second.present, is_decided);
}

/// Remembers a transaction marker from a coordinator that has already been replaced. The marker
/// takes effect only if that coordinator's broker becomes the leader again.
void OffsetsChecker::decide_in_old_log(const model::PendingOffsetsDecided& event) {
    const std::string group(event.group);
    std::vector<Pending> open = pending_[group].present;
    open.insert(open.end(), pending_[group].absent.begin(), pending_[group].absent.end());
    for (const Decided& each : decided_[group].present) {
        if (each.coordinator_epoch > event.coordinator_epoch) open.push_back(each.offset);
    }
    for (const Pending& each : open) {
        const bool is_before =
            each.coordinator_epoch <= event.coordinator_epoch && each.written_at < event.written_at;
        if (each.producer_id == event.producer_id && is_before) {
            add_decision(each, event, event.coordinator_epoch);
        }
    }
}

void OffsetsChecker::add_decision(const Pending& offset, const model::PendingOffsetsDecided& event,
                                  std::int32_t marker_epoch) {
    const std::string group(event.group);
    Log& log = log_of(group);
    const bool is_replaced = event.coordinator_epoch < log.coordinator_epoch;
    decided_[group].add({offset, event.written_at, marker_epoch}, is_replaced);
    if (!event.commit) return;
    log.records[{group, offset.partition}].add({.written_at = event.written_at,
                                                .stored_at = offset.written_at,
                                                .event = violations_.event(),
                                                .coordinator_epoch = marker_epoch,
                                                .is_tombstone = false},
                                               is_replaced);
}

/// Marks the records in the cleaned range that a later record in the replica's log has replaced.
/// The later record must be below the high watermark, but it can be in another segment.
void OffsetsChecker::compact(const model::LogCleaned& event, const PartitionShadow& partition) {
    const auto log = logs_.find(partition.label);
    const ReplicaShadow* replica = partition.find(model::BrokerId(event.broker));
    if (log == logs_.end() || !replica) return;
    const std::int64_t committed = std::max(replica->high_watermark, replica->lowered_from).value();
    for (auto& [key, all] : log->second.records) {
        std::vector<Record*> own;
        std::int64_t latest = -1;
        for (std::vector<Record>* records : {&all.present, &all.absent}) {
            for (Record& each : *records) {
                if (replica->runs.epoch_at(each.written_at) != each.coordinator_epoch) continue;
                own.push_back(&each);
                if (each.stored_at < committed) latest = std::max(latest, each.stored_at);
            }
        }
        for (Record* each : own)
            each->is_compacted |= each->stored_at < std::min(latest, event.end);
    }
}

void OffsetsChecker::check(const model::CommittedOffsetFetched& event) {
    const auto found = pending_.find(event.group);
    if (!event.require_stable || found == pending_.end()) return;
    // Skip a response from a replaced coordinator, because the checker tracks the pending offsets
    // only for the log of the latest coordinator.
    if (event.coordinator_epoch < log_of(event.group).coordinator_epoch) return;
    for (const Pending& each : found->second.present) {
        const bool is_known = event.coordinator_epoch >= each.coordinator_epoch;
        if (each.partition != event.partition || !is_known) continue;
        violations_.add(Invariant::kStableOffsetFetchWaits,
                        {.text = fmt::format("group {}", event.group),
                         .partition = topic_.partition_of(event.group)},
                        fmt::format("no offset of {} before the transaction of producer "
                                    "id {} has ended",
                                    event.partition, each.producer_id),
                        event.offset ? fmt::format("offset {}", *event.offset)
                                     : std::string("the answer that it has none"),
                        {each.event});
        return;
    }
}

template <class F>
void OffsetsChecker::add(const F& event, bool is_tombstone) {
    Log& log = log_of(event.group);
    const bool is_replaced = event.coordinator_epoch < log.coordinator_epoch;
    auto& records = log.records[{std::string(event.group), std::string(event.partition)}];
    records.add({.written_at = event.written_at,
                 .stored_at = event.written_at,
                 .event = violations_.event(),
                 .coordinator_epoch = event.coordinator_epoch,
                 .is_tombstone = is_tombstone},
                is_replaced);
}

void OffsetsChecker::check(const model::CoordinatorLoaded& event) {
    Log& log = logs_[std::string(event.partition)];
    log.coordinator_epoch = event.coordinator_epoch;
    const EpochRuns& loaded =
        shadows_.log_of_leader(event.partition, model::LeaderEpoch(event.coordinator_epoch));
    for (const auto& [group, pending] : pending_) {
        if (topic_.partition_of(group) == event.partition) reload_pending(group, loaded, event.end);
    }
    std::int64_t offsets = 0, compacted = 0;
    sim::EventId last{0};
    for (auto& [key, all] : log.records) {
        all.on_loaded(loaded, event.end);
        all.forget_absent_of(event.coordinator_epoch);
        const std::vector<Record>& records = all.present;
        if (records.empty() || records.back().is_tombstone) continue;
        offsets += 1;
        compacted += std::ranges::all_of(records, &Record::is_compacted) ? 1 : 0;
        last = std::max(last, records.back().event);
    }
    if (offsets - compacted <= event.offsets && event.offsets <= offsets) return;
    violations_.add(Invariant::kLoadedOffsetsMatchLog, about_partition(event.partition),
                    fmt::format("{} committed offsets", offsets), fmt::format("{}", event.offsets),
                    {last});
}

}  // namespace assize::checkers
