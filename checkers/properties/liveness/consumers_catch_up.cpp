#include "checkers/properties/liveness/consumers_catch_up.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "checkers/caveats/stuck_consumers.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

bool is_reader(std::string_view process) {
    return process.starts_with("reader-");
}

bool is_member(std::string_view consumer, const Contract& contract) {
    const ConsumerSetup* setup = contract.setup().consumer(consumer);
    return setup && setup->membership;
}

/// Returns why a reader may have passed all of [from, end) before an allowed loss, when these
/// offsets had no records for it. `moved`: its last progress, if that is known.
std::optional<std::string> excuse_for_passed_offsets(std::string_view partition, std::int64_t from,
                                                     std::int64_t end, sim::EventId moved,
                                                     const Contract& contract) {
    for (const Loss& loss : contract.losses().losses()) {
        const bool has_all = loss.partition == partition && loss.begin <= from && end <= loss.end;
        if (has_all && loss.is_legal() && moved < loss.elected_at) return loss.excuse_in_words();
    }
    return std::nullopt;
}

std::optional<std::string> excuse_for_group(const GroupDelivery::Part& part,
                                            const Contract& contract) {
    const StuckConsumers& consumers = contract.stuck_consumers();
    if (auto why = consumers.excuse_for_stuck_group(part.group)) return why;
    const std::int64_t from = part.skips.behind_from;
    if (auto why = excuse_for_passed_offsets(part.partition, from, from + part.skips.behind,
                                             ledger::kNoEvent, contract)) {
        return why;
    }
    // The position can be at any record that compaction has removed at the leader.
    const std::int64_t next = contract.may_compact(part.partition) ? 0 : from;
    return consumers.excuse_for_stuck_reader(part.owner, part.partition, next);
}

/// Returns why consumers and groups may be behind, if each has a reason.
std::optional<std::string> excuse_for_all(const auto& consumers,
                                          const std::vector<const GroupDelivery::Part*>& groups,
                                          const Contract& contract) {
    std::optional<std::string> excuse;
    for (const GroupDelivery::Part* part : groups) {
        excuse = excuse_for_group(*part, contract);
        if (!excuse) return std::nullopt;
    }
    for (const auto& [key, position, due] : consumers) {
        excuse = contract.stuck_consumers().excuse_for_stuck_reader(key->first, key->second,
                                                                    position->next.value_or(0));
        // Only with read_committed can it pass records without getting any.
        if (!excuse && (position->next || due.first > 0)) {
            excuse = excuse_for_passed_offsets(key->second, due.first, due.last + 1,
                                               position->delivered_at, contract);
        }
        if (!excuse) excuse = contract.stuck_consumers().excuse_for_lost_consumer(key->first);
        if (!excuse) return std::nullopt;
    }
    return excuse;
}

}  // namespace

void ConsumersCatchUp::on_event(const Events& event) {
    if (const auto* healed = event.as<model::HealingEnded>()) {
        if (!healed->whole) not_whole_ = healed->lacks.empty() ? "not whole" : healed->lacks;
        return;
    }
    if (const auto* deleted = event.as<model::TopicDeleted>()) return forget(deleted->topic);
    if (event.as<model::ConsumersAwaited>()) {
        waited_until_ = event.id;
        return;
    }
    if (!event.emitter) return;
    const std::string_view process = trace_.name(event.emitter->process);
    if (const auto* assigned = event.as<model::ReaderAssigned>()) {
        if (is_reader(process)) return;
        positions_[{std::string(process), std::string(assigned->partition)}] = {
            .assigned_at = event.id, .next = assigned->from};
    } else if (const auto* delivered = event.as<model::RecordDelivered>()) {
        if (is_reader(process)) {
            auto& last = final_reads_[std::string(delivered->partition)].last;
            last = std::max(last.value_or(-1), delivered->offset);
            return;
        }
        Position& position = positions_[{std::string(process), std::string(delivered->partition)}];
        position.delivered_at = event.id;
        position.was_moved = false;
        position.next = delivered->offset + 1;
    } else if (const auto* set = event.as<model::ConsumerPositionSet>()) {
        // Records that a reset passes are a matter of delivery.at-least-once.
        const auto known = positions_.find({std::string(process), std::string(set->partition)});
        if (known == positions_.end()) return;
        known->second.was_moved = true;
        if (set->reason != model::PositionReason::kReset) return;
        known->second.next = std::max(known->second.next.value_or(0), set->position_after.value());
    } else if (const auto* ended = event.as<model::FinalReadEnded>()) {
        FinalRead& read = final_reads_[std::string(ended->partition)];
        read.ended_at = event.id;
        read.end = ended->end;
    }
}

