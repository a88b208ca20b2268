#include "model/controller/zookeeper/events.h"
#include "model/controller/zookeeper/state_machines.h"
#include "model/events/zk.h"
#include "model/znodes/paths.h"

namespace assize::model::zk_controller {

namespace {

/// Returns the reason why no election is held, if there is one.
std::optional<metadata::Rejection> reject_election(Context& context, const TopicPartition& name,
                                                   ZkElectionType type) {
    const ControlledPartition* partition = context.find(name);
    if (!partition) return {{ErrorCode::kUnknownTopicOrPartition, "The partition does not exist."}};
    if (context.is_being_deleted(name))
        return {{ErrorCode::kInvalidTopicException, "The topic is being deleted."}};
    const std::optional<BrokerId> leader = partition->leader();
    const bool is_needless = type == ZkElectionType::kPreferred
                                 ? leader == partition->assignment.replicas.front()
                                 : leader && context.is_live(*leader);
    if (is_needless) return {{ErrorCode::kElectionNotNeeded}};
    return std::nullopt;
}

}  // namespace

ElectionResults on_elect_leaders(sim::Fiber& fiber, Term& term,
                                 const std::set<TopicPartition>& partitions, ZkElectionType type) {
    const bool is_preferred = type == ZkElectionType::kPreferred;
    const metadata::Rejection failed{is_preferred ? ErrorCode::kPreferredLeaderNotAvailable
                                                  : ErrorCode::kEligibleLeadersNotAvailable,
                                     "No replica can be elected."};
    ElectionResults results;
    Partitions electable;
    for (const TopicPartition& name : partitions) {
        const auto rejection = reject_election(term.context, name, type);
        results.emplace(name, sim::Failure(rejection.value_or(failed)));
        if (rejection) continue;
        electable.push_back(name);
        if (is_preferred) continue;
        term.emit(UncleanElectionRequested{
            .controller = term.controller(), .topic = name.topic, .partition = name.partition});
    }
    term.reason = "elect_leaders";
    const Strategy strategy = is_preferred ? Strategy::kPreferred : Strategy::kUnclean;
    for (const TopicPartition& name : elect_leaders(fiber, term, electable, strategy))
        results.at(name) = *term.context.at(name).leader();
    return results;
}

void on_preferred_election_znode(sim::Fiber& fiber, Term& term) {
    const Reply znode = term.watch_data(fiber, znodes::kPreferredElectionPath);
    if (!znode.ok()) return;
    const Partitions partitions = znodes::decode_partitions(znode.data).value_or(Partitions());
    on_elect_leaders(fiber, term, {partitions.begin(), partitions.end()},
                     ZkElectionType::kPreferred);
    term.write(fiber, Request::remove(znodes::kPreferredElectionPath));
    term.post(on_preferred_election_znode);  // The deletion used up the watch.
}

void rebalance_leaders(sim::Fiber& fiber, Term& term) {
    Context& context = term.context;
    const config::BrokerConfig& config = term.options.config;
    Replicas preferred;
    for (const TopicPartition& name : context.all_partitions())
        if (!context.is_being_deleted(name))
            preferred[context.at(name).assignment.replicas.front()].push_back(name);

    term.reason = "leader_imbalance";
    for (const auto& [broker, partitions] : preferred) {
        std::int64_t led_by_others = 0;
        Partitions electable;
        for (const TopicPartition& name : partitions) {
            const ControlledPartition& partition = context.at(name);
            if (!partition.leadership || partition.leader() == broker) continue;
            led_by_others += 1;
            if (choose_leader(context, partition, *partition.leadership, Strategy::kPreferred))
                electable.push_back(name);
        }
        if (100 * led_by_others >
            config.leader_imbalance_per_broker_percentage * std::ssize(partitions))
            elect_leaders(fiber, term, electable, Strategy::kPreferred);
    }
    term.next_rebalance = fiber.after(config.leader_imbalance_check_interval);
}

}  // namespace assize::model::zk_controller
