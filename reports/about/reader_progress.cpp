#include "reports/about/reader_progress.h"

#include <algorithm>

#include "model/events.h"
#include "sim/containers.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

std::pair<std::string, std::int64_t> group_and_producer(const EventLog& log, std::size_t index) {
    return {std::string(log.text(index, "group").value_or("")),
            log.number(index, "producer_id").value_or(-1)};
}

}  // namespace

std::vector<ReaderProgress::Offsets> ReaderProgress::take(const EventLog& log, std::size_t index) {
    using namespace model;
    if (log.is<RecordDelivered, RecordProcessed, RecordTransformed>(index)) on_record(log, index);
    if (log.is<OffsetCommitted, OffsetPending, CommittedOffsetRemoved, ConsumerPositionSet>(index))
        return {on_offset(log, index)};
    if (log.is<PendingOffsetsDecided>(index)) return on_decision(log, index);
    if (log.is<sim::ProcessDied>(index)) return on_death(log.process_of(index));
    return {};
}

void ReaderProgress::restart(std::string_view partition) {
    sim::entry_named(partitions_, partition).read = 0;
}

void ReaderProgress::on_record(const EventLog& log, std::size_t index) {
    Partition& partition = sim::entry_named(partitions_, log.text(index, "partition").value_or(""));
    Reader& reader = sim::entry_named(partition.readers, log.process_of(index));
    const auto group = log.text(index, "group");
    (group ? reader.processed : reader.read) = log.number(index, "offset").value_or(0) + 1;
    if (group) reader.group = *group;
    partition.read = std::max(partition.read, reader.read);
}

ReaderProgress::Offsets ReaderProgress::on_offset(const EventLog& log, std::size_t index) {
    using model::ConsumerPositionSet;
    const std::string name(log.text(index, "partition").value_or(""));
    Partition& partition = partitions_[name];
    if (log.is<ConsumerPositionSet>(index)) {
        const auto from = log.number(index, &ConsumerPositionSet::position_before);
        const auto to = log.number(index, &ConsumerPositionSet::position_after).value_or(0);
        if (!from) return {name, {partition.read, to}};
        return {name, {std::min(*from, to), std::max(*from, to)}};
    }
    const auto key = group_and_producer(log, index);
    std::int64_t& committed = partition.committed[key.first];
    Offsets passed{name, {committed, log.number(index, "offset").value_or(0)}};
    if (log.is<model::OffsetPending>(index)) {
        pending_[key].push_back(passed);
    } else {
        committed = passed.range.end;
    }
    return passed;
}

std::vector<ReaderProgress::Offsets> ReaderProgress::on_decision(const EventLog& log,
                                                                 std::size_t index) {
    const auto key = group_and_producer(log, index);
    std::vector<Offsets> decided = std::exchange(pending_[key], {});
    if (log.flag(index, &model::PendingOffsetsDecided::commit) != true) return decided;
    for (const Offsets& each : decided)
        partitions_[each.partition].committed[key.first] = each.range.end;
    return decided;
}

std::vector<ReaderProgress::Offsets> ReaderProgress::on_death(std::string_view process) {
    std::vector<Offsets> open;
    for (auto& [name, partition] : partitions_) {
        Reader* reader = sim::lookup(partition.readers, process);
        if (!reader || reader->group.empty()) continue;
        const std::int64_t done = std::min(reader->processed, partition.committed[reader->group]);
        open.push_back({name, {done, reader->read}});
        *reader = {};
    }
    return open;
}

}  // namespace assize::reports
