#include "checkers/properties/group/delivery.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "checkers/core/checker_assert.h"
#include "checkers/core/witness.h"
#include "checkers/properties/group/describe_incident.h"
#include "checkers/properties/group/pipeline_causes.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

using state::kNoEvent;
using state::kNoNumber;
using state::Ledger;
using state::OffsetFate;
using state::OffsetRow;

namespace {

const state::ReadSpan* owner_in(const GroupPartition& history) {
    const state::ReadSpan* owner = nullptr;
    for (const state::ReadSpan* read_span : history.read_spans) {
        if (read_span->over == kNoEvent) owner = read_span;
    }
    return owner;
}

/// Corrects the cause of an incident if the group never commits offsets. Such a group repeats
/// records regardless of why the previous consumer stopped.
void settle(Incident& incident, const RunState& run, const Ledger& ledger) {
    const bool has_no_commit = incident.kind == CauseKind::kCrashBeforeCommit ||
                               incident.kind == CauseKind::kMovedBeforeCommit;
    const std::string& name =
        incident.one ? ledger.read_spans().reader_name(incident.one->reader) : std::string();
    const ConsumerSetup* consumer = run.setup().consumer(name);
    if (has_no_commit && consumer && consumer->membership &&
        consumer->membership->commits == CommitTime::kNever) {
        incident.kind = CauseKind::kNeverCommits;
    }
}

/// Clients do not see a coordinator remove an offset. A missing offset has expired, rather than
/// been lost, if the group did not commit for the partition within the retention time. In a classic
/// group, the partition must also have had no owner for that time. With the new protocol, a moment
/// without subscribers is enough, so we require that time only if a fault may have lost the commit.
/// Source: ClassicGroup.offsetExpirationCondition and ConsumerGroup.offsetExpirationCondition.
void settle_expiry(Incident& incident, const GroupPartition& history, const RunState& run) {
    const sim::Duration retention = run.setup().cluster.offsets_retention;
    if (incident.kind != CauseKind::kOffsetLost && incident.kind != CauseKind::kNoOffset) return;
    const auto next = std::ranges::find(history.stretches, incident.began, &Stretch::began);
    if (next == history.stretches.end() || next->set_by() != model::PositionReason::kReset) return;
    const state::CommitRequest* last = nullptr;
    for (const state::CommitRequest& each : history.commits->requests) {
        if (each.ok() && each.ended < incident.began) last = &each;
    }
    if (!last || next->turn->at - last->began_at < retention) return;
    const ConsumerSetup* member =
        run.setup().consumer(run.ledger().read_spans().reader_name(last->reader));
    const bool is_classic = !member || !member->membership || member->membership->is_classic;
    // A member that has lost its partition may have been removed long before it noticed. We assume
    // that, unless a fault can have destroyed the commit.
    const bool has_lost_data = std::ranges::any_of(run.setup().nodes, [&](const NodeSetup& node) {
        const ProcessHistory::Process& process = run.processes().find(node.name);
        return process.lost_power_at || process.had_disk_fault;
    });
    sim::Instant unowned_since = last->began_at;
    bool was_unowned = false;
    for (const Stretch& each : std::ranges::subrange(history.stretches.begin(), next + 1)) {
        if (each.turn) was_unowned |= each.turn->at - unowned_since >= retention;
        if (each.read_span->end == state::ReadSpanEnd::kLost && !has_lost_data) continue;
        unowned_since = std::max(unowned_since, std::min(each.read_span->over_at, run.now()));
    }
    if (!was_unowned && (is_classic || has_lost_data)) return;
    incident.expired = last;
    if (incident.kind == CauseKind::kOffsetLost) incident.kind = CauseKind::kOffsetExpired;
}

/// Returns true if the incident is explained by an expired or deleted offset, or by a reset of the
/// position. Transactions are then not the cause. A reset does not explain skipped inputs if the
/// group had already committed an offset past these inputs.
bool is_by_position(const Incident& incident) {
    if (incident.kind == CauseKind::kOffsetExpired || incident.kind == CauseKind::kOffsetDeleted)
        return true;
    if (incident.position_by != model::PositionReason::kReset) return false;
    if (incident.anomaly == GroupAnomaly::kRepeated)
        return incident.kind == CauseKind::kPositionSetBack;
    return !incident.written || incident.written->offset <= incident.first;
}

/// Returns true if a pipeline has received every record that the partition ever contained.
bool has_seen_all(const GroupDelivery::Part& part, const GroupPartition& history,
                  const RunState& run) {
    const std::int64_t first = history.stretches.empty() ? 0 : history.stretches.front().begin;
    if (first > 0 && first <= run.deleted_below(part.partition)) return false;
    // If an earlier topic had the same name, the pipeline's state can still include records of that
    // topic. We therefore return false.
    if (run.ledger().logs().at(history.partition).before != kNoNumber) return false;
    const auto begins_late = [&](const std::string& worker) {
        const ConsumerSetup* consumer = run.setup().consumer(worker);
        return consumer && !consumer->from_earliest;
    };
    return part.skips.never_seen == 0 && !run.may_compact(part.partition) &&
           std::ranges::none_of(part.pipeline->workers, begins_late);
}

/// Returns true if the group started in a recreated partition at a position that a member had in
/// the deleted topic. A reset, a seek and an offset that no member committed do not count, because
/// the configuration, the application or the operator chose these positions.
bool starts_at_inherited_position(const GroupPartition& history, const Ledger& ledger) {
    using enum model::PositionReason;
    const std::uint32_t before = ledger.logs().at(history.partition).before;
    if (before == kNoNumber || !ledger.logs().at(before).topic_deletion()) return false;
    const state::ReadSpan& span = *history.stretches.front().read_span;
    // A truncation only lowers a position, so look for the turn that set the position.
    const state::ReadSpan::Turn* origin = nullptr;
    for (const state::ReadSpan::Turn& turn : span.turns) {
        if (turn.index == 0 && turn.reason != kTruncation) origin = &turn;
    }
    // A member that keeps the partition during the deletion also keeps its position.
    if (!origin) return span.assigned == kNoEvent;
    const auto is_source = [&](const state::CommitRequest& each) {
        return each.offset == origin->position && each.began < origin->event && !each.rejected() &&
               !had_read(ledger, each, history.partition);
    };
    return origin->reason == kCommitted &&
           std::ranges::any_of(history.commits->requests, is_source);
}

/// Finds the partitions that a group got only after it had started to read. With
/// auto.offset.reset=latest, the group reads such a partition from the log end and can miss
/// records. To detect these records later, we set the partition's `due_since` to the event at which
/// the group started to read. All records are due if the group started at a position from a deleted
/// topic.
void note_late_partitions(std::vector<GroupPartition>& histories, const RunState& run) {
    // For each group, the stretch (period of continuous reading) that started first.
    std::map<std::uint32_t, const Stretch*> starts;
    for (const GroupPartition& history : histories) {
        if (history.stretches.empty()) continue;
        const Stretch*& start = starts[history.group];
        if (!start || history.stretches.front().began < start->began)
            start = &history.stretches.front();
    }
    for (GroupPartition& history : histories) {
        if (history.stretches.empty()) continue;
        const Stretch& first = history.stretches.front();
        const Stretch& start = *starts[history.group];
        const ConsumerSetup* consumer =
            run.setup().consumer(run.ledger().read_spans().reader_name(first.read_span->reader));
        const bool is_at_end =
            consumer && !consumer->from_earliest && first.set_by() == model::PositionReason::kReset;
        if (is_at_end && first.read_span->generation != start.read_span->generation)
            history.due_since = start.began;
        if (consumer && !consumer->is_real && starts_at_inherited_position(history, run.ledger()))
            history.due_since = kNoEvent;
    }
}

/// Returns the highest position that a member can have after `stretch`. Only the deliveries are
/// known, but the member may also have passed markers and aborted records.
std::int64_t position_after(const Stretch& stretch, const Ledger& ledger) {
    std::int64_t position = stretch.end;
    for (const state::WrittenBatch& batch : ledger.logs().written()) {
        if (batch.partition == stretch.read_span->partition &&
            batch.part != state::TransactionPart::kNone)
            position = std::max(position, batch.end());
    }
    return position;
}

/// Counts the records of a partition in which no member of the group has read. If a member still
/// owns the partition of a deleted topic with that name, it must continue at its old position.
void count_unread(GroupDelivery::Part& part, const ConsumerSetup& consumer, const RunState& run) {
    const Ledger& ledger = run.ledger();
    const state::ReadSpan* read = ledger.read_spans().final_of(part.number);
    const std::int64_t end = read ? read->final_end : INT64_MAX;
    std::int64_t start = consumer.from_earliest ? 0 : end;
    if (ledger.logs().at(part.number).before != kNoNumber) {
        for (const GroupPartition& old : histories_of(ledger)) {
            const state::ReadSpan* owner = owner_in(old);
            if (!owner || ledger.group_name(old.group) != part.group ||
                ledger.partition_name(old.partition) != part.partition)
                continue;
            part.owner = ledger.read_spans().reader_name(owner->reader);
            part.owned_since = owner->assigned;
            if (!old.stretches.empty()) start = position_after(old.stretches.back(), ledger);
        }
    }
    ledger.record_index()
        .offsets(part.number)
        .for_each_in(0, end, [&](std::int64_t offset, const OffsetRow& row) {
            if (row.fate != OffsetFate::kRead ||
                (consumer.reads_committed &&
                 !ledger.is_for_committed_readers(part.number, offset, row)))
                return;
            if (offset >= start && part.skips.behind == 0) part.skips.behind_from = offset;
            (offset >= start ? part.skips.behind : part.skips.before_start) += 1;
        });
}

/// Returns the time that a member needs to process one record. Returns std::nullopt unless the
/// member was still processing new records at the end of the run.
std::optional<sim::Duration> interval_if_busy(const std::string& member, const RunState& run) {
    constexpr sim::Duration kForPollAndCommit = sim::Duration::seconds(1);
    const ConsumerSetup* consumer = run.setup().consumer(member);
    if (!consumer || !consumer->membership) return std::nullopt;
    const sim::Duration processing = consumer->membership->processing;
    const Paces::Pace pace = run.paces().of_member(member);
    if (processing == sim::Duration::zero() || pace.last == sim::Instant::origin())
        return std::nullopt;
    if (run.now() - pace.last > processing * 2 + kForPollAndCommit) return std::nullopt;
    return pace.interval().value_or(processing);
}

double per_second(sim::Duration interval) {
    return 1e9 / static_cast<double>(interval.nanoseconds());
}

/// Estimates whether retention will delete records of the topic before the group reads them. Stores
/// in `backlog` the retention limit that is reached first. The estimate assumes that every record
/// has the largest value size and that segments are small.
void compare_retention(Backlog& backlog, const TopicSetup& topic, std::int64_t behind,
                       const RunState& run) {
    const Paces::Pace pace = run.paces().of_topic(topic.name);
    if (!topic.deletes || !pace.interval()) return;
    const double written = per_second(*pace.interval());
    const double growth = written * (1 - backlog.processed_per_second / backlog.written_per_second);
    const auto compare = [&](std::string limit, double records_kept, bool is_overtaken) {
        constexpr double kCentury = 3.15e18;  // In nanoseconds.
        const double nanoseconds = growth > 0 ? std::min(1e9 * records_kept / growth, kCentury) : 0;
        const auto after = sim::Duration::nanoseconds(static_cast<std::int64_t>(nanoseconds));
        const bool is_first =
            is_overtaken == backlog.is_overtaken ? after < backlog.retention_after : is_overtaken;
        if (!backlog.retention.empty() && !is_first) return;
        backlog.retention = std::move(limit);
        backlog.retention_after = after;
        backlog.is_overtaken = is_overtaken;
    };
    if (const auto ms = topic.retention_ms) {
        const sim::Duration age_of_last = run.now() - pace.last + backlog.needs;
        compare(fmt::format("retention.ms={}", *ms), written * static_cast<double>(*ms) / 1000,
                sim::whole_ms(age_of_last) > *ms);
    }
    if (const auto bytes = topic.retention_bytes) {
        std::int32_t size = 1;
        for (const auto& each : run.setup().producers) size = std::max(size, each.largest_value);
        const double kept = static_cast<double>(*bytes) * topic.partitions / size;
        compare(fmt::format("retention.bytes={}", *bytes), kept,
                static_cast<double>(behind) > kept);
    }
}

}  // namespace

