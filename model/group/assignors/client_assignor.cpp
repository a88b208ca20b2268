#include "model/group/assignors/client_assignor.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <set>

#include "model/group/assignors/member_order.h"
#include "model/group/assignors/partition_range.h"

namespace assize::model::group {
namespace {

constexpr std::array kClientAssignors{
    ClientAssignor{"range", RebalanceProtocol::kEager, assign_ranges},
    ClientAssignor{"roundrobin", RebalanceProtocol::kEager, assign_round_robin},
    ClientAssignor{"sticky", RebalanceProtocol::kEager, assign_sticky},
    ClientAssignor{"cooperative-sticky", RebalanceProtocol::kCooperative,
                   assign_cooperative_sticky},
};

bool subscribes(const MemberSubscription& subscription, const std::string& topic) {
    return sim::contains(subscription.topics, topic);
}

ClientAssignment nothing_for_each(const Subscriptions& subscriptions) {
    ClientAssignment assignment;
    for (const auto& [member, subscription] : subscriptions) assignment[member];
    return assignment;
}

std::set<std::string> subscribed_topics(const Subscriptions& subscriptions) {
    std::set<std::string> topics;
    for (const auto& [member, subscription] : subscriptions) {
        topics.insert(subscription.topics.begin(), subscription.topics.end());
    }
    return topics;
}

}  // namespace

ClientAssignment assign_ranges(const PartitionCounts& partitions,
                               const Subscriptions& subscriptions) {
    ClientAssignment assignment = nothing_for_each(subscriptions);
    const auto members = in_assignment_order(subscriptions);
    for (const auto& [name, count] : partitions) {
        const std::string& topic = name;
        std::vector<std::string> subscribers;
        std::ranges::copy_if(members, std::back_inserter(subscribers), [&](const auto& member) {
            return subscribes(subscriptions.at(member), topic);
        });
        for (std::size_t i = 0; i < subscribers.size(); ++i) {
            const PartitionRange range = range_of_member(count, subscribers.size(), i);
            for (std::int32_t partition = range.begin; partition < range.end; ++partition) {
                assignment[subscribers[i]].push_back({topic, partition});
            }
        }
    }
    return assignment;
}

ClientAssignment assign_round_robin(const PartitionCounts& partitions,
                                    const Subscriptions& subscriptions) {
    ClientAssignment assignment = nothing_for_each(subscriptions);
    const auto members = in_assignment_order(subscriptions);
    std::size_t next = 0;
    for (const std::string& topic : subscribed_topics(subscriptions)) {
        const auto count = partitions.find(topic);
        if (count == partitions.end()) continue;
        for (std::int32_t partition = 0; partition < count->second; ++partition) {
            while (!subscribes(subscriptions.at(members[next]), topic)) {
                next = (next + 1) % members.size();
            }
            assignment[members[next]].push_back({topic, partition});
            next = (next + 1) % members.size();
        }
    }
    return assignment;
}

const ClientAssignor* find_client_assignor(std::string_view name) {
    const auto* const found = std::ranges::find(kClientAssignors, name, &ClientAssignor::name);
    return found == kClientAssignors.end() ? nullptr : found;
}

}  // namespace assize::model::group
