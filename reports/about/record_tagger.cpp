#include "reports/about/record_tagger.h"

#include <fmt/format.h>

#include <algorithm>

#include "model/events.h"
#include "sim/containers.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

bool is_client_event_of_record(const EventLog& log, std::size_t index) {
    using namespace model;
    return log
        .is<SendInvoked, SendEnded, ProducerBatchSent, ProducerBatchRetried, ProducerBatchFailed,
            ProducerBatchSplit, RecordIdentified, RecordDelivered, RecordProcessed,
            RecordTransformed, AppProcessed, OffsetCommitted, OffsetPending, ConsumerPositionSet>(
            index);
}

bool is_replica_event_of_record(const EventLog& log, std::size_t index) {
    using namespace model;
    return log.is<TxnMarkerAppended, DuplicateRecognized, HighWatermarkMoved, ProduceFailed,
                  RecoveryPointMoved, LogTruncated, LogStartMoved, SegmentDeleted, LogCleaned,
                  LogLoaded, LogCreated, LogRestarted, LogSetAside>(index);
}

}  // namespace

void RecordTagger::take(const EventLog& log, std::size_t index) {
    if (is_client_event_of_record(log, index)) return on_client(log, index);
    if (log.is<sim::ProcessDied>(index)) return on_death(log, index);
    const bool is_election = log.is<model::BecameLeader, model::PartitionChanged>(index);
    const bool is_append = log.is<model::BatchAppended>(index);
    if (!is_election && !is_append && !is_replica_event_of_record(log, index)) return;
    for (const EventLog::Subject& subject : log.subjects_of(index)) {
        if (log.text(subject.kind) != (is_election ? "leader_epoch" : "records")) continue;
        Partition& partition = partition_named(log.text(subject.name));
        if (is_election) {
            partition.leader_epoch = std::max(partition.leader_epoch, subject.begin);
        } else if (is_append) {
            on_append(log, index, partition);
        } else {
            on_replica(log, index, partition, {subject.begin, subject.end});
        }
    }
}

void RecordTagger::finish() {
    for (const TagLink& link : written()) {
        for (const auto& part : linked_[link.from.name].add(link.from.range()))
            names_.link({link.from.name, part.begin, part.end}, link.target_of(part));
    }
}

std::vector<TagLink> RecordTagger::written() const {
    std::vector<TagLink> all;
    for (const auto& [name, partition] : partitions_)
        all.insert(all.end(), partition.written.begin(), partition.written.end());
    return all;
}

// --- Clients.

void RecordTagger::on_client(const EventLog& log, std::size_t index) {
    std::vector<EventTag> sends;
    for (const EventLog::Subject& subject : log.subjects_of(index)) {
        if (log.text(subject.kind) != "send") continue;
        sends.push_back(
            {names_.of(std::string(log.text(subject.name)) + '/'), subject.begin, subject.end});
    }
    // The value of a record is the name of its send.
    const auto value = split_numbered_name(log.text(index, "value").value_or(""));
    const std::optional<EventTag> record =
        value ? std::optional(EventTag::one(names_.of(value->name), value->range.begin))
              : std::nullopt;
    if (record) tags_.push_back(*record);
    // A transformation is also about the record that it sends.
    if (!record || log.is<model::RecordTransformed>(index)) tag(sends);

    const std::string_view name = log.text(index, "partition").value_or("");
    if (name.empty()) return;
    Partition& partition = partition_named(name);
    const auto offset = log.number(index, "offset");
    if (log.is<model::ProducerBatchSent>(index)) {
        partition.sends_by_crc[log.number(index, &model::ProducerBatchSent::crc).value_or(0)] =
            std::move(sends);
    } else if (record && offset >= 0) {
        on_seen(partition, *offset, *record);
        if (!log.is<model::SendEnded>(index)) on_progress(log, index, partition, *offset);
    } else if (sends.empty()) {
        on_position(log, index, partition);
    }
}

