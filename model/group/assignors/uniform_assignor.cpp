#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/group/assignors/server_assignor.h"
#include "sim/invariant.h"
#include "sim/stable_sort.h"

namespace assize::model::group {

namespace {

/// Assigns partitions to members with different subscriptions: members keep their partitions, the
/// rest is assigned to the subscribers with the fewest, and then each topic is balanced among its
/// subscribers until nothing changes.
/// Source: UniformHeterogeneousAssignmentBuilder.
class TopicBalance {
public:
    explicit TopicBalance(const GroupSpec& group);

    /// Requires: called once.
    TargetAssignment assign();

private:
    struct Topic {
        Uuid id;
        std::vector<std::size_t> subscribers;            // Indices of members.
        std::vector<std::optional<std::size_t>> owners;  // By partition.
    };

    void keep_assigned();
    void assign_free(Topic& topic);
    /// Moves partitions from the subscribers with the most to those with the fewest. Returns true
    /// if it moved any.
    bool balance(Topic& topic);
    /// Returns the subscribers, those with the fewest partitions first.
    std::vector<std::size_t> by_load(const Topic& topic) const;
    std::size_t least_loaded(const std::vector<std::size_t>& members) const;
    /// Returns the last partition of the most loaded member that has one of the topic. Of members
    /// with the same load it takes the one with the last position; `places` has the positions by
    /// index.
    std::optional<std::size_t> partition_to_give_up(const Topic& topic,
                                                    const std::vector<std::size_t>& places) const;
    void set_owner(Topic& topic, std::size_t partition, std::size_t member);
    TargetAssignment result() const;

    const GroupSpec& group_;
    std::vector<std::string> members_;
    std::vector<std::size_t> loads_;  // Number of partitions, by index of the member.
    std::vector<Topic> topics_;       // Those with the most partitions per subscriber first.
};

// Limits the number of rounds. Source: MAX_ITERATION_COUNT.
constexpr int kBalanceRounds = 16;

TopicBalance::TopicBalance(const GroupSpec& group) : group_(group) {
    for (const auto& [member, each] : group.members) members_.push_back(member);
    loads_.resize(members_.size());
    for (const auto& [id, count] : group.partitions) {
        Topic topic{.id = id, .subscribers = {}, .owners = {}};
        topic.owners.resize(static_cast<std::size_t>(count));
        for (std::size_t i = 0; i < members_.size(); ++i) {
            if (group.members.at(members_[i]).topics.contains(id)) topic.subscribers.push_back(i);
        }
        if (!topic.subscribers.empty()) topics_.push_back(std::move(topic));
    }
    std::ranges::sort(topics_, [](const Topic& left, const Topic& right) {
        // Partitions for each subscriber, compared without a division.
        const std::size_t left_share = left.owners.size() * right.subscribers.size();
        const std::size_t right_share = right.owners.size() * left.subscribers.size();
        if (left_share != right_share) return left_share > right_share;
        return std::pair(left.subscribers.size(), left.id) <
               std::pair(right.subscribers.size(), right.id);
    });
}

TargetAssignment TopicBalance::assign() {
    keep_assigned();
    for (Topic& topic : topics_) assign_free(topic);
    bool moved = true;
    for (int round = 0; moved && round < kBalanceRounds; ++round) {
        moved = false;
        for (Topic& topic : topics_) moved |= balance(topic);
    }
    return result();
}

void TopicBalance::keep_assigned() {
    for (Topic& topic : topics_) {
        for (const std::size_t member : topic.subscribers) {
            const auto& assigned = group_.members.at(members_[member]).assigned;
            const auto partitions = assigned.find(topic.id);
            if (partitions == assigned.end()) continue;
            for (const std::int32_t partition : partitions->second) {
                const auto index = static_cast<std::size_t>(partition);
                if (index < topic.owners.size()) set_owner(topic, index, member);
            }
        }
    }
}

void TopicBalance::assign_free(Topic& topic) {
    const auto members = by_load(topic);
    for (std::size_t partition = 0; partition < topic.owners.size(); ++partition) {
        if (!topic.owners[partition]) set_owner(topic, partition, least_loaded(members));
    }
}

bool TopicBalance::balance(Topic& topic) {
    const auto members = by_load(topic);
    std::vector<std::size_t> places(members_.size());
    for (std::size_t i = 0; i < members.size(); ++i) places[members[i]] = i;
    bool moved = false;
    while (const auto partition = partition_to_give_up(topic, places)) {
        const std::size_t receiver = least_loaded(members);
        if (loads_[*topic.owners[*partition]] <= loads_[receiver] + 1) break;
        set_owner(topic, *partition, receiver);
        moved = true;
    }
    return moved;
}

std::vector<std::size_t> TopicBalance::by_load(const Topic& topic) const {
    auto members = topic.subscribers;
    sim::stable_sort(members, {}, [&](std::size_t member) { return loads_[member]; });
    return members;
}

std::size_t TopicBalance::least_loaded(const std::vector<std::size_t>& members) const {
    return *std::ranges::min_element(members, {}, [&](std::size_t each) { return loads_[each]; });
}

std::optional<std::size_t> TopicBalance::partition_to_give_up(
    const Topic& topic, const std::vector<std::size_t>& places) const {
    std::optional<std::size_t> last;
    std::pair<std::size_t, std::size_t> last_rank;  // Of the owner: its load, then its position.
    for (std::size_t partition = 0; partition < topic.owners.size(); ++partition) {
        const std::size_t owner = *topic.owners[partition];
        const std::pair rank(loads_[owner], places[owner]);
        if (last && rank < last_rank) continue;
        last = partition;
        last_rank = rank;
    }
    return last;
}

void TopicBalance::set_owner(Topic& topic, std::size_t partition, std::size_t member) {
    auto& owner = topic.owners[partition];
    if (owner) --loads_[*owner];
    owner = member;
    ++loads_[member];
}

TargetAssignment TopicBalance::result() const {
    TargetAssignment target;
    for (const std::string& member : members_) target[member];
    for (const Topic& topic : topics_) {
        for (std::size_t partition = 0; partition < topic.owners.size(); ++partition) {
            target[members_[*topic.owners[partition]]][topic.id].insert(
                static_cast<std::int32_t>(partition));
        }
    }
    return target;
}

using TopicPartitionId = std::pair<Uuid, std::int32_t>;

/// Members with equal subscriptions. Source: UniformHomogeneousAssignmentBuilder.
class EqualQuotas {
public:
    explicit EqualQuotas(const GroupSpec& group) : group_(group) {}

