#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "checkers/properties/group/delivery.h"
#include "checkers/properties/group/describe_incident.h"
#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

namespace {

/// Returns the event that committed the first skipped record, or kNoEvent. An unclean election can
/// commit a record long after its append. By then, the group may have passed that offset in the
/// previous leader's log.
sim::EventId commit_of_skipped(const Incident& incident, const state::Ledger& ledger) {
    const std::uint32_t written =
        location_of(ledger, incident.send, incident.partition, incident.first).written;
    return written == state::kNoNumber ? state::kNoEvent
                                       : ledger.logs().written()[written].committed;
}

/// Returns the event that deleted the partition's topic, or kNoEvent.
sim::EventId deletion_of_topic(std::uint32_t partition, const state::Ledger& ledger) {
    const auto* deletion = ledger.logs().at(partition).topic_deletion();
    return deletion ? deletion->event : state::kNoEvent;
}

/// Returns the event at which a group repeated the records or moved past them.
sim::EventId time_of(const Incident& incident, const RunState& run) {
    sim::EventId at = std::max(incident.again, incident.began);
    if (incident.transaction != state::kNoNumber)
        at = std::max(at, settled_by(incident.transaction, run));
    if (at == state::kNoEvent && incident.kind == CauseKind::kNotDelivered) {
        at = incident.one->first_delivery_above(incident.last);
    }
    // If the group committed an offset past the records but no consumer has started at that offset,
    // use the deletion of the topic. After the deletion, no consumer can read the records.
    if (at == state::kNoEvent && incident.anomaly == GroupAnomaly::kSkipped && incident.request) {
        at = deletion_of_topic(incident.partition, run.ledger());
    }
    if (at == state::kNoEvent) return run.last_event();
    // The violation may be complete only after the group has moved on, so we return the latest
    // event that contributes to it. For example, a record can be written at an offset that the
    // group has already passed, or a pipeline's output record can be lost later.
    if (incident.anomaly == GroupAnomaly::kSkipped) {
        at = std::max(
            {at, last_change_of(incident.send, run), commit_of_skipped(incident, run.ledger())});
    }
    return std::max(at, last_change_of(incident.result, run));
}

/// Explains why a commit did not prevent the group from repeating records, for example because the
/// offset expired. Returns an empty string if the offset had not been committed.
std::string fate_of_commit(const Incident& incident, const std::string& group,
                           const RunState& run) {
    switch (incident.kind) {
        case CauseKind::kOffsetExpired:
            return fmt::format("group {} {} for longer than offsets.retention.minutes={}", group,
                               incident.expired ? "committed no offset for the partition"
                                                : "was empty, or did not read the topic,",
                               run.setup().cluster.offsets_retention / sim::Duration::seconds(60));
        case CauseKind::kOffsetDeleted:
            return "the committed offsets of group " + group + " were deleted";
        case CauseKind::kOffsetLost: return "the cluster lost a committed offset of group " + group;
        case CauseKind::kOffsetWentBack:
            return "the committed offset of group " + group + " went back";
        default: return "";
    }
}

}  // namespace

Violation violation_of(const Incident& incident, const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    const auto name_of = [&](const state::ReadSpan* read_span) {
        return read_span ? ledger.read_spans().reader_name(read_span->reader) : std::string();
    };
    Scope scope = scope_of_transaction(ledger, incident.transaction);
    scope.partition = ledger.partition_name(incident.partition);
    scope.offsets = {incident.first, incident.last + 1};
    scope.client = name_of(incident.one);
    scope.peer = name_of(incident.other);
    scope.group = ledger.group_name(incident.group);
    const bool is_repeated = incident.anomaly == GroupAnomaly::kRepeated;
    std::string own_cause = is_repeated ? fate_of_commit(incident, scope.group, run) : "";
    if (!is_repeated &&
        (incident.kind == CauseKind::kNoOffset || incident.kind == CauseKind::kOutOfRange))
        own_cause = "group " + scope.group +
                    " had no valid offset, so auto.offset.reset chose its position";
    if (incident.kind == CauseKind::kNotProcessed)
        own_cause = "the application moved past a record that it had not processed";
    return {.anomaly = is_repeated ? Anomaly::kRepeatedProcessing : Anomaly::kSkippedProcessing,
            .scope = std::move(scope),
            .at = time_of(incident, run),
            .describe = [&](PropertyVerdict& verdict) { tell(verdict, ledger, incident); },
            .cases = incident.records,
            .own_cause = std::move(own_cause)};
}

bool may_still_be_discovered(const GroupDelivery::Part& part, const RunState& run) {
    const auto refreshes_later = [&](const ConsumerSetup& each) {
        return each.membership && each.membership->group == part.group &&
               each.membership->is_classic &&
               each.membership->metadata_max_age >
                   std::max(run.now() - run.healing().began_at, sim::Duration::seconds(600));
    };
    if (!run.healing().began || std::ranges::none_of(run.setup().consumers, refreshes_later))
        return false;
    std::set<std::uint32_t> assigned;
    for (const state::ReadSpan& each : run.ledger().read_spans().all()) {
        if (each.concerns_group() && run.ledger().group_name(each.group) == part.group)
            assigned.insert(each.partition);
    }
    return !assigned.empty() && !assigned.contains(part.number);
}

Violation stall_of(const GroupDelivery::Part& part, const RunState& run) {
    const auto describe = [&part, &run](PropertyVerdict& verdict) {
        verdict.summary =
            fmt::format("{} {} had not reached the end of {} when the run ended",
                        part.pipeline ? "pipeline" : "group", part.group, part.partition);
        if (may_still_be_discovered(part, run))
            verdict.summary +=
                ", but its metadata.max.age.ms had not passed yet. Raise phases.within";
        verdict.expected =
            part.pipeline ? "a committed result of each input" : "all that the final read found";
        verdict.observed = fmt::format("{} {} were still to be processed", verdict.cases,
                                       part.pipeline ? "inputs" : "records");
    };
    const std::int64_t from = part.skips.behind_from;
    return {.anomaly = Anomaly::kConsumerBehind,
            .scope = {.partition = part.partition,
                      .offsets = {from, from + part.skips.behind},
                      .client = part.owner,
                      .group = part.group},
            .at = run.last_event(),
            .describe = describe,
            .cases = part.skips.behind};
}

void check_groups(Findings& findings, GroupAnomaly anomaly, const GroupDelivery& delivery,
                  const RunState& run) {
    const bool repeated = anomaly == GroupAnomaly::kRepeated;
    for (const GroupDelivery::Part& part : delivery.parts(run)) {
        if (part.pipeline) continue;
        findings.was_tested = findings.was_tested || part.repeats.records > 0;
        findings.exposure["processed_once"] += part.repeats.records - part.repeats.repeated;
        findings.exposure["repeated"] += part.repeats.repeated;
        findings.exposure["skipped"] += part.skips.skipped;
        findings.exposure["never_seen"] += part.skips.never_seen;
        findings.exposure["behind"] += part.skips.behind;
        for (const Incident& each : repeated ? part.repeats.incidents : part.skips.incidents) {
            findings.violations.push_back(violation_of(each, run));
        }
        if (!repeated && part.is_stalled() && run.tries_to_read(part.group, part.partition)) {
            findings.stalls.push_back(stall_of(part, run));
        }
    }
}

}  // namespace assize::checkers