std::vector<GroupCause> causes_of(const std::vector<const Incident*>& incidents,
                                  const Ledger& ledger,
                                  const IsIncidentGuaranteed& guaranteed_for) {
    std::map<std::pair<GroupAnomaly, CauseKind>, GroupCause> by_kind;
    for (const Incident* incident : incidents) {
        const auto [found, is_new] = by_kind.try_emplace({incident->anomaly, incident->kind});
        GroupCause& cause = found->second;
        if (is_new) {
            cause = {.anomaly = incident->anomaly,
                     .records = 0,
                     .cause = cause_in_words(*incident, ledger),
                     .witness = witness_of(*incident),
                     .kind = std::string(to_string(incident->kind))};
        }
        cause.records += incident->records;
        if (guaranteed_for(*incident) == Guaranteed::kYes) cause.guaranteed = Guaranteed::kYes;
    }
    std::vector<GroupCause> causes;
    for (auto& [key, cause] : by_kind) {
        if (cause.records > 0) causes.push_back(std::move(cause));
    }
    sim::stable_sort(causes, std::ranges::greater(), &GroupCause::records);
    return causes;
}

const std::vector<GroupDelivery::Part>& GroupDelivery::parts(const RunState& run) const {
    if (!is_analysed_) analyse(run);
    is_analysed_ = true;
    return parts_;
}

