#include "reports/story/replica_logs.h"

#include <algorithm>

namespace assize::reports {

namespace {

void truncate_replica(ReplicaLog& replica, std::int64_t end) {
    std::erase_if(replica.ranges, [&](const ReplicaLog::Range& each) { return each.begin >= end; });
    if (replica.end() > end && !replica.ranges.empty()) replica.ranges.back().end = end;
    replica.high_watermark = std::min(replica.high_watermark, end);
}

void apply_to_replica(ReplicaLog& replica, const StoryEvents& events, std::size_t event) {
    const std::string_view kind = events.log.kind_of(event);
    const auto number = [&](std::string_view field) { return events.number(event, field); };
    if (kind == "batch_appended") {
        if (replica.ranges.empty() || replica.ranges.back().epoch != number("leader_epoch"))
            replica.ranges.push_back({number("base"), 0, number("leader_epoch")});
        replica.ranges.back().end = number("end");
    } else if (kind == "high_watermark_moved") {
        replica.high_watermark = number("to");
    } else if (kind == "log_truncated") {
        truncate_replica(replica, number("to"));
    } else if (kind == "log_start_moved") {
        replica.start = number("to");
    } else if (kind == "log_loaded") {
        truncate_replica(replica, number("log_end"));
        replica.start = number("log_start");
        replica.high_watermark = number("high_watermark");
    } else if (kind == "log_created" || kind == "log_restarted") {
        const std::int64_t start = number(kind == "log_created" ? "log_start" : "at");
        replica = {.start = start, .high_watermark = start, .is_leader = replica.is_leader};
    }
}

}  // namespace

std::map<std::string, ReplicaLog> replica_logs_after(const StoryEvents& events, std::size_t last) {
    std::map<std::string, ReplicaLog> replicas;
    if (events.log.outline()) return replicas;
    for (const std::size_t event :
         events.of({"batch_appended", "high_watermark_moved", "log_truncated", "log_start_moved",
                    "log_loaded", "log_created", "log_restarted", "became_leader", "process_died",
                    "process_started"})) {
        if (event > last) break;
        const std::string process(events.log.process_of(event));
        const std::string_view kind = events.log.kind_of(event);
        if (kind.starts_with("process_")) {
            if (!replicas.contains(process)) continue;
            if (events.text(event, "death") == "wipe") replicas[process] = {};
            replicas[process].is_down = kind == "process_died";
        } else if (events.describer.partition_of(event) == events.partition) {
            apply_to_replica(replicas[process], events, event);
            if (kind != "became_leader") continue;
            for (auto& [name, replica] : replicas) replica.is_leader = name == process;
        }
    }
    return replicas;
}

}  // namespace assize::reports
