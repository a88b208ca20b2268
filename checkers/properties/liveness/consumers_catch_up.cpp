#include "checkers/properties/liveness/consumers_catch_up.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "model/events.h"

namespace assize::checkers {

namespace {

bool is_reader(std::string_view process) {
    return model::role_of_process(process) == model::ProcessRole::kFinalReader;
}

bool is_member(std::string_view consumer, const RunState& run) {
    const ConsumerSetup* setup = run.setup().consumer(consumer);
    return setup && setup->membership;
}

}  // namespace

void ConsumersCatchUp::on_event(const Events& event) {
    if (const auto* deleted = event.as<model::TopicDeleted>()) return forget(deleted->topic);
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
        position.was_moved_back = false;
        position.was_revoked = false;
        // Records of the deleted topic can still arrive, but they continue at the old position.
        if (delivered->offset < position.in_deleted) position.in_deleted.reset();
        if (position.in_deleted) position.in_deleted = delivered->offset + 1;
        position.next = delivered->offset + 1;
    } else if (const auto* poll = event.as<model::RecordsConsumed>()) {
        const auto known = positions_.find({std::string(process), std::string(poll->partition)});
        if (known != positions_.end()) on_poll(known->second, *poll, event.id);
    } else if (const auto* set = event.as<model::ConsumerPositionSet>()) {
        // Records that a reset skips are checked by delivery.at-least-once, not by this checker.
        const auto known = positions_.find({std::string(process), std::string(set->partition)});
        if (known != positions_.end()) on_move(known->second, *set, event.id);
    } else if (const auto* revoked = event.as<model::PartitionRevoked>()) {
        const auto known = positions_.find({std::string(process), std::string(revoked->partition)});
        if (known != positions_.end()) known->second.was_revoked = true;
    } else if (const auto* ended = event.as<model::FinalReadEnded>()) {
        FinalRead& read = final_reads_[std::string(ended->partition)];
        read.ended_at = event.id;
        read.end = ended->end;
    } else if (const auto* charge = event.as<model::QuotaCharged>()) {
        if (charge->throttle == sim::Duration::zero()) return;
        throttled_until_ = std::max(throttled_until_, event.at + charge->throttle);
    }
}

void ConsumersCatchUp::on_move(Position& position, const model::ConsumerPositionSet& move,
                               sim::EventId event) {
    using enum model::PositionReason;
    position.moved_at = event;
    position.polled.reset();
    if (!position.topic_deleted && move.reason != kReset && move.reason != kTruncation) return;
    position.was_moved_back |= move.position_after.value() < position.next;
    position.next = move.position_after.value();
}

void ConsumersCatchUp::on_poll(Position& position, const model::RecordsConsumed& poll,
                               sim::EventId event) {
    position.polled = poll.position_after.value();
    position.polled_at = event;
    // Markers and aborted records of the deleted topic can still arrive after the deletion.
    if (position.in_deleted == poll.position_before.value() && poll.records == 0 &&
        position.delivered_at == state::kNoEvent)
        position.next = position.in_deleted = position.polled;
}

/// Discards what we know about the deliveries from a deleted topic. We keep each consumer's
/// position, because the consumer continues at that position if the topic is created again and the
/// position is in range.
void ConsumersCatchUp::forget(std::string_view topic) {
    for (auto& [key, position] : positions_) {
        if (topic_of(key.second) != topic) continue;
        const std::optional<std::int64_t> next = std::max(position.next, position.polled);
        position = {.assigned_at = position.assigned_at,
                    .next = next,
                    .topic_deleted = true,
                    .in_deleted = std::max(next, position.in_deleted),
                    .was_revoked = position.was_revoked};
    }
}

bool ConsumersCatchUp::seems_caught_up(const std::string& partition,
                                       const Position& position) const {
    if (!position.in_deleted || position.was_revoked) return false;
    const auto* read = sim::lookup(final_reads_, partition);
    if (!read || !read->ended_at || !read->last) return false;
    const bool is_before_end =
        position.delivered_at == state::kNoEvent && position.next < read->end;
    return position.in_deleted >= read->end && (is_before_end || position.next > read->end);
}

std::optional<ConsumersCatchUp::Due> ConsumersCatchUp::beyond_end(const Key& key,
                                                                  const Position& position,
                                                                  const RunState& run) const {
    const auto* read = sim::lookup(final_reads_, key.second);
    const std::int64_t reached = std::max(position.next, position.polled).value_or(0);
    if (!read || !read->ended_at || position.topic_deleted || reached <= read->end)
        return std::nullopt;
    // A pipeline or a delayed request can append records after the final read has started.
    if (std::max({position.delivered_at, position.polled_at, position.moved_at}) >
        run.healing().final_check_began)
        return std::nullopt;
    const auto has_position = [&](const Loss& loss) {
        return loss.is_in(key.second) && loss.begin < reached && reached <= loss.end;
    };
    if (ledger_.sees_nodes() && std::ranges::none_of(run.losses().losses(), has_position))
        return std::nullopt;
    return Due{read->end, reached - 1};
}

