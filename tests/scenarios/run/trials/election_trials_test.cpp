// Elections without any in-sync replica: of an eligible replica (KIP-966), which loses no records,
// and unclean ones, which can.

#include <gtest/gtest.h>

#include "tests/scenarios/run/trials/trial.h"

namespace assize::scenarios {
namespace {

// The brokers stop one after another, slowly enough for the ISR to shrink, and restart in any
// order. Below min.insync.replicas nothing is committed, so every replica that was in sync then is
// eligible, except one that crashed, because it may have lost data.
Trial all_brokers_stop() {
    const std::string faults = R"(
fault = [
    { at = "0s", <crash|shut_down> = "broker-1", for = "<12000..20000>ms" },
    { at = "<0..5000>ms", shut_down = "broker-2", for = "<12000..16000>ms" },
    { at = "<0..10000>ms", <crash|shut_down> = "broker-3", for = "<10000..12000>ms" },
])";
    return {.faults = faults, .lasts = 22_s};
}

TEST(ElectionTrials, an_eligible_replica_leads_after_all_brokers_stop) {
    try_seeds({1}, all_brokers_stop());
}

TEST(ElectionSweep, an_eligible_replica_leads_after_all_brokers_stop) {
    try_seeds(sweep_seeds(), all_brokers_stop());
}

// The last in-sync replica loses power, and possibly records: it is no longer eligible, but the
// replica that was in sync before is.
TEST(ElectionSweep, the_last_in_sync_loses_power_and_another_is_eligible) {
    const std::string faults = R"(
fault = [
    { at = "0s", crash = "broker-1" },
    { at = "<3000..6000>ms", shut_down = "broker-2", for = "<9000..12000>ms" },
    { at = "<7000..11000>ms", power_loss = "broker-3", for = "<1..7000>ms" },
])";
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 18_s});
}

// A replica that was not in sync is elected, because no other one is online: the partition is
// recovering until that leader reports its recovery, and continues with the leader's records.
TEST(ElectionSweep, an_unclean_election_recovers_and_goes_on) {
    const std::string faults = R"(
fault = [
    { at = "0s", crash = "broker-1", for = "<14000..17000>ms" },
    { at = "<3000..5000>ms", crash = "broker-2" },
    { at = "<8000..11000>ms", crash = "broker-3" },
])";
    try_seeds(sweep_seeds(), {.faults = faults,
                              .lasts = 22_s,
                              .settings = {"topic.0.config.unclean.leader.election.enable=true",
                                           "topic.0.config.min.insync.replicas=1"},
                              .may_lose_records = true});
}

}  // namespace
}  // namespace assize::scenarios
