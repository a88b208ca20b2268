// The applications with and without commit_leader_epoch, in runs with a replaced leader.

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/run/workloads/pipeline/state_restorer.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

Recorded record_with_epochs(std::string_view text, bool commit_leader_epoch) {
    Plan plan = read_plan(text, "plan.toml").value();
    for (ConsumerPlan& each : plan.consumers)
        each.membership->commit_leader_epoch = commit_leader_epoch;
    for (PipelinePlan& each : plan.pipelines) each.commit_leader_epoch = commit_leader_epoch;
    return record(plan);
}

constexpr std::string_view kOwnerAtReplacedLeader = R"(
plan = 1
scenario = "next_owner"
seed = 659776
phases = { warm_up = "0s", faults = "4760ms", within = "60s" }
topic = [{ name = "orders", replication_factor = 2 }]
fault = [
    { at = "1200ms", cut = { from = ["broker-1", "broker-3"], to = ["broker-2"] }, for = "5s" },
    { at = "3200ms", power_loss = "consumer-2", for = "1s" },
]
[cluster.nodes]
broker-1.roles = "combined"
broker-2.roles = "combined"
broker-3.roles = "combined"
[cluster.config]
"broker.heartbeat.interval.ms" = "300"
"broker.session.timeout.ms" = "1200"
"group.initial.rebalance.delay.ms" = "200"
"group.min.session.timeout.ms" = "500"
"offsets.topic.num.partitions" = "1"
[[producer]]
name = "producer-1"
config = { "request.timeout.ms" = "1500" }
sends = [
    [1100000, "orders", -1, "", 100], [1200000, "orders", -1, "", 100],
    [2200000, "orders", -1, "", 100], [2300000, "orders", -1, "", 100],
]
[[consumer]]
name = "consumer-2"
group = "billing"
topics = ["orders"]
commit = "before"
[consumer.config]
"auto.offset.reset" = "earliest"
"heartbeat.interval.ms" = "300"
"partition.assignment.strategy" = "roundrobin"
"session.timeout.ms" = "1000"
[[consumer]]
name = "consumer-3"
group = "billing"
topics = ["orders"]
commit = "before"
[consumer.config]
"heartbeat.interval.ms" = "300"
"metadata.max.age.ms" = "500"
"partition.assignment.strategy" = "roundrobin"
)";

TEST(CommitLeaderEpoch, keeps_the_next_owner_from_a_reset_at_a_replaced_leader) {
    EXPECT_EQ(record_with_epochs(kOwnerAtReplacedLeader, true).count("record_processed"), 4u);
    EXPECT_GT(record_with_epochs(kOwnerAtReplacedLeader, false).count("record_processed"), 4u);
}

constexpr std::string_view kRestoreAtReplacedLeader = R"(
plan = 1
scenario = "next_worker"
seed = 19
phases = { warm_up = "1s", faults = "10s", within = "60s" }
topic = [
    { name = "orders", assignment = [[2, 3, 1]] },
    { name = "totals", assignment = [[1, 2, 3]] },
]
fault = [
    { at = "500ms", cut = { from = ["controller-101"], to = ["broker-1"] } },
    { at = "5s", shut_down = "accounting-1" },
]
[cluster.nodes]
broker-1.roles = "broker"
broker-2.roles = "broker"
broker-3.roles = "broker"
controller-101.roles = "controller"
[cluster.config]
"broker.heartbeat.interval.ms" = "225"
"broker.session.timeout.ms" = "900"
"group.initial.rebalance.delay.ms" = "0"
"offsets.topic.num.partitions" = "1"
"transaction.state.log.num.partitions" = "1"
[[producer]]
name = "producer-1"
sends = [[3000000, "orders", 0, "k", 100], [8000000, "orders", 0, "k", 100]]
[[pipeline]]
name = "accounting"
from = ["orders"]
to = "totals"
workers = 2
joins = ["0s", "5s"]
consumer_config = { "auto.offset.reset" = "earliest", "request.timeout.ms" = "500" }
producer_config = { "request.timeout.ms" = "500" }
)";

TEST(CommitLeaderEpoch, keeps_the_next_worker_from_a_restore_at_a_replaced_leader) {
    const auto counts_both_records_of_the_key = [](bool commit_leader_epoch) {
        const auto outputs = record_with_epochs(kRestoreAtReplacedLeader, commit_leader_epoch)
                                 .texts("record_transformed", "output");
        const auto last = std::find_if(
            outputs.rbegin(), outputs.rend(),
            [](const std::string& output) { return output.starts_with("orders-0@1/"); });
        return last != outputs.rend() && last->starts_with("orders-0@1/2/");
    };
    EXPECT_TRUE(counts_both_records_of_the_key(true));
    EXPECT_FALSE(counts_both_records_of_the_key(false));
}

OutputEpochs output_epochs(std::string_view text) {
    OutputEpochs epochs;
    epochs.raise(text);
    return epochs;
}

TEST(OutputEpochs, only_grow) {
    OutputEpochs epochs = output_epochs("2,0");
    epochs.raise("1,3");
    epochs.raise("");
    epochs.raise("text of another application");
    epochs.raise(3, model::LeaderEpoch(5));
    EXPECT_EQ(epochs.to_text(), "2,3,0,5");
}

TEST(OutputEpochs, do_not_cover_a_higher_epoch_or_another_partition) {
    EXPECT_TRUE(output_epochs("2,1").covers(output_epochs("2,0")));
    EXPECT_TRUE(output_epochs("2,1").covers(output_epochs("")));
    EXPECT_FALSE(output_epochs("2,1").covers(output_epochs("0,2")));
    EXPECT_FALSE(output_epochs("2,1").covers(output_epochs("2,1,0")));
}

}  // namespace
}  // namespace assize::scenarios