bool ConsumersCatchUp::is_pending(const RunState& run) const {
    if (run.healing().has_failed()) return false;
    for (const auto& [key, position] : positions_) {
        // missed() would build the index of records, which must wait for the end of the run.
        const auto* read = sim::lookup(final_reads_, key.second);
        const bool must_continue = (beyond_end(key, position, run) ||
                                    (position.was_moved_back && read &&
                                     std::max(position.next, position.polled) <= read->last)) &&
                                   !is_member(key.first, run);
        if ((must_continue || seems_caught_up(key.second, position)) &&
            run.processes().is_running(key.first))
            return true;
    }
    for (const Loss& loss : run.losses().losses()) {
        for (const auto& [key, position] : positions_) {
            if (!loss.is_in(key.second)) continue;
            const bool has_read_lost = position.moved_at <= position.delivered_at &&
                                       position.next > loss.begin &&
                                       position.delivered_at < loss.elected_at;
            const bool has_passed_lost =
                position.polled > loss.begin && position.polled_at < loss.elected_at;
            if (!(has_read_lost || has_passed_lost) || is_member(key.first, run)) continue;
            if (run.processes().is_running(key.first)) return true;
        }
    }
    return false;
}

std::optional<ConsumersCatchUp::Due> ConsumersCatchUp::missed(const Key& key,
                                                              const Position& position,
                                                              const RunState& run) const {
    const auto& [consumer, partition] = key;
    const auto* read = sim::lookup(final_reads_, partition);
    if (!read || !read->ended_at || !read->last) return std::nullopt;
    const auto& setups = run.setup().consumers;
    const auto setup = std::ranges::find(setups, consumer, &ConsumerSetup::name);
    const bool is_known = setup != setups.end();
    if (!position.next && is_known && !setup->from_earliest) return std::nullopt;
    const bool is_out_of_range = position.topic_deleted && position.next > read->end;
    return due_in(partition, is_out_of_range ? 0 : position.next.value_or(0),
                  std::min(*read->last + 1, read->end), is_known && setup->reads_committed);
}

std::optional<ConsumersCatchUp::Due> ConsumersCatchUp::due_in(std::string_view partition,
                                                              std::int64_t from, std::int64_t end,
                                                              bool reads_committed) const {
    const std::uint32_t number = ledger_.find_partition(partition);
    if (from >= end) return std::nullopt;
    if (number == state::kNoNumber) return Due{from, end - 1};
    const auto& rows = ledger_.record_index().offsets(number);
    const auto last = rows.find(end - 1);
    if (!reads_committed && !(last && last->compacted_elsewhere)) return Due{from, end - 1};
    std::optional<Due> found;
    rows.for_each_in(from, end, [&](std::int64_t offset, const state::OffsetRow& row) {
        if (row.fate != state::OffsetFate::kRead || row.may_be_left_out(reads_committed)) return;
        if (!reads_committed || ledger_.is_for_committed_readers(number, offset, row))
            found = Due{found ? found->first : offset, offset};
    });
    return found;
}

Findings ConsumersCatchUp::finish(const RunState& run) {
    Findings findings{.property = Property::kConsumersCatchUp, .exposure = {{"positions", 0}}};
    add_consumers(findings, run);
    add_groups(findings, run);
    findings.was_tested = findings.exposure["positions"] > 0;
    findings.exposure["behind"] = std::ssize(findings.violations);
    const bool had_time = run.healing().consumers_awaited && !run.healing().has_failed() &&
                          throttled_until_ <= run.healing().final_check_began_at;
    if (!had_time && !findings.violations.empty())
        findings.doubts = std::exchange(findings.violations, {});
    return findings;
}

