#include "model/controller/kraft/quorum_state_file.h"

#include <gtest/gtest.h>

#include "model/log/disk_files.h"
#include "tests/model/log/log_world.h"

namespace assize::model::kraft {
namespace {

const ElectionState kEpochThree{.epoch = LeaderEpoch(3)};

/// A process has renamed its new `quorum-state`, and crashed before the sync of the directory.
class QuorumStateFileTest : public testing::Test {
protected:
    QuorumStateFileTest() {
        world_.run([](sim::Fiber& fiber, log::LogDirectory& directory) {
            sim::Disk& disk = directory.disk();
            ASSERT_TRUE(disk.create_directory(fiber, "/meta"));
            ASSERT_TRUE(disk.sync_directory(fiber, "/"));
            ASSERT_TRUE(log::replace_file(fiber, disk, "/meta/new", to_json(kEpochThree),
                                          log::Durability::kSynced));
            ASSERT_TRUE(disk.rename(fiber, "/meta/new", "/meta/quorum-state"));
        });
    }

    /// Returns the state with which the next process starts.
    ElectionState start() {
        ElectionState state;
        world_.run([&](sim::Fiber& fiber, log::LogDirectory& directory) {
            state = QuorumStateFile::open(fiber, directory, "/meta").value().stored();
        });
        return state;
    }
    void cut_power() { world_.cut_power(); }

private:
    log::LogWorld world_{log::nothing_survives()};
};

TEST_F(QuorumStateFileTest, a_power_loss_undoes_a_state_that_no_process_has_used) {
    cut_power();
    EXPECT_EQ(start(), ElectionState{});
}

TEST_F(QuorumStateFileTest, a_state_with_which_a_process_has_started_survives_a_power_loss) {
    EXPECT_EQ(start(), kEpochThree);
    cut_power();
    EXPECT_EQ(start(), kEpochThree);
}

}  // namespace
}  // namespace assize::model::kraft
