#include "checkers/jepsen/anomaly.h"

#include <utility>

namespace assize::checkers {

namespace {

using enum AnomalyKind;

// Kafka does not isolate the writes of different transactions from each other. Records from other
// clients can therefore appear between the records of a transaction. This is allowed with every
// configuration.
bool is_always_allowed(AnomalyKind kind) {
    return kind == kIntSendSkip || kind == kG0 || kind == kG0Realtime;
}

// Returns true for the anomalies that are allowed if consumers subscribe as a group. A rebalance
// changes the positions of consumers, and the history does not record these changes.
bool is_allowed_by_subscribing(AnomalyKind kind) {
    return kind == kPollSkip || kind == kNonmonotonicPoll;
}

bool is_loss(AnomalyKind kind) {
    return kind == kLostWrite || kind == kUnseen;
}

bool is_isolation(AnomalyKind kind) {
    return kind == kG1a || kind == kAbortedReadInAbortedReader || kind == kPrecommittedRead ||
           kind == kG1c || kind == kG1cRealtime;
}

// Returns true for the anomalies that concern the committed offsets of a consumer group.
bool concerns_groups(AnomalyKind kind) {
    return kind == kCommittedOffsetRegress || kind == kGroupDeliversTwice ||
           kind == kGroupLosesRecords;
}

// Returns true if the configuration allows the anomaly, regardless of the faults.
bool is_allowed_by(const KafkaContract& contract, AnomalyKind kind, Trait trait) {
    if (contract.acks != KafkaContract::Acks::kAll) {
        // Without acks=all, an acknowledged record may exist on only one replica, and can be lost
        // with that replica. Another record then gets the same offset.
        if (is_loss(kind) || kind == kAppendNotLinearizable) return true;
        if (kind == kNonmonotonicSend || trait == Trait::kAcknowledgedOnly) return true;
    }
    if (contract.unclean_leader_election_enable) {
        // An unclean election can truncate the log, and consumers then move back to the new log
        // end.
        if (is_loss(kind) || is_allowed_by_subscribing(kind) || concerns_groups(kind)) return true;
        if (kind == kInconsistentOffsets || kind == kAppendNotLinearizable) return true;
        if (kind == kNonmonotonicSend) return true;
    }
    if (!contract.enable_idempotence && contract.retries) {
        if (kind == kDuplicate) return true;
        if (contract.several_in_flight &&
            (kind == kNonmonotonicSend || kind == kIntNonmonotonicSend)) {
            return true;
        }
    }
    return !contract.read_committed && is_isolation(kind) && trait != Trait::kFuture;
}

}  // namespace

std::string_view to_string(AnomalyKind kind) {
    constexpr std::array<std::string_view, kAnomalyKinds> kNames{
        "G0",
        "G0-realtime",
        "G1a",
        "G1c",
        "G1c-realtime",
        "aborted-read-in-aborted-reader",
        "append-not-linearizable",
        "committed-offset-regress",
        "duplicate",
        "garbage-read",
        "group-delivers-twice",
        "group-loses-records",
        "inconsistent-offsets",
        "int-nonmonotonic-poll",
        "int-nonmonotonic-send",
        "int-poll-skip",
        "int-send-skip",
        "lost-write",
        "nonmonotonic-poll",
        "nonmonotonic-send",
        "poll-skip",
        "precommitted-read",
        "unseen",
    };
    return kNames[static_cast<std::size_t>(kind)];
}

void HistoryAnomaly::tell(std::string_view name, Term term) {
    details.push_back({.name = name, .term = std::move(term)});
}

bool HistoryFindings::is_allowed(AnomalyKind kind, Trait trait, const Setting& setting) {
    if (is_always_allowed(kind)) return true;
    // Cycles that depend on the order of appends are always allowed. We search for them only if the
    // option ww-deps is set.
    if (trait == Trait::kAppendOrder) return true;
    if (setting.sub_via == SubVia::kSubscribe && is_allowed_by_subscribing(kind)) return true;
    return setting.contract && is_allowed_by(*setting.contract, kind, trait);
}

}  // namespace assize::checkers