/// Removes the positions in a deleted topic. If a topic with the same name is created, it is read
/// from its beginning.
void ConsumersCatchUp::forget(std::string_view topic) {
    for (auto& [key, position] : positions_) {
        if (topic_of(key.second) != topic) continue;
        position = {.assigned_at = position.assigned_at, .topic_deleted = true};
    }
}

bool ConsumersCatchUp::is_pending(const Contract& contract) const {
    if (!not_whole_.empty()) return false;
    for (const Loss& loss : contract.losses().losses()) {
        for (const auto& [key, position] : positions_) {
            if (key.second != loss.partition || position.was_moved) continue;
            const bool has_read_lost =
                position.next > loss.begin && position.delivered_at < loss.elected_at;
            if (!has_read_lost || is_member(key.first, contract)) continue;
            if (contract.processes().is_running(key.first)) return true;
        }
    }
    return false;
}

std::optional<ConsumersCatchUp::Due> ConsumersCatchUp::missed(const Key& key,
                                                              const Position& position,
                                                              const Contract& contract) const {
    const auto& [consumer, partition] = key;
    const auto read = final_reads_.find(partition);
    if (read == final_reads_.end() || !read->second.ended_at || !read->second.last)
        return std::nullopt;
    const auto& setups = contract.setup().consumers;
    const auto setup = std::ranges::find(setups, consumer, &ConsumerSetup::name);
    const bool is_known = setup != setups.end();
    if (!position.next && is_known && !setup->from_earliest) return std::nullopt;
    return due_in(partition, position.next.value_or(0),
                  std::min(*read->second.last + 1, read->second.end),
                  is_known && setup->reads_committed);
}

std::optional<ConsumersCatchUp::Due> ConsumersCatchUp::due_in(std::string_view partition,
                                                              std::int64_t from, std::int64_t end,
                                                              bool reads_committed) const {
    const std::uint32_t number = ledger_.find_partition(partition);
    if (from >= end) return std::nullopt;
    if (number == ledger::kNoNumber) return Due{from, end - 1};
    const auto& rows = ledger_.record_index().offsets(number);
    const ledger::OffsetRow* last = rows.find(end - 1);
    if (!reads_committed && !(last && last->compacted_elsewhere)) return Due{from, end - 1};
    std::optional<Due> found;
    rows.for_each_in(from, end, [&](std::int64_t offset, const ledger::OffsetRow& row) {
        if (row.fate != ledger::OffsetFate::kRead || row.may_be_left_out(reads_committed)) return;
        if (!reads_committed || ledger_.is_for_committed_readers(number, offset, row))
            found = Due{found ? found->first : offset, offset};
    });
    return found;
}

