#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "model/group/assignors/client_assignor.h"
#include "model/group/assignors/consumer_protocol.h"
#include "model/wire/reader.h"
#include "model/wire/writer.h"
#include "sim/invariant.h"

namespace assize::model::group {

namespace {

/// The owners of partitions, derived from the claims of the members.
/// A member that missed a generation may claim a partition that another member was assigned since,
/// so the latest generation wins. Two claims of the same generation are contradictory, and neither
/// counts. Source: KIP-792.
class OwnershipClaims {
public:
    /// Ignores partitions that do not exist.
    OwnershipClaims(const PartitionCounts& partitions, const Subscriptions& subscriptions);

    /// Returns null if no member claims the partition, or if the claims are contradictory.
    const std::string* owner_of(const TopicPartition& partition) const;
    /// Returns true if another member may still own the partition.
    bool is_claimed_by_another(const TopicPartition& partition, const std::string& member) const;

private:
    struct Claim {
        std::int32_t generation;
        std::optional<std::string> owner;  // None if two members claim it in this generation.
    };

    std::map<TopicPartition, Claim> claims_;
};

constexpr std::int32_t kBeforeAnyGeneration = -1;

bool exists(const PartitionCounts& partitions, const TopicPartition& partition) {
    const auto* topic = sim::lookup(partitions, partition.topic);
    return topic && 0 <= partition.partition && partition.partition < *topic;
}

OwnershipClaims::OwnershipClaims(const PartitionCounts& partitions,
                                 const Subscriptions& subscriptions) {
    for (const auto& [member, subscription] : subscriptions) {
        const std::int32_t generation = subscription.generation.value_or(kBeforeAnyGeneration);
        for (const TopicPartition& partition : subscription.owned_partitions) {
            if (!exists(partitions, partition)) continue;
            Claim& claim = claims_.try_emplace(partition, Claim{generation, member}).first->second;
            if (generation > claim.generation) {
                claim = {generation, member};
            } else if (generation == claim.generation && claim.owner != member) {
                claim.owner.reset();
            }
        }
    }
}

const std::string* OwnershipClaims::owner_of(const TopicPartition& partition) const {
    const auto claim = claims_.find(partition);
    return claim != claims_.end() && claim->second.owner ? &*claim->second.owner : nullptr;
}

bool OwnershipClaims::is_claimed_by_another(const TopicPartition& partition,
                                            const std::string& member) const {
    const auto claim = claims_.find(partition);
    return claim != claims_.end() && claim->second.owner != member;
}

/// Assigns partitions to members with different subscriptions, and moves them until no single move
/// improves the balance between two members.
/// Source: AbstractStickyAssignor, GeneralAssignmentBuilder.
class LoadBalance {
public:
    explicit LoadBalance(const Subscriptions& subscriptions);

    bool is_subscribed(const std::string& member, const std::string& topic) const {
        return topics_.at(member).contains(topic);
    }
    /// Requires: the member subscribes to the topic; the partition is unassigned.
    void assign(const TopicPartition& partition, const std::string& member);
    /// Requires: a member subscribes to the topic; the partition is unassigned.
    void assign_to_least_loaded(const TopicPartition& partition);
    /// Moves partitions from members with many to members with few, while that improves the
    /// balance. Moves only partitions in the list, or instead others of their topics that moved the
    /// other way.
    void balance(const std::vector<TopicPartition>& partitions);

    ClientAssignment result() const;

private:
    const std::string& least_loaded_subscriber(const std::string& topic) const;
    bool improve(const TopicPartition& partition);
    /// Returns the partition to move between the members instead of that one: if another one of the
    /// same topic moved in the opposite direction, it moves back, so that fewer partitions change
    /// owners.
    const TopicPartition& partition_to_move(const TopicPartition& partition,
                                            const std::string& from, const std::string& to) const;
    void move(const TopicPartition& partition, const std::string& to);
    void change_load(const std::string& member, int difference);