void ConsumersCatchUp::add_consumers(Findings& findings, const RunState& run) const {
    for (const auto& entry : positions_) {
        const Key& key = entry.first;
        const ProcessHistory::Process& process = run.processes().find(key.first);
        if (is_member(key.first, run) || process.is_dead() || process.paused) continue;
        const auto read = final_reads_.find(key.second);
        const bool is_read = read != final_reads_.end() && read->second.ended_at;
        // A consumer also waits for the partitions that an operator has failed to add to its topic.
        const bool is_never_added = !is_read && entry.second.delivered_at == state::kNoEvent &&
                                    !run.losses().in_force(key.second) &&
                                    run.losses().in_force(std::string(topic_of(key.second)) + "-0");
        if ((!is_read && entry.second.topic_deleted) || is_never_added) continue;
        findings.exposure["positions"] += 1;
        if (!is_read) {
            const auto describe = [&key](PropertyVerdict& verdict) {
                verdict.summary = fmt::format("the end of {} is unknown", key.second);
                verdict.expected = "a final read of the partition";
                verdict.observed = "no final read that was completed";
            };
            findings.doubts.push_back({Anomaly::kConsumerBehind, {}, state::kNoEvent, describe, 0});
            continue;
        }
        const auto beyond = beyond_end(key, entry.second, run);
        const auto behind = missed(key, entry.second, run);
        if (const auto due = behind ? behind : beyond) {
            (behind || ledger_.sees_nodes() ? findings.violations : findings.doubts)
                .push_back({.anomaly = Anomaly::kConsumerBehind,
                            .scope = {.partition = key.second,
                                      .offsets = {due->first, due->last + 1},
                                      .client = key.first},
                            .at = run.last_event(),
                            .describe = [this, &key, &run](PropertyVerdict& verdict) {
                                explain(key, run, verdict);
                            }});
        }
    }
}

void ConsumersCatchUp::add_groups(Findings& findings, const RunState& run) const {
    for (const GroupDelivery::Part& part : groups_.parts(run)) {
        if (!run.tries_to_read(part.group, part.partition)) continue;
        findings.exposure["positions"] += 1;
        if (!part.is_stalled()) continue;
        const bool is_open = may_still_be_discovered(part, run);
        Violation& stall =
            (is_open ? findings.doubts : findings.violations).emplace_back(stall_of(part, run));
        stall.cases = 1;
        if (is_open) continue;
        stall.describe = [this, &part, &run](PropertyVerdict& verdict) {
            explain(part, run, verdict);
        };
    }
}

void ConsumersCatchUp::explain(const GroupDelivery::Part& part, const RunState& run,
                               PropertyVerdict& verdict) const {
    const std::int64_t from = part.skips.behind_from;
    verdict.group = part.group;
    verdict.summary = fmt::format("group {} did not catch up with {}", part.group, part.partition);
    verdict.expected = fmt::format("all records of {} processed", part.partition);
    verdict.observed = fmt::format("{} records from {} on are not; {}", part.skips.behind, from,
                                   part.owner.empty() ? "no consumer reads the partition"
                                                      : part.owner + " reads the partition");
    const sim::EventId none{0};
    const auto read = final_reads_.find(part.partition);
    const bool is_read = read != final_reads_.end() && read->second.ended_at;
    verdict.witness = {{part.owned_since, part.owner + " gets the partition"},
                       {is_read ? *read->second.ended_at : none, "the final read finds more",
                        StepKind::kMoreInLog},
                       {run.healing().consumers_awaited.value_or(none), "violated here"}};
    keep_few(verdict.witness);
    verdict.subjects = {{"records", part.partition, from, from + part.skips.behind}};
}

void ConsumersCatchUp::explain(const Key& key, const RunState& run,
                               PropertyVerdict& verdict) const {
    const Position& position = positions_.at(key);
    const auto& [consumer, partition] = key;
    const FinalRead& read = final_reads_.find(partition)->second;
    const std::int64_t next = position.next.value_or(0);
    verdict.summary = fmt::format("{} did not catch up with {}", consumer, partition);
    verdict.expected = fmt::format("{} to read {} up to {}, where the final read ended", consumer,
                                   partition, read.end);
    verdict.observed = position.delivered_at.value() > 0
                           ? fmt::format("its last record was at {}", next - 1)
                           : "it got nothing";
    verdict.witness = {
        {position.assigned_at, "the partition is assigned"},
        {position.delivered_at, "the last record it got", StepKind::kLastDelivery},
        {run.healing().consumers_awaited.value_or(sim::EventId(0)), "violated here"}};
    verdict.subjects = {{"records", partition, next, read.last.value_or(-1) + 1}};
    if (const auto beyond = beyond_end(key, position, run)) {
        verdict.observed = fmt::format("its position {} is beyond the end", beyond->last + 1);
        verdict.subjects = {{"records", partition, beyond->first, beyond->last + 1}};
    } else {
        if (position.was_moved_back)
            verdict.observed = fmt::format("it got nothing after it went back to {}", next);
        verdict.witness.push_back(
            {*read.ended_at, "the final read finds more", StepKind::kMoreInLog});
    }
    keep_few(verdict.witness);
}

}  // namespace assize::checkers
