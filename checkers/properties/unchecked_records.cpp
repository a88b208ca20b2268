#include "checkers/properties/unchecked_records.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "checkers/caveats/stuck_partitions.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

// "broker-1 (disk full)"
std::string with_reason(const std::string& broker, const Contract& contract) {
    const std::string reason = contract.down_reasons().of(broker);
    return reason.empty() ? broker : fmt::format("{} ({})", broker, reason);
}

std::string all_down(std::string_view partition, const std::vector<std::string>& brokers,
                     const Contract& contract) {
    if (brokers.size() == 1) {
        const TopicSetup* topic = contract.setup().topic(topic_of(partition));
        const bool is_only_replica = topic && topic->replication_factor == 1;
        const std::string reason = contract.down_reasons().of(brokers.front());
        return fmt::format("{}, the only {}replica, is down{}", brokers.front(),
                           is_only_replica ? "" : "in-sync ",
                           reason.empty() ? "" : fmt::format(" ({})", reason));
    }
    std::vector<std::string> each;
    for (const std::string& broker : brokers) each.push_back(with_reason(broker, contract));
    return fmt::format("all in-sync replicas of {} are down: {}", partition, fmt::join(each, ", "));
}

bool has_quorum(const Contract& contract) {
    const auto& nodes = contract.setup().nodes;
    const auto voters = std::ranges::count(nodes, true, &NodeSetup::is_voter);
    const auto running = std::ranges::count_if(nodes, [&](const NodeSetup& node) {
        return node.is_voter && contract.processes().is_running(node.name);
    });
    return voters == 0 || running * 2 > voters;
}

}  // namespace

std::string why_unread(std::string_view partition, const Contract& contract) {
    const LossOracle::PartitionState* state = contract.losses().in_force(partition);
    if (state) {
        const LossOracle::Brokers eligible = state->eligible();
        std::vector<std::string> down;
        for (const std::int32_t broker : eligible) {
            std::string name = contract.setup().node_name(broker);
            if (!contract.processes().is_running(name)) down.push_back(std::move(name));
        }
        if (!down.empty() && down.size() == eligible.size()) {
            return all_down(partition, down, contract);
        }
    }
    if (!has_quorum(contract)) return "most of the controllers are down";
    if (!state) return fmt::format("{} could not be read to its end in time", partition);
    if (!state->leader) return fmt::format("{} has no leader", partition);
    if (auto damage = contract.stuck_partitions().damage_at_leader(partition))
        return std::move(*damage);
    if (std::ssize(state->isr) < state->min_isr) {
        return fmt::format(
            "{} has fewer in-sync replicas ({}) than min.insync.replicas={}, so that its high "
            "watermark stays",
            partition, state->isr.size(), state->min_isr);
    }
    return fmt::format("{} could not be read to its end in time", partition);
}

std::string could_not_be_checked(std::int64_t records, const std::string& why) {
    return fmt::format("{} acknowledged record{} could not be checked{}{}", records,
                       records == 1 ? "" : "s", why.empty() ? "" : ": ", why);
}

}  // namespace assize::checkers