/// Called when a client has received the offset of a record, in an acknowledgement or by reading.
void RecordTagger::on_seen(Partition& partition, std::int64_t offset, const EventTag& send) {
    const EventTag place = EventTag::one(partition.offsets, offset);
    if (!linked_[place.name].add(place.range()).empty()) names_.link(place, send);
    if (touches(linked_, send)) return;
    std::vector<EventTag> entries = entries_in(partition, partition.leader, place.range());
    if (entries.empty() || touches(linked_, entries.front())) {
        const std::size_t topic = partition.leader.topic;
        entries = {EventTag::one(entries_of(partition, topic, partition.leader_epoch), offset)};
        // A replaced leader can acknowledge an offset that its successor has used too.
        if (touches(linked_, entries.front())) return;
        write(partition, topic, {offset, offset + 1, partition.leader_epoch});
    }
    join(send, entries.front());
}

void RecordTagger::on_progress(const EventLog& log, std::size_t index, Partition& partition,
                               std::int64_t offset) {
    Reader& reader = partition.readers[std::string(log.process_of(index))];
    const auto group = log.text(index, "group");
    (group ? reader.processed : reader.read) = offset + 1;
    if (group) reader.group = *group;
}

/// Tags an event that has only offsets. A commit or a seek concerns the records that it passes.
void RecordTagger::on_position(const EventLog& log, std::size_t index, Partition& partition) {
    std::optional<std::int64_t> from = log.number(index, "offset");
    std::int64_t to = from.value_or(0) + 1;
    if (log.is<model::ConsumerPositionSet>(index)) {
        from = log.number(index, &model::ConsumerPositionSet::position_before);
        to = log.number(index, &model::ConsumerPositionSet::position_after).value_or(0);
    } else if (from && log.is<model::OffsetCommitted, model::OffsetPending>(index)) {
        to = *from;
        const std::string group(log.text(index, "group").value_or(""));
        from = std::exchange(partition.committed[group], to);
    }
    if (!from) return;
    tag(entries_in(partition, partition.leader, {std::min(*from, to), std::max(*from, to)}));
}

// --- Replicas.

void RecordTagger::on_append(const EventLog& log, std::size_t index, Partition& partition) {
    using model::BatchAppended;
    Replica& replica = partition.replicas[std::string(log.process_of(index))];
    const std::string_view topic_id = log.text(index, &BatchAppended::topic_id).value_or("");
    std::vector<std::string>& ids = partition.topic_ids;
    // With ZooKeeper, a replica can learn the id of its topic later than the leader does.
    if (ids.size() == 1 && ids.front().empty()) ids.front() = topic_id;
    if (ids.empty() || (!topic_id.empty() && !sim::contains(ids, topic_id)))
        ids.emplace_back(topic_id);
    if (!topic_id.empty())
        replica.topic = static_cast<std::size_t>(std::ranges::find(ids, topic_id) - ids.begin());
    replica.held.take(log, index);
    const HeldOffsets::Range range{log.number(index, &BatchAppended::base).value_or(0),
                                   replica.held.end(), replica.held.ranges.back().epoch};
    const EventTag entries{entries_of(partition, replica.topic, range.epoch), range.begin,
                           range.end};
    tags_.push_back(entries);
    if (log.text(index, &BatchAppended::origin) == "replication") return;

    write(partition, replica.topic, range);
    const auto crc = log.number(index, &BatchAppended::sent_crc);
    const auto* sends = sim::lookup(
        partition.sends_by_crc, crc.value_or(log.number(index, &BatchAppended::crc).value_or(0)));
    if (!sends) return;
    std::int64_t offset = range.begin;
    for (const EventTag& send : *sends) {
        const std::int64_t begin = std::exchange(offset, offset + send.end - send.begin);
        if (offset <= range.end) join(send, {entries.name, begin, offset});
    }
}

