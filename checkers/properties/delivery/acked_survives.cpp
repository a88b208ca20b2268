#include "checkers/properties/delivery/acked_survives.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "checkers/core/witness.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/loss_witness.h"
#include "checkers/properties/unchecked_records.h"

namespace assize::checkers {

namespace {

std::string acks_in_words(std::int8_t acks) {
    return acks < 0 ? "acks=all" : fmt::format("acks={}", acks);
}

}  // namespace

// --- Acknowledgements ------------------------------------------------------------------------

void AckedSurvives::on_event(const Events& event) {
    partition_events_.on_event(event);
    if (const auto* invoked = event.as<model::SendInvoked>()) {
        if (event.emitter) {
            open_[{event.emitter->process, invoked->send}] = {invoked->acks, invoked->key};
        }
    } else if (const auto* ended = event.as<model::SendEnded>()) {
        if (event.emitter) on(*ended, event);
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        forget_topic(deleted->topic);
    } else {
        on_batch(event);
        on_read(event);
    }
}

/// Stores which broker appended which offsets. Two leaders at a time may write the same ones.
void AckedSurvives::on_batch(const Events& event) {
    if (!event.emitter) return;
    const sim::ProcessId producer = event.emitter->process;
    if (const auto* sent = event.as<model::ProducerBatchSent>()) {
        sent_to_[{{producer, std::string(sent->partition)}, sent->batch}] = sent->broker.value();
    } else if (const auto* told = event.as<model::ProducerBatchAcknowledged>()) {
        const ByProducerAndPartition key{producer, std::string(told->partition)};
        const auto sent_to = sent_to_.find({key, told->batch});
        if (sent_to == sent_to_.end()) return;
        if (told->base_offset) {
            const std::int64_t begin = told->base_offset->value();
            answers_.insert_or_assign(key, Answer{begin, begin + told->records, sent_to->second});
        }
        sent_to_.erase(sent_to);
    } else if (const auto* failed = event.as<model::ProducerBatchFailed>()) {
        sent_to_.erase({{producer, std::string(failed->partition)}, failed->batch});
    }
}

void AckedSurvives::on(const model::SendEnded& fact, const sim::Event& event) {
    const sim::ProcessId producer = event.emitter->process;
    auto node = open_.extract({producer, fact.send});
    Open open = node.empty() ? Open() : std::move(node.mapped());
    if (fact.outcome != model::SendOutcome::kOk) return;
    if (!fact.offset) {
        without_offset_ += 1;
        return;
    }
    const auto answer = answers_.find({producer, std::string(fact.partition)});
    std::optional<std::int32_t> broker;
    if (answer != answers_.end() && answer->second.begin <= *fact.offset &&
        *fact.offset < answer->second.end) {
        broker = answer->second.broker;
    }
    const PartitionEvents::OfPartition& of_partition = partition_events_.find(fact.partition);
    const auto* append = of_partition.append_of(*fact.offset, broker);
    // The topic was deleted before the producer got the response.
    if (!append && of_partition.was_deleted) return;
    std::optional<PartitionEvents::Append> known;
    if (append) known = *append;
    partitions_[std::string(fact.partition)].acked.push_back({.offset = *fact.offset,
                                                              .send = fact.send,
                                                              .value = std::string(fact.value),
                                                              .key = std::move(open.key),
                                                              .producer = producer,
                                                              .acks = open.acks,
                                                              .event = event.id,
                                                              .at = event.at,
                                                              .append = known});
}

void AckedSurvives::on_read(const Events& event) {
    if (!event.emitter) return;
    const std::string_view name = trace_.name(event.emitter->process);
    if (const auto* delivered = event.as<model::RecordDelivered>()) {
        if (!name.starts_with("reader-")) return;
        partitions_[std::string(delivered->partition)].read.insert_or_assign(
            delivered->offset, Read{std::string(delivered->value), delivered->key});
    } else if (const auto* ended = event.as<model::FinalReadEnded>()) {
        partitions_[std::string(ended->partition)].final_read = FinalRead{
            .from = ended->from, .end = ended->end, .event = event.id, .reader = std::string(name)};
    }
}

/// Removes the acknowledged records of a deleted topic: their loss is no violation.
void AckedSurvives::forget_topic(std::string_view topic) {
    for (auto& [name, partition] : partitions_) {
        if (topic_of(name) != topic) continue;
        of_deleted_topics_.emplace(name, std::move(partition.acked));
        partition = Partition();
    }
}

// --- Verdict ---------------------------------------------------------------------------------

/// Returns the last offset of each key, among records that exist or should exist.
AckedSurvives::OffsetsByKey AckedSurvives::last_offsets(const std::string& name,
                                                        const Partition& partition) const {
    OffsetsByKey last;
    const auto note = [&](const std::optional<std::string>& key, std::int64_t offset) {
        if (!key || is_aborted(name, offset)) return;
        std::int64_t& known = last[*key];
        known = std::max(known, offset);
    };
    for (const auto& [offset, read] : partition.read) note(read.key, offset);
    for (const Acked& acked : partition.acked) {
        const ledger::OffsetRow* row = row_at(name, acked.offset);
        if (acked.acks < 0 || (row && row->is_expired_tombstone)) note(acked.key, acked.offset);
    }
    return last;
}

const ledger::OffsetRow* AckedSurvives::row_at(const std::string& partition,
                                               std::int64_t offset) const {
    const std::uint32_t number = ledger_.find_partition(partition);
    return number == ledger::kNoNumber ? nullptr
                                       : ledger_.record_index().offsets(number).find(offset);
}

bool AckedSurvives::is_aborted(const std::string& partition, std::int64_t offset) const {
    const ledger::OffsetRow* row = row_at(partition, offset);
    return row && ledger_.fate_of(*row) == ledger::TransactionFate::kAborted;
}

void AckedSurvives::judge(const std::string& name, const Partition& partition, const RunState& run,
                          Tally& tally) const {
    const bool is_compacted = run.may_compact(name);
    const OffsetsByKey last = is_compacted ? last_offsets(name, partition) : OffsetsByKey();
    const auto is_replaced = [&](const Acked& acked) {
        if (!is_compacted) return false;
        const ledger::OffsetRow* row = row_at(name, acked.offset);
        if (row && (row->compacted_before_loss || row->is_expired_tombstone)) return true;
        if (is_aborted(name, acked.offset)) return true;
        const auto found = acked.key ? last.find(*acked.key) : last.end();
        return found != last.end() && found->second > acked.offset;
    };
    const std::int64_t deleted_below = run.deleted_below(name);
    bool awaited = false;
    for (const Acked& acked : partition.acked) {
        tally.with_all += acked.acks < 0 ? 1 : 0;
        if (acked.offset < deleted_below) {
            if (!add_if_lost_earlier(name, acked, run, tally)) tally.deleted += 1;
            continue;
        }
        if (!partition.final_read) {
            tally.unknown += 1;
            awaited = awaited || acked.acks < 0;
            continue;
        }
        if (acked.offset >= partition.final_read->end && run.is_too_late_to_check(acked.event)) {
            const ledger::OffsetRow* row = row_at(name, acked.offset);
            if (row && row->fate == ledger::OffsetFate::kNotCommitted) {
                tally.unknown += 1;
                continue;
            }
        }
        const auto found = partition.read.find(acked.offset);
        if (found != partition.read.end() && found->second.value == acked.value) {
            tally.survived += 1;
        } else if (found == partition.read.end() && is_replaced(acked)) {
            tally.deleted += 1;
        } else {
            std::optional<std::string> instead;
            if (found != partition.read.end()) instead = found->second.value;
            tally.lost.push_back({&name, &acked, &*partition.final_read, std::move(instead)});
        }
    }
    if (awaited) tally.unread.push_back(&name);
}

bool AckedSurvives::add_if_lost_earlier(const std::string& name, const Acked& acked,
                                        const RunState& run, Tally& tally) const {
    if (!run.setup().has_real_clients) return false;
    const ledger::SendRef send = ledger_.sends().find(acked.value);
    if (!send.known()) return false;
    const ledger::Logs& logs = ledger_.logs();
    const ledger::Logs::Election* election = nullptr;
    for (const ledger::RecordLocation& location : ledger_.record_index().locations_of(send)) {
        if (location.written == ledger::kNoNumber) return false;
        const ledger::Logs::Partition& log = logs.partitions()[location.partition];
        election =
            log.election_without(location.offset, logs.written()[location.written].leader_epoch);
        const auto* deletion = log.deletion_of(location.offset);
        if (!election || !deletion || deletion->event < election->event) return false;
    }
    if (!election) return false;
    tally.lost.push_back({&name, &acked, nullptr, std::nullopt, election->event});
    return true;
}

Findings AckedSurvives::finish(const RunState& run) {
    Tally found;
    std::int64_t acknowledged = 0;
    for (const auto& [name, partition] : partitions_) {
        acknowledged += std::ssize(partition.acked);
        judge(name, partition, run, found);
    }
    for (const auto& [name, all] : of_deleted_topics_) {
        for (const Acked& acked : all) add_if_lost_earlier(name, acked, run, found);
    }
    std::ranges::sort(found.lost, {}, [](const Lost& lost) { return lost.acked->event; });
    Findings findings{.property = Property::kAckedSurvives,
                      .was_tested = acknowledged > 0,
                      .reports_doubts_first = !found.unread.empty()};
    findings.exposure = {{"acknowledged", acknowledged},   {"with_acks_all", found.with_all},
                         {"survived", found.survived},     {"deleted", found.deleted},
                         {"lost", std::ssize(found.lost)}, {"without_offset", without_offset_}};
    for (const Lost& lost : found.lost) findings.violations.push_back(violation_of(lost, run));
    if (found.unknown == 0) return findings;
    findings.doubts = {unchecked_records(
        found.unknown, found.unread.empty() ? "" : why_unread(*found.unread.front(), run))};
    findings.doubts.front().acks = found.with_all > 0 ? -1 : 1;
    return findings;
}

Violation AckedSurvives::violation_of(const Lost& lost, const RunState& run) const {
    const Acked& acked = *lost.acked;
    const ledger::SendRef send = ledger_.sends().find(acked.value);
    const ledger::RecordLocation location =
        location_of(ledger_, send, ledger_.find_partition(*lost.partition), acked.offset);
    Scope scope = scope_of(ledger_, send, location);
    scope.partition = *lost.partition;
    scope.leader_epochs = Range::of(acked.append ? acked.append->leader_epoch : -1);
    scope.client = trace_.name(acked.producer);
    const sim::EventId removed = lost.read ? removal_of(ledger_, location) : lost.election;
    return {
        .anomaly = Anomaly::kLostWrite,
        .scope = scope,
        .at = removed != ledger::kNoEvent ? removed : lost.read->event,
        .describe = [this, lost, &run](PropertyVerdict& verdict) { explain(lost, run, verdict); },
        .producer = scope.client,
        .acks = acked.acks};
}

// --- Text ------------------------------------------------------------------------------------

void AckedSurvives::explain(const Lost& lost, const RunState& run, PropertyVerdict& verdict) const {
    const Acked& acked = *lost.acked;
    const std::string& where = *lost.partition;
    const TopicSetup* topic = run.setup().topic(topic_of(where));
    std::string setting = acks_in_words(acked.acks);
    if (acked.acks < 0 && topic) {
        setting += fmt::format(", min.insync.replicas={}", topic->min_insync_replicas);
    }
    verdict.summary =
        fmt::format("record {} of {} was acknowledged and then lost", acked.value, where);
    verdict.expected = fmt::format("{}@{} = {}, readable from {} on ({})", where, acked.offset,
                                   acked.value, in_ms(acked.at), setting);
    verdict.subjects = {
        {"records", where, acked.offset, acked.offset + 1},
        {"send", std::string(trace_.name(acked.producer)), acked.send, acked.send + 1}};
    if (!lost.read) {
        verdict.observed = "a broker without it became the leader, before its offset was deleted";
        verdict.witness = {{acked.event, std::string(kThePromise)},
                           {lost.election, "violated here"}};
        keep_few(verdict.witness);
        return;
    }
    if (lost.instead) {
        verdict.observed = fmt::format("{} read {} at {}@{}", lost.read->reader, *lost.instead,
                                       where, acked.offset);
    } else {
        verdict.observed =
            fmt::format("{} read {} from {} up to {}: nothing at {}", lost.read->reader, where,
                        lost.read->from, lost.read->end, acked.offset);
    }
    verdict.witness = witness_of_loss({.partition = where,
                                       .offset = acked.offset,
                                       .append = acked.append,
                                       .acked_at = acked.event,
                                       .missed_at = lost.read->event},
                                      partition_events_, run);
}

}  // namespace assize::checkers
