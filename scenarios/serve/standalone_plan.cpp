#include "scenarios/serve/standalone_plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <variant>

#include "scenarios/format/plan_file.h"
#include "scenarios/serve/served_plan.h"
#include "scenarios/target/external_clients.h"

namespace assize::scenarios::serve {

namespace {

ProducerPlan simulated_producer(const ObservedProducer& real, const RealClients& clients) {
    const checkers::ProducerSetup& setup = real.setup();
    const bool is_idempotent = setup.enable_idempotence && setup.acks < 0;
    ProducerPlan plan{.name = {},
                      .config = {{"acks", setup.acks < 0 ? "all" : std::to_string(setup.acks)},
                                 {"enable.idempotence", is_idempotent ? "true" : "false"},
                                 {"linger.ms", "0"}}};
    for (const ObservedProducer::Send& send : real.sends()) {
        const model::TopicPartition& to = send.batch->partition;
        const auto topic = clients.topics().find(to.topic);
        if (topic == clients.topics().end() || to.partition >= topic->second.partitions) continue;
        plan.sends.push_back({.at = send.at - clients.began(),
                              .topic = to.topic,
                              .partition = to.partition,
                              .key = send.key,
                              .value_bytes = send.value_bytes});
    }
    if (const std::int64_t count = real.transactions().count(); count > 0 && is_idempotent) {
        const auto records = static_cast<std::int32_t>(std::ssize(plan.sends) / count);
        plan.transactions = {.transactional_id = setup.transactional_id,
                             .records = std::max(records, 1)};
    }
    return plan;
}

void add_simulated_clients(Plan& plan, const RealClients& clients) {
    for (const ObservedProducer& real : clients.recorder().producers()) {
        ProducerPlan producer = simulated_producer(real, clients);
        producer.name = fmt::format("producer-{}", plan.producers.size() + 1);
        if (!producer.sends.empty()) plan.producers.push_back(std::move(producer));
    }
    for (const ObservedConsumer& real : clients.recorder().consumers()) {
        if (real.setup().topics.empty()) continue;
        const char* isolation =
            real.setup().reads_committed ? "read_committed" : "read_uncommitted";
        plan.consumers.push_back(
            {.name = fmt::format("consumer-{}", plan.consumers.size() + 1),
             .config = {{"auto.offset.reset", "earliest"}, {"isolation.level", isolation}},
             .topics = real.setup().topics});
    }
}

void add_created_topics(Plan& plan, const RealClients& clients) {
    const std::vector<TopicPlan> planned = topics_ever(plan.topics, plan.faults);
    for (const auto& [name, topic] : clients.topics()) {
        if (!is_checked_topic(name)) continue;
        const auto ever = std::ranges::find(planned, name, &TopicPlan::name);
        const auto first = std::ranges::find(plan.topics, name, &TopicPlan::name);
        if (ever == planned.end()) {
            plan.topics.push_back(topic);
        } else if (first != plan.topics.end() && topic.partitions > ever->partitions) {
            *first = topic;
        }
    }
}

bool is_client_target(const Target& target) {
    if (target.find('(') != Target::npos) return target.starts_with("member(");
    return target != "nodes" && !target.starts_with("broker") &&
           !target.starts_with("controller") && !target.starts_with("zookeeper");
}

/// Makes a fault of one client a fault of all, as it was in the session. Returns false if the
/// session could not have that fault.
template <class Action>
bool aim_at_all_clients(Action& action) {
    [[maybe_unused]] const auto widen = [](std::vector<Target>& targets) {
        std::ranges::replace_if(targets, is_client_target, Target("clients"));
    };
    if constexpr (requires { widen(action.from); }) {
        widen(action.from);
        widen(action.to);
    }
    if constexpr (requires { action.groups; }) std::ranges::for_each(action.groups, widen);
    if constexpr (requires { action.target; }) {
        return std::ranges::none_of(parts_of(action.target), is_client_target);
    }
    return true;
}

/// Returns none if the session had no such fault. `length`: of the session after the warm-up.
std::optional<FaultPlan> as_in_session(FaultPlan fault, const Plan& served, sim::Duration length) {
    if (!std::visit([](auto& action) { return aim_at_all_clients(action); }, fault.action)) {
        return std::nullopt;
    }
    const auto* time = std::get_if<AtTime>(&fault.begins);
    if (time && time->at >= length) return std::nullopt;
    const bool lasts = kind_of(fault.action).lasting == model::Lasting::kUntilEnd;
    if (time && lasts && length > served.phases.faults) {
        const sim::Duration until_healed = served.phases.faults - time->at;
        fault.lasts = std::min(fault.lasts.value_or(until_healed), until_healed);
    }
    return fault;
}

}  // namespace

StandalonePlan standalone_plan(const Plan& served, const RealClients& clients) {
    StandalonePlan made{served};
    Plan& plan = made.plan;
    add_created_topics(plan, clients);
    plan.producers.clear();
    plan.consumers.clear();
    plan.pipelines.clear();
    plan.faults.clear();
    add_simulated_clients(plan, clients);
    const sim::Duration length = clients.ended() - clients.began() - served.phases.warm_up;
    plan.phases.faults = std::max(length, sim::Duration::milliseconds(1));

    Plan probe = without_workload(plan);  // To check faults: it is quick to write and read.
    probe.consumers.clear();
    for (std::size_t i = 0; i < served.faults.size(); ++i) {
        const auto fault = as_in_session(served.faults[i], served, length);
        if (!fault) continue;
        probe.faults.push_back(*fault);
        if (read_plan(to_toml(probe), "")) continue;
        probe.faults.pop_back();
        made.notes.push_back(
            fmt::format("fault {} ({}) is left out: it needs the scenario's clients", i + 1,
                        name_of(fault->action)));
    }
    plan.faults = std::move(probe.faults);
    return made;
}

}  // namespace assize::scenarios::serve
