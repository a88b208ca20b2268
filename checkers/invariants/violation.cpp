#include "checkers/invariants/violation.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace assize::checkers {

namespace {

constexpr auto kStatements = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"L1", "each batch begins where the one before it ended"},
    {"L2", "log start <= high watermark <= log end, and recovery point <= log end"},
    {"L3", "leader epochs never decrease within a log, and those in its epoch cache increase"},
    {"L4", "a search with an index returns the same as a full scan"},
    {"L5",
     "after a restart, a log has a prefix of the records that it had before, with all durable "
     "ones"},
    {"L6",
     "the producer state of a log follows from its batches, and a batch that it recognizes as a "
     "duplicate is among them"},
    {"L7", "retention deletes only committed, due records from the front; log starts increase"},
    {"L8", "compaction replaces only whole committed segments, and only of compacted topics"},
    {"L10", "a record at an offset and epoch never changes"},
    {"R1", "a leader epoch of a partition has one leader, and only that broker appends as leader"},
    {"R2", "the epochs of a partition increase, and a new leader has a new epoch"},
    {"R3",
     "ISR and ELR are disjoint sets of replicas, and the leader is in the ISR and not fenced"},
    {"R4", "a leader waits for all members of the ISR that the controller knows"},
    {"R5", "a follower has at least the records that its leader believes it to have"},
    {"R6", "logs that agree at an offset and epoch agree below"},
    {"R7", "each member of the ISR has all committed records"},
    {"R8", "a new leader has all committed records"},
    {"R9", "an acknowledged record is on at least one replica"},
    {"R10",
     "a leader's high watermark never decreases, and all members of the ISR have the records below "
     "it"},
    {"R11", "a committed record is the same under all later leaders"},
    {"R12", "a member of the ISR truncates no committed record"},
    {"R13", "acks=all is answered when the whole ISR has the records, and is large enough"},
    {"R14", "nothing is committed while the ISR is smaller than min.insync.replicas"},
    {"R15", "a replica joins the ISR with all committed records and its current broker epoch"},
    {"R16",
     "nodes apply only committed metadata, and a follower fetches from one leader at a time"},
    {"R17", "a follower serves only records below its high watermark"},
    {"R18", "a reassignment ends when its new replicas are in sync"},
    {"R19", "a replica whose log directory failed neither leads nor follows"},
    {"K1", "an epoch of the quorum has one leader"},
    {"K2", "the epoch of a node never decreases, and is stored before the node acts on it"},
    {"K3",
     "a voter grants one vote in an epoch, to a candidate whose log is at least as long as its "
     "own"},
    {"K4", "a majority of the voters has each committed record"},
    {"K5", "the high watermark of the quorum never decreases, and is within the log"},
    {"K6", "all nodes have the same committed records"},
    {"K7", "the leader of the quorum has all committed records"},
    {"K8", "each committed record is on a voter that has started"},
    {"K9", "a snapshot contains committed records only, and there is one where a log begins"},
    {"K10", "a controller that accepts requests never loads a snapshot"},
    {"K11", "no node truncates metadata that it knows to be committed"},
    {"K12", "nodes change their roles as the protocol of the quorum says"},
    {"K13",
     "a pre-vote changes nothing, and no epoch begins without a majority that can be reached"},
    {"K14", "all nodes of the quorum name the same voters"},
    {"K15", "nodes that applied the same metadata offset have equal images"},
    {"K16", "a controller answers a change only when its records are committed"},
    {"K17", "the epochs of a broker increase, and each is the offset of its registration"},
    {"K18", "a fenced broker leads nothing, and a broker shuts down when it leads nothing"},
    {"G1", "a group changes its state as the protocol says, and its generations increase"},
    {"G2", "a partition is assigned to one member of a group at a time"},
    {"G3", "only members in the current generation commit offsets"},
    {"G4", "a member id and an instance id belong to one member"},
    {"G7", "the epochs of a member increase, and a stable group has all members in its epoch"},
    {"G8", "a stable read of an offset waits for the transactions that have one of the partition"},
    {"G9", "offsets of partitions that a group reads do not expire"},
    {"P5", "a producer id and its epoch belong to one producer"},
    {"P9", "an idempotent producer has at most five batches of a partition under way"},
    {"T1", "a transaction changes its state as the protocol says"},
    {"T2", "a partition of __transaction_state has one coordinator in a leader epoch"},
    {"T3", "a producer id belongs to one transactional id"},
    {"T4",
     "markers follow a committed decision, and a transaction is complete when all its partitions "
     "have one"},
    {"T5", "all markers of a transaction are of its decision"},
    {"T8",
     "the last stable offset is at most the high watermark, and the begin of the first open "
     "transaction"},
    {"T9", "the epoch of a producer id never decreases"},
    {"T10", "a transaction is open in a partition while its coordinator has the partition in it"},
    {"T11",
     "a marker has a later epoch than the records before it, if each transaction has its "
     "own"},
    {"G10", "a coordinator loads the offsets that its partition of __consumer_offsets has"},
});

}  // namespace

std::string_view statement_of(std::string_view invariant) {
    const auto* const found =
        std::ranges::find(kStatements, invariant, [](const auto& entry) { return entry.first; });
    return found == kStatements.end() ? std::string_view() : found->second;
}

std::vector<std::string_view> all_invariants() {
    std::vector<std::string_view> all;
    for (const auto& [invariant, statement] : kStatements) all.push_back(invariant);
    return all;
}

std::string to_string(const Violation& violation) {
    std::string events;
    for (const sim::EventId id : violation.witnesses) {
        events += fmt::format("{}{}", events.empty() ? "" : ", ", id.value());
    }
    return fmt::format("{} of {}: {}: expected {}, observed {} (events {})", violation.invariant,
                       violation.about, violation.statement, violation.expected, violation.observed,
                       events);
}

void Violations::add(std::string_view invariant, Finding finding) {
    const auto known = std::ranges::count(all_, invariant, &Violation::invariant);
    if (static_cast<std::size_t>(known) >= kMaxEach) return;
    std::erase_if(finding.witnesses,
                  [this](sim::EventId id) { return id.value() == 0 || id == event_; });
    std::ranges::sort(finding.witnesses);
    finding.witnesses.push_back(event_);
    all_.push_back({.invariant = std::string(invariant),
                    .statement = std::string(statement_of(invariant)),
                    .about = std::move(finding.about),
                    .expected = std::move(finding.expected),
                    .observed = std::move(finding.observed),
                    .witnesses = std::move(finding.witnesses),
                    .seen_at = event_,
                    .causes = std::move(finding.causes),
                    .partition = std::move(finding.partition)});
    if (on_violation_) on_violation_(all_.back());
}

}  // namespace assize::checkers
