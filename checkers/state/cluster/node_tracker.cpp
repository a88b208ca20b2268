#include "checkers/state/cluster/node_tracker.h"

#include "checkers/core/field.h"

namespace assize::checkers {

namespace {

std::int64_t host_in(const sim::Event& event) {
    return number_in(event, "host").value_or(-1);
}

/// Returns true for faults that may change or lose bytes on a disk. Slow, stuck or failing
/// operations do not.
bool is_disk_error(const sim::Event& event) {
    const std::string_view name = event.kind.name;
    if (name == "disk_fault_struck") return text_in(event, "effect") == "lies";
    return name == "bytes_corrupted" || name == "write_misdirected" || name == "file_sync_failed";
}

}  // namespace

template <class Mark>
void NodeTracker::for_nodes_of(std::int64_t host, Mark mark) {
    for (const auto& [id, process] : processes_) {
        if (process.host == host && process.node) mark(nodes_[*process.node]);
    }
}

void NodeTracker::on_event(const Events& event) {
    const std::string_view name = event.name();
    const std::uint64_t id = event.id.value();
    if (name == "process_started" && event.emitter) {
        processes_[event.emitter->process].host = host_in(event);
    } else if (name == "process_died" && event.emitter) {
        const Process& process = processes_[event.emitter->process];
        if (process.node) nodes_[*process.node].died_at = id;
    } else if (name == "host_lost_power") {
        disaster_ = id;
        for_nodes_of(host_in(event), [&](Node& node) { node.lost_power_at = id; });
    } else if (name == "host_wiped") {
        disaster_ = id;
        for_nodes_of(host_in(event), [&](Node& node) { node.wiped_at = id; });
    } else if (is_disk_error(event)) {
        for_nodes_of(host_in(event), [&](Node& node) { node.disk_erred_at = id; });
    }
}

void NodeTracker::note(std::int32_t id, const sim::Event& event) {
    if (!event.emitter) return;
    Node& node = nodes_[id];
    if (node.process == event.emitter->process) return;
    node.process = event.emitter->process;
    processes_[event.emitter->process].node = id;
}

std::vector<std::int32_t> NodeTracker::wiped_by(const sim::Event& event) const {
    std::vector<std::int32_t> wiped;
    for (const auto& [id, node] : nodes_) {
        if (node.wiped_at == event.id.value()) wiped.push_back(id);
    }
    return wiped;
}

const NodeTracker::Node& NodeTracker::node(std::int32_t id) const {
    static const Node kUnknown;
    const auto found = nodes_.find(id);
    return found == nodes_.end() ? kUnknown : found->second;
}

std::optional<std::int64_t> NodeTracker::host_of(std::int32_t id) const {
    const std::optional<sim::ProcessId> process = node(id).process;
    const auto found = process ? processes_.find(*process) : processes_.end();
    return found == processes_.end() ? std::nullopt : found->second.host;
}

}  // namespace assize::checkers
