#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/model/group/modern/group_world.h"

namespace assize::model::group {
namespace {

using Partition = std::pair<Uuid, std::int32_t>;

std::int64_t draw(std::int64_t end) {
    return *rc::gen::inRange<std::int64_t>(0, end);
}

/// A consumer of the new protocol: it revokes partitions at once, and confirms that in its next
/// heartbeat.
struct Consumer {
    std::string id;
    std::vector<std::string> topics;
    std::int32_t epoch = kJoinEpoch;
    std::set<Partition> owned = {};

    void heartbeat(GroupWorld& world) {
        wire::ConsumerGroupHeartbeatRequest request{
            .group_id = "readers", .member_id = id, .member_epoch = epoch};
        request.rebalance_timeout_ms = 20'000;
        request.subscribed_topic_names = topics;
        request.topic_partitions.emplace();
        for (const auto& [topic, partition] : owned) {
            request.topic_partitions->push_back({.topic_id = topic, .partitions = {partition}});
        }
        const auto response = world.heartbeat(request);
        if (response.error_code != wire::ErrorCode::kNone) {
            epoch = kJoinEpoch;
            owned.clear();
            return;
        }
        epoch = response.member_epoch;
        if (!response.assignment) return;
        owned.clear();
        for (const auto& topic : response.assignment->topic_partitions) {
            for (const std::int32_t each : topic.partitions) owned.emplace(topic.topic_id, each);
        }
    }
};

/// Members that join, leave, stop sending heartbeats and change their topics, while topics grow.
class RandomGroup {
public:
    RandomGroup() {
        world_.create_topic("orders", 4);
        world_.create_topic("audit", 3);
    }

    void step() {
        switch (draw(8)) {
            case 0: add(); break;
            case 1: leave(); break;
            case 2: world_.wait(sim::Duration::seconds(draw(50))); break;
            case 3:
                world_.create_topic("orders", world_.topics().find("orders")->partitions.size() +
                                                  static_cast<std::size_t>(draw(2)));
                break;
            case 4: world_.move_coordinator(); break;
            case 5:
                if (!consumers_.empty()) any()->second.topics = any_topics();
                break;
            default:
                if (!consumers_.empty()) any()->second.heartbeat(world_);
        }
        check();
    }

    /// All members send heartbeats until nothing changes any more.
    void settle() {
        for (int round = 0; round < 20; ++round) {
            world_.wait(sim::Duration::seconds(5));
            for (auto& [id, consumer] : consumers_) consumer.heartbeat(world_);
            check();
        }
    }
    void check_stable() const {
        const ConsumerGroup* group = world_.groups().find("readers");
        if (!group || group->members().empty()) return;
        RC_ASSERT(group->state() == ConsumerGroupState::kStable);
        std::set<Partition> owned;
        for (const auto& [id, consumer] : consumers_) {
            owned.insert(consumer.owned.begin(), consumer.owned.end());
        }
        RC_ASSERT(owned == subscribed());
    }

private:
    std::vector<std::string> any_topics() const {
        const auto choice = draw(3);
        if (choice == 0) return {"orders"};
        if (choice == 1) return {"audit"};
        return {"audit", "orders"};
    }
    std::map<std::string, Consumer>::iterator any() {
        return std::next(consumers_.begin(), draw(static_cast<std::int64_t>(consumers_.size())));
    }
    void add() {
        const std::string id = "m" + std::to_string(++last_);
        consumers_.emplace(id, Consumer{.id = id, .topics = any_topics()});
    }
    void leave() {
        if (consumers_.empty()) return;
        const auto leaving = any();
        // Half of them crash: the others have to wait for the session timeout.
        if (draw(2) == 0) {
            world_.heartbeat(
                {.group_id = "readers", .member_id = leaving->first, .member_epoch = kLeaveEpoch});
        }
        consumers_.erase(leaving);
    }

    std::set<Partition> subscribed() const {
        std::set<Partition> partitions;
        for (const auto& [id, consumer] : consumers_) {
            for (const std::string& name : consumer.topics) {
                const auto* topic = world_.topics().find(name);
                for (std::size_t i = 0; i < topic->partitions.size(); ++i) {
                    partitions.emplace(topic->id, static_cast<std::int32_t>(i));
                }
            }
        }
        return partitions;
    }

    void check() const {
        RC_ASSERT(world_.loaded().groups() == world_.groups().groups());
        const ConsumerGroup* group = world_.groups().find("readers");
        if (!group) return;
        std::set<Partition> owned;
        for (const auto& [id, member] : group->members()) {
            for (const auto* part :
                 {&member->assignment.assigned, &member->assignment.pending_revocation}) {
                for (const auto& [topic, epochs] : *part) {
                    for (const auto& [partition, epoch] : epochs) {
                        RC_ASSERT(owned.emplace(topic, partition).second);
                    }
                }
            }
        }
        check_consumers(*group);
    }
    /// Checks that no two current members read the same partition.
    void check_consumers(const ConsumerGroup& group) const {
        std::set<Partition> read;
        for (const auto& [id, consumer] : consumers_) {
            if (!group.find(id)) continue;
            for (const auto& partition : consumer.owned) RC_ASSERT(read.insert(partition).second);
        }
    }

    GroupWorld world_;
    std::map<std::string, Consumer> consumers_;
    int last_ = 0;
};

RC_GTEST_PROP(ConsumerGroups, give_each_partition_to_one_member_whatever_happens, ()) {
    RandomGroup group;
    for (std::int64_t steps = draw(60); steps > 0; --steps) group.step();
    group.settle();
    group.check_stable();
}

}  // namespace
}  // namespace assize::model::group