    std::map<std::string, std::set<std::string>> topics_;    // By member.
    std::map<std::string, std::size_t> loads_;               // Number of partitions, by member.
    std::set<std::pair<std::size_t, std::string>> by_load_;  // The same, least loaded first.
    std::map<TopicPartition, std::string> members_;          // By partition.
    std::map<TopicPartition, std::string> members_before_;   // For moved partitions.
};

LoadBalance::LoadBalance(const Subscriptions& subscriptions) {
    for (const auto& [member, subscription] : subscriptions) {
        topics_[member] = {subscription.topics.begin(), subscription.topics.end()};
        loads_[member] = 0;
        by_load_.emplace(0, member);
    }
}

void LoadBalance::assign(const TopicPartition& partition, const std::string& member) {
    INVARIANT(members_.emplace(partition, member).second, "a partition has one member");
    change_load(member, 1);
}

void LoadBalance::assign_to_least_loaded(const TopicPartition& partition) {
    assign(partition, std::string(least_loaded_subscriber(partition.topic)));
}

void LoadBalance::balance(const std::vector<TopicPartition>& partitions) {
    bool moved = true;
    while (moved) {
        moved = false;
        for (const TopicPartition& partition : partitions) moved |= improve(partition);
    }
}

bool LoadBalance::improve(const TopicPartition& partition) {
    const std::string from = members_.at(partition);
    const std::string to = least_loaded_subscriber(partition.topic);
    if (loads_.at(from) <= loads_.at(to) + 1) return false;
    move(TopicPartition(partition_to_move(partition, from, to)), to);
    return true;
}

const TopicPartition& LoadBalance::partition_to_move(const TopicPartition& partition,
                                                     const std::string& from,
                                                     const std::string& to) const {
    auto moved = members_before_.lower_bound({partition.topic, 0});
    for (; moved != members_before_.end() && moved->first.topic == partition.topic; ++moved) {
        if (moved->second == to && members_.at(moved->first) == from) return moved->first;
    }
    return partition;
}

void LoadBalance::move(const TopicPartition& partition, const std::string& to) {
    std::string& member = members_.at(partition);
    const auto before = members_before_.try_emplace(partition, member).first;
    if (before->second == to) members_before_.erase(before);
    change_load(member, -1);
    change_load(to, 1);
    member = to;
}

const std::string& LoadBalance::least_loaded_subscriber(const std::string& topic) const {
    const auto found = std::ranges::find_if(
        by_load_, [&](const auto& entry) { return is_subscribed(entry.second, topic); });
    INVARIANT(found != by_load_.end(), "only partitions of subscribed topics are assigned");
    return found->second;
}

void LoadBalance::change_load(const std::string& member, int difference) {
    std::size_t& load = loads_.at(member);
    by_load_.erase({load, member});
    load += static_cast<std::size_t>(difference);
    by_load_.emplace(load, member);
}

ClientAssignment LoadBalance::result() const {
    ClientAssignment assignment;
    for (const auto& [member, load] : loads_) assignment[member];
    for (const auto& [partition, member] : members_) assignment[member].push_back(partition);
    return assignment;
}

/// Divides partitions among members with the same subscription: each gets the quota (partitions /
/// members), and the remainder is distributed one by one.
/// Call keep() for every member, in the order of their ids, then assign() with the partitions that
/// no member kept.
/// Source: AbstractStickyAssignor, ConstrainedAssignmentBuilder.
class QuotaAssignment {
public:
    /// Requires: members > 0.
    QuotaAssignment(std::size_t partitions, std::size_t members)
        : quota_(partitions / members), members_over_quota_left_(partitions % members) {}

    /// Lets a member keep its owned partitions, up to its quota.
    void keep(const std::string& member, const std::vector<TopicPartition>& owned);
    /// Assigns the partitions to the members below the quota in turn, then one each to others.
    /// Requires: all partitions of the constructor were either kept or are in `partitions`.
    void assign(const std::vector<TopicPartition>& partitions);

