#include "checkers/properties/unchecked_records.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

// Returns the broker's name with the reason why it is down, such as "broker-1 (disk full)".
std::string with_reason(const std::string& broker, const RunState& run) {
    const std::string reason = run.processes().find(broker).why_down();
    return reason.empty() ? broker : fmt::format("{} ({})", broker, reason);
}

std::string all_down(std::string_view partition, const std::vector<std::string>& brokers,
                     const RunState& run) {
    if (brokers.size() == 1) {
        const TopicSetup* topic = run.setup().topic(topic_of(partition));
        const bool is_only_replica = topic && topic->replication_factor == 1;
        const std::string reason = run.processes().find(brokers.front()).why_down();
        return fmt::format("{}, the only {}replica, is down{}", brokers.front(),
                           is_only_replica ? "" : "in-sync ",
                           reason.empty() ? "" : fmt::format(" ({})", reason));
    }
    std::vector<std::string> each;
    for (const std::string& broker : brokers) each.push_back(with_reason(broker, run));
    return fmt::format("all in-sync replicas of {} are down: {}", partition, fmt::join(each, ", "));
}

}  // namespace

std::string why_unread(std::string_view partition, const RunState& run) {
    for (const auto& [send, place] : run.found_in_files) {
        if (run.ledger().partition_name(run.ledger().sends().at(send).partition) == partition)
            return fmt::format("the final read of {} missed a record that is {}", partition, place);
    }
    const LossOracle::PartitionState* state = run.losses().in_force(partition);
    if (state) {
        const LossOracle::Brokers eligible = state->eligible();
        std::vector<std::string> down;
        for (const std::int32_t broker : eligible) {
            std::string name = run.setup().node_name(broker);
            if (!run.processes().is_running(name)) down.push_back(std::move(name));
        }
        if (!down.empty() && down.size() == eligible.size()) {
            return all_down(partition, down, run);
        }
    }
    if (auto why = run.access_rejections().why_rejected(run.setup().reader, run.processes()))
        return *why;
    if (!run.has_quorum()) {
        return run.setup().has_zookeeper() ? "most of the ZooKeeper servers are down"
                                           : "most of the controllers are down";
    }
    if (!state) return fmt::format("{} could not be read to its end in time", partition);
    if (!state->leader) return fmt::format("{} has no leader", partition);
    if (auto damage = damage_at_leader(partition, run)) return std::move(*damage);
    if (std::ssize(state->isr) < state->min_isr) {
        return fmt::format(
            "{} has fewer in-sync replicas ({}) than min.insync.replicas={}, so its high watermark "
            "does not advance",
            partition, state->isr.size(), state->min_isr);
    }
    return fmt::format("{} could not be read to its end in time", partition);
}

std::optional<std::string> damage_at_leader(std::string_view partition, const RunState& run) {
    const LossOracle::PartitionState* state = run.losses().in_force(partition);
    if (!state || !state->leader) return std::nullopt;
    const auto damaged = run.losses().damaged_at(partition, *state->leader);
    if (!damaged) return std::nullopt;
    return fmt::format("the record at offset {} of {} is damaged on the disk of its leader, {}",
                       *damaged, partition, run.setup().node_name(*state->leader));
}

bool may_have_unseen_tombstone(state::SendRef record, const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    const state::Send own = ledger.sends().at(record);
    if (ledger.sees_nodes() || own.key == state::kNoNumber || own.partition == state::kNoNumber ||
        !run.may_compact(ledger.partition_name(own.partition)))
        return false;
    return std::ranges::any_of(ledger.sends().tombstones(), [&](const auto& each) {
        const state::Send send = ledger.sends().at(each.first);
        return send.key == own.key && send.topic == own.topic && !send.failed() &&
               ledger.record_index().locations_of(each.first).empty();
    });
}

Violation unchecked_records(std::int64_t records, const std::string& why) {
    const std::string summary =
        fmt::format("{} acknowledged record{} could not be checked{}{}", records,
                    records == 1 ? "" : "s", why.empty() ? "" : ": ", why);
    return {.anomaly = Anomaly::kLostWrite,
            .scope = {},
            .at = state::kNoEvent,
            .describe = [summary](PropertyVerdict& verdict) { verdict.summary = summary; },
            .cases = records};
}

}  // namespace assize::checkers
