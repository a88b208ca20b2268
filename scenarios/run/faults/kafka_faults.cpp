// Actions that only real nodes support. scenarios/kafka/ carries them out.

#include <fmt/format.h>

#include <memory>

#include "scenarios/run/faults/effect.h"

namespace assize::scenarios {

namespace {

/// Returns an action of the operator that leaves the run undecided unless it succeeds.
Effect required_operation(FaultDescription what,
                          std::function<KafkaOperations::Outcome(sim::Fiber&)> operate) {
    const auto error = std::make_shared<std::string>("the run ended first");
    return Effect{.what = std::move(what),
                  .ask =
                      [error, operate](sim::Fiber& fiber, model::client::Admin&) {
                          const auto done = operate(fiber);
                          *error = done ? "" : done.error();
                          return Effect::Response{*error, ""};
                      },
                  .left_undone = [error] { return *error; }};
}

constexpr FaultWords kChangeQuorumWords{"change the voters: $1", "operator",
                                        "the operator changes the controller quorum, to $1"};

EffectResult make_effect(const fault::ChangeQuorum& change, const FaultTools& tools) {
    const World& world = tools.world;
    std::string what;
    const auto controllers =
        [&](const char* verb,
            const std::optional<Target>& target) -> sim::Result<Names, std::string> {
        if (!target) return Names();
        const auto names =
            TRY(resolve_such(world, *target, "is not a controller", [&](const std::string& name) {
                return sim::contains(world.controllers(), name);
            }));
        what += fmt::format("{}{} {}", what.empty() ? "" : " and ", verb, in_words(names));
        return names;
    };
    const Names removed = TRY(controllers("remove", change.remove));
    const Names added = TRY(controllers("add", change.add));
    KafkaOperations* kafka = world.cluster().operations();
    return required_operation(described(kChangeQuorumWords, what),
                              [=](sim::Fiber& fiber) -> KafkaOperations::Outcome {
                                  // Adding first keeps the quorum's margin, but a node cannot be a
                                  // voter with two disks.
                                  for (const std::string& node : without(added, removed))
                                      TRY(kafka->add_voter(fiber, node));
                                  for (const std::string& node : removed) {
                                      TRY(kafka->remove_voter(fiber, node));
                                      if (sim::contains(added, node))
                                          TRY(kafka->add_voter(fiber, node));
                                  }
                                  return {};
                              });
}

constexpr FaultWords kSetFeatureWords{"set the feature $1 to $2", "operator",
                                      "the operator sets the feature $1 to $2"};

EffectResult make_effect(const fault::SetFeature& feature, const FaultTools& tools) {
    const std::string level = feature.level ? std::to_string(*feature.level) : "its highest level";
    return required_operation(
        described(kSetFeatureWords, feature.name, level),
        [feature, kafka = tools.world.cluster().operations()](sim::Fiber& fiber) {
            return kafka->set_feature(fiber, feature);
        });
}

constexpr FaultWords kRemoteStoreWords{"remote store for $1: $2", "remote store",
                                       "the remote store $2 when $1 use(s) it. This lasts(for)"};

EffectResult make_effect(const fault::RemoteStore& store, const FaultTools& tools) {
    const auto names = TRY(resolve_brokers(tools.world, store.target));
    const auto end = std::make_shared<std::function<void()>>();
    const char* how =
        store.by ? "is slow" : store.kEffectWords[static_cast<std::size_t>(store.effect)];
    return Effect{.targets = names,
                  .what = described(kRemoteStoreWords, in_words(names), how),
                  .act =
                      [=, kafka = tools.world.cluster().operations()] {
                          *end = kafka->impair_store(names, store);
                      },
                  .revert = [end] { (*end)(); }};
}

EffectResult make_effect(const fault::Migrate& migration, const FaultTools& tools) {
    return effect_of_migration(migration, tools);
}

constexpr FaultWords kMoveLogWords{"move $1 to another log directory on $2", "operator",
                                   "the operator moves $1 to another log directory on $2"};

EffectResult make_effect(const fault::MoveLog& move, const FaultTools& tools) {
    const model::TopicPartition partition = TRY(partition_named(move.partition));
    const auto* state = tools.world.registration(partition);
    if (!state) return sim::Failure("no controller knows " + move.partition);
    const auto has_replica = [&](const std::string& name) {
        return sim::contains(tools.world.brokers(), name) &&
               sim::contains(state->replicas, tools.world.id_of(name));
    };
    const Names brokers = TRY(
        resolve_such(tools.world, move.target, "has no replica of " + move.partition, has_replica));
    return required_operation(described(kMoveLogWords, move.partition, in_words(brokers)),
                              [=, kafka = tools.world.cluster().operations()](sim::Fiber& fiber) {
                                  KafkaOperations::Outcome all;
                                  for (const std::string& broker : brokers) {
                                      const auto moved = kafka->move_log(fiber, broker, partition);
                                      if (!moved) all = moved;
                                  }
                                  return all;
                              });
}

constexpr FaultWords kStallThreadWords{"stall the thread $1 of $2 $3", "stalled thread",
                                       "the thread $1 of $2 stalls(for) $3"};

/// Calls `end` when the process of a stalled thread has died, unless the thread is released first.
void end_with(sim::Incarnation process, sim::Simulation& simulation,
              const std::shared_ptr<std::unique_ptr<ThreadTrap>>& trap,
              const std::function<void()>& end) {
    simulation.at(simulation.now() + sim::Duration::milliseconds(10), [=, &simulation] {
        if (*trap) process.alive() ? end_with(process, simulation, trap, end) : end();
    });
}

EffectResult make_effect(const fault::StallThread& stall, const FaultTools& tools) {
    if (!tools.traps)
        return sim::Failure(std::string("it needs jars = \"stalls\" in the table [kafka]"));
    const World& world = tools.world;
    const auto names = TRY(resolve_such(
        world, stall.target, "does not run Kafka's own code", [&](const std::string& name) {
            if (sim::contains(world.nodes(), name)) return world.plan().on.has_value();
            return world.plan().clients ||
                   sim::contains(names_of(world.plan().share_consumers), name);
        }));
    const auto trap = std::make_shared<std::unique_ptr<ThreadTrap>>();
    *trap = TRY(tools.traps->set(stall, names));
    const auto once_held = [trap, &world]() -> EffectResult {
        const ThreadTrap::Held held = TRY((*trap)->held());
        return Effect{
            .targets = {held.process},
            .what = described(kStallThreadWords, held.thread, held.process, held.place),
            .act = [] {},
            .revert = [trap] { trap->reset(); },
            .when_used_up = std::bind_front(end_with, world.process(held.process).incarnation(),
                                            std::ref(world.simulation()), trap)};
    };
    return Effect{.what = described(kStallThreadWords), .awaited = once_held};
}

}  // namespace

EffectResult effect_in_family(const fault::KafkaFault& action, const FaultTools& tools) {
    if (!tools.world.cluster().operations() && !std::holds_alternative<fault::StallThread>(action))
        return sim::Failure(std::string("only real Kafka has this action"));
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
