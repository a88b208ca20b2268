#include "checkers/properties/delivery/acked_survives.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bit>

#include "checkers/core/checker_assert.h"
#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/properties/delivery/deleted_records.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/loss_witness.h"
#include "checkers/properties/unchecked_records.h"
#include "model/events.h"

namespace assize::checkers {

namespace {

constexpr const char* kUnknownIfDue = "clients cannot tell whether their deletion was due";

/// Returns a placeholder for an unknown append. `broker` is the broker that responded to the
/// producer, or -1.
PartitionEvents::Append unknown_append(std::int32_t broker) {
    return {model::Offset(0), model::Offset(0), model::BrokerId(broker), model::LeaderEpoch(-1),
            state::kNoEvent};
}

std::string acks_in_words(std::int32_t acks) {
    return acks < 0 ? "acks=all" : fmt::format("acks={}", acks);
}

bool is_in_final_read(state::SendRef send, const state::Ledger& ledger) {
    return send.known() &&
           std::ranges::any_of(ledger.record_index().locations_of(send),
                               [](const auto& each) { return each.final_read != state::kNoEvent; });
}

bool has_no_leader(std::string_view partition, const RunState& run) {
    const LossOracle::PartitionState* state = run.losses().in_force(partition);
    return state && !state->leader;
}

}  // namespace

// --- Acknowledgements ------------------------------------------------------------------------

void AckedSurvives::on_event(const Events& event) {
    if (const auto* ended = event.as<model::SendEnded>()) {
        if (event.emitter) on(*ended, event);
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        forget_topic(deleted->topic, event.id);
    } else {
        on_batch(event);
        on_read(event);
    }
}

/// Records which broker acknowledged which offsets. This is needed because two brokers can act as
/// leader at the same time and write the same offsets.
void AckedSurvives::on_batch(const Events& event) {
    if (!event.emitter) return;
    const sim::ProcessId producer = event.emitter->process;
    if (const auto* sent = event.as<model::ProducerBatchSent>()) {
        sent_to_[{{producer, std::string(sent->partition)}, sent->batch}] = sent->broker.value();
    } else if (const auto* reported = event.as<model::ProducerBatchAcknowledged>()) {
        const ByProducerAndPartition key{producer, std::string(reported->partition)};
        const auto sent_to = sent_to_.find({key, reported->batch});
        if (sent_to == sent_to_.end()) return;
        if (reported->base_offset) {
            const std::int64_t begin = reported->base_offset->value();
            const std::uint32_t partition = number_of(reported->partition);
            partitions_[partition].responses[producer] = {begin, begin + reported->records,
                                                          sent_to->second};
        }
        sent_to_.erase(sent_to);
    } else if (const auto* failed = event.as<model::ProducerBatchFailed>()) {
        sent_to_.erase({{producer, std::string(failed->partition)}, failed->batch});
    }
}

void AckedSurvives::on(const model::SendEnded& payload, const sim::Event& event) {
    const sim::ProcessId producer = event.emitter->process;
    if (payload.outcome != model::SendOutcome::kOk) return;
    if (!payload.offset) {
        without_offset_ += event.count;
        return;
    }
    const std::uint32_t partition = number_of(payload.partition);
    const auto& responses = partitions_[partition].responses;
    const Response reported = sim::value_or(responses, producer, Response{0, 0, -1});
    const PartitionEvents& of_partition = history_.events_of(payload.partition);
    const Value first = value_of(payload.value);
    const state::Sends& sends = ledger_.sends();
    const std::uint32_t sender = first.number == state::kNoNumber
                                     ? state::kNoNumber
                                     : sends.find_producer(texts_[first.text]);
    for (std::uint32_t i = 0; i < event.count; ++i) {
        const std::int64_t offset = *payload.offset + i;
        const bool is_reported = reported.begin <= offset && offset < reported.end;
        const auto* append = of_partition.append_of(
            model::Offset(offset),
            is_reported ? std::optional(model::BrokerId(reported.broker)) : std::nullopt);
        // Skip a record whose topic was deleted before the producer got the response.
        if (!append && of_partition.was_deleted) continue;
        const state::SendRef ref{sender, first.number + i};
        const bool has_entry = ref.known() && ref.number < sends.of(sender).size();
        const state::Send send = has_entry ? sends.at(ref) : state::Send();
        acked_.push_back(
            {.offset = offset,
             .send = payload.send + i,
             .event = sim::EventId(event.id.value() + i),
             .at = event.at,
             .append = append ? *append : unknown_append(is_reported ? reported.broker : -1),
             .value = {first.text, ref.number},
             .ref = send.invoked_at_all() ? ref : state::SendRef(),
             .producer = producer,
             .partition = partition,
             .key = send.key,
             .acks = send.invoked_at_all() ? send.acks : -1});
    }
}

void AckedSurvives::on_read(const Events& event) {
    if (!event.emitter) return;
    const std::string_view name = trace_.name(event.emitter->process);
    if (const auto* delivered = event.as<model::RecordDelivered>()) {
        if (model::role_of_process(name) != model::ProcessRole::kFinalReader) return;
        const std::uint32_t partition = number_of(delivered->partition);
        Read read{value_of(delivered->value)};
        if (delivered->key) read.key = texts_.of(*delivered->key);
        partitions_[partition].read.set(delivered->offset, read);
    } else if (const auto* ended = event.as<model::FinalReadEnded>()) {
        const std::uint32_t partition = number_of(ended->partition);
        partitions_[partition].final_read = FinalRead{
            .from = ended->from, .end = ended->end, .event = event.id, .reader = std::string(name)};
    }
}

/// Marks the partitions of a topic as deleted.
void AckedSurvives::forget_topic(std::string_view topic, sim::EventId event) {
    for (std::uint32_t number = names_.size(); number-- > 0;) {
        if (partitions_[number].is_deleted || topic_of(names_[number]) != topic) continue;
        names_.renew(number);
        partitions_.push_back({.responses = partitions_[number].responses});
        partitions_[number] = {.is_deleted = true, .deleted_at = event};
    }
}

std::uint32_t AckedSurvives::number_of(std::string_view partition) {
    const std::uint32_t number = names_.of(partition);
    if (number == partitions_.size()) partitions_.emplace_back();
    return number;
}

AckedSurvives::Value AckedSurvives::value_of(std::string_view text) {
    const auto send = parse_send_value(text);
    return send ? Value{texts_.of(send->producer), send->number} : Value{texts_.of(text)};
}

std::string AckedSurvives::text_of(Value value) const {
    if (value.number == state::kNoNumber) return texts_[value.text];
    return fmt::format("{}/{}", texts_[value.text], value.number);
}

// --- Verdict ---------------------------------------------------------------------------------

void AckedSurvives::note_deletions(const RunState& run) {
    const auto note = [&](std::uint32_t partition, std::string_view key, std::int64_t offset) {
        if (is_aborted(partition, offset)) return;
        std::int64_t& known = partitions_[partition].last_offsets[key];
        known = std::max(known, offset);
    };
    for (std::uint32_t number = 0; number < partitions_.size(); ++number) {
        Partition& partition = partitions_[number];
        partition.deleted_below = run.deleted_below(names_[number]);
        partition.is_compacted = !partition.is_deleted && run.may_compact(names_[number]);
        if (!partition.is_compacted) continue;
        partition.read.for_each([&](std::int64_t offset, const Read& read) {
            if (read.key != state::kNoNumber) note(number, texts_[read.key], offset);
        });
    }
    if (std::ranges::none_of(partitions_, &Partition::is_compacted)) return;
    for (const Acked& acked : acked_) {
        if (acked.key == state::kNoNumber || !partitions_[acked.partition].is_compacted) continue;
        const auto row = row_at(acked.partition, acked.offset);
        if (acked.acks < 0 || (row && row->is_expired_tombstone))
            note(acked.partition, ledger_.word(acked.key), acked.offset);
    }
    // A tombstone deletes its key even if the producer received no acknowledgement.
    for (const auto& [send, sent] : ledger_.sends().tombstones()) {
        const std::uint32_t key = ledger_.sends().at(send).key;
        for (const state::RecordLocation& each : ledger_.record_index().locations_of(send)) {
            const std::string& name = ledger_.partition_name(each.partition);
            const std::uint32_t number = names_.find(name);
            if (key == state::kNoNumber || number == state::kNoNumber ||
                ledger_.find_partition(name) != each.partition)
                continue;
            const auto row = row_at(number, each.offset);
            // Without the nodes' events, a location is known because a consumer has read it.
            const bool is_committed =
                each.written == state::kNoNumber
                    ? !ledger_.sees_nodes()
                    : ledger_.logs().written()[each.written].committed != state::kNoEvent;
            if (is_committed && row && row->send == send && row->is_expired_tombstone)
                note(number, ledger_.word(key), each.offset);
        }
    }
}

std::optional<state::OffsetRow> AckedSurvives::row_at(std::uint32_t partition,
                                                      std::int64_t offset) const {
    const std::uint32_t number = ledger_.find_partition(names_[partition]);
    if (number == state::kNoNumber) return std::nullopt;
    return ledger_.record_index().offsets(number).find(offset);
}

bool AckedSurvives::is_aborted(std::uint32_t partition, std::int64_t offset) const {
    const auto row = row_at(partition, offset);
    return row && ledger_.fate_of(*row) == state::TransactionFate::kAborted;
}

bool AckedSurvives::is_compacted_away(const Acked& acked) const {
    if (!partitions_[acked.partition].is_compacted) return false;
    const auto row = row_at(acked.partition, acked.offset);
    if (row && (row->compacted_before_loss || row->is_expired_tombstone)) return true;
    if (is_aborted(acked.partition, acked.offset)) return true;
    if (acked.key == state::kNoNumber) return false;
    const auto& last = partitions_[acked.partition].last_offsets;
    const auto found = last.find(ledger_.word(acked.key));
    return found != last.end() && found->second > acked.offset;
}

std::optional<AckedSurvives::Lost> AckedSurvives::judge(const Acked& acked, const RunState& run,
                                                        Tally& tally) const {
    const Partition& partition = partitions_[acked.partition];
    const std::string& name = names_[acked.partition];
    if (partition.is_deleted) {
        auto unasked = run.deletions().of_topic(topic_of(name));
        if (unasked) return Lost{acked, nullptr, {}, partition.deleted_at, std::move(unasked)};
        auto lost = lost_earlier(acked);
        tally.also_deleted += lost ? 0 : 1;
        return lost;
    }
    const auto count_in = [](std::int64_t& count) -> std::optional<Lost> {
        count += 1;
        return std::nullopt;
    };
    tally.acknowledged += 1;
    tally.with_all += acked.acks < 0 ? 1 : 0;
    const state::SentBatch* batch =
        acked.ref.known() ? ledger_.sends().batch_of(acked.ref) : nullptr;
    auto early = run.deletions().of_record(ledger_.find_partition(name), acked.offset, batch);
    // The events of the nodes settle what clients cannot know.
    if (early && !early->is_certain && ledger_.sees_nodes()) early.reset();
    if (acked.offset < partition.deleted_below) {
        if (auto lost = lost_earlier(acked)) return lost;
        if (!early) return count_in(tally.deleted);
    }
    // A record that came after the final read is safe if the log of the leader has it.
    if (partition.final_read && run.is_too_late_to_check(acked.event) && acked.ref.known() &&
        location_of(ledger_, acked.ref, ledger_.find_partition(names_[acked.partition]),
                    acked.offset)
            .survives)
        return count_in(tally.survived);
    const auto count_as_unknown = [&] {
        tally.has_unknown_with_all |= acked.acks < 0 && !run.is_too_late_to_check(acked.event);
        return count_in(tally.unknown);
    };
    if (!partition.final_read || run.found_in_files.contains(acked.ref) ||
        (acked.offset >= partition.final_read->end && acked.ref.known() &&
         may_survive_unread(acked.ref, run))) {
        tally.unread.insert(names_[acked.partition]);
        return count_as_unknown();
    }
    const auto found = partition.read.find(acked.offset);
    if (found && found->value == acked.value) return count_in(tally.survived);
    if (auto lost = found ? std::nullopt : overwritten(acked)) return lost;
    if (!found && is_compacted_away(acked)) {
        auto too_early = run.deletions().of_compacted(batch);
        if (!too_early) return count_in(tally.deleted);
        if (!early) early = std::move(too_early);
    }
    if (!found && early && !early->is_certain) {
        tally.why_unknown = kUnknownIfDue;
        return count_as_unknown();
    }
    if (!found && acked.ref.known() && may_have_unseen_tombstone(acked.ref, run))
        return count_as_unknown();
    if (found) return Lost{acked, &*partition.final_read, found->value};
    return Lost{acked, &*partition.final_read, std::nullopt, state::kNoEvent, std::move(early)};
}

std::optional<AckedSurvives::Lost> AckedSurvives::overwritten(const Acked& acked) const {
    const sim::EventId* seen = sim::lookup(ledger_.record_index().overwritten(), acked.ref);
    return seen ? std::optional(Lost{acked, nullptr, std::nullopt, *seen}) : std::nullopt;
}

std::optional<AckedSurvives::Lost> AckedSurvives::lost_earlier(const Acked& acked) const {
    if (!acked.ref.known()) return std::nullopt;
    if (auto lost = overwritten(acked)) return lost;
    const state::WrittenBatches& logs = ledger_.logs();
    const Leadership* election = nullptr;
    for (const state::RecordLocation& location : ledger_.record_index().locations_of(acked.ref)) {
        election = logs.loss_before_deletion(location.written, location.offset);
        if (!election) return std::nullopt;
    }
    if (!election) return std::nullopt;
    return Lost{acked, nullptr, std::nullopt, election->event};
}

Findings AckedSurvives::finish(const RunState& run) {
    if (ledger_.is_provisional()) return so_far(run);
    note_deletions(run);
    Findings findings{.property = Property::kAckedSurvives};
    Tally found = findings.add_search([this, &run](const ViolationSink& sink) {
        Tally tally;
        // Records lost from deleted topics are not included in `tally.acknowledged`.
        std::int64_t of_deleted_topics = 0;
        for (const Acked& acked : acked_) {
            const auto lost = judge(acked, run, tally);
            if (!lost) continue;
            tally.lost += 1;
            tally.too_early += lost->early ? 1 : 0;
            tally.moved += is_in_final_read(acked.ref, ledger_);
            of_deleted_topics += partitions_[acked.partition].is_deleted ? 1 : 0;
            sink(violation_of(*lost, run));
        }
        CHECKER_ASSERT(tally.acknowledged + of_deleted_topics ==
                           tally.survived + tally.lost + tally.deleted + tally.unknown,
                       "each acknowledged record is found, lost, deleted or unchecked");
        return tally;
    });
    // For partitions that the final read could not check, examine the brokers' logs instead. A
    // record that no replica has is lost.
    if (found.unknown > 0) {
        for (Violation& each : so_far(run).violations) {
            const std::string& name = each.scope.partition;
            const Partition& partition = partitions_[number_of(name)];
            const bool is_unchecked = !partition.final_read &&
                                      each.scope.offsets.begin >= partition.deleted_below &&
                                      !history_.events_of(name).was_deleted;
            if (!is_unchecked) continue;
            found.lost += each.cases;
            found.unknown -= each.cases;
            findings.violations.push_back(std::move(each));
        }
    }
    MissingRecords judged = without_offset_ > 0 ? judge_without_offsets(run) : MissingRecords();
    std::ranges::move(judged.violations, std::back_inserter(findings.violations));
    found.also_deleted += judged.deleted;
    found.too_early += judged.too_early;
    found.unknown += std::ssize(judged.unchecked);
    if (!judged.unchecked.empty()) found.why_unknown = kUnknownIfDue;
    findings.was_tested = found.acknowledged > 0;
    findings.reports_doubts_first = found.unknown > 0 && found.has_unknown_with_all;
    findings.exposure = {{"acknowledged", found.acknowledged},
                         {"with_acks_all", found.with_all},
                         {"survived", found.survived},
                         {"deleted", found.deleted},
                         {"lost", found.lost},
                         {"without_offset", without_offset_}};
    if (found.moved > 0) findings.exposure["at_another_offset"] = found.moved;
    if (found.too_early > 0) findings.exposure["deleted_too_early"] = found.too_early;
    if (!judged.lost.empty()) findings.exposure["lost_without_offset"] = std::ssize(judged.lost);
    if (found.also_deleted > 0) findings.exposure["also_deleted"] = found.also_deleted;
    if (found.unknown <= 0) return findings;
    std::string why = found.why_unknown.empty() ? kUnseenTombstone : found.why_unknown;
    if (!found.unread.empty()) why = why_unread(*found.unread.begin(), run);
    findings.doubts = {unchecked_records(found.unknown, why)};
    findings.doubts.front().acks = found.with_all > 0 ? -1 : 1;
    return findings;
}

Violation AckedSurvives::violation_of(const Lost& lost, const RunState& run) const {
    const Acked& acked = lost.acked;
    const std::string& partition = names_[acked.partition];
    const state::RecordLocation location =
        location_of(ledger_, acked.ref, ledger_.find_partition(partition), acked.offset);
    Scope scope = scope_of(ledger_, acked.ref, location);
    scope.partition = partition;
    scope.leader_epochs = Range::of(acked.append.leader_epoch.value());
    scope.client = trace_.name(acked.producer);
    const sim::EventId removed = loss_of(ledger_, acked.ref, location);
    return {
        .anomaly = Anomaly::kLostWrite,
        .scope = scope,
        .at = removed != state::kNoEvent ? removed
              : lost.read                ? lost.read->event
                                         : lost.election,
        .describe = [this, lost, &run](PropertyVerdict& verdict) { explain(lost, run, verdict); },
        .producer = scope.client,
        .acks = static_cast<std::int8_t>(acked.acks),
        .guarantee = lost.early ? guarantee_against(*lost.early, acked.ref, run) : std::nullopt};
}

Findings AckedSurvives::so_far(const RunState& run) const {
    Findings findings{.property = Property::kAckedSurvives, .was_tested = !acked_.empty()};
    std::int64_t lost = 0;
    for (const MissingBatch& each : find_missing_batches(run)) {
        Scope scope = scope_of(ledger_, each.first, each.location);
        const sim::EventId removed = removal_of(ledger_, each.location);
        // Report a possible loss instead of a violation if a replica can still restore the batch,
        // or if the log is compacted. In a compacted log, a later record with the same key may
        // still replace the missing record.
        const bool is_doubt = each.kept_by || run.may_compact(scope.partition);
        lost += is_doubt ? 0 : each.records;
        (is_doubt ? findings.doubts : findings.violations)
            .push_back({.anomaly = Anomaly::kLostWrite,
                        .scope = scope,
                        .at = removed != state::kNoEvent ? removed : run.last_event(),
                        .describe = [this, each, &run](
                                        PropertyVerdict& verdict) { explain(each, run, verdict); },
                        .cases = each.records,
                        .producer = scope.client,
                        .acks = ledger_.sends().at(each.first).acks});
    }
    findings.exposure = {
        {"acknowledged", std::ssize(acked_)}, {"lost", lost}, {"without_offset", without_offset_}};
    return findings;
}

// --- Text ------------------------------------------------------------------------------------

void AckedSurvives::explain(const Lost& lost, const RunState& run, PropertyVerdict& verdict) const {
    const Acked& acked = lost.acked;
    const std::string& where = names_[acked.partition];
    const std::string value = text_of(acked.value);
    const TopicSetup* topic = run.setup().topic(topic_of(where));
    std::string setting = acks_in_words(acked.acks);
    if (acked.acks < 0 && topic) {
        setting += fmt::format(", min.insync.replicas={}", topic->min_insync_replicas);
    }
    verdict.summary = fmt::format("record {} of {} was acknowledged {}", value, where,
                                  !ledger_.is_provisional() && is_in_final_read(acked.ref, ledger_)
                                      ? "at one offset, but is at another"
                                      : "and then lost");
    verdict.expected = fmt::format("{}@{} = {}, readable from {} on ({})", where, acked.offset,
                                   value, in_ms(acked.at, run), setting);
    verdict.subjects = {
        {"records", where, acked.offset, acked.offset + 1},
        {"send", std::string(trace_.name(acked.producer)), acked.send, acked.send + 1}};
    if (lost.early) {
        verdict.summary =
            fmt::format("record {} of {} was acknowledged and then deleted, although {}", value,
                        where, lost.early->why);
    }
    if (!lost.read) {
        verdict.observed = "a broker without it became the leader, before its offset was deleted";
        if (lost.early) verdict.observed = "its topic was deleted";
        if (overwritten(acked)) verdict.observed = "its offset was acknowledged for another record";
        verdict.witness = {{acked.event, std::string(kTheGuarantee), StepKind::kPromise},
                           {lost.election, "violated here"}};
        keep_few(verdict.witness);
        return;
    }
    if (lost.instead) {
        verdict.observed = fmt::format("{} read {} at {}@{}", lost.read->reader,
                                       text_of(*lost.instead), where, acked.offset);
    } else {
        verdict.observed =
            fmt::format("{} read {} from {} up to {}: nothing at {}", lost.read->reader, where,
                        lost.read->from, lost.read->end, acked.offset);
    }
    std::optional<PartitionEvents::Append> append;
    if (acked.append.event != state::kNoEvent) append = acked.append;
    verdict.witness = witness_of_loss({.partition = where,
                                       .offset = acked.offset,
                                       .append = append,
                                       .acked_at = acked.event,
                                       .missed_at = lost.read->event,
                                       .acked_by = acked.append.broker.value()},
                                      run);
}

void AckedSurvives::explain(const MissingBatch& missing, const RunState& run,
                            PropertyVerdict& verdict) const {
    const sim::EventId ended = ledger_.sends().at(missing.first).ended;
    // The index of the first entry in `acked_` whose event is at or after `ended`.
    std::size_t low = 0;
    for (std::size_t step = std::bit_floor(acked_.size()); step > 0; step /= 2) {
        if (low + step < acked_.size() && acked_[low + step - 1].event < ended) low += step;
    }
    while (low + 1 < acked_.size() && acked_[low].ref != missing.first) ++low;
    const Acked acked = acked_[low];
    // explain() needs a final read, but that read has not happened yet. We pass a placeholder, and
    // then remove its entry from the events that the report shows (`witness`).
    const FinalRead to_come{0, 0, sim::EventId(run.last_event().value() + 1), ""};
    explain(Lost{acked, &to_come, std::nullopt}, run, verdict);
    verdict.witness.pop_back();
    const std::string leader =
        run.setup().node_name(ledger_.logs().at(missing.location.partition).leader().value());
    verdict.observed =
        fmt::format("it is not in the log of the {}leader, {}",
                    has_no_leader(names_[acked.partition], run) ? "last " : "", leader);
    if (!missing.kept_by) {
        verdict.observed += ", nor of a replica that can be elected";
        if (run.may_compact(names_[acked.partition]))
            verdict.summary += ", unless a later record has its key";
        return;
    }
    verdict.summary = fmt::format(
        "record {} of {} was acknowledged, and is lost unless a replica such as {} is elected",
        text_of(acked.value), names_[acked.partition], run.setup().node_name(*missing.kept_by));
}

}  // namespace assize::checkers
