#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/messages.h"
#include "checkers/caveats/matching/nodes.h"
#include "checkers/properties/group/skips.h"

namespace assize::checkers {

namespace {

/// Returns true if the member of `old` sent a commit of `position` before the event `deleted`, got
/// no answer, and the coordinator wrote that offset after the event. A request can still arrive
/// when its sender has given up on it.
bool is_written_late(const state::Commits::OfPartition& commits, const state::ReadSpan& old,
                     sim::EventId deleted, std::int64_t position) {
    const auto lacks_response = [&](const state::CommitRequest& each) {
        return each.reader == old.reader && each.incarnation == old.incarnation &&
               each.offset == position && each.began < deleted && !each.ok() && !each.rejected();
    };
    const auto is_late = [&](const state::CommittedOffset& each) {
        if (each.offset != position || each.written < deleted) return false;
        const state::CommitRequest* request = commits.request_of(each);
        return request && request->began < deleted;
    };
    return std::ranges::any_of(commits.requests, lacks_response) &&
           std::ranges::any_of(commits.written, is_late);
}

/// Returns true if a member took `position` from a deleted topic and used it in the recreated
/// partition `number`. Either the member moved to that position in the new partition, or its commit
/// of that position ended or was written after the deletion. `old` describes what the member read
/// in the deleted topic.
bool is_carried_over(const state::Ledger& ledger, const state::ReadSpan& old, sim::EventId deleted,
                     std::uint32_t number, std::int64_t position) {
    using enum model::PositionReason;
    const auto is_own = [&](const auto& each) {
        return each.reader == old.reader && each.incarnation == old.incarnation;
    };
    const auto is_over = [&](sim::EventId end) { return end != state::kNoEvent && end < deleted; };
    const auto commits_it = [&](const state::CommitRequest& each) {
        return is_own(each) && each.offset == position && !each.rejected() && !is_over(each.ended);
    };
    const auto moves_there = [&](const state::ReadSpan::Turn& each) {
        return each.position == position && (each.reason == kSeek || each.reason == kTruncation);
    };
    const auto goes_on = [&](const state::ReadSpan& each) {
        return is_own(each) && each.partition == number &&
               std::ranges::any_of(each.turns, moves_there);
    };
    const state::Commits::OfPartition& commits = ledger.commits().find(old.group, number);
    if (is_written_late(commits, old, deleted, position)) return true;
    return !is_over(old.over) && (std::ranges::any_of(commits.requests, commits_it) ||
                                  std::ranges::any_of(ledger.read_spans().all(), goes_on));
}

/// Returns the group's committed offset at the event `used`, or null. Ignores the commits that a
/// legal loss in the partition `log` of __consumer_offsets had removed by then. Such a loss can
/// also remove the tombstone of an offset in a deleted topic, which is then in force again.
const state::CommittedOffset* commit_left_at(const Observation& seen,
                                             const state::Commits::OfPartition& commits,
                                             const std::string& log, sim::EventId used) {
    const state::CommittedOffset* left = nullptr;
    for (const state::CommittedOffset& each : commits.written) {
        if (each.written >= used) break;
        const auto takes_it = [&](const Loss& loss) {
            return loss.is_legal() && !loss.ended_at && loss.elected_at < used &&
                   loss.takes(log, each.written_at, each.coordinator_epoch);
        };
        if (!each.is_void_at(used) && std::ranges::none_of(seen.losses().losses(), takes_it))
            left = &each;
    }
    return left;
}

/// Returns true if `commit` is a commit of `position` from before the event `deleted`.
bool is_old_commit(const state::CommittedOffset* commit, std::int64_t position,
                   sim::EventId deleted) {
    return commit && commit->offset == position && commit->written < deleted;
}

/// Returns true if the group had committed `position` before the event `deleted`, and a coordinator
/// loaded the group between that event and `used`. A broker removes offsets only once, when it
/// learns of the deletion, and only for the groups that it coordinates at that moment. A
/// coordinator that stays in place does not have this excuse.
/// Source: GroupCoordinatorService.handleTopicsDeletion.
bool is_loaded_after(const Observation& seen, std::uint32_t group, std::uint32_t number,
                     std::int64_t position, sim::EventId deleted, sim::EventId used) {
    if (group == state::kNoNumber) return false;
    const state::Commits::OfPartition& commits = seen.ledger().commits().find(group, number);
    const std::string log = seen.run().offsets_partition_of(seen.ledger().group_name(group));
    // A replaced coordinator still returns the commits that its successor has lost.
    return seen.ledger().commits().has_loaded(log, deleted, used) &&
           (is_old_commit(commits.in_force_at(used), position, deleted) ||
            is_old_commit(commit_left_at(seen, commits, log, used), position, deleted));
}

/// Like is_loaded_after(), for a coordinator that stayed in place but could not remove the offset,
/// because its log rejected the first write after it had learned of the deletion. That write has
/// the tombstones, and a coordinator does not repeat it.
/// Source: Kafka, GroupCoordinatorService.handleTopicsDeletion, which only logs a failure.
/// The model also uses that coordinator with ZooKeeper. Kafka 3.9 does not: its
/// GroupCoordinator.handleDeletedPartitions drops the offsets from memory before it writes.
bool is_tombstone_rejected(const Observation& seen, std::uint32_t group, std::uint32_t number,
                           std::int64_t position, sim::EventId deleted, sim::EventId used) {
    if (group == state::kNoNumber) return false;
    const state::Ledger& ledger = seen.ledger();
    const auto* commit = ledger.commits().find(group, number).in_force_at(used);
    if (!is_old_commit(commit, position, deleted)) return false;
    if (commit->removed != state::kNoEvent && commit->removed < used) return false;
    const std::string topic(topic_of(ledger.partition_name(number)));
    const std::string log = seen.run().offsets_partition_of(ledger.group_name(group));
    const History& history = seen.history();
    return history.has<model::ProduceFailed>(
        {.subject = log, .before = used}, [&](const auto& failed) {
            const auto& appended = history.last<model::BatchAppended>(
                {.process = failed.process, .subject = log, .before = failed.id});
            const Where unwritten{.process = failed.process,
                                  .after = std::max(commit->written, appended.id),
                                  .before = failed.id};
            const auto is_applied = [&](const auto& each) {
                return each->topic == topic && application_of(history, each->offset, unwritten);
            };
            // With ZooKeeper, a broker learns of a deletion before the controller completes it.
            const auto is_deletion = [&](const auto& each) {
                return each->topic == topic && each->leader == kLeaderOfDeletedPartition;
            };
            return !failed->first_offset &&
                   (history.has<model::TopicDeleted>({}, is_applied) ||
                    history.has<model::PartitionMetadataCached>(unwritten, is_deletion));
        });
}

/// Like is_loaded_after(), for a group that stores its offsets in ZooKeeper. Nothing removes these
/// offsets when their topic is deleted.
bool is_left_in_zookeeper(const Observation& seen, std::uint32_t group, std::uint32_t number,
                          std::int64_t position, sim::EventId deleted, sim::EventId used) {
    const auto stores_there = [&](const ConsumerSetup& each) {
        return each.membership && each.membership->offsets_in_zookeeper &&
               seen.ledger().find_group(each.membership->group) == group;
    };
    if (group == state::kNoNumber || std::ranges::none_of(seen.setup().consumers, stores_there))
        return false;
    const auto* commit = seen.ledger().commits().find(group, number).in_force_at(used);
    return is_old_commit(commit, position, deleted);
}

/// Returns a cause if the topic of partition `number` was deleted and created again, and `group`
/// used `position` from the old topic in the new topic, at the event `used`. Pass kNoNumber as
/// `group` to match any group.
std::optional<Cause> position_in_deleted(const Observation& seen, std::uint32_t group,
                                         std::uint32_t number, std::int64_t position,
                                         sim::EventId used) {
    const state::Ledger& ledger = seen.ledger();
    const auto& logs = ledger.logs().partitions();
    if (number >= logs.size() || logs[number].before == state::kNoNumber) return std::nullopt;
    const auto* last = logs[logs[number].before].topic_deletion();
    if (last && is_left_in_zookeeper(seen, group, number, position, last->event, used)) {
        return Cause{last->event, fmt::format("the topic was deleted, but the group's offset {} of "
                                              "the old {} stayed in ZooKeeper",
                                              position, ledger.partition_name(number))};
    }
    if (last && is_loaded_after(seen, group, number, position, last->event, used)) {
        return Cause{last->event,
                     fmt::format("the topic was deleted while the group's coordinator changed, so "
                                 "the group kept offset {} from the old {}",
                                 position, ledger.partition_name(number))};
    }
    if (last && is_tombstone_rejected(seen, group, number, position, last->event, used)) {
        return Cause{last->event,
                     fmt::format("the topic was deleted while the group's coordinator could not "
                                 "write, so the group kept offset {} from the old {}",
                                 position, ledger.partition_name(number))};
    }
    for (const state::ReadSpan& span : ledger.read_spans().all()) {
        if ((group != state::kNoNumber && span.group != group) || span.partition >= number ||
            ledger.partition_name(span.partition) != ledger.partition_name(number))
            continue;
        const auto* deletion = logs[span.partition].topic_deletion();
        // Check that `position` was possible in the old topic. Compare it with the ends of all
        // batches, because a consumer's position also advances over transaction markers.
        const auto reaches = [&](const state::WrittenBatch& batch) {
            return batch.partition == span.partition && batch.end() >= position;
        };
        if (!deletion || position <= 0 || std::ranges::none_of(ledger.logs().written(), reaches) ||
            !is_carried_over(ledger, span, (last ? last : deletion)->event, number, position))
            continue;
        return Cause{deletion->event,
                     fmt::format("the topic was deleted and created again, and the group used "
                                 "offset {} from the old {} in the new topic",
                                 position, ledger.partition_name(number))};
    }
    return std::nullopt;
}

/// When a consumer commits or seeks to an offset, it keeps the leader epoch of the record at that
/// offset. A recreated partition can have a lower leader epoch than the record from the old topic.
/// The consumer then treats the partition's metadata as stale, and fetches nothing.
/// Source: Metadata.updateLatestMetadata.
void add_wait_for_old_epoch(Observation& seen, const state::ReadSpan& span,
                            const state::ReadSpan::Turn& turn) {
    const state::Ledger& ledger = seen.ledger();
    const std::int64_t position = turn.position;
    const std::string& name = ledger.partition_name(span.partition);
    const auto& latest = ledger.logs().at(span.partition).history->latest;
    const auto has_later_epoch = [&](const state::WrittenBatch& batch) {
        return batch.partition < span.partition && batch.base <= position &&
               position <= batch.end() && (!latest || batch.leader_epoch > latest->epoch.value()) &&
               ledger.partition_name(batch.partition) == name;
    };
    const auto cause = position_in_deleted(seen, span.group, span.partition, position, turn.event);
    if (!cause || std::ranges::none_of(ledger.logs().written(), has_later_epoch)) return;
    seen.add({Anomaly::kConsumerBehind},
             {.partition = name, .client = ledger.read_spans().reader_name(span.reader)}, *cause);
}

/// The response to a fetch from the old topic can arrive after the metadata of the new one. If it
/// names a leader, the consumer takes that leader's epoch for the new topic too. It then ignores
/// all metadata as stale, and the brokers reject its epoch.
/// Source: AbstractFetch.handleFetchSuccess and Metadata.updatePartitionLeadership.
void add_wait_after_late_hint(Observation& seen, const state::ReadSpan& span) {
    const state::Ledger& ledger = seen.ledger();
    const std::string& name = ledger.partition_name(span.partition);
    const std::string& reader = ledger.read_spans().reader_name(span.reader);
    // Take any span that has not ended. If the consumer has been stuck since the new topic was
    // created, its span still belongs to the old one.
    const auto& log = ledger.logs().at(ledger.find_partition(name));
    if (log.before == state::kNoNumber || span.over != state::kNoEvent) return;
    const auto& old = ledger.logs().at(log.before);
    const History& history = seen.history();
    const auto host = seen.processes().find(reader).host;
    const auto is_too_new = [&](const auto& each) {
        return is_response_to(host)(each) && each->error == "UNKNOWN_LEADER_EPOCH";
    };
    const Where healed{.after = seen.run().healing().ended.value_or(kEndOfRun)};
    if (!history.has<model::MessageSent>(healed, is_too_new) || !old.topic_deletion() ||
        !old.history->latest || !log.history->latest ||
        old.history->latest->epoch <= log.history->latest->epoch)
        return;
    for (const auto& hint : redirections_of(seen, reader)) {
        const Where until_arrival{.after = old.topic_deletion()->event,
                                  .before = history.arrival_of(hint).id};
        // A broker that is behind can still have the old topic when the new one has a leader.
        const auto& set_aside =
            history.first<model::LogSetAside>({hint.process, name, old.topic_deletion()->event});
        const bool is_of_old_topic = hint.id < log.history->leaderships.front().event ||
                                     (set_aside && hint.id < set_aside.id);
        if (!is_of_old_topic ||
            !history.has<model::MessageSent>(until_arrival, is_response_to(host, "Metadata")))
            continue;
        return seen.add(
            {Anomaly::kConsumerBehind}, {.partition = name, .client = reader},
            {until_arrival.before,
             fmt::format("the topic was deleted and created again, and a late Fetch response gave "
                         "{} a leader epoch of the old {}",
                         reader, name)});
    }
}

void add_waits_for_old_epoch(Observation& seen) {
    using enum model::PositionReason;
    for (const state::ReadSpan& span : seen.ledger().read_spans().all()) {
        add_wait_after_late_hint(seen, span);
        if (seen.ledger().logs().at(span.partition).before == state::kNoNumber) continue;
        for (const state::ReadSpan::Turn& turn : span.turns) {
            if (turn.reason == kCommitted || turn.reason == kSeek)
                add_wait_for_old_epoch(seen, span, turn);
        }
    }
}

/// Returns a cause if the incident is in a deleted topic, and began when the consumer's position
/// was moved after the deletion. The leader of the new topic rejects a position from the old topic.
/// The consumer may then use its new position at a broker that still serves the old topic.
std::optional<Cause> move_by_new_topic(const Incident& incident, const state::Ledger& ledger) {
    using enum model::PositionReason;
    const auto& logs = ledger.logs().partitions();
    const auto* deletion = ledger.logs().at(incident.partition).topic_deletion();
    const bool is_moved = incident.position_by == kReset || incident.position_by == kTruncation;
    const auto is_next = [&](const auto& log) { return log.before == incident.partition; };
    if (!deletion || !is_moved || !incident.other || incident.other->assigned > deletion->event ||
        incident.began < deletion->event || std::ranges::none_of(logs, is_next))
        return std::nullopt;
    return Cause{deletion->event,
                 fmt::format("the topic was deleted and created again, and the position moved to "
                             "offset {} while a broker still served the old {}",
                             incident.began_at, ledger.partition_name(incident.partition))};
}

/// If a consumer found its position beyond the log end and moved back to the log end, returns the
/// turn that gave the consumer its earlier position. Otherwise, returns null.
const state::ReadSpan::Turn* turn_before_truncation(const Incident& incident) {
    if (!incident.other || incident.position_by != model::PositionReason::kTruncation)
        return nullptr;
    const auto& turns = incident.other->turns;
    auto turn = std::ranges::find(turns, incident.began, &state::ReadSpan::Turn::event);
    if (turn == turns.begin() || turn == turns.end() || (turn - 1)->index != turn->index)
        return nullptr;
    // The position can move back in several steps, if the leader changes in the meantime.
    --turn;
    while (turn != turns.begin() && turn->reason == model::PositionReason::kTruncation &&
           (turn - 1)->index == turn->index)
        --turn;
    return &*turn;
}

/// Returns a cause if the group's first position in a recreated partition came from the old topic.
/// The old offset needs no change of the coordinator here, because a coordinator also serves it
/// until it has learned of the deletion and has written the tombstone.
std::optional<Cause> start_from_old_topic(const Incident& incident, const state::Ledger& ledger) {
    if (!incident.is_inherited) return std::nullopt;
    const auto& old = ledger.logs().at(ledger.logs().at(incident.partition).before);
    return Cause{old.topic_deletion()->event,
                 fmt::format("the topic was deleted and created again, and a position from the old "
                             "{} made the group start at offset {} in the new topic",
                             ledger.partition_name(incident.partition), incident.began_at)};
}

void observe_offset_of_deleted_topic(Observation& seen) {
    const state::Ledger& ledger = seen.ledger();
    if (seen.wants({Anomaly::kConsumerBehind})) add_waits_for_old_epoch(seen);
    for (const Incident* each : seen.incidents()) {
        const std::int64_t position =
            each->other || !each->request ? each->began_at : each->request->offset;
        auto cause = position_in_deleted(seen, each->group, each->partition, position, each->began);
        if (!cause) cause = move_by_new_topic(*each, ledger);
        // Another member can replace the old commit between that turn and the truncation.
        if (const auto* first = turn_before_truncation(*each); first && !cause)
            cause = position_in_deleted(seen, each->group, each->partition, first->position,
                                        first->event);
        if (!cause) cause = start_from_old_topic(*each, ledger);
        if (cause) seen.add(*each, *cause);
    }
    for (const Regress& each : seen.regressions()) {
        // An offset commit identifies its topic only by name, so check the current topic and every
        // deleted topic with the same name.
        const auto& logs = ledger.logs().partitions();
        for (std::uint32_t number = ledger.find_partition(ledger.partition_name(each.partition));
             number < logs.size(); number = logs[number].before) {
            const auto cause_of = [&](const state::CommittedOffset* commit) {
                return position_in_deleted(seen, each.group, number, commit->offset,
                                           each.after->written);
            };
            auto cause = cause_of(each.before);
            // The lower offset can be the old one too. A member retries its commit as long as one
            // of its partitions is missing, and each attempt overwrites the next owner's offset.
            const bool is_retry = each.request && each.request->began < each.before->written;
            if (!cause && is_retry && !had_read(ledger, *each.request, number))
                cause = cause_of(each.after);
            if (cause) seen.add(each, *cause);
        }
    }
}

}  // namespace

extern const Caveat kOffsetOfDeletedTopic{
    .info = {.id = "offset-of-deleted-topic",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kSource,
             .summary = "A topic is deleted and created again, and a member keeps using or commits "
                        "a position from the old topic. The old committed offset also remains if "
                        "the group's coordinator changes or cannot write during the deletion. The "
                        "group then skips or repeats records, or waits for a leader epoch that "
                        "only the old topic had",
             .reference = "SubscriptionState and OffsetCommitKey name a partition by topic name, "
                          "not by topic id; GroupCoordinatorService.handleTopicsDeletion. With "
                          "ZooKeeper, only the model keeps an offset after a failed write, because "
                          "it uses the coordinator of Kafka 4.4",
             .versions = "trunk of October 2024",
             .workaround = "stop the consumers before a topic is deleted",
             .scenario = "offset_of_deleted_topic"},
    .explains = kProcessing | Anomalies{Anomaly::kCommitRegression, Anomaly::kConsumerBehind},
    .observe = observe_offset_of_deleted_topic};

}  // namespace assize::checkers
