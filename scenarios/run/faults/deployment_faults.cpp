// Actions that stop nodes, and start them again in turn, at another address or with other ids.

#include <fmt/format.h>

#include <map>
#include <memory>

#include "scenarios/plan/quantity_text.h"
#include "scenarios/run/faults/effect.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

sim::Result<Names, std::string> resolve_nodes(const World& world, const Target& target) {
    return resolve_such(world, target, "is not a node",
                        [&](const std::string& name) { return world.is_node(name); });
}

constexpr FaultWords kRescheduleWords{"reschedule $1", "new address",
                                      "$1 shut(s) down and get(s) a new IP address"};

EffectResult make_effect(const fault::Reschedule& move, const FaultTools& tools) {
    const auto names = TRY(resolve_nodes(tools.world, move.target));
    DownCounts& counts = tools.down_counts;
    const auto stop = [&counts](const std::string& name) {
        counts.bring_down(name, DownCounts::Death::kShutDown);
        counts.move(name);
    };
    return Effect{.targets = names,
                  .what = described(kRescheduleWords, in_words(names)),
                  .act = for_each_of(names, stop),
                  .revert = for_each_of(names, [&counts](auto& name) { counts.bring_up(name); })};
}

/// A rolling restart in progress. It looks at the cluster at short intervals.
struct Roll {
    enum class Step : std::uint8_t { kStop, kAwaitExit, kStart, kAwaitNode, kEnded };

    const fault::RollingRestart plan;
    World& world;
    DownCounts& counts;
    Names waiting;  // The last one is being restarted.
    std::string previous = {};
    Step step = Step::kStop;
    std::function<void()> on_done = {};  // Ends the roll, or may add nodes to `waiting`.
    std::map<std::string, std::string> held_up_by = {};  // See Effect::held_up_by.

    /// Returns the number of partitions whose ISR is missing `node`, or any replica if it is empty.
    std::int32_t under_replicated(const std::string& node) const {
        std::int32_t count = 0;
        for (const auto& partitions : {world.partitions(), world.internal_partitions()}) {
            for (const model::TopicPartition& each : partitions) {
                const auto* state = world.registration(each);
                count += state && std::ranges::any_of(state->replicas, [&](model::BrokerId id) {
                             return !model::metadata::contains(state->isr, id) &&
                                    (node.empty() || world.name_of(id) == node);
                         });
            }
        }
        return count;
    }
    bool is_cluster_ready() const {
        return plan.wait != fault::RollingRestart::Wait::kInSync ||
               (world.cluster().image() && under_replicated("") == 0);
    }
    bool is_ready(const std::string& node) const {
        if (plan.wait == fault::RollingRestart::Wait::kFixed) return true;
        const ClusterUnderTest& cluster = world.cluster();
        if (world.is_broker(node))
            return cluster.broker_state(node) == model::BrokerState::kRunning;
        return world.is_alive(node) && cluster.image() &&
               (world.zookeepers().empty() || cluster.zookeeper_leader());
    }

    /// Takes the next step if it can, and returns the time to wait afterwards.
    sim::Duration advance() {
        if (waiting.empty()) on_done();
        if (waiting.empty()) return 100_ms;
        const std::string node = waiting.back();
        if (step == Step::kStop && is_cluster_ready()) {
            world.process(node).incarnation().emit(
                model::NodeRolled{previous, previous.empty() ? 0 : under_replicated(previous)},
                {.changed = sim::Changed::kYes});
            counts.bring_down(node, DownCounts::Death::kShutDown);
            if (plan.new_addresses) counts.move(node);
            step = Step::kAwaitExit;
        } else if (step == Step::kAwaitExit && !world.is_alive(node)) {
            step = Step::kStart;
            return plan.down;
        } else if (step == Step::kStart) {
            if (plan.release) world.cluster().operations()->set_release(node, *plan.release);
            counts.bring_up(node);
            step = Step::kAwaitNode;
            // A controller or a ZooKeeper server opens its port as soon as its process has started.
            if (plan.wait != fault::RollingRestart::Wait::kFixed && !world.is_broker(node))
                return world.plan().cluster.nodes.back().start_up + 1_s;
        } else if (step == Step::kAwaitNode && is_ready(node) && is_cluster_ready()) {
            previous = node;
            waiting.pop_back();
            step = Step::kStop;
            if (waiting.empty()) on_done();
            return plan.pause;
        }
        return 100_ms;
    }
    void note_awaited_nodes() {
        if (waiting.empty() || (step != Step::kStop && step != Step::kAwaitNode)) return;
        for (const auto& partitions : {world.partitions(), world.internal_partitions()}) {
            for (const model::TopicPartition& each : partitions) {
                const auto* state = world.registration(each);
                if (!state || plan.wait != fault::RollingRestart::Wait::kInSync) continue;
                for (const model::BrokerId id :
                     model::metadata::without(state->replicas, state->isr)) {
                    held_up_by.try_emplace(world.name_of(id),
                                           fmt::format("{} has a replica on {} that is not in sync",
                                                       to_string(each), world.name_of(id)));
                }
            }
        }
        if (step == Step::kAwaitNode && !is_ready(waiting.back()))
            held_up_by.try_emplace(waiting.back(), waiting.back() + " is not ready");
    }
    void end() {
        note_awaited_nodes();
        if (step == Step::kAwaitExit || step == Step::kStart) counts.bring_up(waiting.back());
        step = Step::kEnded;
    }
};

void keep_rolling(const std::shared_ptr<Roll>& roll) {
    if (roll->step == Roll::Step::kEnded) return;
    sim::Simulation& simulation = roll->world.simulation();
    simulation.at(simulation.now() + roll->advance(), [roll] { keep_rolling(roll); });
}

