// This file draws rare faults and administrative actions. Neither the [[random_faults]] tables nor
// the episodes (sequences of related faults) include them.
//
// One form of add_partitions is deliberately never drawn: the form that imitates a tool from before
// Kafka 2.8. It triggers the known bug topic-id-dropped, after which consumers fetch without a
// pause. Such a run would cost as much as a hundred other runs.

#include <string>
#include <vector>

#include "scenarios/plan/faults/api_errors.h"
#include "scenarios/plan/generate/random_kinds.h"
#include "scenarios/plan/generate/swarm/episode.h"
#include "scenarios/plan/generate/swarm/features.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

using AddRareFault = void (*)(Episode& episode, Draws& draws, sim::Duration lasts);

std::int32_t draw_broker_id(const ClusterScenario& cluster, Draws& draws) {
    return cluster.first_broker_id + draws.number(0, cluster.brokers - 1);
}

void change_topic(Episode& episode, Draws& draws, sim::Duration lasts) {
    episode.add(fault::AlterTopic{.topic = "orders", .config = draw_topic_change(draws)}, lasts);
}

void change_brokers(Episode& episode, Draws& draws, sim::Duration lasts) {
    fault::AlterBrokers alter{.config = draw_broker_change(draws)};
    if (draws.percent(50)) alter.broker = draw_broker_id(episode.scenario().cluster, draws);
    episode.add(alter, lasts);
}

/// Reassigns a partition to a different number of replicas. The reassignment is usually throttled,
/// so that it overlaps with other faults or with the next reassignment.
void move_replicas(Episode& episode, Draws& draws, sim::Duration lasts) {
    const Scenario& scenario = episode.scenario();
    if (draws.percent(70)) {
        const std::string side = draws.one_of({"leader", "follower"});
        const std::string key = side + ".replication.throttled.";
        episode.add(fault::AlterBrokers{.config = {{key + "rate", "200"}}}, lasts);
        episode.add(fault::AlterTopic{.topic = "orders", .config = {{key + "replicas", "*"}}},
                    lasts);
    }
    auto brokers = draw_replicas(scenario.cluster, scenario.cluster.brokers, draws);
    const std::int32_t least = scenario.topics.front().replication_factor - 1;
    brokers.resize(static_cast<std::size_t>(draws.number(least, scenario.cluster.brokers)));
    episode.add(fault::Reassign{.partition = "orders-0", .replicas = brokers});
}

void read_group_offsets(Episode& episode, Draws& draws, sim::Duration lasts) {
    episode.add(
        fault::ReadOffsets{.group = episode.scenario().pipelines.empty() ? "billing" : "accounting",
                           .every = 200_ms,
                           .require_stable = draws.percent(50)},
        lasts);
}

/// Makes a few client requests fail with a random error that Kafka can return for their API.
void respond_with_error(Episode& episode, Draws& draws, sim::Duration /*lasts*/) {
    std::vector<std::string> apis = format::apis_of(episode.scenario());
    std::erase_if(apis, [](const std::string& api) { return !fault::find_api_errors(api); });
    fault::Message response{.api = draws.in_any_order(apis).front(),
                            .count = static_cast<std::uint64_t>(draws.number(1, 3)),
                            .fate = fault::Message::Fate::kError};
    response.error = draws.in_any_order(fault::find_api_errors(response.api)->names()).front();
    episode.add(response);
}

void connect_in_ring(Episode& episode, Draws& /*draws*/, sim::Duration lasts) {
    episode.add(fault::Ring{{"nodes"}}, lasts);
}

void corrupt_link(Episode& episode, Draws& draws, sim::Duration lasts) {
    episode.add(fault::Corrupt{.from = {"random broker"},
                               .to = {draws.one_of({"clients", "clients", "nodes"})},
                               .per_mille = draws.number(10, 100)},
                lasts);
}

/// Makes one operation on one kind of file fail, hang, read a flipped bit or write to the wrong
/// place. A node reads most files only when it starts, so the fault often needs a restart to have
/// an effect.
void spoil_files(Episode& episode, Draws& draws, sim::Duration lasts) {
    using enum sim::DiskOperation;
    const ClusterScenario& cluster = episode.scenario().cluster;
    const Target voter = cluster.has_zookeeper() ? "zookeeper leader" : "controller";
    const bool concerns_voter = draws.percent(25);
    const Target node =
        concerns_voter ? voter : "broker-" + std::to_string(draw_broker_id(cluster, draws));
    sim::DiskFault spoil{
        .path = concerns_voter
                    ? "*"
                    : draws.one_of({"*", "*.log", "*index", "*.snapshot", "*checkpoint*"}),
        .operation = draws.one_of({kOpen, kRead, kRead, kRead, kWrite, kTruncate, kSync, kList,
                                   kRename, kUnlink, kCreateDirectory, kSyncDirectory}),
        .when = sim::FaultTiming::nth(static_cast<std::uint64_t>(draws.number(1, 4)))};
    if (draws.percent(15)) spoil.effect = sim::disk_fault::Stuck{};
    if (spoil.operation == kRead && draws.percent(60)) spoil.effect = sim::disk_fault::RotsBit{};
    if (spoil.operation == kWrite && draws.percent(50))
        spoil.effect = sim::disk_fault::Misdirects{};
    episode.add(fault::Disk{.target = node, .fault = spoil}, lasts + 1_s);
    if (draws.percent(70)) episode.add(draw_stop(node, draws), 100_ms);
}

}  // namespace

void draw_rare_faults(const Features& features, Draws draws, Scenario& scenario) {
    std::vector<AddRareFault> kinds{change_topic,       change_brokers,  move_replicas,
                                    respond_with_error, connect_in_ring, corrupt_link};
    if (features.has_groups()) kinds.push_back(read_group_offsets);
    kinds = draws.some_of(kinds, 15);
    if (features.bad_disks) kinds.insert(kinds.end(), 2, spoil_files);
    for (std::int32_t left = draws.number(1, 4); left > 0; --left) {
        Episode episode(scenario, draws.duration(0_s, scenario.phases.faults - 1_s));
        const sim::Duration lasts = draws.duration(500_ms, 4_s);
        draws.in_any_order(kinds).front()(episode, draws, lasts);
    }
}

}  // namespace assize::scenarios