PropertyVerdict ConsumersCatchUp::finish(const Contract& contract) {
    const Guarantee guarantee = contract.of(Property::kConsumersCatchUp);
    PropertyVerdict verdict{.name = std::string(to_string(Property::kConsumersCatchUp)),
                            .promise = guarantee.promise,
                            .reason = guarantee.reason};
    std::vector<Behind> behind;
    std::string unread;
    std::int64_t judged = 0;
    for (const auto& [key, position] : positions_) {
        if (is_member(key.first, contract)) continue;
        const Processes::Process& process = contract.processes().find(key.first);
        const bool is_dead = !process.alive && process.changed_at.value() > 0;
        if (is_dead || process.paused) continue;
        const auto read = final_reads_.find(key.second);
        const bool is_read = read != final_reads_.end() && read->second.ended_at;
        if (!is_read && position.topic_deleted) continue;
        if (!is_read) unread = key.second;
        judged += 1;
        if (const auto due = missed(key, position, contract)) {
            behind.push_back({&key, &position, *due});
        }
    }
    const auto groups = groups_behind(contract, judged);
    verdict.cases = std::ssize(behind) + std::ssize(groups);
    verdict.exposure = {{"positions", judged}, {"behind", verdict.cases}};
    verdict.status = judged > 0 ? Status::kHeld : Status::kVacuous;
    if (!groups.empty()) explain(*groups.front(), verdict);
    if (!behind.empty()) explain(*behind.front().key, *behind.front().position, verdict);
    const bool is_behind = verdict.cases > 0;
    if (judged == 0 || (!is_behind && unread.empty())) return verdict;

    verdict.status = Status::kUndecided;
    if (!is_behind) {
        verdict.summary = fmt::format("the end of {} is unknown", unread);
        verdict.expected = "a final read of the partition";
        verdict.observed = "no final read that was completed";
    }
    if (!not_whole_.empty()) {
        verdict.promise = Promise::kNone;
        verdict.reason = "the cluster did not recover: " + not_whole_;
    } else if (is_behind && waited_until_) {
        verdict.status = Status::kViolated;
        if (auto excuse = excuse_for_all(behind, groups, contract)) {
            verdict.promise = Promise::kNone;
            verdict.reason = std::move(*excuse);
        }
    }
    return verdict;
}

std::vector<const GroupDelivery::Part*> ConsumersCatchUp::groups_behind(
    const Contract& contract, std::int64_t& judged) const {
    std::vector<const GroupDelivery::Part*> behind;
    for (const GroupDelivery::Part& part : groups_.parts(contract)) {
        const auto runs = [&](const ConsumerSetup& consumer) {
            return consumer.membership && consumer.membership->group == part.group &&
                   contract.processes().is_running(consumer.name);
        };
        if (!std::ranges::any_of(contract.setup().consumers, runs)) continue;
        judged += 1;
        if (part.skips.behind > 0) behind.push_back(&part);
    }
    return behind;
}

void ConsumersCatchUp::explain(const GroupDelivery::Part& part, PropertyVerdict& verdict) const {
    const std::int64_t from = part.skips.behind_from;
    verdict.summary = fmt::format("group {} did not catch up with {}", part.group, part.partition);
    verdict.expected = fmt::format("all records of {} processed", part.partition);
    verdict.observed = fmt::format("{} records from {} on are not; {}", part.skips.behind, from,
                                   part.owner.empty() ? "no consumer reads the partition"
                                                      : part.owner + " reads the partition");
    const sim::EventId none{0};
    const auto read = final_reads_.find(part.partition);
    const bool is_read = read != final_reads_.end() && read->second.ended_at;
    verdict.witness = {{part.owned_since, part.owner + " gets the partition"},
                       {is_read ? *read->second.ended_at : none, "the final read finds more"},
                       {waited_until_.value_or(none), "violated here"}};
    keep_few(verdict.witness);
    verdict.subjects = {{"records", part.partition, from, from + part.skips.behind}};
}

void ConsumersCatchUp::explain(const Key& key, const Position& position,
                               PropertyVerdict& verdict) const {
    const auto& [consumer, partition] = key;
    const FinalRead& read = final_reads_.find(partition)->second;
    const std::int64_t next = position.next.value_or(0);
    verdict.summary = fmt::format("{} did not catch up with {}", consumer, partition);
    verdict.expected = fmt::format("{} to read {} up to {}, where the final read ended", consumer,
                                   partition, read.end);
    verdict.observed = position.delivered_at.value() > 0
                           ? fmt::format("its last record was at {}", next - 1)
                           : "it got nothing";
    verdict.witness = {{position.assigned_at, "the partition is assigned"},
                       {position.delivered_at, "the last record it got"},
                       {*read.ended_at, "the final read finds more"},
                       {waited_until_.value_or(sim::EventId(0)), "violated here"}};
    keep_few(verdict.witness);
    verdict.subjects = {{"records", partition, next, *read.last + 1}};
}

}  // namespace assize::checkers
