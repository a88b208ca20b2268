#include "checkers/invariants/replication/directory_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/told.h"

namespace assize::checkers {
namespace {

using namespace model;

/// Broker 1 has orders-0 in /a, which fails.
class DirectoryCheckerTest : public testing::Test {
protected:
    DirectoryCheckerTest() {
        told.tell(
            1, LogCreated{
                   .broker = 1, .topic_id = Told::kTopicId, .log_start = 0, .path = "/a/orders-0"});
    }
    void fail(const char* directory) {
        told.tell(1, LogDirectoryFailed{
                         .broker = 1, .path = directory, .operation = "write", .error = "EIO"});
    }
    void follow() {
        told.tell(1, BecameFollower{.broker = BrokerId(1),
                                    .topic_id = Told::kTopicId,
                                    .leader_epoch = LeaderEpoch(1),
                                    .partition_epoch = PartitionEpoch(1),
                                    .leader = BrokerId(2),
                                    .log_end = Offset(0)});
    }
    Told told;
};

TEST_F(DirectoryCheckerTest, R19AReplicaInAFailedDirectoryFollowsNobody) {
    fail("/a");
    told.wait(sim::Duration::milliseconds(1));
    follow();
    EXPECT_EQ(told.violated(), "failed_directory_is_offline");
}

TEST_F(DirectoryCheckerTest, R19AnOperationInFlightMayEndAfterItsDirectoryFailed) {
    fail("/a");
    follow();
    EXPECT_EQ(told.violated(), "");
}

TEST_F(DirectoryCheckerTest, R19ReplicasInOtherDirectoriesGoOn) {
    fail("/b");
    told.wait(sim::Duration::milliseconds(1));
    follow();
    EXPECT_EQ(told.violated(), "");
}

TEST_F(DirectoryCheckerTest, R19AfterARestartTheDirectoryIsTriedAgain) {
    fail("/a");
    told.wait(sim::Duration::milliseconds(1));
    told.crash(1);
    told.start(1);
    follow();
    EXPECT_EQ(told.violated(), "");
}

TEST(DirectoryChecker, R19TheRestartOfABrokerThatNeverHadALogCounts) {
    Told told;
    told.tell(1,
              LogDirectoryFailed{.broker = 1, .path = "/a", .operation = "load", .error = "EIO"});
    told.wait(sim::Duration::milliseconds(1));
    told.crash(1);
    told.start(1);
    told.tell(1, LogCreated{1, Told::kTopicId, 0, "/a/orders-0"});
    told.tell(1, BecameFollower{BrokerId(1), Told::kTopicId, LeaderEpoch(1), PartitionEpoch(1),
                                BrokerId(2), Offset(0)});
    EXPECT_EQ(told.violated(), "");
}

}  // namespace
}  // namespace assize::checkers
