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
    return log.is<SendInvoked, SendEnded, ProducerBatchSent, ProducerBatchRetried,
                  ProducerBatchFailed, ProducerBatchSplit, RecordIdentified, RecordDelivered,
                  RecordProcessed, RecordTransformed, AppProcessed>(index);
}

bool is_replica_event_of_record(const EventLog& log, std::size_t index) {
    using namespace model;
    return log.is<TxnMarkerAppended, DuplicateRecognized, HighWatermarkMoved, ProduceFailed,
                  RecoveryPointMoved, LogTruncated, LogStartMoved, SegmentDeleted, LogCleaned,
                  LogLoaded, LogCreated, LogRestarted, LogSetAside>(index);
}

}  // namespace

void RecordTagger::take(const EventLog& log, std::size_t index) {
    for (const auto& [name, offsets] : readers_.take(log, index)) {
        Partition& partition = partition_named(name);
        tag(entries_in(partition, partition.leader, offsets));
    }
    if (is_client_event_of_record(log, index)) {
        on_client(log, index);
        return;
    }
    if (log.is<sim::ProcessStarted, sim::ProcessDied, sim::HostWiped>(index)) {
        on_process(log, index);
        return;
    }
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
    } else if (offset && sends.empty()) {
        tag(entries_in(partition, partition.leader, {*offset, *offset + 1}));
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
                              sim::Ranges::Range offsets) {
    using namespace model;
    Replica& replica = partition.replicas[std::string(log.process_of(index))];
    // These events drop or keep all records that the replica had.
    if (log.is<LogLoaded, LogCreated, LogRestarted, LogSetAside>(index))
        offsets = {replica.held.start, replica.held.end()};
    if (log.is<LogCleaned>(index) && log.number(index, &LogCleaned::records_before) ==
                                         log.number(index, &LogCleaned::records_after))
        offsets = {0, 0};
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

/// The death of a broker and the loss of its disk concern all records that it holds.
void RecordTagger::on_process(const EventLog& log, std::size_t index) {
    const auto host = log.number(index, "host");
    if (log.is<sim::ProcessStarted>(index)) {
        process_on_host_[host.value_or(-1)] = log.process_of(index);
        return;
    }
    const bool is_wipe = log.is<sim::HostWiped>(index);
    const std::string process(is_wipe ? process_on_host_[host.value_or(-1)]
                                      : log.process_of(index));
    for (auto& [name, partition] : partitions_) {
        Replica* replica = sim::lookup(partition.replicas, process);
        if (!replica) continue;
        tag(entries_in(partition, *replica, {replica->held.start, replica->held.end()}));
        if (is_wipe) *replica = {};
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
                                               sim::Ranges::Range offsets) {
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
    if (topic > leader.topic) {
        leader = {.topic = topic};
        readers_.restart(partition.name);
    }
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
