#include "tests/scenarios/run/historical_bugs.h"

#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// Returns the time of the first fault, a little later with each seed.
sim::Duration begin_of(const Plan& plan) {
    return 500_ms + 37_ms * static_cast<std::int64_t>(plan.seed % 20);
}

/// Sets the length of the fault phase. The producers write until its end.
void last(Plan& plan, sim::Duration faults) {
    plan.phases.faults = faults;
    const sim::Duration end = plan.phases.warm_up + faults;
    for (ProducerPlan& producer : plan.producers) {
        for (SendPlan next = producer.sends.back(); next.at < end; next.at = next.at + 40_ms) {
            next.partition = 1 - *next.partition;
            if (next.at > producer.sends.back().at) producer.sends.push_back(next);
        }
    }
}

void place(Plan& plan, std::vector<std::int32_t> replicas) {
    plan.topics.front().assignment = {std::move(replicas), {2, 3, 1}};
}

void lose_all_unsynced(Plan& plan) {
    for (model::NodeConfig& node : plan.cluster.nodes) {
        node.disk.nothing_unsynced_survives = sim::Chance::always();
        node.disk.everything_unsynced_survives = sim::Chance::never();
    }
}

void use_zookeeper(Plan& plan) {
    const auto bug = plan.cluster.bug;
    plan.cluster = plan_with_zookeeper().cluster;
    plan.cluster.bug = bug;
    place(plan, {1, 2, 3});
    // A cluster that does not recover would keep its clients busy for a long time.
    plan.phases.healing.within = 10_s;
    plan.consumers.clear();
}

/// Makes the controller send requests, delays its UpdateMetadata, and expires a session meanwhile.
void expire_while_requests_are_late(Plan& plan, const Target& broker) {
    use_zookeeper(plan);
    const fault::Message late{
        .api = "UpdateMetadata", .fate = fault::Message::Fate::kDelay, .by = 1800_ms};
    const sim::Duration begin = begin_of(plan);
    plan.faults = {fault_at(begin, late, 50_ms),
                   fault_at(begin, fault::Reassign{"orders-0", {1, 3, 2}}),
                   fault_at(begin + 100_ms, fault::ExpireSession{broker})};
}

}  // namespace

void leadership_returns_at_once(Plan& plan) {
    place(plan, {2, 1, 3});
    last(plan, 10_s);
    const sim::Duration begin = begin_of(plan);
    plan.faults = {
        fault_at(begin, fault::ShutDown{"broker-2"}, 1_s),  // broker-1 leads.
        fault_at(begin + 5000_ms, fault::Cut{{"broker-1"}, {"broker-2", "broker-3"}}, 1500_ms),
        fault_at(begin + 5300_ms, fault::ElectLeader{"orders-0"}),  // The preferred one: broker-2.
        fault_at(begin + 5800_ms, fault::ShutDown{"broker-2"}, 2_s)};
}

void follower_misses_two_elections(Plan& plan) {
    place(plan, {1, 2, 3});
    last(plan, 12_s);
    const sim::Duration begin = begin_of(plan);
    plan.faults = {
        fault_at(begin, fault::Cut{{"broker-2"}, {"controllers"}}, 11_s),
        fault_at(begin + 2940_ms, fault::Cut{{"broker-1"}, {"broker-3"}}, 2_s),
        fault_at(begin + 3000_ms, fault::Pause{"broker-1"}, 3_s),    // broker-3 leads.
        fault_at(begin + 8000_ms, fault::ElectLeader{"orders-0"})};  // The preferred one: broker-1.
}

void replica_is_added_too_late(Plan& plan) {
    place(plan, {1, 2, 3});
    lose_all_unsynced(plan);
    last(plan, 14_s);
    const fault::Message joins{.api = "AlterPartition",
                               .from = {"broker-1"},
                               .nth = 1,
                               .fate = fault::Message::Fate::kDelay,
                               .by = 4_s};
    const sim::Duration begin = begin_of(plan);
    plan.faults = {
        fault_at(begin, fault::Cut{{"broker-2"}, {"broker-1"}}, 4500_ms),  // It leaves the ISR.
        fault_at(begin + 4300_ms, joins, 2_s),
        fault_at(begin + 5000_ms, fault::PowerLoss{"broker-2"}, 500_ms),
        fault_at(begin + 5100_ms, fault::Cut{{"broker-2"}, {"broker-1"}}, 8_s),
        fault_at(begin + 9500_ms, fault::Crash{"broker-1"}, 4_s)};
}

void shrink_is_never_confirmed(Plan& plan) {
    place(plan, {1, 2, 3});
    last(plan, 9_s);
    const fault::Message shrinks{.api = "AlterPartition", .from = {"broker-1"}};
    const sim::Duration begin = begin_of(plan);
    plan.faults = {fault_at(begin, fault::Cut{{"broker-1"}, {"broker-2"}}, 7_s),
                   fault_at(begin, shrinks, 7_s),
                   fault_at(begin + 4800_ms, fault::Crash{"broker-1"}, 3_s)};
}

void controllers_lose_power(Plan& plan) {
    lose_all_unsynced(plan);
    plan.faults = {fault_at(begin_of(plan), fault::PowerLoss{"controllers"}, 1_s)};
}

void request_of_replaced_controller_is_late(Plan& plan) {
    expire_while_requests_are_late(plan, "controller");
}

void request_for_last_registration_is_late(Plan& plan) {
    expire_while_requests_are_late(plan, "follower(orders-0, 0)");
}

void follower_loses_its_session(Plan& plan) {
    use_zookeeper(plan);
    plan.faults = {fault_at(begin_of(plan), fault::ExpireSession{"follower(orders-0, 0)"})};
}

void controller_reconnects(Plan& plan) {
    use_zookeeper(plan);
    plan.faults = {fault_at(begin_of(plan), fault::Reset{{"controller"}, {"zookeepers"}})};
}

void zookeeper_server_catches_up(Plan& plan) {
    use_zookeeper(plan);
    const sim::Duration begin = begin_of(plan);
    plan.faults = {fault_at(begin, fault::Crash{"zookeeper-1"}, 2_s),
                   fault_at(begin + 1_s, fault::ExpireSession{"broker-3"})};
}

}  // namespace assize::scenarios
