#include <gtest/gtest.h>

#include <memory>
#include <optional>

#include "model/planted_bug_list.h"
#include "tests/model/group/consumers.h"

// Each planted bug has its described effect; the same steps without it have Kafka's result.

namespace assize::model::group {
namespace {

using wire::ErrorCode;

config::BrokerConfig with(std::optional<PlantedBug> bug) {
    config::BrokerConfig config;
    config.bug = bug;
    config.group_consumer_assignment_interval = 0_s;
    return config;
}

enum class MemberKind : std::uint8_t { kClassic, kModern };

/// A group with one member that has all partitions.
struct GroupOfOne {
    GroupOfOne(MemberKind kind, std::optional<PlantedBug> bug) : world(with(bug)) {
        world.create_topic(kTopic, kPartitions);
        if (kind == MemberKind::kClassic) {
            member = std::make_unique<ClassicConsumer>();
        } else {
            member = std::make_unique<ModernConsumer>("m");
        }
        for (int i = 0; i < 10; ++i) {
            member->step(world);
            world.pass(1_s);
        }
        EXPECT_EQ(member->owned().size(), 4u);
    }

    std::size_t members() const {
        return world.groups().describe(kReaders).members.size() +
               world.groups().describe_modern(kReaders).members.size();
    }

    ShardWorld world;
    std::unique_ptr<Consumer> member;
};

ErrorCode late_commit(MemberKind kind, std::optional<PlantedBug> bug) {
    GroupOfOne group(kind, bug);
    group.world.pass(60_s);
    // A second member takes over, in a later generation.
    ClassicConsumer second;
    for (int i = 0; i < 10; ++i) {
        second.step(group.world);
        group.world.pass(1_s);
    }
    EXPECT_EQ(second.owned().size(), 4u);
    return group.member->commit(group.world, 0, 5);
}

TEST(GroupPlantedBugsTest, commit_from_old_generation_lets_a_removed_member_commit) {
    EXPECT_EQ(late_commit(MemberKind::kClassic, std::nullopt), ErrorCode::kUnknownMemberId);
    EXPECT_EQ(late_commit(MemberKind::kClassic, PlantedBug::kCommitFromOldGeneration),
              ErrorCode::kNone);
}

std::size_t members_after_silence(MemberKind kind, std::optional<PlantedBug> bug) {
    GroupOfOne group(kind, bug);
    group.world.pass(60_s);
    return group.members();
}

TEST(GroupPlantedBugsTest, expired_member_keeps_partitions_in_groups_of_both_protocols) {
    for (const MemberKind kind : {MemberKind::kClassic, MemberKind::kModern}) {
        EXPECT_EQ(members_after_silence(kind, std::nullopt), 0u);
        EXPECT_EQ(members_after_silence(kind, PlantedBug::kExpiredMemberKeepsPartitions), 1u);
    }
}

}  // namespace
}  // namespace assize::model::group
