#include "scenarios/kafka/inside/replica_files.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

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
#include "model/wire/record_batch.h"
#include "reports/words/sentences.h"
#include "scenarios/run/workloads/record_events.h"

namespace assize::scenarios::real {

namespace {

using checkers::Property;
using checkers::PropertyVerdict;

struct StoredLog {
    const ReplicaFiles* of;
    std::string error;
    std::int64_t start = 0;
    std::int64_t end = 0;
    std::map<std::int64_t, model::wire::Record> records = {};
    std::set<std::string, std::less<>> identities = {};

    bool can_lead() const { return of->role != ReplicaFiles::Role::kOther; }
    bool is_compared() const { return of->is_serving && of->role <= ReplicaFiles::Role::kInSync; }
    const model::wire::Record* at(std::int64_t offset) const {
        return records.contains(offset) ? &records.at(offset) : nullptr;
    }
};

/// Returns false if bytes remain that are not a valid batch.
bool read_segment(const std::string& content, StoredLog& log) {
    auto batch = model::wire::BatchRange(std::as_bytes(std::span(content))).begin();
    for (; batch != std::default_sentinel; ++batch) {
        auto records = batch->records();
        if (!records || !check_crc(*batch)) return false;
        log.end = std::max(log.end, batch->next_offset().value());
        for (model::wire::Record& record : *records) {
            record.leader_epoch = batch->leader_epoch();
            log.identities.emplace(identity(record));
            log.records.insert_or_assign(record.offset.value(), record);
        }
    }
    // With log.preallocate, a segment ends with zeros.
    return content.find_first_not_of('\0', content.size() - batch.rest().size()) == content.npos;
}

StoredLog read_stored_log(const PartitionFiles& partition, const ReplicaFiles& replica) {
    StoredLog log{&replica, replica.error};
    const auto concerns_other_topic = [&](const auto& file) {
        return file.first == "partition.metadata" &&
               file.second.find("topic_id: ") != std::string::npos &&
               file.second.find(partition.topic_id) == std::string::npos;
    };
    if (!replica.files || std::ranges::any_of(*replica.files, concerns_other_topic)) {
        if (log.is_compared() && log.error.empty()) log.error = "it has no folder for this topic";
        return log;
    }
    std::string torn;
    bool is_first = true;
    for (const auto& [name, content] : *replica.files) {
        if (name == "partition.metadata") continue;
        const std::int64_t base = std::atoll(name.c_str());
        if (std::exchange(is_first, false)) log.start = base;
        log.end = std::max(log.end, base);
        if (!torn.empty()) log.error = torn;
        if (!read_segment(content, log)) torn = name + " has an invalid batch";
    }
    // A JVM that is killed can leave half a batch at the end of its log, but not a committed one.
    if (!torn.empty() && log.end < partition.read_end) log.error = torn;
    return log;
}

bool may_have_records(const ReplicaFiles& replica) {
    const auto is_filled = [](const auto& file) {
        return file.first != "partition.metadata" && !file.second.empty();
    };
    return !replica.error.empty() ||
           (replica.files && std::ranges::any_of(*replica.files, is_filled));
}

std::string holding(const StoredLog& log, std::int64_t offset) {
    const model::wire::Record* record = log.at(offset);
    if (!record) return log.of->broker + " has no record";
    return fmt::format(
        "{} has {} from leader epoch {}", log.of->broker,
        checkers::parse_send_value(identity(*record)) ? identity(*record) : "a record",
        record->leader_epoch.value_or(model::LeaderEpoch(-1)).value());
}

/// Returns the first offset at which `other` lacks a record of `one`, or has a different record.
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
    for (const auto& [offset, record] : one.records) {
        if (offset < std::max(partition.read_from, other.start) || offset >= end) continue;
        // Each replica compacts its own log, but that never moves the end of the log.
        const bool may_be_removed = partition.is_compacted && offset < other.end;
        if (other.at(offset) ? *other.at(offset) != record : !may_be_removed) return offset;
    }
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
            found.observed = holding(*one, *at) + ", and " + holding(*other, *at);
            found.summary = fmt::format("the in-sync replicas of {} differ at offset {}: {}",
                                        partition.name, *at, found.observed);
            found.subjects = {{"records", partition.name, *at, *at + 1}};
            found.witness = {{partition.last_event, "violated here"}};
            checkers::Violation violation{
                checkers::Anomaly::kReplicaInvariant,
                {.partition = partition.name, .offsets = checkers::Range::of(*at)},
                partition.last_event,
                describe_as(found)};
            if (partition.had_unclean_election)
                violation.guarantee =
                    checkers::not_guaranteed(partition.name + " had an unclean election");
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
        const model::wire::Record* record = log.at(claim.offset);
        if (claim.offset < 0 ? !log.identities.contains(claim.record)
                             : !record || identity(*record) != claim.record)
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

std::map<std::string, std::vector<LossClaim>> claims_of_loss(const checkers::RunState& run) {
    const checkers::state::Ledger& ledger = run.ledger();
    std::map<std::string, std::vector<LossClaim>> claims;
    ledger.sends().for_each([&](checkers::state::SendRef ref) {
        const checkers::state::Send send = ledger.sends().at(ref);
        if (!send.ok() || send.partition == checkers::state::kNoNumber) return;
        // A record can be missing at its acknowledged offset although a retry has written it
        // elsewhere.
        const auto reported = checkers::location_of(ledger, ref, send.partition, send.offset);
        const bool is_missing = send.offset >= 0 && !reported.survives && !reported.deleted &&
                                ledger.record_index().final_read(send.partition);
        if (!is_missing && !ledger.record_index().is_lost(ref)) return;
        if (checkers::may_survive_unread(ref, run)) return;
        claims[ledger.partition_name(send.partition)].push_back(
            {fmt::format("{}/{}", checkers::producer_of(ledger, ref), ref.number), send.offset,
             ref});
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

std::vector<std::string> report_files(const FileFindings& findings, checkers::CheckerSet& checked,
                                      checkers::OutsideEvidence& outside) {
    for (const auto& [property, violations] : findings.disagreements)
        outside.findings.push_back({.property = property, .violations = violations});
    if (!findings.unreadable.empty()) outside.unknowns.push_back(findings.unreadable.front());
    std::map<std::string, std::int64_t> places;
    for (const FileFindings::Loss& each : findings.losses) {
        if (each.is_refuted) checked.on_found_in_files(each.claim.send, each.where);
        places[each.where] += 1;
    }
    if (const auto* kept = sim::find_by(findings.losses, true, &FileFindings::Loss::is_refuted)) {
        outside.unknowns.push_back(
            fmt::format("record {} of {} was acknowledged and not read at the end; it is {}",
                        kept->claim.record, kept->partition, kept->where));
    }
    std::vector<std::string> events;
    for (const auto& [where, count] : places) {
        events.push_back(fmt::format("{} {} {}", reports::count_of(count, "missing record"),
                                     count == 1 ? "is" : "are", where));
    }
    if (findings.agreeing > 0)
        events.push_back("the in-sync replicas agree in " +
                         reports::count_of(findings.agreeing, "partition"));
    std::vector<std::string> notes = findings.unreadable;
    if (!events.empty())
        notes.insert(notes.begin(),
                     fmt::format("the segment files show that {}", fmt::join(events, "; ")));
    return notes;
}

}  // namespace assize::scenarios::real
