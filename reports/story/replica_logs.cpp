#include "reports/story/replica_logs.h"

#include <algorithm>

#include "model/events.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

void truncate_replica(ReplicaLog& replica, std::int64_t end) {
    std::erase_if(replica.ranges, [&](const ReplicaLog::Range& each) { return each.begin >= end; });
    if (replica.end() > end && !replica.ranges.empty()) replica.ranges.back().end = end;
    replica.high_watermark = std::min(replica.high_watermark, end);
}

void apply_to_replica(ReplicaLog& replica, const StoryEvents& events, std::size_t event) {
    const std::string_view kind = events.log.kind_of(event);
    const auto number = [&](FieldName field) { return events.number(event, field); };
    if (kind == model::BatchAppended::kName) {
        if (replica.ranges.empty() ||
            replica.ranges.back().epoch != number(&model::BatchAppended::leader_epoch))
            replica.ranges.push_back({number(&model::BatchAppended::base), 0,
                                      number(&model::BatchAppended::leader_epoch)});
        replica.ranges.back().end = number(&model::BatchAppended::end);
    } else if (events.log.is<model::BecameLeader, model::BecameFollower, model::ReplicaStopped>(
                   event)) {
        replica.acts_as_leader = kind == model::BecameLeader::kName;
    } else if (kind == model::HighWatermarkMoved::kName) {
        replica.high_watermark = number(&model::HighWatermarkMoved::to);
    } else if (kind == model::LogTruncated::kName) {
        truncate_replica(replica, number(&model::LogTruncated::to));
    } else if (kind == model::LogStartMoved::kName) {
        replica.start = number(&model::LogStartMoved::to);
    } else if (kind == model::LogLoaded::kName) {
        truncate_replica(replica, number(&model::LogLoaded::log_end));
        replica.start = number(&model::LogLoaded::log_start);
        replica.high_watermark = number(&model::LogLoaded::high_watermark);
    } else if (kind == model::LogCreated::kName || kind == model::LogRestarted::kName) {
        const std::int64_t start = kind == model::LogCreated::kName
                                       ? number(&model::LogCreated::log_start)
                                       : number(&model::LogRestarted::at);
        replica = {.start = start, .high_watermark = start, .is_leader = replica.is_leader};
    }
}

}  // namespace

std::map<std::string, ReplicaLog> replica_logs_after(const StoryEvents& events, std::size_t last) {
    std::map<std::string, ReplicaLog> replicas;
    if (events.log.outline() || !events.log.name_of(model::BatchAppended::kName)) return replicas;
    for (const std::size_t event : events.of(
             {model::BatchAppended::kName, model::HighWatermarkMoved::kName,
              model::LogTruncated::kName, model::LogStartMoved::kName, model::LogLoaded::kName,
              model::LogCreated::kName, model::LogRestarted::kName, model::BecameLeader::kName,
              model::BecameFollower::kName, model::ReplicaStopped::kName, sim::ProcessDied::kName,
              sim::ProcessStarted::kName})) {
        if (event > last) break;
        const std::string process(events.log.process_of(event));
        const std::string_view kind = events.log.kind_of(event);
        if (kind.starts_with("process_")) {
            if (!replicas.contains(process)) continue;
            if (events.text(event, &sim::ProcessDied::death) == "wipe") replicas[process] = {};
            replicas[process].acts_as_leader = false;
            replicas[process].is_down = kind == sim::ProcessDied::kName;
        } else if (events.describer.partition_of(event) == events.partition) {
            apply_to_replica(replicas[process], events, event);
            if (kind != model::BecameLeader::kName) continue;
            for (auto& [name, replica] : replicas) replica.is_leader = name == process;
        }
    }
    return replicas;
}

}  // namespace assize::reports
