#include "checkers/properties/group/guarantees.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "checkers/contract/property.h"
#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

namespace {

Guarantee promise(std::string reason) {
    return {.promise = Promise::kPromised, .reason = std::move(reason)};
}
Guarantee no_promise(std::string reason) {
    return {.promise = Promise::kNone, .reason = std::move(reason)};
}

Guarantee at_least_once(const ConsumerSetup& consumer, const std::string& group) {
    const MembershipSetup& member = *consumer.membership;
    switch (member.commits) {
        case CommitTime::kNever:
            if (consumer.from_earliest) {
                return promise(group + " commits no offsets, and begins with the earliest record");
            }
            return no_promise(group +
                              " commits no offsets, and auto.offset.reset=latest skips "
                              "what was written while it did not read");
        case CommitTime::kBeforeProcessing:
            return no_promise(group +
                              " commits an offset before it has processed the records "
                              "below: a crash in between skips them");
        case CommitTime::kAfterProcessing:
            return promise(group + " commits an offset after it has processed the records below");
        case CommitTime::kAutomatic: break;
    }
    if (member.processes_before_poll) {
        return promise(group +
                       " processes all records of a poll() before the next, and "
                       "enable.auto.commit commits nothing else");
    }
    return no_promise(group +
                      " goes on polling while it processes records: enable.auto.commit "
                      "commits offsets of records that are not processed yet");
}

Guarantee at_most_once(const ConsumerSetup& consumer, const std::string& group) {
    switch (consumer.membership->commits) {
        case CommitTime::kNever:
            return no_promise(group +
                              " commits no offsets: the next owner of a partition "
                              "processes its records again");
        case CommitTime::kBeforeProcessing:
            return promise(group + " commits an offset before it processes the records below");
        case CommitTime::kAfterProcessing:
            return no_promise(group +
                              " commits offsets after processing: the next owner of a "
                              "partition repeats what was not committed");
        case CommitTime::kAutomatic: break;
    }
    return no_promise(group +
                      " commits every auto.commit.interval.ms: the next owner of a "
                      "partition repeats what was processed since");
}

bool begins_with_earliest(const Incident& incident, const Contract& contract,
                          const ledger::Ledger& ledger) {
    if (!incident.other) return true;
    const std::string& name = ledger.read_spans().reader_name(incident.other->reader);
    const ConsumerSetup* consumer = contract.setup().consumer(name);
    return !consumer || consumer->from_earliest;
}

std::string removal_of(const ledger::CommittedOffset& written) {
    return fmt::format(
        "the committed offset {} {}", written.offset,
        written.removal == model::OffsetRemoval::kExpired ? "had expired" : "was deleted");
}

/// Returns how the offset that the group committed last was removed; none if it was not.
std::optional<std::string> removal_of_last(const Incident& incident) {
    if (!incident.written || incident.written->removed == ledger::kNoEvent) return std::nullopt;
    return removal_of(*incident.written);
}

/// Returns why a group may lose the offset that it committed last; none if it may not.
std::optional<std::string> excuse_for_offset(const Incident& incident, const Contract& contract,
                                             const std::string& group) {
    const ledger::CommittedOffset* written = incident.written;
    if (!written) return std::nullopt;
    if (auto removal = removal_of_last(incident)) return removal;
    return contract.excuse_for_committed_offset(group, written->written_at,
                                                written->coordinator_epoch);
}

/// Returns why the offset that was acknowledged last may be gone. Later ones may never have been
/// committed.
std::optional<std::string> excuse_for_acknowledged_offset(const Incident& incident,
                                                          const Contract& contract,
                                                          const ledger::Ledger& ledger) {
    const ledger::CommittedOffset* last = nullptr;
    for (const auto& each : ledger.commits().find(incident.group, incident.partition).written) {
        if (each.acknowledged != ledger::kNoEvent && each.acknowledged < incident.began)
            last = &each;
    }
    if (!last) return std::nullopt;
    return contract.excuse_for_committed_offset(ledger.group_name(incident.group), last->written_at,
                                                last->coordinator_epoch);
}

/// Returns the commit that set the offset back before the records, or null. The commits after it
/// only go on from there, so each owner repeats records until the group is back where it was.
const ledger::CommittedOffset* setback_of(const Incident& incident,
                                          const ledger::Commits::OfPartition& commits) {
    if (!incident.written) return nullptr;
    const ledger::CommittedOffset* setback = nullptr;
    for (auto it = commits.written.rbegin(); it != commits.written.rend(); ++it) {
        const ledger::CommittedOffset& each = *it;
        if (each.written > incident.written->written || each.is_void_at(incident.began)) continue;
        if (each.offset > incident.first) return setback;
        setback = &each;
    }
    return nullptr;
}

std::string from_outside(const ledger::CommittedOffset& written) {
    return fmt::format("offset {} was committed from outside of the group", written.offset);
}

/// Returns why the offset may have been set back: by a commit from outside of the group, or by a
/// late one that replaced one behind the records.
std::optional<std::string> excuse_for_lower_commit(const Incident& incident,
                                                   const ledger::Commits::OfPartition& commits) {
    const ledger::CommittedOffset* setback = setback_of(incident, commits);
    if (!setback) return std::nullopt;
    if (setback->generation < 0) return from_outside(*setback);
    const auto was_replaced = [&](const ledger::CommittedOffset& each) {
        return each.offset > incident.last && each.written < setback->written &&
               commits.is_overtaken(*setback, commits.request_of(each));
    };
    if (std::ranges::none_of(commits.written, was_replaced)) return std::nullopt;
    return std::string(kLateCommit);
}

/// Returns why a commit behind the records may be gone, although a lower one was the last.
std::optional<std::string> excuse_for_higher_offset(const Incident& incident,
                                                    const Contract& contract,
                                                    const ledger::Ledger& ledger) {
    const auto& commits = ledger.commits().find(incident.group, incident.partition);
    if (auto why = excuse_for_lower_commit(incident, commits)) return why;
    // A former owner comes back only after the next one has committed.
    const sim::EventId until =
        incident.kind == CauseKind::kZombie ? incident.again : incident.began;
    for (const ledger::CommittedOffset& each : commits.written) {
        if (each.offset <= incident.last || each.written > until) continue;
        if (each.removed != ledger::kNoEvent && each.removed < incident.began) {
            return removal_of(each);
        }
        auto excuse = contract.excuse_for_committed_offset(ledger.group_name(incident.group),
                                                           each.written_at, each.coordinator_epoch);
        if (excuse) return excuse;
    }
    return std::nullopt;
}

/// Returns why a valid position of a consumer may have been reset at an event.
std::optional<std::string> excuse_for_setback(const ledger::ReadSpan* read_span, sim::EventId reset,
                                              const std::string& partition,
                                              const Contract& contract,
                                              const ledger::Ledger& ledger) {
    for (const Loss& loss : contract.losses().losses()) {
        if (loss.partition == partition && loss.is_legal() && loss.elected_at < reset) {
            return contract.excuse_for_loss(partition, loss.begin);
        }
    }
    if (!read_span) return std::nullopt;
    return contract.excuse_for_stale_reset(ledger.read_spans().reader_name(read_span->reader),
                                           partition, reset);
}

/// Returns true if a leader had deleted the records of an incident, which was due, before the next
/// position was set.
bool was_deleted_before(const Incident& incident, const Contract& contract,
                        const ledger::Ledger& ledger) {
    if (incident.last >= contract.deleted_below(ledger.partition_name(incident.partition)))
        return false;
    const auto* deletion =
        ledger.logs().partitions()[incident.partition].deletion_of(incident.last);
    return deletion && deletion->event < incident.began;
}

/// Returns why a member may have gone back before the records, and then committed a lower offset
/// or sought one: its position was reset.
std::optional<std::string> excuse_for_earlier_reset(const Incident& incident,
                                                    const Contract& contract,
                                                    const ledger::Ledger& ledger) {
    const sim::EventId since = incident.request
                                   ? std::min(incident.request->began, incident.processed)
                                   : incident.processed;
    const std::string& partition = ledger.partition_name(incident.partition);
    for (const ledger::ReadSpan& read_span : ledger.read_spans().all()) {
        if (read_span.group != incident.group || read_span.partition != incident.partition)
            continue;
        const bool is_same = incident.other && incident.other->reader == read_span.reader;
        if (!is_same && incident.kind != CauseKind::kOffsetWentBack) continue;
        for (const ledger::ReadSpan::Turn& turn : read_span.turns) {
            const bool is_meanwhile = since < turn.event && turn.event < incident.began;
            const bool is_before = turn.position <= incident.began_at;
            if (turn.reason != model::PositionReason::kReset || !is_meanwhile || !is_before)
                continue;
            auto why = excuse_for_setback(&read_span, turn.event, partition, contract, ledger);
            if (why) return why;
        }
    }
    return std::nullopt;
}

/// A consumer (KIP-848) that has left its group repeats a commit without a member epoch, and an
/// empty group accepts that. Source: Kafka, ConsumerGroup.validateOffsetCommit.
std::optional<std::string> excuse_for_commit_after_leaving(const Incident& incident,
                                                           const ledger::Ledger& ledger) {
    for (const auto& each : ledger.commits().find(incident.group, incident.partition).written) {
        const bool was_told =
            each.acknowledged != ledger::kNoEvent && each.acknowledged < incident.again;
        if (each.generation >= 0 || !was_told || each.offset <= incident.last) continue;
        return fmt::format(
            "a former member committed offset {} from outside of the group, which was empty",
            each.offset);
    }
    return std::nullopt;
}

/// Returns what allowed the next consumer to begin elsewhere than promised; none if nothing did.
std::optional<std::string> excuse_for(const Incident& incident, const Contract& contract,
                                      const ledger::Ledger& ledger, const std::string& group) {
    const std::string& partition = ledger.partition_name(incident.partition);
    if (auto loss = contract.excuse_for_loss(partition, incident.last)) return loss;
    if (auto reset = excuse_for_reset(incident, contract, ledger)) return reset;
    if (incident.position_by == model::PositionReason::kSeek) {
        return "the application set the position of its consumer";
    }
    const bool outside = incident.written && incident.written->generation < 0;
    switch (incident.kind) {
        case CauseKind::kNotDelivered:
            return excuse_for_hidden_record(contract, ledger, *incident.one, incident.first);
        case CauseKind::kZombie:
            if (auto why = excuse_for_commit_after_leaving(incident, ledger)) return why;
            [[fallthrough]];
        case CauseKind::kPositionSetBack:
            return excuse_for_higher_offset(incident, contract, ledger);
        case CauseKind::kOffsetWentBack:
            if (!outside) return excuse_for_higher_offset(incident, contract, ledger);
            [[fallthrough]];
        case CauseKind::kCommittedFromOutside:
            if (!outside) return std::nullopt;
            return from_outside(*incident.written);
        case CauseKind::kOffsetLost:
            if (auto why = excuse_for_acknowledged_offset(incident, contract, ledger)) return why;
            [[fallthrough]];
        case CauseKind::kOffsetExpired:
        case CauseKind::kOffsetDeleted: return excuse_for_offset(incident, contract, group);
        case CauseKind::kNoCommittedOffset:
        case CauseKind::kOutOfRange: break;
        default: return std::nullopt;
    }
    if (begins_with_earliest(incident, contract, ledger)) return std::nullopt;
    if (incident.kind == CauseKind::kOutOfRange) {
        return "the position was out of range, and auto.offset.reset=latest goes to the end";
    }
    if (!incident.written) {
        return "the group had committed no offset, and auto.offset.reset=latest begins at the end";
    }
    const auto gone = excuse_for_offset(incident, contract, group);
    if (!gone) return std::nullopt;
    return *gone + ", and auto.offset.reset=latest begins at the end";
}

}  // namespace