void RecordTagger::on_replica(const EventLog& log, std::size_t index, Partition& partition,
                              Ranges::Range offsets) {
    using namespace model;
    Replica& replica = partition.replicas[std::string(log.process_of(index))];
    // These events drop or keep all records that the replica had.
    if (log.is<LogLoaded, LogCreated, LogRestarted, LogSetAside>(index))
        offsets = {replica.held.start, replica.held.end()};
    if (log.is<HighWatermarkMoved>(index) &&
        log.text(index, &HighWatermarkMoved::reason) != "leader")
        offsets = {0, 0};
    if (!partition.topic_ids.empty()) {
        tag(entries_in(partition, replica, offsets));
    } else if (log.is<LogTruncated>(index)) {
        for (const auto& [key, name] : partition.entries) {
            if (key.second < partition.leader_epoch)
                tags_.push_back({name, offsets.begin, offsets.end});
        }
    } else {
        tag(entries_in(partition, partition.leader, offsets));
    }
    replica.held.take(log, index);
    if (log.is<LogSetAside>(index)) replica = {};
}

/// The death of a broker concerns all records that it holds. The death of a member of a group
/// concerns the records that it has read, unless they are both processed and committed.
void RecordTagger::on_death(const EventLog& log, std::size_t index) {
    for (auto& [name, partition] : partitions_) {
        if (Reader* reader = sim::lookup(partition.readers, log.process_of(index));
            reader && !reader->group.empty()) {
            const std::int64_t done =
                std::min(reader->processed, partition.committed[reader->group]);
            tag(entries_in(partition, partition.leader, {done, reader->read}));
            *reader = {};
        }
        Replica* replica = sim::lookup(partition.replicas, log.process_of(index));
        if (!replica) continue;
        tag(entries_in(partition, *replica, {replica->held.start, replica->held.end()}));
        if (log.text(index, &sim::ProcessDied::death) == "wipe") *replica = {};
    }
}

// --- Entries.

RecordTagger::Partition& RecordTagger::partition_named(std::string_view name) {
    if (const auto known = partitions_.find(name); known != partitions_.end()) return known->second;
    Partition added{.name = std::string(name), .offsets = names_.of(fmt::format("{}@", name))};
    return partitions_.emplace(name, std::move(added)).first->second;
}

std::uint32_t RecordTagger::entries_of(Partition& partition, std::size_t topic,
                                       std::int64_t epoch) {
    const auto [found, is_new] = partition.entries.try_emplace({topic, epoch});
    if (is_new) {
        const std::string again = topic == 0 ? "" : fmt::format("{}.", topic + 1);
        found->second = names_.of(fmt::format("{}:{}{}@", partition.name, again, epoch));
    }
    return found->second;
}

std::vector<EventTag> RecordTagger::entries_in(Partition& partition, const Replica& replica,
                                               Ranges::Range offsets) {
    std::vector<EventTag> entries;
    const auto& ranges = replica.held.ranges;
    auto each = std::ranges::upper_bound(ranges, offsets.begin, {}, &HeldOffsets::Range::end);
    for (; each != ranges.end() && each->begin < offsets.end && offsets.begin < offsets.end;
         ++each) {
        entries.push_back({entries_of(partition, replica.topic, each->epoch),
                           std::max(each->begin, offsets.begin), std::min(each->end, offsets.end)});
    }
    return entries;
}

void RecordTagger::tag(const std::vector<EventTag>& tags) {
    tags_.insert(tags_.end(), tags.begin(), tags.end());
}

/// Notes that a leader has written a range of offsets.
void RecordTagger::write(Partition& partition, std::size_t topic, const HeldOffsets::Range& range) {
    const EventTag entries{entries_of(partition, topic, range.epoch), range.begin, range.end};
    std::vector<TagLink>& written = partition.written;
    if (written.empty() || written.back().to.name != entries.name ||
        written.back().to.end != range.begin)
        written.push_back({{partition.offsets, range.begin, range.end}, entries});
    written.back().from.end = written.back().to.end = range.end;

    Replica& leader = partition.leader;
    if (topic > leader.topic) leader = {.topic = topic};
    const auto& ranges = leader.held.ranges;
    const bool is_latest = ranges.empty() || range.epoch > ranges.back().epoch ||
                           (range.epoch == ranges.back().epoch && range.end > ranges.back().end);
    if (topic == leader.topic && is_latest) leader.held.append(range);
}

void RecordTagger::join(const EventTag& send, const EventTag& entry) {
    linked_[send.name].add(send.range());
    linked_[entry.name].add(entry.range());
    names_.link(send, entry);
    names_.link(entry, send);
}

}  // namespace assize::reports
