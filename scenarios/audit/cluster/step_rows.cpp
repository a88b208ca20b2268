#include "scenarios/audit/cluster/step_rows.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "scenarios/audit/cluster/assumptions.h"
#include "scenarios/audit/cluster/row_faults.h"
#include "sim/quantity_text.h"

namespace assize::scenarios::audit {

using namespace sim::literals;

namespace {

using PlacedReplica = Placement::Replica;

/// A restart and the copying of a replica take this long. Both are much shorter than
/// kLongestFailover, so an outage counts only if it continues after the step.
constexpr sim::Duration kLengthOfStep = 20_s;

struct FurtherFault {
    const char* name;
    const char* subject;
    const char* effect;
};
constexpr FurtherFault kFurtherFaults[] = {{"crash", "One crash", "crashes"},
                                           {"power-loss", "One power loss", "loses power"},
                                           {"disk-loss", "One lost disk", "loses its disk"}};

struct StepWords {
    const char* name;
    const char* noun;
};

StepWords words_of_step(const AuditedOperation& operation, const PlacementGroup& group) {
    const OperationStep::Kind kind = operation.answer.steps[group.members.front().step].kind;
    if (kind == OperationStep::Kind::kReassign) return {"move", "a move"};
    if (kind == OperationStep::Kind::kRemove) return {"removal", "a removal"};
    return {"restart", "a restart"};
}

/// Returns one position in `placement` for each role that the leader can have.
std::vector<std::size_t> possible_leaders(const Placement& placement) {
    std::vector<std::size_t> leaders;
    for (std::size_t i = 0; i < placement.replicas.size(); ++i) {
        const PlacedReplica& each = placement.replicas[i];
        if (each.sync == PlacedReplica::Sync::kInSync &&
            (i == 0 || each != placement.replicas[i - 1]))
            leaders.push_back(i);
    }
    return leaders;
}

/// The replicas that are down come last, and cannot fail again.
std::size_t count_victims(const Placement& placement) {
    return static_cast<std::size_t>(std::ranges::count_if(
        placement.replicas,
        [](PlacedReplica each) { return each.sync != PlacedReplica::Sync::kDown; }));
}

/// Builds one run. The replica at position i of the placement is on broker i + 1. One more broker
/// has no replica, so that the coordinators keep their data.
class StepRun {
public:
    StepRun(const SmallCluster& cluster, const PlacementGroup& group, std::uint64_t seed)
        : cluster_(cluster),
          placement_(group.placement),
          scenario_(cluster.scenario),
          lengths_(scenario_),
          seed_(seed) {
        add_cluster();
        add_topic();
    }