    TargetAssignment assign() {
        std::size_t total = collect_unassigned();
        std::size_t members_left = group_.members.size();
        for (const auto& [member, each] : group_.members) {
            // The first members get one more if there is a remainder.
            const std::size_t quota = (total + members_left - 1) / members_left;
            total -= quota;
            --members_left;
            keep(member, each.assigned, quota);
        }
        fill();
        return std::move(target_);
    }

private:
    struct Unfilled {
        std::string member;
        std::size_t room;
    };

    /// Returns the number of all partitions.
    std::size_t collect_unassigned() {
        std::set<TopicPartitionId> assigned;
        for (const auto& [member, each] : group_.members) {
            for (const auto& [topic, partitions] : each.assigned) {
                for (const std::int32_t partition : partitions) assigned.emplace(topic, partition);
            }
        }
        std::size_t total = 0;
        for (const auto& [topic, count] : group_.partitions) {
            total += static_cast<std::size_t>(count);
            for (std::int32_t partition = 0; partition < count; ++partition) {
                if (!assigned.contains({topic, partition})) free_.push_back({topic, partition});
            }
        }
        return total;
    }

    void keep(const std::string& member, const TopicPartitions& assigned, std::size_t quota) {
        TopicPartitions& kept = target_[member];
        for (const auto& [topic, partitions] : assigned) {
            const auto count = group_.partitions.find(topic);
            if (count == group_.partitions.end()) continue;  // Deleted, or not subscribed any more.
            for (const std::int32_t partition : partitions) {
                if (partition >= count->second) continue;
                if (quota > 0) {
                    kept[topic].insert(partition);
                    --quota;
                } else {
                    free_.push_back({topic, partition});
                }
            }
        }
        if (quota > 0) unfilled_.push_back({member, quota});
    }

    void fill() {
        auto next = free_.begin();
        for (const Unfilled& each : unfilled_) {
            for (std::size_t i = 0; i < each.room; ++i, ++next) {
                INVARIANT(next != free_.end(), "the quotas make up all partitions");
                target_[each.member][next->first].insert(next->second);
            }
        }
        INVARIANT(next == free_.end(), "no partition is left unassigned");
    }

    const GroupSpec& group_;
    TargetAssignment target_;
    std::vector<TopicPartitionId> free_;
    std::vector<Unfilled> unfilled_;
};

bool subscribe_alike(const GroupSpec& group) {
    const auto& topics = group.members.begin()->second.topics;
    return std::ranges::all_of(group.members,
                               [&](const auto& member) { return member.second.topics == topics; });
}

}  // namespace

TargetAssignment assign_uniformly(const GroupSpec& group) {
    if (group.members.empty()) return {};
    if (subscribe_alike(group)) return EqualQuotas(group).assign();
    return TopicBalance(group).assign();
}

}  // namespace assize::model::group
