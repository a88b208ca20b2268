#include "checkers/run/run_state.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <iterator>

#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

/// Returns true if a topic setting is enabled, even if only one node's defaults enable it.
bool is_on_anywhere(const RunConfig& setup, std::string_view topic, bool TopicSetup::* setting) {
    const auto is_on = [&](const TopicSetup* found) { return found && found->*setting; };
    return is_on(setup.topic(topic)) ||
           std::ranges::any_of(setup.nodes, [&](const NodeSetup& node) {
               const auto own = std::ranges::find(node.topics, topic, &TopicSetup::name);
               return own != node.topics.end() && is_on(&*own);
           });
}

}  // namespace

void RunState::on_event(const Events& event) {
    rejected_producers_.on_event(event);
    paces_.on_event(event);
    offsets_topic_.on_event(event);
    transactions_topic_.on_event(event);
    on_phase(event);
    if (const auto* config = event.as<model::ConfigChanged>()) {
        const bool is_on =
            config->key == "unclean.leader.election.enable" && config->value == "true";
        const std::string topic = config->resource_type == "topic" ? config->resource : "";
        if (is_on) unclean_topics_.emplace(topic);
        const bool compacts = config->key.ends_with("cleanup.policy") &&
                              config->value.value_or("").contains("compact");
        if (compacts) compacted_topics_.emplace(topic);
        if (config->key.ends_with("delete.retention.ms") && config->value) {
            // Limit the value to one day, which is Kafka's default. Longer times do not matter to
            // the checkers and could overflow.
            const std::int64_t ms =
                std::min(std::strtoll(config->value->c_str(), nullptr, 10), 86'400'000LL);
            delete_retentions_.emplace(topic, sim::Duration::milliseconds(ms));
        }
    }
}

void RunState::on_phase(const Events& event) {
    const auto* phase = event.as<model::PhaseBegan>();
    const auto* ended = event.as<model::HealingEnded>();
    const bool is_final_check = phase && phase->phase == model::Phase::kFinalCheck;
    const bool is_healing =
        ended || is_final_check || (phase && phase->phase == model::Phase::kHealing);
    if (is_healing && !healing_.began) healing_ = {.began = event.id, .began_at = event.at};
    if (is_final_check) {
        healing_.final_check_began = event.id;
        healing_.final_check_began_at = event.at;
    } else if (ended) {
        healing_.ended = event.id;
        healing_.ended_at = event.at;
        if (!ended->whole)
            healing_.lacks = ended->lacks.empty() ? "the cluster is not healthy" : ended->lacks;
    } else if (event.as<model::ConsumersAwaited>()) {
        healing_.consumers_awaited = event.id;
        healing_.consumers_awaited_for = event.at - healing_.final_check_began_at;
    }
}

std::vector<std::string> RunState::partitions() const {
    std::vector<std::string> all;
    for (const TopicSetup& topic : setup_.topics) {
        std::ranges::move(setup_.partitions_of(topic.name), std::back_inserter(all));
    }
    return all;
}

std::vector<std::string> RunState::voters() const {
    auto names = sim::collect<std::string>(setup_.zookeepers, &ZooKeeperSetup::name);
    for (const NodeSetup& node : setup_.nodes) {
        // A migrating cluster has two quorums, and the events do not show which one decides.
        if (node.is_voter && setup_.has_zookeeper()) return {};
        if (node.is_voter) names.push_back(node.name);
    }
    return names;
}

bool RunState::has_quorum() const {
    const std::vector<std::string> all = voters();
    const auto running = std::ranges::count_if(
        all, [&](const std::string& name) { return processes().is_running(name); });
    if (setup_.has_dynamic_quorum && running > 0) return true;
    return all.empty() || running * 2 > std::ssize(all);
}

bool RunState::has_running_member(std::string_view group) const {
    return std::ranges::any_of(setup_.consumers, [&](const ConsumerSetup& each) {
        return each.membership && each.membership->group == group &&
               processes().is_running(each.name);
    });
}

