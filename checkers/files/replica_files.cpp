#include "checkers/files/replica_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <set>
#include <tuple>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/core/send_value.h"
#include "checkers/core/witness.h"
#include "checkers/properties/delivery/missing_batches.h"
#include "checkers/properties/ledger_property.h"

namespace assize::checkers::files {

namespace {

struct StoredLog {
    const ReplicaFiles* of;
    std::string error;
    std::int64_t start = 0;
    std::int64_t end = 0;
    std::map<std::int64_t, StoredRecord> records = {};
    std::set<std::string, std::less<>> identities = {};

    bool can_lead() const { return of->role != ReplicaFiles::Role::kOther; }
    bool is_compared() const { return of->is_serving && of->role <= ReplicaFiles::Role::kInSync; }
    const StoredRecord* at(std::int64_t offset) const {
        return records.contains(offset) ? &records.at(offset) : nullptr;
    }
};

StoredLog read_stored_log(const PartitionFiles& partition, const ReplicaFiles& replica) {
    StoredLog log{&replica, replica.error};
    const bool concerns_other_topic =
        replica.topic_id && !partition.topic_id.empty() && replica.topic_id != partition.topic_id;
    if (!replica.segments || concerns_other_topic) {
        if (log.is_compared() && log.error.empty()) log.error = "it has no folder for this topic";
        return log;
    }
    std::string torn;
    bool is_first = true;
    for (const auto& [name, segment] : *replica.segments) {
        const std::int64_t base = std::atoll(name.c_str());
        if (std::exchange(is_first, false)) log.start = base;
        log.end = std::max({log.end, base, segment.end});
        for (const StoredRecord& record : segment.records) {
            log.identities.insert(record.identity);
            log.records.insert_or_assign(record.offset, record);
        }
        if (!torn.empty()) log.error = torn;
        if (segment.is_torn) torn = name + " has an invalid batch";
    }
    // A JVM that is killed can leave half a batch at the end of its log, but not a committed one.
    if (!torn.empty() && log.end < partition.read_end) log.error = torn;
    return log;
}

bool may_have_records(const ReplicaFiles& replica) {
    const auto is_filled = [](const auto& file) { return !file.second.is_empty; };
    return !replica.error.empty() ||
           (replica.segments && std::ranges::any_of(*replica.segments, is_filled));
}

std::string holding(const StoredLog& log, std::int64_t offset) {
    const StoredRecord* record = log.at(offset);
    if (!record) return log.of->broker + " has no record";
    return fmt::format("{} has {} from leader epoch {}", log.of->broker,
                       parse_send_value(record->identity) ? record->identity : "a record",
                       record->leader_epoch);
}

std::string difference_at(std::int64_t offset, const StoredLog& one, const StoredLog& other) {
    const StoredRecord *own = one.at(offset), *others = other.at(offset);
    if (!own) {
        return fmt::format("the log of {} ends at offset {}, and the log of {} at offset {}",
                           one.of->broker, one.end, other.of->broker, other.end);
    }
    if (offset < other.start) {
        return fmt::format("{}, and {} has deleted it, although that was not due",
                           holding(one, offset), other.of->broker);
    }
    if (!others || own->leader_epoch != others->leader_epoch || parse_send_value(own->identity))
        return holding(one, offset) + ", and " + holding(other, offset);
    return fmt::format("{} and {} have different records from leader epoch {}", one.of->broker,
                       other.of->broker, own->leader_epoch);
}

/// Returns the first offset at which `other` lacks a record of `one`, has a different record, or
/// ends too early.
std::optional<std::int64_t> first_mismatch(const PartitionFiles& partition, const StoredLog& one,
                                           const StoredLog& other) {
    // Above the high watermark, a follower may still have to truncate. But if two logs have the
    // same epoch at an offset, they must be equal up to it. That also covers the internal topics,
    // which have no final read.
    std::int64_t end = partition.read_end;
    for (const auto& [offset, record] : one.records) {
        if (other.at(offset) && other.at(offset)->leader_epoch == record.leader_epoch)
            end = std::max(end, offset + 1);
    }
    // Each replica applies the retention by itself.
    const std::int64_t kept = partition.first_to_keep.value_or(other.start);
    const std::int64_t start = std::max(partition.read_from, std::min(other.start, kept));
    for (const auto& [offset, record] : one.records) {
        if (offset < start || offset >= end) continue;
        // Each replica compacts its own log, but that never moves the end of the log.
        const bool may_be_removed = partition.is_compacted && offset < other.end;
        if (other.at(offset) ? *other.at(offset) != record : !may_be_removed) return offset;
    }
    // Compaction and retention remove only committed records, so a log must reach beyond them.
    if (other.end < one.end && !one.at(other.end)) return other.end;
    return std::nullopt;
}

void compare_replicas(const PartitionFiles& partition, std::vector<const StoredLog*> logs,
                      FileFindings& findings) {
    for (const StoredLog* one : logs) {
        for (const StoredLog* other : logs) {
            const auto at = one == other ? std::nullopt : first_mismatch(partition, *one, *other);
            if (!at) continue;
            PropertyVerdict found;
            found.expected = "the in-sync replicas have the same records in their files";
            found.observed = difference_at(*at, *one, *other);
            found.summary = fmt::format("the in-sync replicas of {} differ at offset {}: {}",
                                        partition.name, *at, found.observed);
            found.subjects = {{"records", partition.name, *at, *at + 1}};
            found.witness = {{partition.last_event, "violated here"}};
            Violation violation{Anomaly::kReplicaInvariant,
                                {.partition = partition.name, .offsets = Range::of(*at)},
                                partition.last_event,
                                describe_as(found)};
            if (partition.had_unclean_election)
                violation.guarantee = not_guaranteed(partition.name + " had an unclean election");
            const bool is_short = *at >= other->end;
            findings.disagreements[is_short ? Property::kHighWatermark : Property::kLogMatching]
                .push_back(std::move(violation));
            return;
        }
    }
    findings.agreeing += logs.size() > 1 ? 1 : 0;
}

FileFindings::Loss look_for_lost(const PartitionFiles& partition, const LossClaim& claim,
                                 const std::vector<StoredLog>& logs) {
    constexpr const char* kPlaces[] = {
        "still in the log of the leader, {}", "still on {}, which is in the ISR",
        "still on {}, which is an eligible leader replica", "still on {}, which is not in the ISR"};
    for (const StoredLog& log : logs) {
        const StoredRecord* record = log.at(claim.offset);
        if (claim.offset < 0 ? !log.identities.contains(claim.record)
                             : !record || record->identity != claim.record)
            continue;
        const auto place = fmt::runtime(kPlaces[static_cast<int>(log.of->role)]);
        return {partition.name, claim, fmt::format(place, log.of->broker), log.can_lead()};
    }
    const bool is_certain = std::ranges::all_of(logs, &std::string::empty, &StoredLog::error);
    return {partition.name, claim,
            !is_certain       ? "in none of the files that could be read"
            : logs.size() < 2 ? "gone from the files of every broker"
                              : fmt::format("gone from all {} replicas", logs.size()),
            false};
}

}  // namespace

std::map<std::string, std::vector<LossClaim>> claims_of_loss(const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    std::map<std::string, std::vector<LossClaim>> claims;
    ledger.sends().for_each([&](state::SendRef ref) {
        const state::Send send = ledger.sends().at(ref);
        if (!send.ok() || send.partition == state::kNoNumber) return;
        // A record can be missing at its acknowledged offset although a retry has written it
        // elsewhere.
        const auto reported = location_of(ledger, ref, send.partition, send.offset);
        const bool is_missing = send.offset >= 0 && !reported.survives && !reported.deleted &&
                                ledger.record_index().final_read(send.partition);
        if (!is_missing && !ledger.record_index().is_lost(ref)) return;
        if (may_survive_unread(ref, run)) return;
        claims[ledger.partition_name(send.partition)].push_back(
            {fmt::format("{}/{}", producer_of(ledger, ref), ref.number), send.offset, ref});
    });
    return claims;
}

void examine(const PartitionFiles& partition, FileFindings& findings) {
    // The folders of a partition that was created a moment ago may not exist yet.
    if (partition.read_end == 0 && partition.lost.empty() &&
        std::ranges::none_of(partition.replicas, may_have_records))
        return;
    std::vector<StoredLog> logs;
    for (const ReplicaFiles& each : partition.replicas)
        logs.push_back(read_stored_log(partition, each));
    std::ranges::sort(logs, {}, [](auto& log) { return std::tie(log.of->role, log.of->broker); });
    std::vector<const StoredLog*> in_sync;
    for (const StoredLog& log : logs) {
        if (log.error.empty() && log.is_compared()) in_sync.push_back(&log);
        const bool is_needed = log.is_compared() || (log.can_lead() && !partition.lost.empty());
        if (log.error.empty() || !is_needed) continue;
        findings.unreadable.push_back(fmt::format("the log of {} on {} could not be read: {}",
                                                  partition.name, log.of->broker, log.error));
    }
    compare_replicas(partition, in_sync, findings);
    for (const LossClaim& claim : partition.lost)
        findings.losses.push_back(look_for_lost(partition, claim, logs));
}

void report_files(const FileFindings& findings, CheckerSet& checked, OutsideEvidence& outside) {
    for (const auto& [property, violations] : findings.disagreements)
        outside.findings.push_back({.property = property, .violations = violations});
    if (!findings.unreadable.empty()) outside.unknowns.push_back(findings.unreadable.front());
    for (const FileFindings::Loss& each : findings.losses) {
        if (each.is_refuted) checked.on_found_in_files(each.claim.send, each.where);
    }
    if (const auto* kept = sim::find_by(findings.losses, true, &FileFindings::Loss::is_refuted)) {
        outside.unknowns.push_back(
            fmt::format("record {} of {} was acknowledged and not read at the end; it is {}",
                        kept->claim.record, kept->partition, kept->where));
    }
}

}  // namespace assize::checkers::files
