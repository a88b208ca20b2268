#include "reports/timeline/lanes.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <tuple>

#include "model/events.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

struct Use {
    std::int64_t rows = 0;
    bool is_needed = false;
};
using Uses = std::map<std::string, Use, std::less<>>;

/// Returns the sort key of a lane. From left to right, the order is producers, controllers, brokers
/// and consumers.
int place_of(std::string_view process) {
    switch (LaneNames::role_of(process)) {
        case Timeline::Role::kTransaction: return 2;
        case Timeline::Role::kController:
        case Timeline::Role::kZooKeeper: return 3;
        case Timeline::Role::kBroker: return 4;
        case Timeline::Role::kPartition: return 5;
        case Timeline::Role::kGroup: return 6;
        case Timeline::Role::kClient: break;
    }
    if (model::role_of_process(process) == model::ProcessRole::kConsumer) return 7;
    if (model::role_of_process(process) == model::ProcessRole::kFinalReader) return 8;
    return model::role_of_process(process) == model::ProcessRole::kProducer ? 1 : 0;
}

void count(Uses& uses, std::string_view process, bool is_needed) {
    if (process.empty()) return;
    Use& use = uses.try_emplace(std::string(process)).first->second;
    use.rows += 1;
    use.is_needed = use.is_needed || is_needed;
}

Uses uses_of(const EventLog& log, const LaneNames& names, const std::vector<RowParts>& rows) {
    Uses uses;
    std::set<std::uint64_t> drawn;  // The ids of the messages that have an arrow.
    for (const RowParts& row : rows) {
        for (const Shown* part : row.parts) {
            count(uses, names.of(part->index), part->weight >= Weight::kMust);
            if (part->cause && drawn.insert(part->cause->id).second)
                count(uses, names.sender_of(*part->cause, part->index), part->step.has_value());
            if (part->lost) count(uses, names.receiver_of(*part->lost), false);
            if (!is_fault_of_plan(log, part->index)) continue;
            for (const std::string_view target : targets_of(log, part->index)) {
                count(uses, target, false);
            }
        }
    }
    // Show all ZooKeeper servers if any is shown, because one server's state means little alone.
    const auto is_used = [&](std::string_view server) { return uses.contains(server); };
    if (std::ranges::any_of(names.zookeepers(), is_used)) {
        for (const std::string_view server : names.zookeepers()) count(uses, server, false);
    }
    return uses;
}

// Sorts "broker-2" before "broker-10".
std::tuple<int, std::size_t, std::string> order_of(const std::string& process) {
    return {place_of(process), process.size(), process};
}

}  // namespace

Lanes lanes_for(const EventLog& log, const LaneNames& names, const std::vector<RowParts>& rows,
                std::size_t most) {
    const Uses uses = uses_of(log, names, rows);
    std::vector<std::string> processes = sim::keys_of(uses);
    sim::stable_sort(processes, std::ranges::greater(), [&](const std::string& process) {
        return std::pair(uses.at(process).is_needed, uses.at(process).rows);
    });
    Lanes lanes;
    while (processes.size() > most && !uses.find(processes.back())->second.is_needed) {
        lanes.left_out.push_back(processes.back());
        processes.pop_back();
    }
    std::ranges::sort(processes, {}, order_of);
    std::ranges::sort(lanes.left_out, {}, order_of);
    for (const std::string& process : processes) {
        lanes.lanes.push_back({.process = process,
                               .name = LaneNames::head_of(process),
                               .role = LaneNames::role_of(process)});
    }
    return lanes;
}

std::optional<std::size_t> find_lane(const std::vector<Timeline::Lane>& lanes,
                                     std::string_view process) {
    const auto found = std::ranges::find(lanes, process, &Timeline::Lane::process);
    if (found == lanes.end()) return std::nullopt;
    return static_cast<std::size_t>(found - lanes.begin());
}

}  // namespace assize::reports