void GroupDelivery::analyse(const RunState& run) const {
    std::vector<GroupPartition> histories = histories_of(ledger_);
    note_late_partitions(histories, run);
    for (GroupPartition& history : histories) parts_.push_back(analyse(history, run));
    add_unread(run);
}

GroupDelivery::Part GroupDelivery::analyse(GroupPartition& history, const RunState& run) const {
    Part part{.group = ledger_.group_name(history.group),
              .partition = ledger_.partition_name(history.partition),
              .number = history.partition};
    part.pipeline = run.setup().pipeline(part.group);
    history.reads_committed = run.setup().group_reads_committed(part.group);
    if (part.pipeline) take_results(history, ledger_);
    part.repeats = find_repeats(history);
    if (const state::ReadSpan* owner = owner_in(history)) {
        part.owner = ledger_.read_spans().reader_name(owner->reader);
        part.owned_since = owner->assigned;
    }
    // Search for skipped records only at the end of the run. Before the final read, we cannot tell
    // whether a record was skipped or is not processed yet.
    if (!ledger_.is_provisional())
        part.skips = find_skips(ledger_, history, part.repeats.offsets, run.obstacles());
    // If no owner of the partition ever got a position, the group has no start offset. With
    // auto.offset.reset=earliest, we then count the records as not processed yet, even if the owner
    // has left the group.
    if (history.stretches.empty() && !history.read_spans.empty()) {
        const ConsumerSetup* member = run.setup().consumer(
            ledger_.read_spans().reader_name(history.read_spans.back()->reader));
        if (member && member->from_earliest)
            part.skips.behind += std::exchange(part.skips.before_start, 0);
    }
    if (ledger_.logs().at(history.partition).topic_deletion())
        part.skips.never_seen += std::exchange(part.skips.behind, 0);
    CHECKER_ASSERT(part.repeats.repeated <= part.repeats.records,
                   "a repeated record was processed");
    CHECKER_ASSERT(part.skips.expired <= part.skips.never_seen, "an expired record was never seen");
    if (part.skips.behind > 0) part.slow_interval = interval_if_busy(part.owner, run);
    part.repeats.offsets = {};  // Cleared because it contains pointers into `history`.
    for (std::vector<Incident>* all : {&part.repeats.incidents, &part.skips.incidents}) {
        for (Incident& each : *all) {
            CHECKER_ASSERT(each.first <= each.last, "an incident has a range of offsets");
            if (!run.setup().sees_nodes) settle_expiry(each, history, run);
            if (!part.pipeline) {
                settle(each, run, ledger_);
            } else if (!is_by_position(each)) {
                explain_by_transaction(each, history, ledger_);
            }
        }
    }
    if (part.pipeline && has_seen_all(part, history, run)) {
        part.wrong_folds = find_wrong_folds(history, ledger_);
    }
    return part;
}

