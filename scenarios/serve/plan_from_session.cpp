#include "scenarios/serve/plan_from_session.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>
#include <variant>

#include "scenarios/plan/format/fault_json.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/run/target/external_clients.h"

namespace assize::scenarios::serve {

namespace {

constexpr sim::Duration kShortestFault = sim::Duration::microseconds(1);
/// The margin that is added to the faults phase, because a fault cannot start exactly at the end of
/// the phase.
constexpr sim::Duration kLastMoment = sim::Duration::milliseconds(1);

ProducerPlan simulated_producer(const ObservedProducer& real, const RealClients& clients) {
    const checkers::ProducerSetup& setup = real.setup();
    const bool is_idempotent = setup.enable_idempotence && setup.acks < 0;
    ProducerPlan plan{.name = {},
                      .config = {{"acks", setup.acks < 0 ? "all" : std::to_string(setup.acks)},
                                 {"enable.idempotence", is_idempotent ? "true" : "false"},
                                 {"linger.ms", "0"}}};
    for (const ObservedProducer::Sends& send : real.sends()) {
        const model::TopicPartition& to = send.batch->partition;
        const auto topic = clients.topics().find(to.topic);
        if (topic == clients.topics().end() || to.partition >= topic->second.partitions) continue;
        for (std::size_t i = 0; i < send.value_bytes.size(); ++i) {
            plan.sends.push_back({.at = send.at - clients.began(),
                                  .topic = to.topic,
                                  .partition = to.partition,
                                  .key = send.keys.empty() ? std::nullopt : send.keys[i],
                                  .value_bytes = std::max(send.value_bytes[i], 0)});
        }
    }
    if (const std::int64_t count = real.transactions().count(); count > 0 && is_idempotent) {
        const auto records = static_cast<std::int32_t>(std::ssize(plan.sends) / count);
        plan.transactions = {.transactional_id = setup.transactional_id,
                             .records = std::max(records, 1)};
    }
    return plan;
}

/// Returns true if the fault selects the clients whose client.id is `id`.
bool names_client_id(FaultPlan& fault, const std::string& id) {
    const auto* message = std::get_if<fault::Message>(&fault.action);
    if (message && message->client_id == id) return true;
    return std::ranges::any_of(references_of(fault.action).sides(), [&](const auto* side) {
        return std::ranges::count(*side, "client(" + id + ")") > 0;
    });
}

void add_simulated_clients(Plan& plan, const RealClients& clients) {
    const auto keep_id = [&](const std::string& process, model::config::Settings& config) {
        const std::string& id = clients.recorder().processes().id_of(process);
        for (FaultPlan& fault : plan.faults) {
            if (names_client_id(fault, id)) config["client.id"] = id;
        }
    };
    for (const ObservedProducer& real : clients.recorder().producers()) {
        ProducerPlan producer = simulated_producer(real, clients);
        producer.name = fmt::format("producer-{}", plan.producers.size() + 1);
        keep_id(real.setup().name, producer.config);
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
        keep_id(real.setup().name, plan.consumers.back().config);
    }
}

/// Gives a topic the replica assignment that it had in the session, because faults may name those
/// brokers.
void place_as_in_session(TopicPlan& topic, const RealClients& clients) {
    constexpr std::int32_t kPartitionsInOneRequest = 5'000;
    const TopicPlan* real = clients.topic_as_created(topic.name);
    if (!real || !topic.assignment.empty() || topic.partitions > real->partitions) return;
    const auto first = real->assignment.begin();
    const auto last = first + topic.partitions;
    const auto fits = [&](const auto& each) {
        return std::ssize(each) == topic.replication_factor;
    };
    if (topic.partitions > kPartitionsInOneRequest || !std::all_of(first, last, fits)) return;
    topic.assignment.assign(first, last);
}

void add_created_topics(Plan& plan, const RealClients& clients) {
    const std::vector<TopicPlan> planned = topics_ever(plan.topics, plan.faults);
    for (const auto& [name, real] : clients.topics()) {
        if (!is_checked_topic(name)) continue;
        TopicPlan topic = real;
        topic.assignment.clear();
        const auto ever = std::ranges::find(planned, name, &TopicPlan::name);
        const auto first = std::ranges::find(plan.topics, name, &TopicPlan::name);
        if (ever == planned.end()) {
            plan.topics.push_back(topic);
        } else if (first != plan.topics.end() && topic.partitions > ever->partitions) {
            *first = topic;
        }
    }
    for (TopicPlan& topic : plan.topics) place_as_in_session(topic, clients);
    for (FaultPlan& fault : plan.faults) {
        auto* create = std::get_if<fault::CreateTopic>(&fault.action);
        if (create) place_as_in_session(create->topic, clients);
    }
}

bool is_client_target(const Target& target) {
    if (target.find('(') != Target::npos) return target.starts_with("member(");
    return target != "nodes" && !target.starts_with("broker") &&
           !target.starts_with("controller") && !target.starts_with("zookeeper");
}

/// Replaces each target of a fault that names a specific client with the target "clients", which
/// means all clients. This matches the session, in which such a fault affected all clients.
template <class Action>
void aim_at_all_clients(Action& action) {
    [[maybe_unused]] const auto widen = [](std::vector<Target>& targets) {
        std::ranges::replace_if(targets, is_client_target, Target("clients"));
    };
    if constexpr (requires { widen(action.from); }) widen(action.from);
    if constexpr (requires { widen(action.to); }) widen(action.to);
    if constexpr (requires { action.groups; }) std::ranges::for_each(action.groups, widen);
}

/// Returns the plan of a fault with the timing that the fault had in the session. `origin` is the
/// start of the faults phase.
/// Requires: the fault started in the session.
FaultPlan as_in_session(const FaultStatus& status, sim::Instant origin) {
    FaultPlan fault = status.plan;
    if (auto* event = std::get_if<AtEvent>(&fault.begins)) {
        event->since += *status.armed_at - origin;
    } else {
        fault.begins = AtTime{*status.began_at - origin};
    }
    if (status.withdrawn_at && kind_of(fault.action).lasting == model::Lasting::kUntilEnd) {
        fault.lasts = std::max(*status.withdrawn_at - *status.began_at, kShortestFault);
    }
    fault.optional = fault.optional || status.is_added;
    return fault;
}

/// Shortens the warm-up to `warm_up`, and makes the producers stop when the session ended. The
/// plan's clients still start and stop at the same absolute times.
void fit_phases(Plan& plan, sim::Duration warm_up, sim::Duration length) {
    const sim::Duration shift = std::exchange(plan.phases.warm_up, warm_up) - warm_up;
    plan.phases.faults = std::max(length - warm_up, sim::Duration::zero()) + kLastMoment;
    const auto move = [&](sim::Duration& time) {
        time += shift;
        plan.phases.faults = std::max(plan.phases.faults, time + kLastMoment);
    };
    for (ProducerPlan& each : plan.producers) {
        if (each.starts) move(*each.starts);
        if (each.rule) each.rule->until = std::min(each.rule->until, length);
    }
    for (ConsumerPlan& each : plan.consumers) {
        if (each.membership && each.membership->joins) move(*each.membership->joins);
        if (each.membership && each.membership->leaves) move(*each.membership->leaves);
    }
    for (PipelinePlan& each : plan.pipelines) {
        std::ranges::for_each(each.joins, move);
        std::ranges::for_each(each.leaves, move);
    }
}

bool is_valid_in(const Scenario& scenario, FaultPlan fault) {
    fault.drawn = false;
    Secrets none;
    return read_fault(fault_json(fault), scenario, none).has_value();
}

/// Changes `fault` so that it is valid in `scenario`, by replacing the names that existed only in
/// the session. Returns false if that is not possible.
bool adapt_to(const Scenario& scenario, FaultPlan& fault, const FaultStatus& status,
              sim::Instant origin) {
    if (is_valid_in(scenario, fault)) return true;
    fault.begins = AtTime{*status.began_at - origin};
    const FaultReferences references = references_of(fault.action);
    for (Target* target : references.targets) *target = list_of(status.targets);
    const std::vector<std::vector<Target>*> sides = references.sides();
    for (std::size_t i = 0; i < sides.size(); ++i) {
        if (sides.size() == status.sides.size()) *sides[i] = status.sides[i];
        std::ranges::replace(*sides[i], Target(kExternalClients), Target("clients"));
    }
    return is_valid_in(scenario, fault);
}

}  // namespace

StandalonePlan standalone_plan(const Plan& served, const RealClients& clients) {
    StandalonePlan made{served};
    Plan& plan = made.plan;
    plan.real_clients.reset();
    plan.app.reset();
    plan.faults.clear();
    if (!has_traffic(served)) {
        plan.producers.clear();
        plan.consumers.clear();
        plan.pipelines.clear();
    }
    const std::vector<FaultStatus> faults = clients.faults();
    sim::Instant origin = clients.began() + served.phases.warm_up;
    for (const FaultStatus& each : faults) {
        if (each.began_at) origin = std::min(origin, *each.armed_at);
    }
    fit_phases(plan, origin - clients.began(), clients.ended() - clients.began());
    std::vector<std::size_t> numbers;
    for (std::size_t i = 0; i < faults.size(); ++i) {
        if (!faults[i].began_at || !faults[i].error.empty()) continue;
        numbers.push_back(i);
        plan.faults.push_back(as_in_session(faults[i], origin));
        if (has_traffic(served)) continue;
        std::visit([](auto& action) { aim_at_all_clients(action); }, plan.faults.back().action);
    }
    add_created_topics(plan, clients);
    add_simulated_clients(plan, clients);

    const Scenario scenario = as_scenario(plan);
    auto number = numbers.begin();
    for (FaultPlan& fault : std::exchange(plan.faults, {})) {
        const std::size_t i = *number++;
        if (adapt_to(scenario, fault, faults[i], origin)) {
            plan.faults.push_back(std::move(fault));
            continue;
        }
        made.notes.push_back(
            fmt::format("fault {} ({}) is left out: it needs the session's clients", i + 1,
                        name_of(fault.action)));
    }
    return made;
}

}  // namespace assize::scenarios::serve