std::optional<std::string> excuse_for_reset(const Incident& incident, const Contract& contract,
                                            const ledger::Ledger& ledger) {
    if (incident.anomaly == GroupAnomaly::kRepeated) {
        if (auto why = excuse_for_earlier_reset(incident, contract, ledger)) return why;
    }
    if (incident.position_by != model::PositionReason::kReset) return std::nullopt;
    const std::string& partition = ledger.partition_name(incident.partition);
    const bool is_deleted = was_deleted_before(incident, contract, ledger);
    if (incident.anomaly == GroupAnomaly::kSkipped) {
        if (!is_deleted) return std::nullopt;
        return "the records were deleted before the next member came to them";
    }
    if (incident.kind != CauseKind::kPositionSetBack) return std::nullopt;
    if (is_deleted) {
        return "the position was below the log start of one leader, and the next leader had not "
               "deleted these records yet";
    }
    return excuse_for_setback(incident.other, incident.began, partition, contract, ledger);
}

std::optional<std::string> excuse_by_removed_offset(const Incident& incident) {
    const bool is_cause =
        incident.kind == CauseKind::kOffsetExpired || incident.kind == CauseKind::kOffsetDeleted;
    return is_cause ? removal_of_last(incident) : std::nullopt;
}

std::vector<std::string> groups_of(const RunConfig& setup) {
    std::set<std::string> groups;
    for (const ConsumerSetup& consumer : setup.consumers) {
        if (!consumer.membership || setup.pipeline(consumer.membership->group)) continue;
        groups.insert(consumer.membership->group);
    }
    return {groups.begin(), groups.end()};
}

Guarantee guarantee_for_group(const RunConfig& setup, GroupAnomaly anomaly,
                              std::string_view group) {
    const std::string name = fmt::format("group {}", group);
    Guarantee guarantee = no_promise(name + " has no members");
    for (const ConsumerSetup& consumer : setup.consumers) {
        if (!consumer.membership || consumer.membership->group != group) continue;
        guarantee = anomaly == GroupAnomaly::kRepeated ? at_most_once(consumer, name)
                                                       : at_least_once(consumer, name);
        if (guarantee.promise == Promise::kNone) break;
    }
    return guarantee;
}

Guarantee guarantee_of(const Incident& incident, const Contract& contract,
                       const ledger::Ledger& ledger) {
    const std::string& group = ledger.group_name(incident.group);
    Guarantee guarantee = guarantee_for_group(contract.setup(), incident.anomaly, group);
    if (guarantee.promise == Promise::kNone) return guarantee;
    auto excuse = excuse_for(incident, contract, ledger, group);
    return excuse ? no_promise(std::move(*excuse)) : guarantee;
}

}  // namespace assize::checkers
