// The caveats about the operation of a cluster. Each has a history that it explains, and histories
// that just miss it.

#include <gtest/gtest.h>

#include "sim/network/events.h"
#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

TEST(OperationCaveats, an_old_address_explains_only_a_client_that_still_uses_it) {
    const auto caveats_after = [](sim::Duration silence, const char* client) {
        ScriptedTrial trial;
        trial.begin();
        trial.tell("consumer-1",
                   sim::OldAddressUsed{trial.host("broker-1"), "10.0.0.1",
                                       sim::AddressSource::kCache, sim::Duration::seconds(600)});
        trial.wait(silence);
        trial.healed(true);
        return trial.caveats(Anomaly::kConsumerBehind, {.client = client});
    };
    EXPECT_EQ(caveats_after(sim::Duration::seconds(119), "consumer-1"), "address-unreachable");
    EXPECT_EQ(caveats_after(sim::Duration::seconds(119), "consumer-2"), "");
    EXPECT_EQ(caveats_after(sim::Duration::seconds(121), "consumer-1"), "");
}

TEST(OperationCaveats, a_probe_explains_only_a_node_that_has_not_become_ready_since) {
    ScriptedTrial trial;
    trial.begin();
    const auto kill = [&](const char* node, model::KillReason reason) {
        trial.tell(node, model::NodeKilled{reason, sim::Duration::seconds(30), true});
    };
    kill("broker-1", model::KillReason::kStartupProbe);
    kill("broker-2", model::KillReason::kStartupProbe);
    kill("broker-3", model::KillReason::kGracePeriod);
    trial.tell("broker-2", model::NodeBecameReady{});
    trial.healed(false);
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-1"}), "node-cannot-start");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-2"}), "");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-3"}), "");
}

TEST(OperationCaveats, a_replaced_cluster_explains_no_earlier_loss) {
    ScriptedTrial trial;
    trial.begin();
    trial.write(0);
    const sim::EventId earlier = trial.write(1);
    EXPECT_EQ(trial.caveats_of_loss(0), "");
    trial.fault("replace_cluster");
    EXPECT_EQ(trial.caveats_of_loss(0), "cluster-replaced");
    EXPECT_EQ(trial.caveats(Anomaly::kLostWrite, {"orders-0", Range::of(0)}, earlier), "");
}

TEST(OperationCaveats, a_reset_explains_only_the_offsets_by_which_it_moved_its_group_back) {
    ScriptedTrial trial;
    trial.begin();
    const auto regression = [&](Range offsets, const char* group) {
        return trial.caveats(Anomaly::kCommitRegression,
                             {.partition = "orders-0", .offsets = offsets, .group = group});
    };
    trial.tell("consumer-2", model::OffsetReset{"billing", "orders-0", 3, 7});
    EXPECT_EQ(regression({3, 7}, "billing"), "");
    trial.tell("consumer-2", model::OffsetReset{"billing", "orders-0", 7, 3});
    EXPECT_EQ(regression({3, 7}, "billing"), "offsets-reset");
    EXPECT_EQ(regression({2, 7}, "billing"), "");
    EXPECT_EQ(regression({3, 7}, "shipping"), "");
}

TEST(OperationCaveats, a_poison_record_explains_a_stall_until_it_is_skipped_and_then_one_skip) {
    ScriptedTrial trial;
    trial.begin();
    const auto fail = [&](model::PoisonPolicy reaction) {
        trial.tell("consumer-1", model::ProcessingFailed{"billing", "orders-0", 4, reaction});
    };
    const auto skip = [&](std::int64_t offset) {
        return trial.caveats(
            Anomaly::kSkippedProcessing,
            {.partition = "orders-0", .offsets = Range::of(offset), .group = "billing"});
    };
    fail(model::PoisonPolicy::kRetry);
    EXPECT_EQ(trial.caveats(Anomaly::kConsumerBehind, {.client = "consumer-1"}), "poison-record");
    EXPECT_EQ(skip(4), "");
    fail(model::PoisonPolicy::kSkip);
    EXPECT_EQ(trial.caveats(Anomaly::kConsumerBehind, {.client = "consumer-1"}), "");
    EXPECT_EQ(skip(4), "poison-record");
    EXPECT_EQ(skip(5), "");
}

TEST(OperationCaveats, controllers_that_may_be_observers_do_not_count_as_a_lost_majority) {
    RunConfig setup = ScriptedTrial::usual();
    setup.has_dynamic_quorum = true;
    ScriptedTrial trial(setup);
    trial.begin();
    trial.crash("broker-2");
    trial.crash("broker-3");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-1"}), "");
    EXPECT_TRUE(trial.judge().run_state().has_quorum());
    trial.crash("broker-1");
    EXPECT_FALSE(trial.judge().run_state().has_quorum());
}

}  // namespace
}  // namespace assize::checkers