constexpr FaultWords kUpgradeWords{
    "roll $1 to Kafka $3 and wait $2", "upgrade",
    "a rolling restart moves $1 to Kafka $3. After each restart, it waits $2"};
constexpr FaultWords kRollingRestartWords{
    "roll $1 and wait $2", "rolling restart",
    "a rolling restart of $1 starts. After each restart, it waits $2"};

EffectResult make_effect(const fault::RollingRestart& plan, const FaultTools& tools) {
    constexpr const char* kConditions[] = {"", "until the node is ready",
                                           "until no partition is under-replicated"};
    const auto names = TRY(resolve_nodes(tools.world, plan.target));
    if (plan.release && !tools.world.cluster().operations())
        return sim::Failure(std::string("only real Kafka has releases"));
    const auto roll = std::make_shared<Roll>(Roll{plan, tools.world, tools.down_counts, names});
    std::string wait = kConditions[static_cast<std::size_t>(plan.wait)];
    if (plan.pause > 0_s)
        wait += (wait.empty() ? "for " : ", and then for ") + to_words(plan.pause);
    return Effect{.targets = names,
                  .what = described(plan.release ? kUpgradeWords : kRollingRestartWords,
                                    in_words(names), wait, plan.release.value_or("")),
                  .act = [roll] { keep_rolling(roll); },
                  .revert = [roll] { roll->end(); },
                  .when_used_up = [roll](auto end) { roll->on_done = std::move(end); },
                  .left_undone =
                      [roll] {
                          if (roll->waiting.empty()) return std::string();
                          std::string text = fmt::format(
                              "its time (phases.faults or 'for') ended before {} was done",
                              roll->waiting.back());
                          for (const auto& [node, clause] : roll->held_up_by) text += "; " + clause;
                          return text;
                      },
                  .held_up_by = [roll] { return roll->held_up_by; }};
}

constexpr FaultWords kRestartWithWords{"restart $1 with$2", "other id",
                                       "the operator restarts $1 with$2(for)"};

EffectResult make_effect(const fault::RestartWith& restart, const FaultTools& tools) {
    World& world = tools.world;
    const auto names = TRY(resolve_such(
        world, restart.target, "is not a broker or a controller", [&](const std::string& name) {
            return world.is_node(name) && !sim::contains(world.zookeepers(), name);
        }));
    model::broker::StartIds ids{restart.cluster_id};
    FaultDescription what = described(kRestartWithWords, in_words(names), "");
    if (restart.cluster_id) what.arguments.back() += " cluster.id=" + *restart.cluster_id;
    if (restart.node_id) {
        ids.node_id = model::BrokerId(*restart.node_id);
        what.arguments.back() += fmt::format(" node.id={}", *restart.node_id);
    }
    const auto start = [&world, &counts = tools.down_counts, ids](const std::string& name) {
        world.model_cluster().start_ids(name) = ids;
        counts.bring_down(name, DownCounts::Death::kShutDown);
        counts.bring_up(name);
    };
    const auto correct = [&world, &counts = tools.down_counts](const std::string& name) {
        world.model_cluster().start_ids(name) = {};
        counts.release(name);  // A changed configuration ends the orchestrator's backoff.
    };
    return Effect{.targets = names,
                  .what = what,
                  .act = for_each_of(names, start),
                  .revert = for_each_of(names, correct)};
}

constexpr FaultWords kReplaceClusterWords{
    "delete the cluster of $1", "new cluster",
    "$1 lose(s) all data on disk, and become(s) a new cluster"};

EffectResult make_effect(const fault::ReplaceCluster& replace, const FaultTools& tools) {
    World& world = tools.world;
    DownCounts& counts = tools.down_counts;
    const auto remove = [&world, &counts, replace](const std::string& name) {
        counts.bring_down(name, DownCounts::Death::kWipe);
        world.model_cluster().start_ids(name).cluster_id = replace.cluster_id;
    };
    return Effect{
        .targets = world.nodes(),
        .what = described(kReplaceClusterWords, in_words(world.nodes())),
        .act = for_each_of(world.nodes(), remove),
        .revert = for_each_of(world.nodes(), [&counts](auto& name) { counts.bring_up(name); })};
}

}  // namespace

constexpr FaultWords kMigrateWords{"migrate to the stage $1", "migration",
                                   "the operator starts to move the cluster to the stage $1"};

Effect effect_of_migration(const fault::Migrate& plan, const FaultTools& tools) {
    const fault::RollingRestart policy{.wait = fault::RollingRestart::Wait::kInSync,
                                       .down = 100_ms};
    const auto roll = std::make_shared<Roll>(Roll{policy, tools.world, tools.down_counts, {}});
    const auto error =
        std::make_shared<std::string>("its time (phases.faults or 'for') ended before that stage");
    const auto go_on = [&own = *roll, error, plan](const std::function<void()>& end) {
        const auto next = own.world.cluster().operations()->migrate(plan.to);
        if (next && *next) {
            own.waiting = **next;
            return;
        }
        *error = next ? "" : next.error();
        end();
    };
    sim::Simulation& simulation = tools.world.simulation();
    return {.what = described(kMigrateWords, plan.kStageWords[static_cast<std::size_t>(plan.to)]),
            .act = [&simulation,
                    roll] { simulation.at(simulation.now(), [roll] { keep_rolling(roll); }); },
            .revert = [roll] { roll->end(); },
            .when_used_up =
                [roll, go_on](auto end) { roll->on_done = std::bind_front(go_on, std::move(end)); },
            .left_undone = [error] { return *error; }};
}

EffectResult effect_in_family(const fault::DeploymentFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
