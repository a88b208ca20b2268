#include "checkers/invariants/replication/directory_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;

/// Broker 1 has orders-0 in /a, which fails.
class DirectoryCheckerTest : public testing::Test {
protected:
    DirectoryCheckerTest() {
        script.tell(1, LogCreated{.broker = 1,
                                  .topic_id = ScriptedCluster::kTopicId,
                                  .log_start = 0,
                                  .path = "/a/orders-0"});
    }
    void fail(const char* directory) {
        script.tell(1, LogDirectoryFailed{
                           .broker = 1, .path = directory, .operation = "write", .error = "EIO"});
    }
    void follow() {
        script.tell(1, BecameFollower{.broker = BrokerId(1),
                                      .topic_id = ScriptedCluster::kTopicId,
                                      .leader_epoch = LeaderEpoch(1),
                                      .partition_epoch = PartitionEpoch(1),
                                      .leader = BrokerId(2),
                                      .log_end = Offset(0)});
    }
    ScriptedCluster script;
};

TEST_F(DirectoryCheckerTest, a_replica_in_a_failed_directory_follows_nobody) {
    fail("/a");
    script.wait(sim::Duration::milliseconds(1));
    follow();
    EXPECT_EQ(script.violated(), "failed_directory_is_offline");
}

TEST_F(DirectoryCheckerTest, an_operation_in_flight_may_end_after_its_directory_failed) {
    fail("/a");
    follow();
    EXPECT_EQ(script.violated(), "");
}

TEST_F(DirectoryCheckerTest, replicas_in_other_directories_go_on) {
    fail("/b");
    script.wait(sim::Duration::milliseconds(1));
    follow();
    EXPECT_EQ(script.violated(), "");
}

TEST_F(DirectoryCheckerTest, after_a_restart_the_directory_is_tried_again) {
    fail("/a");
    script.wait(sim::Duration::milliseconds(1));
    script.crash(1);
    script.start(1);
    follow();
    EXPECT_EQ(script.violated(), "");
}

TEST(DirectoryChecker, the_restart_of_a_broker_that_never_had_a_log_counts) {
    ScriptedCluster script;
    script.tell(1,
                LogDirectoryFailed{.broker = 1, .path = "/a", .operation = "load", .error = "EIO"});
    script.wait(sim::Duration::milliseconds(1));
    script.crash(1);
    script.start(1);
    script.tell(1, LogCreated{1, ScriptedCluster::kTopicId, 0, "/a/orders-0"});
    script.tell(1, BecameFollower{BrokerId(1), ScriptedCluster::kTopicId, LeaderEpoch(1),
                                  PartitionEpoch(1), BrokerId(2), Offset(0)});
    EXPECT_EQ(script.violated(), "");
}

}  // namespace
}  // namespace assize::checkers
