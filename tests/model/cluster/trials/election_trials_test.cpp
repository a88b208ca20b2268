// Elections without any in-sync replica: of an eligible replica (KIP-966), which loses no records,
// and unclean ones, which can.

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "trial.h"

namespace assize::model {
namespace {

TrialOptions with_elr() {
    ClusterConfig cluster = ClusterConfig::separate(3, 3);
    cluster.settings = hasty_settings();
    return {.cluster = cluster};
}

std::vector<std::string> shuffled(Trial& trial, std::vector<std::string> names) {
    std::vector<std::string> order;
    while (!names.empty()) {
        order.push_back(trial.some_of(names));
        std::erase(names, order.back());
    }
    return order;
}

void stop(Trial& trial, const std::string& broker) {
    trial.cluster().shut_down(broker);
    trial.await(60_s, "the end of " + broker,
                [&] { return !trial.cluster().process(broker).alive(); });
}

// The brokers stop one after another, slowly enough for the ISR to shrink, and restart in any
// order. Below min.insync.replicas nothing is committed, so every replica that was in sync then is
// eligible, except one that crashed, because it may have lost data.
TEST(ElectionTrials, AnEligibleReplicaLeadsAfterAllBrokersStop) {
    try_seeds(with_elr(), [](Trial& trial) {
        for (int round = 0; round < 2; ++round) {
            const std::string crashes = trial.some_of(trial.brokers());
            for (const std::string& broker : shuffled(trial, trial.brokers())) {
                if (broker == crashes) {
                    trial.cluster().crash(broker);
                } else {
                    stop(trial, broker);
                }
                trial.go_on(0_s, 6_s);
            }
            for (const std::string& broker : shuffled(trial, trial.brokers())) {
                trial.restart_if_dead(broker);
                trial.go_on(0_s, 6_s);
            }
            trial.await_whole(60_s);
        }
    });
}

// The last in-sync replica loses power, and possibly records: it is no longer eligible, but the
// replica that was in sync before is.
TEST(ElectionTrials, TheLastInSyncLosesPowerAndAnotherIsEligible) {
    try_seeds(with_elr(), [](Trial& trial) {
        const std::vector<std::string> order = shuffled(trial, trial.brokers());
        trial.cluster().crash(order[0]);
        trial.go_on(3_s, 6_s);
        stop(trial, order[1]);
        trial.go_on(0_s, 6_s);
        trial.cluster().lose_power(order[2]);
        trial.go_on(0_s, 3_s);
        trial.restart_if_dead(order[trial.random().below(2) ? 2 : 1]);
        trial.go_on(0_s, 6_s);
        for (const std::string& broker : order) trial.restart_if_dead(broker);
        trial.await_whole(60_s);
    });
}

// A replica that was not in sync is elected, because no other one is online: the partition is
// recovering until that leader reports its recovery, and continues with the leader's records.
TEST(ElectionTrials, AnUncleanElectionRecoversAndGoesOn) {
    ClusterConfig cluster = ClusterConfig::separate(3, 3);
    cluster.settings = hasty_settings();
    TrialOptions options{.cluster = cluster,
                         .topic_settings = {{"unclean.leader.election.enable", "true"},
                                            {"min.insync.replicas", "1"}}};
    try_seeds(options, [](Trial& trial) {
        const std::vector<std::string> order = shuffled(trial, trial.brokers());
        for (const std::string& broker : order) {
            trial.cluster().crash(broker);
            trial.go_on(3_s, 6_s);
        }
        trial.restart_if_dead(order[0]);
        trial.go_on(3_s, 8_s);
        for (const std::string& broker : order) trial.restart_if_dead(broker);
        trial.await_whole(60_s);
    });
}

}  // namespace
}  // namespace assize::model
