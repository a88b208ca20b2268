#include "reports/story/replica_logs.h"

#include "model/events.h"
#include "sim/events.h"

namespace assize::reports {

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
            ReplicaLog& own = replicas[process];
            own.take(events.log, event);
            if (events.log.is<model::BecameLeader, model::BecameFollower, model::ReplicaStopped>(
                    event))
                own.acts_as_leader = kind == model::BecameLeader::kName;
            if (kind != model::BecameLeader::kName) continue;
            for (auto& [name, replica] : replicas) replica.is_leader = name == process;
        }
    }
    return replicas;
}

}  // namespace assize::reports
