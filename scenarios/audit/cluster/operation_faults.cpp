#include <fmt/format.h>

#include "scenarios/audit/cluster/row_faults.h"

namespace assize::scenarios::audit {

using namespace sim::literals;
constexpr sim::Duration kLogCloseTime = 20_s;

std::string RowFaults::any_broker() {
    const auto brokers = format::names_of_brokers(scenario_);
    return brokers[next_of(brokers.size())];
}

/// Adds the orchestrator, and the assumed data that the descriptions of the rows state.
void RowFaults::use_containers() {
    const model::broker::LogProfile logs{.unflushed_bytes = 6LL << 30, .close_time = kLogCloseTime};
    scenario_.cluster.logs = logs;
    const Orchestration& own = *cluster_.containers;
    scenario_.cluster.orchestrator = {1_s * std::min(own.grace_period_seconds.value, 600),
                                      own.liveness_probe, own.startup_probe};
    recovery_ = 1_s * (logs.unflushed_bytes / logs.recovery_bytes_per_second);
    // These runs are long, so they have fewer records.
    for (ProducerScenario& each : scenario_.producers) each.rate = 1;
    // An address that never works is reported only once, in the row remote-client.
    if (own.advertised.value == Advertised::kPodAddress) advertise(Advertised::kPodAddress);
}

/// Gives the clients their own listener, which advertises this kind of address.
void RowFaults::advertise(Advertised address) {
    const auto brokers = format::names_of_brokers(scenario_);
    for (const std::string& name : brokers) {
        const std::string host = address == Advertised::kLoopback     ? "localhost"
                                 : address == Advertised::kPodAddress ? "$(POD_IP)"
                                 : address == Advertised::kShared     ? brokers.back()
                                                                      : name;
        auto& config = scenario_.cluster.nodes[name].config;
        config["listeners"] = "PLAINTEXT://:9092,CLIENTS://:9094";
        config["advertised.listeners"] =
            fmt::format("PLAINTEXT://{}:9092,CLIENTS://{}:9094", name, host);
        config["listener.security.protocol.map"] =
            "PLAINTEXT:PLAINTEXT,CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT";
    }
    for (ProducerScenario& each : scenario_.producers) each.host.listener = "CLIENTS";
    for (ConsumerScenario& each : scenario_.consumers) each.host.listener = "CLIENTS";
}

void RowFaults::rolling_update() {
    using enum fault::RollingRestart::Wait;
    use_containers();
    const Orchestration& pods = *cluster_.containers;
    const auto wait = pods.has_readiness_probe || pods.startup_probe ? kReady : kFixed;
    const sim::Duration pause = 1_s * std::clamp(pods.min_ready_seconds.value, 1, 180);
    add(fault::RollingRestart{.wait = wait, .pause = pause, .new_addresses = true});
    // A broker may be ready only after its old address has left the caches of the other nodes.
    sim::Duration each = kLogCloseTime + kDnsTtlOfJvm + lengths_.session + 5_s;
    if (1_s * pods.grace_period_seconds.value < kLogCloseTime + 5_s) each += recovery_;
    end_ = now_ + (each + pause) * scenario_.cluster.brokers - pause;
}

void RowFaults::new_address() {
    use_containers();
    add(fault::Reschedule{any_broker()}, kLogCloseTime + 2_s);
    end_ = now_ + lengths_.down;
}

void RowFaults::slow_recovery() {
    use_containers();
    add(fault::Crash{any_broker()}, 1_s);
    end_ = now_ + lengths_.down;
}

void RowFaults::remote_client() {
    advertise(cluster_.containers->advertised.value);
    end_ = kLongestFailover + 5_s;
}

void RowFaults::wrong_id() {
    add(fault::RestartWith{.target = any_broker(), .node_id = 99}, away_);
    end_ = now_ + away_;  // Only the healing phase starts the broker again.
}

void RowFaults::dns_outage() {
    now_ = now_ + kDnsTtlOfJvm;  // The addresses from the start of the run must have expired.
    add(fault::Dns{}, 20_s);
    add(fault::Reset{.from = {any_broker()}, .to = {"nodes", "clients"}});
}

void RowFaults::idle_connection() {
    scenario_.consumers.clear();  // The connections of a consumer are never idle.
    for (ProducerScenario& each : scenario_.producers) {
        each.rate.reset();
        for (auto at : {1_s, 251_s})
            each.sends.push_back({scenario_.phases.warm_up + at, each.topic, 0, "key"});
        if (each.transactional_id) each.records_per_transaction = 1;
    }
    now_ = 100_ms;
    add(fault::IdleTimeout{240_s}, 250_s + kLongestFailover);
    scenario_.faults.back().optional = true;  // A producer may close its connection in time.
}

void RowFaults::offset_reset() {
    add(fault::ShutDown{list_of(format::names_of_consumers(scenario_))}, 5_s);
    now_ = now_ + 3_s;
    for (const ConsumerScenario& each : scenario_.consumers) {
        add(fault::ResetOffsets{.group = *each.group, .shift_by = -5});
        scenario_.faults.back().optional = true;  // A group with static members rejects the reset.
    }
}

void RowFaults::poison_record() {
    TopicPlan& letters = scenario_.topics.emplace_back(scenario_.topics.back());
    letters.name = "dead-letters-of-the-audit";
    for (const ConsumerScenario& each : scenario_.consumers) {
        fault::Poison poison{.group = *each.group, .partition = each.topics[0] + "-0"};
        if (cluster_.spring_groups.contains(*each.group)) {
            // Spring makes ten attempts without a pause, and 10 ms is the shortest backoff of a
            // fault. Source: DefaultErrorHandler and SeekUtils.DEFAULT_BACK_OFF in spring-kafka.
            poison.policy = model::PoisonPolicy::kSkip;
            poison.retries = 9;
            poison.backoff = 10_ms;
        } else {
            poison.policy = model::PoisonPolicy::kDeadLetter;
            poison.retries = 20;
            poison.dead_letter_topic = letters.name;
        }
        add(std::move(poison));
    }
    end_ = now_ + 30_s;
}

}  // namespace assize::scenarios::audit