    Plan plan(std::size_t further_fault) && {
        sim::Random random = sim::Random(seed_).split("audit");
        const auto about = [&](std::int64_t least_ms, std::int64_t most_ms) {
            return sim::Duration::milliseconds(random.between(least_ms, most_ms));
        };
        const bool has_missing = add_missing_replicas();
        const sim::Duration start =
            std::max(lengths_.commit, has_missing ? lengths_.session + 6_s : 0_s) +
            about(1000, 3000);
        if (!cluster_.skips_operation) add_step(start);
        const sim::Duration end = add_further_fault(further_fault, start + about(3000, 12'000));
        scenario_.phases.faults = std::max(end, start + kLengthOfStep) + 4_s;
        scenario_.phases.within = kLongestFailover + lengths_.session;
        return scenarios::plan_of(scenario_, seed_);
    }

private:
    static std::string broker_at(std::size_t position) {
        return fmt::format("broker-{}", position + 1);
    }
    static std::int32_t id_at(std::size_t position) {
        return static_cast<std::int32_t>(position + 1);
    }

    FaultPlan& add(sim::Duration at, FaultAction action,
                   std::optional<sim::Duration> lasts = std::nullopt) {
        return scenario_.faults.emplace_back(
            FaultPlan{.action = std::move(action), .begins = AtTime{at}, .lasts = lasts});
    }

    void hold_fetches(std::size_t position, sim::Duration at, std::optional<sim::Duration> lasts,
                      const char* why) {
        FaultPlan& hold = add(at,
                              fault::Message{.api = "Fetch",
                                             .from = {broker_at(position)},
                                             .to = {"brokers"},
                                             .fate = fault::Message::Fate::kHold},
                              lasts);
        hold.optional = true;
        hold.note = why;
    }

    /// The exact answer covers the quorum, so one voter is enough.
    void add_cluster() {
        ClusterScenario& cluster = scenario_.cluster;
        cluster.brokers = id_at(placement_.replicas.size());
        cluster.roles = Layout::kSeparate;
        cluster.nodes.clear();
        cluster.zookeepers = cluster.has_zookeeper() ? 1 : 0;
        if (!cluster.has_zookeeper()) cluster.controllers = 1;
        for (const char* key :
             {"offsets.topic.replication.factor", "transaction.state.log.replication.factor"})
            cluster.config[key] = std::to_string(cluster.brokers);
        for (const char* key : {"min.insync.replicas", "transaction.state.log.min.isr"})
            cluster.config[key] = "1";
    }

    void add_topic() {
        const std::vector<std::size_t> leaders = possible_leaders(placement_);
        const std::size_t leader = leaders[seed_ % leaders.size()];
        victim_ = seed_ / leaders.size() % count_victims(placement_);
        BrokerIds replicas{id_at(leader)};
        for (std::size_t i = 0; i < placement_.replicas.size(); ++i) {
            if (i != leader && placement_.replicas[i].role != PlacedReplica::Role::kJoins)
                replicas.push_back(id_at(i));
        }
        // An unknown minimum gets the safest usual value, as in with_assumptions().
        const std::int32_t min_isr = placement_.min_isr.value_or(replicas.size() < 3 ? 1 : 2);
        scenario_.topics = {{.name = "simulated",
                             .replication_factor = static_cast<std::int16_t>(replicas.size()),
                             .assignment = {replicas},
                             .config = {{"min.insync.replicas", std::to_string(min_isr)},
                                        {"unclean.leader.election.enable",
                                         placement_.is_unclean ? "true" : "false"}}}};
        for (ProducerScenario& each : scenario_.producers) each.topic = scenario_.topics[0].name;
        for (ConsumerScenario& each : scenario_.consumers) each.topics = {scenario_.topics[0].name};
    }

    /// A shutdown takes a replica out of the ISR at once. Returns true if there is such a replica.
    bool add_missing_replicas() {
        for (std::size_t i = 0; i < placement_.replicas.size(); ++i) {
            const auto [sync, role] = placement_.replicas[i];
            if (sync == PlacedReplica::Sync::kDown) {
                add(0_s, fault::ShutDown{broker_at(i)}).note = "It is down before the operation.";
            } else if (sync == PlacedReplica::Sync::kBehind &&
                       role != PlacedReplica::Role::kJoins) {
                add(0_s, fault::ShutDown{broker_at(i)}, 2_s);
                hold_fetches(i, 0_s, std::nullopt, "It is not in sync before the operation.");
            }
        }
        return !scenario_.faults.empty();
    }

    void add_step(sim::Duration start) {
        using enum PlacedReplica::Role;
        const bool erases_disk = std::ranges::any_of(cluster_.without_volume, [](const auto& each) {
            return each.first.starts_with("broker");
        });
        BrokerIds target;
        bool is_move = false;
        for (std::size_t i = 0; i < placement_.replicas.size(); ++i) {
            const auto [sync, role] = placement_.replicas[i];
            is_move |= role == kJoins || role == kLeaves;
            if (role != kLeaves) target.push_back(id_at(i));
            if (sync == PlacedReplica::Sync::kDown) continue;
            if (role == kJoins)
                hold_fetches(i, start, kLengthOfStep, "Copying the log takes time.");
            if (role == kStops) add(start, fault::ShutDown{broker_at(i)}).note = "It is removed.";
            if (role != kRestarts) continue;
            add(start, fault::ShutDown{broker_at(i)}, kLengthOfStep).note = "It restarts.";
            if (erases_disk)
                add(start + 2_s, fault::Wipe{broker_at(i)}, kLengthOfStep - 2_s).note =
                    "It has no volume.";
        }
        if (is_move) add(start, fault::Reassign{scenario_.topics[0].name + "-0", target});
    }

    /// Returns the time by which the cluster has reacted to the fault and to its end.
    sim::Duration add_further_fault(std::size_t kind, sim::Duration at) {
        const std::string victim = broker_at(victim_);
        const FaultAction actions[] = {fault::Crash{victim}, fault::PowerLoss{victim},
                                       fault::Wipe{victim}};
        // The long crash shows the outages, so the other faults can be short and cheap.
        const sim::Duration away = kind == 0 ? lengths_.down : lengths_.session + 2_s;
        add(at, actions[kind], away).note = "This is the further fault.";
        if (!std::holds_alternative<fault::Wipe>(actions[kind]) ||
            scenario_.cluster.has_zookeeper())
            return at + away;
        // KRaft may wait five minutes before it elects the last replica with its empty disk.
        const sim::Duration back = at + std::max(away, kLengthOfStep) + lengths_.session + 4_s;
        add(back, fault::ElectLeader{scenario_.topics[0].name + "-0"}).optional = true;
        return back;
    }

    const SmallCluster& cluster_;
    const Placement& placement_;
    Scenario scenario_;
    const FaultLengths lengths_;
    const std::uint64_t seed_;
    std::size_t victim_ = 0;
};

}  // namespace

Deployment deployment_for(const AuditedOperation& operation, Deployment deployment) {
    for (auto* notes : {&deployment.assumed, &deployment.ignored})
        std::erase_if(*notes, [](const Note& each) { return each.guess != Note::Guess::kNone; });
    for (const std::string& each : operation.before.assumed)
        deployment.assumed.push_back({Note::Weight::kOutage, each});
    deployment.assumed.push_back(
        {Note::Weight::kOutage,
         "Each step starts when the previous step has ended, and the replicas that were in sync "
         "are "
         "in sync again. A replica that is not in sync now stays out of sync."});
    if (!deployment.has_known_defaults)
        deployment.assumed.push_back(
            {Note::Weight::kLoss, "The brokers keep their files in a restart."});
    // The exact answer asks for what it needs, and each run has its own topic and brokers.
    deployment.has_known_defaults = true;
    deployment.has_assumed_racks = false;
    deployment.topics.clear();
    for (Node& node : deployment.nodes) {
        node.rack.reset();
        std::erase_if(node.config,
                      [](const auto& each) { return each.first.ends_with("replication.factor"); });
    }
    deployment.questions.insert(operation.answer.questions.begin(),
                                operation.answer.questions.end());
    return deployment;
}

sim::Result<SmallCluster, std::vector<FileError>> small_cluster_for(
    std::shared_ptr<const AuditedOperation> operation, const Deployment& deployment) {
    SmallCluster cluster = TRY(small_cluster_of(deployment));
    cluster.operation = std::move(operation);
    cluster.groups.clear();
    cluster.assumed = assumptions_about_software(deployment);
    cluster.has_safe_settings = true;  // The committed offsets are safe in each run.
    return cluster;
}

std::string name_of_group(const AuditedOperation& operation, std::size_t group) {
    const std::vector<PlacementGroup>& groups = operation.answer.groups;
    const std::string_view name = words_of_step(operation, groups[group]).name;
    const auto is_alike = [&](const PlacementGroup& each) {
        return words_of_step(operation, each).name == name;
    };
    // A number would look like the id of a broker, and a letter alone like a rack.
    std::string letters;
    for (auto rest = std::ranges::count_if(std::span(groups).first(group + 1), is_alike);
         rest-- > 0; rest /= 26)
        letters.insert(0, 1, static_cast<char>('a' + rest % 26));
    return fmt::format("{}-set-{}", name, letters);
}

std::vector<Row> rows_of_steps(const AuditedOperation& operation) {
    std::vector<Row> rows;
    for (std::size_t index = 0; index < operation.answer.groups.size(); ++index) {
        const PlacementGroup& group = operation.answer.groups[index];
        const char* step = words_of_step(operation, group).noun;
        for (std::size_t kind = 0; const FurtherFault& fault : kFurtherFaults) {
            Row& row = rows.emplace_back(
                Row{.fault = fmt::format("{}-{}", name_of_group(operation, index), fault.name),
                    .subject = fmt::format("{} during {}", fault.subject, step)});
            row.description = fmt::format("A broker with a replica {} during {} that takes {}.",
                                          fault.effect, step, sim::to_words(kLengthOfStep));
            row.step = {index, kind++,
                        possible_leaders(group.placement).size() * count_victims(group.placement)};
        }
    }
    return rows;
}

Plan plan_of_step(const SmallCluster& cluster, const Row& row, std::uint64_t seed) {
    const PlacementGroup& group = cluster.operation->answer.groups[row.step->group];
    Plan plan = StepRun(cluster, group, seed).plan(row.step->fault);
    plan.title = fmt::format("{}, for a partition like {}", row.subject,
                             cluster.operation->before.name_of(group.members.front().partition));
    return plan;
}

}  // namespace assize::scenarios::audit
