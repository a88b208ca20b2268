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

}  // namespace

EffectResult effect_in_family(const fault::KafkaFault& action, const FaultTools& tools) {
    if (!tools.world.cluster().operations())
        return sim::Failure(std::string("only real Kafka has this action"));
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
