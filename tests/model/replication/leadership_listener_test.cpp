#include "model/replication/leadership_listener.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "model/log/partition_log.h"
#include "tests/model/replication/replication_world.h"

namespace assize::model::replication {
namespace {

/// Notes what it is told.
class Notes final : public LeadershipListener {
public:
    void on_elected(const std::shared_ptr<Partition>& partition, LeaderEpoch epoch) override {
        reported.push_back(to_string(partition->partition()) + " elected in " +
                           std::to_string(epoch.value()));
    }
    void on_resigned(const Partition& partition) override {
        reported.push_back(to_string(partition.partition()) + " resigned");
    }

    std::vector<std::string> reported;
};

using Reported = std::vector<std::string>;

TEST(LeadershipListenerTest, each_leader_epoch_and_its_end_are_told_once) {
    Notes notes;
    ReplicationWorld world(2);
    world.replicas(1).add_listener(notes);
    world.create_orders({1, 2});
    world.sim.run_for(1_s);
    EXPECT_EQ(notes.reported, Reported{"orders-0 elected in 0"});
    world.elect(1);
    world.sim.run_for(1_s);
    world.elect(2);
    world.sim.run_for(1_s);
    EXPECT_EQ(notes.reported,
              (Reported{"orders-0 elected in 0", "orders-0 elected in 1", "orders-0 resigned"}));
}

TEST(LeadershipListenerTest, a_change_of_the_isr_is_no_election) {
    Notes notes;
    ReplicationWorld world(2);
    world.replicas(1).add_listener(notes);
    world.create_orders({1, 2});
    wire::PartitionChangeRecord shrinking;
    shrinking.isr = std::vector<std::int32_t>{1};
    world.change(shrinking);
    world.sim.run_for(1_s);
    EXPECT_EQ(notes.reported, Reported{"orders-0 elected in 0"});
}

TEST(LeadershipListenerTest, a_failed_directory_ends_a_leadership_without_any_metadata) {
    Notes notes;
    ReplicationWorld world(2);
    world.replicas(1).add_listener(notes);
    world.create_orders({1, 2});
    world.sim.run_for(1_s);
    world.log(1).directory().fail(sim::DiskError::kIo, "test");
    world.sim.run_for(1_ms);
    EXPECT_EQ(notes.reported, (Reported{"orders-0 elected in 0", "orders-0 resigned"}));
}

TEST(LeadershipListenerTest, a_deleted_topic_and_a_shutdown_end_a_leadership) {
    Notes notes;
    ReplicationWorld world(1);
    world.replicas(1).add_listener(notes);
    world.create_orders({1});
    world.delete_orders();
    world.sim.run_for(1_s);
    EXPECT_EQ(notes.reported, (Reported{"orders-0 elected in 0", "orders-0 resigned"}));
    world.create_orders({1});
    world.sim.run_for(1_s);
    world.replicas(1).shut_down();
    EXPECT_EQ(notes.reported.size(), 4u);
}

}  // namespace
}  // namespace assize::model::replication