bool RunState::tries_to_read(std::string_view group, std::string_view partition) const {
    return std::ranges::any_of(setup_.consumers, [&](const ConsumerSetup& each) {
        return each.membership && each.membership->group == group &&
               (each.topics.empty() || sim::contains(each.topics, topic_of(partition))) &&
               (processes().is_running(each.name) || is_in_restart_loop(each.name));
    });
}

bool RunState::is_in_restart_loop(const std::string& process) const {
    constexpr std::int64_t kFailures = 2;
    const auto follows_faults = [&](const ProcessHistory::Death& each) {
        // A node exits by itself only if it fails, but a consumer may just leave its group.
        const bool is_failure = each.how != sim::Death::kReturned || setup().is_node(process);
        return is_failure && healing().began && each.at > healing().began_at;
    };
    const auto ends_each_start = [&](const Obstacle* each) {
        return each->process == process && each->times >= kFailures &&
               (each->kind == ObstacleKind::kProbe || each->kind == ObstacleKind::kWrongId);
    };
    return std::ranges::count_if(processes().find(process).deaths, follows_faults) >= kFailures ||
           std::ranges::any_of(obstacles().lasting_at(now()), ends_each_start);
}

bool RunState::may_elect_uncleanly(std::string_view partition) const {
    const std::string_view topic = topic_of(partition);
    const bool is_internal = topic == "__consumer_offsets" || topic == "__transaction_state";
    if (is_on_anywhere(setup_, topic, &TopicSetup::unclean_leader_election)) return true;
    // The settings of other unknown topics are unknown, and without the events of the nodes so are
    // later changes.
    if (!setup_.topic(topic) &&
        (!is_internal || !setup_.sees_nodes || setup_.cluster.may_elect_uncleanly))
        return true;
    return unclean_topics_.contains(topic) || unclean_topics_.contains("");
}

bool RunState::may_compact(std::string_view partition) const {
    const std::string_view topic = topic_of(partition);
    if (is_on_anywhere(setup_, topic, &TopicSetup::compacts)) return true;
    if (!setup_.sees_nodes && deletions_.ever_had(topic, "cleanup.policy", "compact")) return true;
    // Internal topics are compacted, because they keep only the latest state of groups and
    // transactions.
    return topic.starts_with("__") || compacted_topics_.contains(topic) ||
           compacted_topics_.contains("");
}

sim::Duration RunState::delete_retention(std::string_view partition) const {
    const std::string_view topic = topic_of(partition);
    sim::Duration lowest = TopicSetup().delete_retention;
    const auto note = [&](const TopicSetup* found) {
        if (found) lowest = std::min(lowest, found->delete_retention);
    };
    note(setup_.topic(topic));
    for (const NodeSetup& node : setup_.nodes) note(setup_.topic_at(node.id, topic));
    for (const auto& [name, retention] : delete_retentions_) {
        if (name.empty() || name == topic) lowest = std::min(lowest, retention);
    }
    if (setup_.sees_nodes) return lowest;
    const auto asked = deletions_.lowest_ever(topic, "delete.retention.ms");
    return asked && *asked < sim::whole_ms(lowest) ? sim::Duration::milliseconds(*asked) : lowest;
}

std::int64_t RunState::deleted_below(std::string_view partition) const {
    if (!ledger_.sees_nodes()) return ledger_.log_start_seen(ledger_.find_partition(partition));
    std::int64_t below = 0;
    for (const Deletion& deletion : white_box_.retention().of(partition)) {
        if (deletion.is_due) below = std::max(below, deletion.end);
    }
    return below;
}

const Deletion* RunState::deletion_of(std::string_view partition, std::int64_t offset) const {
    const Deletion* early = nullptr;
    for (const Deletion& deletion : white_box_.retention().of(partition)) {
        if (offset >= deletion.end) continue;
        if (deletion.is_due) return &deletion;
        if (!early) early = &deletion;
    }
    return early;
}

}  // namespace assize::checkers
