#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/group/group_script.h"

namespace assize::checkers {
namespace {

class RecreatedTopicOwnersTest : public testing::Test, public GroupScript {
protected:
    RecreatedTopicOwnersTest() {
        create("old-id", 10);
        enter(1);
        create("new-id", 20);
    }
    void create(const std::string& id, std::int64_t offset) {
        tell("broker-1", model::TopicCreated{1, 1, offset, "orders", id}, {});
    }
    void enter(std::int32_t epoch, std::string_view reason = "a member joined") {
        tell("broker-1",
             model::GroupStateChanged{"billing", "consumer", 0, epoch == 1 ? "" : "Stable",
                                      "Stable", epoch, 2, reason},
             {});
    }
    void own(std::string_view consumer, std::int32_t epoch) {
        tell(consumer, model::PartitionAssigned{"billing", "orders-0", consumer, epoch}, {});
    }
};

TEST_F(RecreatedTopicOwnersTest, may_have_the_old_and_the_new_partition) {
    own("consumer-1", 1);
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "held*");
}

TEST_F(RecreatedTopicOwnersTest, get_the_old_partition_from_a_coordinator_with_old_metadata) {
    enter(2);
    own("consumer-1", 2);
    own("consumer-2", 3);
    EXPECT_EQ(status(Property::kSingleOwner), "held*");
}

TEST_F(RecreatedTopicOwnersTest, must_not_both_have_the_new_partition) {
    enter(2, "subscriptions or topics changed");
    own("consumer-1", 2);
    own("consumer-2", 3);
    EXPECT_EQ(status(Property::kSingleOwner), "violated*");
}

/// consumer-1 sends a heartbeat while the assignment callback for orders-0 is running.
class UnreportedPartitionTest : public testing::Test, public GroupScript {
protected:
    UnreportedPartitionTest() {
        tell("broker-1",
             model::GroupStateChanged{"billing", "consumer", 0, "", "Stable", 1, 2, "test"}, {});
        tell("broker-1", model::MemberAssigned{"billing", "consumer-1", 0, 1, "orders-0"}, {});
        tell("consumer-1", model::PartitionAssigned{"billing", "orders-0", "consumer-1", 1}, {});
        tell("consumer-1", model::PartitionUnreported{"billing", "orders-0"}, {});
    }
    std::string status_after_withdrawal() {
        tell("broker-1", model::MemberAssigned{"billing", "consumer-1", 0, 2, ""}, {});
        tell("consumer-2", model::PartitionAssigned{"billing", "orders-0", "consumer-2", 2}, {});
        return status(Property::kSingleOwner);
    }
};

TEST_F(UnreportedPartitionTest, may_be_withdrawn_without_a_revocation) {
    EXPECT_EQ(status_after_withdrawal(), "violated* assignment-taken-late");
}

TEST_F(UnreportedPartitionTest, has_to_be_revoked_once_the_heartbeat_was_answered) {
    tell("consumer-1",
         model::MessageReceived{.api = "ConsumerGroupHeartbeat",
                                .side = model::MessageSide::kResponse,
                                .peer = sim::HostId(0),
                                .correlation_id = 1,
                                .bytes = 50},
         {});
    EXPECT_EQ(status_after_withdrawal(), "violated*");
}

}  // namespace
}  // namespace assize::checkers
