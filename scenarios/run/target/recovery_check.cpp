#include "scenarios/run/target/recovery_check.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "model/broker/broker.h"
#include "scenarios/run/target/fault_targets.h"

namespace assize::scenarios {

namespace {

/// A follower that is still fetching catches up with its leader within this time.
constexpr sim::Duration kFetchRound = sim::Duration::seconds(1);

using model::metadata::to_wire;

std::string broker_set_text(const model::metadata::BrokerIds& brokers) {
    return fmt::format("{{{}}}", fmt::join(to_wire(brokers), " "));
}

/// Shortens a list of problems that names the brokers first and the partitions last.
std::string first_and_last_of(const std::vector<std::string>& problems) {
    if (problems.size() <= 2) return fmt::to_string(fmt::join(problems, ", and "));
    const std::size_t more = problems.size() - 2;
    return fmt::format("{}, and {} (there {} {} more {})", problems.front(), problems.back(),
                       more == 1 ? "is" : "are", more, more == 1 ? "problem" : "problems");
}

/// Returns the partitions that must have a leader and a full ISR, including internal partitions.
std::vector<model::TopicPartition> all_partitions(const World& world) {
    std::vector<model::TopicPartition> all = world.partitions();
    std::ranges::move(world.internal_partitions(), std::back_inserter(all));
    return all;
}

/// Returns true if the active controller has already been replaced, and its successor is down.
///
/// This can happen with ZooKeeper. Broker 1 is the controller and loses its session, but it stays
/// active until it can reconnect. Meanwhile broker 2 becomes the controller, elects new partition
/// leaders, and crashes. Broker 1 is now the only active controller, but its metadata names the old
/// leaders.
/// Requires: There is an active controller.
bool has_dead_successor(const World& world) {
    // Skip this check for real brokers. If a real broker knows of a controller other than the
    // active controller, the recovery check already treats that broker as not running.
    if (!world.cluster().model_cluster()) return false;
    const model::Cluster& cluster = world.model_cluster();
    const auto* active = cluster.view(cluster.name_of(*cluster.active_controller()));
    return std::ranges::any_of(world.brokers(), [&](const std::string& broker) {
        const auto* view = cluster.view(broker);
        if (!view) return false;
        const auto known = view->quorum_leader();
        return known.epoch > active->quorum_leader().epoch && known.leader &&
               std::ranges::none_of(world.brokers(), [&](const std::string& name) {
                   return cluster.config_of(name).node_id == *known.leader && cluster.view(name);
               });
    });
}

}  // namespace

sim::Result<std::set<std::string>, std::string> nodes_after_healing(const World& world) {
    const HealingPlan& healing = world.plan().phases.healing;
    if (healing.what == HealingPlan::What::kEverything)
        return std::set<std::string>(world.nodes().begin(), world.nodes().end());
    const Names core = TRY(resolve_all(world, healing.core));
    return std::set<std::string>(core.begin(), core.end());
}

RecoveryCheck::RecoveryCheck(const World& world, std::set<std::string> living)
    : world_(world), living_(std::move(living)) {}

bool RecoveryCheck::must_be_alive(model::BrokerId broker) const {
    return living_.contains(world_.name_of(broker));
}

bool RecoveryCheck::has_a_quorum() const {
    const auto& voters = has_zookeeper() ? world_.zookeepers() : world_.controllers();
    const auto living = std::ranges::count_if(
        voters, [&](const std::string& name) { return living_.contains(name); });
    return static_cast<std::size_t>(living) > voters.size() / 2;
}

std::string_view RecoveryCheck::missing_in_control_plane() const {
    // Check the majority first. A quorum leader may not have noticed yet that it has lost its
    // majority and cannot commit.
    if (!has_a_quorum()) {
        return has_zookeeper() ? "most of the ZooKeeper servers are down"
                               : "most of the controllers are down";
    }
    if (has_zookeeper() && !world_.cluster().zookeeper_leader()) return "ZooKeeper has no leader";
    if (!world_.cluster().image()) return "there is no controller";
    return has_zookeeper() && has_dead_successor(world_) ? "the last controller is down" : "";
}

// This function is called every few milliseconds, so it stops at the first problem that it finds.
bool RecoveryCheck::is_whole() const {
    const auto* image = world_.cluster().image();
    const auto runs = [&](const std::string& broker) { return missing_in(broker, *image).empty(); };
    if (!missing_in_control_plane().empty() || !std::ranges::all_of(world_.brokers(), runs)) {
        return false;
    }
    const auto has_lack = [&](const auto& partition) { return !missing_in(partition, "").empty(); };
    if (last_lack_ && world_.registration(*last_lack_) && has_lack(*last_lack_)) return false;
    const std::vector<model::TopicPartition> all = all_partitions(world_);
    const auto lacking = std::ranges::find_if(all, has_lack);
    if (lacking != all.end()) last_lack_ = *lacking;
    return lacking == all.end();
}

bool RecoveryCheck::lacks_candidate() const {
    const auto lives = [&](model::BrokerId broker) { return must_be_alive(broker); };
    return std::ranges::any_of(all_partitions(world_), [&](const auto& partition) {
        const auto* state = world_.registration(partition);
        if (const auto* leader = leader_of(partition)) {
            return leader->log()->high_watermark() != leader->log()->log_end_offset() &&
                   std::ranges::count_if(state->replicas, lives) <
                       leader->leader_state()->effective_min_isr(leader->min_insync_replicas());
        }
        return state && !state->leader && std::ranges::none_of(state->isr, lives) &&
               std::ranges::none_of(state->elr, lives);
    });
}

bool RecoveryCheck::is_all_readable() const {
    if (!world_.cluster().model_cluster()) return true;
    return std::ranges::all_of(world_.partitions(), [&](const model::TopicPartition& partition) {
        const auto* leader = leader_of(partition);
        if (!leader) return false;
        const auto min_isr =
            leader->leader_state()->effective_min_isr(leader->min_insync_replicas());
        return leader->log()->high_watermark() == leader->log()->log_end_offset() ||
               std::ssize(world_.registration(partition)->isr) < min_isr;
    });
}

const model::replication::Partition* RecoveryCheck::leader_of(
    const model::TopicPartition& partition) const {
    const auto* state = world_.registration(partition);
    if (!state || !state->leader) return nullptr;
    const auto* found = world_.replica_with_log(*state->leader, partition);
    const bool leads = found && found->is_leader() && found->leader_epoch() == state->leader_epoch;
    return leads ? found : nullptr;
}

std::optional<model::BrokerId> RecoveryCheck::stalled_follower(
    const model::TopicPartition& partition) const {
    const auto* leader = leader_of(partition);
    if (!leader || leader->log()->high_watermark() == leader->log()->log_end_offset())
        return std::nullopt;
    const auto& state = *world_.registration(partition);
    const sim::WallInstant now =
        world_.host(world_.name_of(*state.leader)).clock().wall(world_.simulation().now());
    for (const model::replication::RemoteReplica& each : leader->leader_state()->remotes()) {
        if (model::metadata::contains(state.isr, each.id()) &&
            !each.is_caught_up(leader->log()->log_end_offset(), now, kFetchRound))
            return each.id();
    }
    return std::nullopt;
}

model::HealingEnded RecoveryCheck::result() const {
    if (is_whole()) return {.whole = true, .lacks = stuck_moves()};
    if (const std::string_view lack = missing_in_control_plane(); !lack.empty()) {
        return {.whole = false, .lacks = std::string(lack)};
    }
    const auto* image = world_.cluster().image();
    std::vector<std::string> lacks, brokers, partitions;
    for (const std::string& name : world_.brokers()) {
        if (std::string lack = missing_in(name, *image); !lack.empty()) {
            lacks.push_back(std::move(lack));
            brokers.push_back(name);
        }
    }
    // Partitions that have the same problem are reported in one sentence.
    std::vector<std::vector<model::TopicPartition>> alike;
    std::map<std::string, std::size_t> index_of;
    for (const model::TopicPartition& partition : all_partitions(world_)) {
        const std::string lack = missing_in(partition, "");
        if (lack.empty()) continue;
        const std::size_t index = index_of.try_emplace(lack, alike.size()).first->second;
        if (index == alike.size()) alike.emplace_back();
        alike[index].push_back(partition);
        partitions.push_back(to_string(partition));
    }
    for (const auto& each : alike) {
        const std::string more =
            each.size() > 1 ? fmt::format(" (and {} more)", each.size() - 1) : "";
        lacks.push_back(missing_in(each.front(), to_string(each.front()) + more));
    }
    return {.whole = false,
            .lacks = first_and_last_of(lacks),
            .brokers = fmt::format("{}", fmt::join(brokers, " ")),
            .partitions = fmt::format("{}", fmt::join(partitions, " "))};
}

std::string RecoveryCheck::missing_in(const std::string& broker,
                                      const model::metadata::MetadataImage& image) const {
    if (!living_.contains(broker)) return "";
    const auto state = world_.cluster().broker_state(broker);
    if (!state) return broker + " is down";
    if (state != model::BrokerState::kRunning)
        return fmt::format("{} is {}", broker, to_string(*state));
    return image.is_active(world_.id_of(broker)) ? "" : broker + " is fenced or not registered";
}

std::string RecoveryCheck::missing_in(const model::TopicPartition& partition,
                                      std::string_view name) const {
    const auto* state = world_.registration(partition);
    if (!state) return fmt::format("{} does not exist", name);
    if (!state->leader) return fmt::format("{} has no leader", name);
    if (!must_be_alive(*state->leader)) {
        return fmt::format("{} is led by {}, which is down", name, world_.name_of(*state->leader));
    }
    const bool in_sync = std::ranges::all_of(state->replicas, [&](model::BrokerId replica) {
        return !must_be_alive(replica) || model::metadata::contains(state->isr, replica);
    });
    if (!in_sync) {
        std::vector<std::string> missing;
        for (const model::BrokerId each : model::metadata::without(state->replicas, state->isr))
            missing.push_back(world_.name_of(each));
        std::ranges::sort(missing);
        return fmt::format("the ISR of {} is missing {}", name, fmt::join(missing, " and "));
    }
    if (const auto follower = stalled_follower(partition)) {
        return fmt::format("{} is in the ISR of {}, but has not caught up",
                           world_.name_of(*follower), name);
    }
    if (state->is_reassigning() && dead_awaited_by(*state).empty()) {
        return fmt::format("{} is still being reassigned", name);
    }
    return "";
}

// The model's controller has the same rule. This copy keeps the check independent of the model.
// Source: PartitionReassignmentReplicas.maybeCompleteReassignment.
std::vector<std::string> RecoveryCheck::dead_awaited_by(
    const model::metadata::PartitionRegistration& moved) const {
    const model::metadata::BrokerIds awaited =
        has_zookeeper() ? moved.replicas
        : moved.adding.size() < moved.removing.size()
            ? model::metadata::without(moved.replicas, moved.removing)
            : moved.adding;
    std::vector<std::string> names;
    for (const model::BrokerId broker : awaited) {
        if (!must_be_alive(broker)) names.push_back(world_.name_of(broker));
    }
    return names;
}

std::string RecoveryCheck::stuck_moves() const {
    std::vector<std::string> moves;
    for (const model::TopicPartition& partition : all_partitions(world_)) {
        const auto* state = world_.registration(partition);
        if (!state || !state->is_reassigning()) continue;
        const std::vector<std::string> dead = dead_awaited_by(*state);
        if (dead.empty()) continue;
        moves.push_back(
            fmt::format("{} is still being moved to {}: {} {} down", to_string(partition),
                        broker_set_text(model::metadata::without(state->replicas, state->removing)),
                        fmt::join(dead, " "), dead.size() == 1 ? "is" : "are"));
    }
    return fmt::format("{}", fmt::join(moves, ", "));
}

}  // namespace assize::scenarios