    const ClientAssignment& result() const { return assignment_; }

private:
    std::size_t quota_;
    std::size_t members_over_quota_left_;
    std::deque<std::string> below_quota_;
    std::deque<std::string> at_quota_;
    ClientAssignment assignment_;
};

std::string take_first(std::deque<std::string>& members) {
    INVARIANT(!members.empty(), "the quotas of all members make up all partitions");
    std::string first = std::move(members.front());
    members.pop_front();
    return first;
}

void QuotaAssignment::keep(const std::string& member, const std::vector<TopicPartition>& owned) {
    std::size_t kept = std::min(owned.size(), quota_);
    if (owned.size() > quota_ && members_over_quota_left_ > 0) {
        ++kept;
        --members_over_quota_left_;
    } else {
        (kept < quota_ ? below_quota_ : at_quota_).push_back(member);
    }
    const auto end = owned.begin() + static_cast<std::ptrdiff_t>(kept);
    assignment_[member].assign(owned.begin(), end);
}

void QuotaAssignment::assign(const std::vector<TopicPartition>& partitions) {
    for (const TopicPartition& partition : partitions) {
        const bool has_room_below = !below_quota_.empty();
        const std::string member = take_first(has_room_below ? below_quota_ : at_quota_);
        auto& assigned = assignment_[member];
        assigned.push_back(partition);
        if (has_room_below) {
            (assigned.size() < quota_ ? below_quota_ : at_quota_).push_back(member);
        }
    }
}

using Partitions = std::vector<TopicPartition>;

std::set<std::string> topics_of(const MemberSubscription& subscription) {
    return {subscription.topics.begin(), subscription.topics.end()};
}

bool all_subscribe_alike(const Subscriptions& subscriptions) {
    const auto topics = topics_of(subscriptions.begin()->second);
    return std::ranges::all_of(
        subscriptions, [&](const auto& member) { return topics_of(member.second) == topics; });
}

/// Returns the subscribed partitions. Those whose topic has few subscribers come first, since they
/// leave the least choice.
Partitions subscribed_partitions(const PartitionCounts& partitions,
                                 const Subscriptions& subscriptions) {
    std::map<std::string, std::size_t> subscribers;
    for (const auto& [member, subscription] : subscriptions) {
        for (const std::string& topic : topics_of(subscription)) ++subscribers[topic];
    }
    std::set<std::pair<std::size_t, std::string>> topics;
    for (const auto& [topic, count] : subscribers) topics.emplace(count, topic);

    Partitions result;
    for (const auto& [count, topic] : topics) {
        const auto found = partitions.find(topic);
        if (found == partitions.end()) continue;
        for (std::int32_t i = 0; i < found->second; ++i) result.push_back({topic, i});
    }
    return result;
}

ClientAssignment assign_by_quota(const Partitions& partitions, const Subscriptions& subscriptions,
                                 const OwnershipClaims& claims) {
    std::map<std::string, Partitions> owned;
    for (const TopicPartition& partition : partitions) {
        if (const std::string* owner = claims.owner_of(partition)) {
            owned[*owner].push_back(partition);
        }
    }
    QuotaAssignment assignment(partitions.size(), subscriptions.size());
    for (const auto& [member, subscription] : subscriptions) {
        // Ordered by partition number first, so that members keep a part of each topic.
        std::ranges::sort(owned[member], {}, [](const TopicPartition& partition) {
            return std::tie(partition.partition, partition.topic);
        });
        assignment.keep(member, owned[member]);
    }
    std::set<TopicPartition> kept;
    for (const auto& [member, assigned] : assignment.result()) {
        kept.insert(assigned.begin(), assigned.end());
    }
    Partitions free;
    std::ranges::copy_if(partitions, std::back_inserter(free),
                         [&](const auto& partition) { return !kept.contains(partition); });
    assignment.assign(free);
    return assignment.result();
}

ClientAssignment assign_by_load(const Partitions& partitions, const Subscriptions& subscriptions,
                                const OwnershipClaims& claims) {
    LoadBalance assignment(subscriptions);
    Partitions free;
    bool must_revoke = false;
    for (const TopicPartition& partition : partitions) {
        const std::string* owner = claims.owner_of(partition);
        const bool keeps = owner && assignment.is_subscribed(*owner, partition.topic);
        if (keeps) {
            assignment.assign(partition, *owner);
        } else {
            free.push_back(partition);
            must_revoke |= owner != nullptr;
        }
    }
    for (const TopicPartition& partition : free) assignment.assign_to_least_loaded(partition);
    // If no member has to revoke a partition yet, it is better to move those without an owner.
    if (!must_revoke) assignment.balance(free);
    assignment.balance(partitions);
    return assignment.result();
}

ClientAssignment assign_by_claims(const PartitionCounts& counts, const Subscriptions& subscriptions,
                                  const OwnershipClaims& claims) {
    if (subscriptions.empty()) return {};
    const Partitions partitions = subscribed_partitions(counts, subscriptions);
    ClientAssignment assignment = all_subscribe_alike(subscriptions)
                                      ? assign_by_quota(partitions, subscriptions, claims)
                                      : assign_by_load(partitions, subscriptions, claims);
    for (auto& [member, assigned] : assignment) std::ranges::sort(assigned);
    return assignment;
}

constexpr wire::Format kUserDataFormat = wire::Format::kPlain;
constexpr std::size_t kSmallestTopic = 2 + 4;  // An empty name and no partitions.

}  // namespace

ClientAssignment assign_sticky(const PartitionCounts& partitions,
                               const Subscriptions& subscriptions) {
    return assign_by_claims(partitions, subscriptions, OwnershipClaims(partitions, subscriptions));
}

ClientAssignment assign_cooperative_sticky(const PartitionCounts& partitions,
                                           const Subscriptions& subscriptions) {
    const OwnershipClaims claims(partitions, subscriptions);
    ClientAssignment assignment = assign_by_claims(partitions, subscriptions, claims);
    for (auto& [id, assigned] : assignment) {
        const std::string& member = id;
        std::erase_if(assigned, [&](const TopicPartition& partition) {
            return claims.is_claimed_by_another(partition, member);
        });
    }
    return assignment;
}

wire::Bytes encode_sticky_user_data(const PreviousAssignment& previous) {
    std::map<std::string, std::vector<std::int32_t>> topics;
    for (const TopicPartition& each : previous.partitions) {
        topics[each.topic].push_back(each.partition);
    }
    wire::Writer writer;
    writer.array_size(kUserDataFormat, topics.size());
    for (const auto& [topic, partitions] : topics) {
        writer.string(kUserDataFormat, topic);
        writer.array_size(kUserDataFormat, partitions.size());
        for (const std::int32_t partition : partitions) writer.int32(partition);
    }
    writer.int32(previous.generation.value_or(-1));
    return wire::Bytes(writer.take());
}

PreviousAssignment decode_sticky_user_data(const wire::Bytes& user_data) {
    wire::Reader reader(user_data);
    PreviousAssignment previous;
    const std::size_t topics = reader.array_size(kUserDataFormat, kSmallestTopic);
    for (std::size_t i = 0; i < topics; ++i) {
        const std::string topic = reader.string(kUserDataFormat);
        const std::size_t partitions = reader.array_size(kUserDataFormat, sizeof(std::int32_t));
        for (std::size_t j = 0; j < partitions; ++j) {
            previous.partitions.push_back({topic, reader.int32()});
        }
    }
    // The oldest version of these data ends here.
    const std::int32_t generation = reader.at_end() ? -1 : reader.int32();
    if (!reader.ok()) return {};
    if (generation >= 0) previous.generation = generation;
    return previous;
}

}  // namespace assize::model::group
