#include "checkers/state/cluster/processes.h"

#include <algorithm>
#include <cstdlib>
#include "checkers/core/field.h"

namespace assize::checkers {

namespace {

/// Returns false for the files that Kafka rebuilds or truncates if they are corrupt: indexes,
/// snapshots of producers, and the segments of a topic.
bool is_needed_to_start(std::string_view path) {
    if (path.ends_with(".log")) return path.find("/__cluster_metadata-0/") != path.npos;
    return path.ends_with("/meta.properties") || path.ends_with("/partition.metadata") ||
           path.ends_with("/quorum-state") || path.ends_with("checkpoint");
}

}  // namespace

bool Processes::Process::has_connected_between(sim::EventId from, sim::EventId to) const {
    const auto next = std::ranges::upper_bound(connected_at, from);
    return next != connected_at.end() && *next < to;
}

void Processes::on_event(const Events& event) {
    const std::string_view name = event.name();
    if (name == "host_lost_power" || name == "host_wiped" || name == "wall_clock_jumped" ||
        name == "disk_fault_struck") {
        return on_host(event);
    }
    const bool has_connected = name == "connection_opened";
    const bool was_refused = name == "connection_refused";
    if (!event.emitter || !(has_connected || was_refused || name.starts_with("process_"))) return;
    Process& process = processes_[std::string(trace_.name(event.emitter->process))];
    if (has_connected) return process.connected_at.push_back(event.id);
    if (was_refused) {
        process.refused_by.insert_or_assign(number_in(event, "to_host").value_or(-1), event.id);
        return;
    }
    const bool goes_on = name == "process_resumed" || name == "process_died";
    if (process.paused && goes_on) process.paused_for += event.at - process.paused_since;
    if (goes_on) process.paused = false;
    if (name == "process_started") {
        process.alive = true;
        process.host = number_in(event, "host").value_or(-1);
    } else if (name == "process_died") {
        process.alive = false;
        process.ended_in_order = text_in(event, "death") == "returned";
    } else if (name == "process_paused") {
        process.paused = true;
        process.paused_since = event.at;
    }
    process.changed_at = event.id;
}

void Processes::on_host(const sim::Event& event) {
    const std::int64_t host = number_in(event, "host").value_or(-1);
    for (auto& [name, process] : processes_) {
        if (process.host != host) continue;
        if (event.kind.name == "disk_fault_struck") {
            const auto effect = text_in(event, "effect");
            if (effect == "lies" || effect == "loses_pages") process.has_false_syncs = true;
            const auto path = text_in(event, "path");
            if (effect == "rots_bit" && path && is_needed_to_start(*path)) {
                process.corrupt_files.emplace(*path);
            }
        }
        if (event.kind.name == "host_lost_power") {
            process.lost_power_at = process.lost_power_at.value_or(event.id);
            process.has_lost_synced_data = process.has_false_syncs;
        }
        if (event.kind.name == "host_wiped") {
            process.wiped_at = process.wiped_at.value_or(event.id);
            process.corrupt_files.clear();
        }
        if (event.kind.name == "wall_clock_jumped") {
            const std::int64_t by = number_in(event, "by_ns").value_or(0);
            process.clock_jumps += sim::Duration::nanoseconds(std::abs(by));
            if (by < 0) process.has_clock_gone_back = true;
        }
    }
}

const Processes::Process& Processes::find(std::string_view name) const {
    static const Process kUnknown;
    const auto found = processes_.find(name);
    return found == processes_.end() ? kUnknown : found->second;
}

}  // namespace assize::checkers
