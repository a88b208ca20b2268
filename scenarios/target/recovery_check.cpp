#include "scenarios/target/recovery_check.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace assize::scenarios {

namespace {

using model::metadata::to_wire;

std::string in_braces(const model::metadata::BrokerIds& brokers) {
    return fmt::format("{{{}}}", fmt::join(to_wire(brokers), " "));
}

/// Returns the partitions that must have a leader and a full ISR, also of internal topics.
std::vector<model::TopicPartition> all_partitions(const World& world) {
    std::vector<model::TopicPartition> all = world.partitions();
    std::ranges::move(world.internal_partitions(), std::back_inserter(all));
    return all;
}

}  // namespace

RecoveryCheck::RecoveryCheck(const World& world, std::set<std::string> living)
    : world_(world), living_(std::move(living)) {}

bool RecoveryCheck::must_be_alive(model::BrokerId broker) const {
    return living_.contains(world_.name_of(broker));
}

bool RecoveryCheck::has_a_quorum() const {
    const auto& controllers = world_.controllers();
    const auto living = std::ranges::count_if(
        controllers, [&](const std::string& name) { return living_.contains(name); });
    return static_cast<std::size_t>(living) > controllers.size() / 2;
}

// Asked every few milliseconds, so it stops at the first lack.
bool RecoveryCheck::is_whole() const {
    const auto* image = world_.cluster().image();
    return has_a_quorum() && image && brokers_missing(*image).empty() &&
           std::ranges::all_of(all_partitions(world_), [&](const auto& partition) {
               return missing_in(partition).empty();
           });
}

std::string RecoveryCheck::missing() const {
    // A controller without a majority may not have noticed yet that it cannot commit.
    if (!has_a_quorum()) return "most of the controllers are down";
    const auto* image = world_.cluster().image();
    if (!image) return "there is no controller";
    std::vector<std::string> lacks = brokers_missing(*image);
    for (const model::TopicPartition& partition : all_partitions(world_)) {
        if (std::string lack = missing_in(partition); !lack.empty())
            lacks.push_back(std::move(lack));
    }
    return fmt::format("{}", fmt::join(lacks, ", "));
}

std::vector<std::string> RecoveryCheck::brokers_missing(
    const model::metadata::MetadataImage& image) const {
    std::vector<std::string> missing;
    for (const std::string& name : world_.brokers()) {
        if (!living_.contains(name)) continue;
        const auto* view = world_.cluster().view(name);
        if (!view) {
            missing.push_back(name + " is down");
        } else if (view->broker_state() != model::BrokerState::kRunning ||
                   !image.is_active(world_.cluster().config_of(name).node_id)) {
            missing.push_back(fmt::format("{} is {}", name, to_string(view->broker_state())));
        }
    }
    return missing;
}

std::string RecoveryCheck::missing_in(const model::TopicPartition& partition) const {
    const auto* state = world_.registration(partition);
    if (!state) return to_string(partition) + " does not exist";
    if (!state->leader) {
        return fmt::format("{} has no leader: its ISR is {}{}", to_string(partition),
                           in_braces(state->isr),
                           state->elr.empty() ? "" : ", its ELR " + in_braces(state->elr));
    }
    if (!must_be_alive(*state->leader)) {
        return fmt::format("{} is led by {}, which is down", to_string(partition),
                           world_.name_of(*state->leader));
    }
    const bool in_sync = std::ranges::all_of(state->replicas, [&](model::BrokerId replica) {
        return !must_be_alive(replica) || model::metadata::contains(state->isr, replica);
    });
    if (!in_sync) {
        return fmt::format("the ISR of {} is {} of {}", to_string(partition), in_braces(state->isr),
                           in_braces(state->replicas));
    }
    if (state->is_reassigning() && names_of_dead(state->replicas).empty()) {
        return to_string(partition) + " is still being reassigned";
    }
    return "";
}

std::vector<std::string> RecoveryCheck::names_of_dead(
    const model::metadata::BrokerIds& brokers) const {
    std::vector<std::string> names;
    for (const model::BrokerId broker : brokers) {
        if (!must_be_alive(broker)) names.push_back(world_.name_of(broker));
    }
    return names;
}

std::string RecoveryCheck::stuck_moves() const {
    std::vector<std::string> moves;
    for (const model::TopicPartition& partition : all_partitions(world_)) {
        const auto* state = world_.registration(partition);
        if (!state || !state->is_reassigning()) continue;
        const std::vector<std::string> dead = names_of_dead(state->replicas);
        if (dead.empty()) continue;
        moves.push_back(
            fmt::format("{} is still being moved to {}: {} {} down", to_string(partition),
                        in_braces(model::metadata::without(state->replicas, state->removing)),
                        fmt::join(dead, " "), dead.size() == 1 ? "is" : "are"));
    }
    return fmt::format("{}", fmt::join(moves, ", "));
}

bool RecoveryCheck::is_excused() const {
    if (is_whole()) return false;
    if (!has_a_quorum()) return true;
    const auto* image = world_.cluster().image();
    if (!image || !brokers_missing(*image).empty()) return false;
    return std::ranges::all_of(all_partitions(world_), [&](const auto& partition) {
        return missing_in(partition).empty() || cannot_be_led(partition);
    });
}

/// Returns true if the partition has no leader, and no live node is in its ISR or ELR.
bool RecoveryCheck::cannot_be_led(const model::TopicPartition& partition) const {
    const auto* state = world_.registration(partition);
    if (!state || state->leader) return false;
    const auto nobody = [&](const model::metadata::BrokerIds& brokers) {
        return std::ranges::none_of(brokers, [&](auto broker) { return must_be_alive(broker); });
    };
    return nobody(state->isr) && nobody(state->elr);
}

}  // namespace assize::scenarios