/// Adds the partitions in which no consumer of the group has read. The partitions of a recreated
/// topic count as new partitions.
void GroupDelivery::add_unread(const RunState& run) const {
    std::set<std::pair<std::string, std::uint32_t>> known;
    for (const Part& part : parts_) known.emplace(part.group, part.number);
    for (const ConsumerSetup& consumer : run.setup().consumers) {
        if (!consumer.membership) continue;
        for (const std::string& topic : consumer.topics) {
            const TopicSetup* setup = run.setup().topic(topic);
            for (std::int32_t i = 0; setup && i < setup->partitions; ++i) {
                Part part{.group = consumer.membership->group,
                          .partition = fmt::format("{}-{}", topic, i)};
                part.pipeline = run.setup().pipeline(part.group);
                const std::uint32_t number = ledger_.find_partition(part.partition);
                if (number == kNoNumber || number >= ledger_.record_index().partitions()) continue;
                if (!known.emplace(part.group, number).second) continue;
                part.number = number;
                count_unread(part, consumer, run);
                if (part.skips.behind > 0) part.slow_interval = interval_if_busy(part.owner, run);
                parts_.push_back(std::move(part));
            }
        }
    }
}

Backlog GroupDelivery::backlog_of(std::string_view group, const RunState& run) const {
    Backlog backlog;
    // The time that each member needs to catch up.
    std::map<std::string_view, sim::Duration> needs;
    // The number of unprocessed records in each topic.
    std::map<std::string_view, std::int64_t> behind;
    for (const Part& part : parts(run)) {
        if (part.group != group) continue;
        if (part.is_stalled()) return {};
        behind[topic_of(part.partition)] += part.skips.behind;
        if (!part.slow_interval) continue;
        const auto [member, is_new] = needs.try_emplace(part.owner, sim::Duration::zero());
        if (is_new) backlog.processed_per_second += per_second(*part.slow_interval);
        member->second = member->second + *part.slow_interval * part.skips.behind;
        backlog.needs = std::max(backlog.needs, member->second);
    }
    if (needs.empty()) return {};
    for (const auto& [topic, records] : behind) {
        const auto interval = run.paces().of_topic(topic).interval();
        if (interval) backlog.written_per_second += per_second(*interval);
    }
    for (const auto& [name, records] : behind) {
        const TopicSetup* topic = run.setup().topic(name);
        if (topic && records > 0) compare_retention(backlog, *topic, records, run);
    }
    return backlog;
}

std::vector<GroupSummary> GroupDelivery::summaries(
    const RunState& run, const IsIncidentGuaranteed& guaranteed_for) const {
    std::map<std::string, GroupSummary> summaries;
    std::map<std::string, std::vector<const Incident*>> incidents;
    for (const Part& part : parts(run)) {
        if (part.pipeline) continue;
        GroupSummary& summary = summaries[part.group];
        summary.group = part.group;
        summary.processed_once += part.repeats.records - part.repeats.repeated;
        summary.repeated += part.repeats.repeated;
        summary.skipped += part.skips.skipped;
        summary.never_seen += part.skips.never_seen;
        summary.behind += part.skips.behind;
        summary.before_start += part.skips.before_start;
        for (const Incident& each : part.repeats.incidents) incidents[part.group].push_back(&each);
        for (const Incident& each : part.skips.incidents) incidents[part.group].push_back(&each);
    }
    std::vector<GroupSummary> all;
    for (auto& [group, summary] : summaries) {
        summary.backlog = backlog_of(group, run);
        summary.causes = causes_of(incidents[group], ledger_, guaranteed_for);
        all.push_back(std::move(summary));
    }
    return all;
}

}  // namespace assize::checkers
