// The exceptions for faults: docs/kafka/rules.md#promises-after-faults. Each names the fault that
// happened, and applies only to what follows from it.

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "checkers/contract/contract.h"
#include "checkers/contract/property.h"
#include "checkers/invariants/kraft/kraft_checker.h"
#include "checkers/invariants/log/undetected_divergence.h"
#include "checkers/invariants/violation.h"

namespace assize::checkers {

namespace {

Guarantee not_promised_since(std::string fault) {
    return {.promise = Promise::kNone, .reason = std::move(fault)};
}

bool is_about_transactions(Invariant invariant) {
    return invariant >= Invariant::kT1 && invariant <= Invariant::kT11;
}

}  // namespace

Guarantee Contract::of_violation(const Violation& violation, Property property) const {
    const Invariant invariant = violation.invariant;
    // These invariants compare a log with its own disk, which no damaged message can change.
    const bool is_local =
        invariant == Invariant::kL4 || invariant == Invariant::kL5 || invariant == Invariant::kL8;
    if (!is_local) {
        if (auto why = excuse_by_lost_metadata(violation.seen_at)) {
            return not_promised_since(std::move(*why));
        }
        if (auto why = excuse_by_damaged_message(Reach::kCluster, violation.seen_at)) {
            return not_promised_since(std::move(*why));
        }
    }
    if (auto why = excuse_by_silent_difference(violation)) {
        return not_promised_since(std::move(*why));
    }
    if (is_about_transactions(invariant)) return of_transactions(violation, property);
    // A coordinator that lost the last epochs of a transactional id assigns them again.
    if (auto why =
            invariant == Invariant::kP5 ? excuse_for_topic("__transaction_state") : std::nullopt) {
        return not_promised_since(std::move(*why));
    }
    // Faults that came later void nothing.
    return of_control(property);
}

/// Returns the guarantee, unless a fault that happened voids it.
Guarantee Contract::unless_void(Property property, Guarantee guarantee) const {
    if (guarantee.promise == Promise::kNone || property == Property::kSendsEnd) return guarantee;
    const sim::EventId now(trace_.size());
    const PropertyCategory category = category_of(property);
    const bool is_about_cluster =
        category == PropertyCategory::kReplication || category == PropertyCategory::kControl;
    if (is_about_cluster || category == PropertyCategory::kLiveness) {
        if (auto why = excuse_by_lost_metadata(now)) return not_promised_since(std::move(*why));
    }
    // Record batches have a checksum.
    if (property == Property::kLogIntegrity || property == Property::kNoPhantom) return guarantee;
    const Reach reach = is_about_cluster ? Reach::kCluster : Reach::kClients;
    if (auto why = excuse_by_damaged_message(reach, now)) {
        return not_promised_since(std::move(*why));
    }
    return guarantee;
}

std::optional<std::string> Contract::excuse_by_silent_difference(const Violation& violation) const {
    constexpr auto kAboutRoles =
        std::to_array({Invariant::kR1, Invariant::kR2, Invariant::kR4, Invariant::kR14,
                       Invariant::kR16, Invariant::kR19, Invariant::kL8, Invariant::kK1,
                       Invariant::kK2, Invariant::kK10, Invariant::kK12, Invariant::kK14});
    if (std::ranges::count(kAboutRoles, violation.invariant) > 0) return std::nullopt;
    const UndetectedDivergence* difference = differences_.first_in(violation.partition);
    if (!difference || difference->since > violation.seen_at) return std::nullopt;
    return fmt::format("a replica of {} may differ from the others: {}", violation.partition,
                       to_string(difference->cause));
}

/// A voter that lost its disk has neither its vote nor the records that it had confirmed. Kafka
/// asks the operator to wait until a majority of the other voters has all records. If it votes
/// before, a controller without them may be elected, and all that they said is void: ISRs, leader
/// epochs, broker epochs.
std::optional<std::string> Contract::excuse_by_lost_metadata(sim::EventId until) const {
    const auto& lost = quorum_.metadata_lost();
    if (!lost || lost->seen_at > until) return std::nullopt;
    const std::string voter = setup_.node_name(lost->voter);
    if (std::ranges::count(setup_.nodes, true, &NodeSetup::is_voter) == 1) {
        return fmt::format(
            "committed metadata was lost: a fault took records from the disk of {}, the only "
            "controller",
            voter);
    }
    return fmt::format(
        "committed metadata was lost: {} had lost its disk, and its vote made {} the controller of "
        "epoch {}",
        voter, voter == setup_.node_name(lost->leader) ? "itself" : setup_.node_name(lost->leader),
        lost->epoch);
}

std::optional<std::string> Contract::excuse_for_second_topic(std::string_view partition,
                                                             sim::EventId event) const {
    for (const Loss& loss : losses_.losses()) {
        if (loss.partition == partition && loss.excuse == Loss::Excuse::kMetadataLost &&
            loss.elected_at < event) {
            return loss.excuse_in_words();
        }
    }
    return std::nullopt;
}

/// Kafka checks the record batches in a message and believes the rest: high watermarks, offsets,
/// epochs, even the leader epoch of a batch. A message between brokers or controllers can break
/// everything, one of a client only what clients see.
std::optional<std::string> Contract::excuse_by_damaged_message(Reach reach,
                                                               sim::EventId until) const {
    const auto is_node = [&](const std::string& name) {
        return std::ranges::find(setup_.nodes, name, &NodeSetup::name) != setup_.nodes.end();
    };
    for (const DamagedMessages::Message& message : damaged_messages_.all()) {
        if (message.received_at > until) break;
        const bool is_inner = is_node(message.sender) && is_node(message.receiver);
        if (reach == Reach::kCluster && !is_inner) continue;
        return to_string(message) + ", and Kafka checks only the record batches in a message";
    }
    return std::nullopt;
}

/// A batch that a broker refuses as too large is split and sent again, whatever `retries` is:
/// batches that were in flight meanwhile come before it.
/// Source: Kafka, Sender.completeBatch and RecordAccumulator.splitAndReenqueue.
std::optional<std::string> Contract::excuse_by_split_batch(const ProducerSetup& producer) const {
    const bool keeps_order = producer.enable_idempotence || producer.max_in_flight == 1;
    if (keeps_order || !has_split_.contains(producer.name)) return std::nullopt;
    return fmt::format(
        "a batch of {} was too large for the broker, and was split and sent again after later "
        "ones: retries=0 does not prevent that",
        producer.name);
}

std::optional<std::string> Contract::excuse_by_unread_marker(const UnreadMarkers::Marker& marker,
                                                             sim::EventId event) const {
    const UnreadMarkers::Leader* leader = unread_markers_.find(marker, event);
    if (!leader) return std::nullopt;
    return fmt::format(
        "{} led {} without the marker at {}: the record at {} is damaged on its disk",
        setup_.node_name(leader->broker), marker.partition, marker.offset, leader->damaged_at);
}

std::optional<std::string> Contract::excuse_for_stale_state(const std::string& worker,
                                                            const PipelineSetup& pipeline,
                                                            sim::EventId transformed) const {
    for (const std::string& partition : setup_.partitions_of(pipeline.output)) {
        const Deletion* deletion = deletion_of(partition, 0);
        if (!deletion || !deletion->is_due || deletion->event > transformed) continue;
        return fmt::format("{} restores its state from {}, of which {} deleted records", worker,
                           partition, to_string(deletion->limit));
    }
    const std::int64_t host = processes_.find(worker).host;
    if (stale_counts_.has_reached(host, pipeline.output, transformed)) {
        return fmt::format(
            "{} restores its state from {}, and asked a broker that did not know the partitions "
            "that had been added",
            worker, pipeline.output);
    }
    if (!stale_ends_.has_reached(host, StaleEndOffsets::Answer::kEndOffset, pipeline.output,
                                 transformed)) {
        return std::nullopt;
    }
    return fmt::format(
        "{} restored its state up to an end offset of {} from a leader that had been replaced",
        worker, pipeline.output);
}

/// The applications commit offsets without a leader epoch, so the next owner cannot tell that its
/// leader is out of date. Source: KIP-320.
std::optional<std::string> Contract::excuse_for_stale_reset(const std::string& consumer,
                                                            std::string_view partition,
                                                            sim::EventId reset) const {
    const std::string topic(topic_of(partition));
    // A response has one error: that of another partition may hide OFFSET_OUT_OF_RANGE.
    const auto has_got = [&](StaleEndOffsets::Answer answer) {
        return stale_ends_.has_reached(processes_.find(consumer).host, answer, topic, reset);
    };
    if (!has_got(StaleEndOffsets::Answer::kOutOfRange) &&
        !has_got(StaleEndOffsets::Answer::kEndOffset))
        return std::nullopt;
    return fmt::format(
        "{} asked a leader that had been replaced, for which its offset was out of range",
        consumer);
}

}  // namespace assize::checkers
