#include "tests/scenarios/run/experiments/harmful_plans.h"

#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios::harmful {

using namespace sim::literals;

namespace {

/// The small plan, with all records in one partition that broker-1 leads.
Plan plan_with_one_partition() {
    Plan plan = small_plan();
    plan.topics[0].partitions = 1;
    plan.topics[0].assignment = {{1, 2, 3}};
    for (ProducerPlan& producer : plan.producers) {
        for (SendPlan& send : producer.sends) send.partition = 0;
    }
    return plan;
}

}  // namespace

Plan acks_one() {
    Plan plan = plan_with_one_partition();
    for (ProducerPlan& producer : plan.producers) producer.config["acks"] = "1";
    plan.faults = {fault_at(1_s, fault::Cut{{"broker-1"}, {"broker-2", "broker-3"}}, 1500_ms),
                   fault_at(2_s, fault::Crash{"broker-1"}, 3_s)};
    return plan;
}

Plan min_isr_one() {
    Plan plan = plan_of(read_library_file("elr_saves"), 1);
    plan.topics[0].config["min.insync.replicas"] = "1";
    return plan;
}

Plan one_replica() {
    Plan plan = plan_of(read_library_file("elr_saves"), 1);
    plan.topics[0].replication_factor = 1;
    plan.topics[0].assignment = {{1}};
    return plan;
}

Plan one_replica_stays_down() {
    Plan plan = plan_with_one_partition();
    plan.topics[0].replication_factor = 1;
    plan.topics[0].assignment = {{1}};
    plan.phases.healing = {.what = HealingPlan::What::kCore,
                           .core = {"broker-2", "broker-3", "controllers"},
                           .within = 20_s};
    plan.faults = {fault_at(1_s, fault::Crash{"broker-1"})};
    return plan;
}

Plan retries_with_acks_one() {
    Plan plan = plan_of(read_library_file("retries_duplicate"), 1);
    plan.producers[0].config["acks"] = "1";
    return plan;
}

Plan reset_to_latest() {
    Plan plan = plan_with_one_partition();
    plan.consumers[0].config["auto.offset.reset"] = "latest";
    plan.faults = {fault_at(500_ms, fault::Pause{"consumer-1"}, 3_s),
                   fault_at(2_s, fault::DeleteRecords{"orders-0", 100})};
    return plan;
}

Plan little_retention_bytes() {
    Plan plan = plan_of(read_library_file("retention_overtakes_consumer"), 1);
    plan.topics[0].config.erase("retention.ms");
    plan.topics[0].config["retention.bytes"] = "10000";
    return plan;
}

Plan large_records() {
    Plan plan = small_plan();
    for (ProducerPlan& producer : plan.producers) {
        producer.sends.erase(producer.sends.begin() + 5, producer.sends.end());
        for (SendPlan& send : producer.sends) send.value_bytes = 1'048'576;
    }
    return plan;
}

Plan short_timeouts() {
    Plan plan = small_plan();
    plan.link.latency = sim::LatencyDistribution::uniform(40_ms, 50_ms);
    for (ProducerPlan& producer : plan.producers) {
        producer.config = {
            {"linger.ms", "0"}, {"request.timeout.ms", "60"}, {"delivery.timeout.ms", "70"}};
    }
    return plan;
}

Plan rare_heartbeats() {
    Plan plan = small_plan();
    plan.phases.faults = 10_s;
    plan.cluster.settings["broker.heartbeat.interval.ms"] = "2500";
    return plan;
}

}  // namespace assize::scenarios::harmful
