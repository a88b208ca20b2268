#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/plan/generate/swarm/episode.h"
#include "scenarios/plan/generate/swarm/features.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::episodes {

using namespace sim::literals;

namespace {

/// The ids of the brokers that store a partition. The first broker is the leader.
using ReplicaIds = std::vector<std::int32_t>;

constexpr const char* kFirstPartition = "orders-0";

Target broker_target(std::int32_t id) {
    return "broker-" + std::to_string(id);
}

/// Gives the first topic an explicit replica assignment, so that faults can name the replicas.
/// Returns the replicas of kFirstPartition.
ReplicaIds assign_replicas(Scenario& scenario, Draws& draws) {
    TopicPlan& topic = scenario.topics.front();
    while (std::ssize(topic.assignment) < topic.partitions) {
        topic.assignment.push_back(
            draw_replicas(scenario.cluster, topic.replication_factor, draws));
    }
    return topic.assignment.front();
}

std::vector<Target> follower_targets(const ReplicaIds& replicas) {
    std::vector<Target> followers;
    for (std::size_t i = 1; i < replicas.size(); ++i)
        followers.push_back(broker_target(replicas[i]));
    return followers;
}

/// Makes the second replica the leader. Returns the replicas with the new leader first.
ReplicaIds hand_over(ReplicaIds replicas, Episode& episode, Draws& draws) {
    const Target leader = broker_target(replicas.front());
    std::swap(replicas[0], replicas[1]);
    if (draws.percent(65)) {
        episode.add(fault::Reassign{.partition = kFirstPartition, .replicas = replicas});
        episode.wait(50_ms);
        episode.add(fault::ElectLeader{.partition = kFirstPartition});
    } else {
        episode.add(draw_stop(leader, draws), time_to_fence(episode));
        episode.wait(time_to_fence(episode));
    }
    return replicas;
}

/// Makes all members leave their group at the time `leave`. New members join at the time `join`.
void replace_members(Scenario& scenario, sim::Duration leave, sim::Duration join) {
    ConsumerScenario successor = scenario.consumers.back();
    if (!successor.group) return;
    for (ConsumerScenario& members : scenario.consumers) {
        if (members.group) members.leaves = {leave};
    }
    successor.joins = {join};
    successor.leaves.clear();
    successor.config.erase("group.instance.id");
    scenario.consumers.push_back(std::move(successor));
}

/// Adds a fault that immediately makes the controller write znodes and send requests.
void give_controller_work(Episode& episode, Draws& draws) {
    const auto broker = draws.one_of<Target>({"leader(orders-0)", "follower(orders-0, 0)"});
    if (draws.percent(50)) return episode.add(fault::ExpireSession{broker});
    episode.add(fault::ShutDown{broker}, draws.duration(50_ms, 2_s));
}

/// Makes a broker lose its session without restarting. Advances the episode's time to the moment at
/// which the session ends.
void end_session(const Target& broker, Episode& episode, Draws& draws) {
    if (draws.percent(40)) return episode.add(fault::ExpireSession{broker});
    const fault::Cut cut{.from = {broker}, .to = {"zookeepers"}};
    const FaultAction silence = draws.one_of<FaultAction>({fault::Pause{broker}, cut});
    episode.add(silence, time_to_fence(episode) + draws.duration(50_ms, 1500_ms));
    episode.wait(time_to_fence(episode));
}

fault::Message late_control_requests(sim::Duration by, Draws& draws) {
    return delayed_requests(draws.one_of({"LeaderAndIsr", "LeaderAndIsr", "UpdateMetadata",
                                          "UpdateMetadata", "StopReplica", "ControlledShutdown"}),
                            by);
}

}  // namespace

void leadership_moves(Episode& episode, Draws& draws) {
    ReplicaIds replicas = assign_replicas(episode.scenario(), draws);
    if (draws.percent(50)) {
        episode.add(fault::Cut{.from = {broker_target(replicas.back())},
                               .to = {format::target_of_voters(episode.scenario())}});
    }
    for (std::int32_t moves = draws.number(2, 4); moves > 0; --moves) {
        const sim::Duration before = draws.duration(100_ms, 500_ms);
        const sim::Duration after = draws.duration(200_ms, 1500_ms);
        if (draws.percent(70)) {
            const sim::Duration lasts = before + draws.one_of({100_ms, after + 500_ms});
            episode.add(fault::Cut{.from = {broker_target(replicas.front())},
                                   .to = draws.some_of(follower_targets(replicas), 50)},
                        lasts);
            episode.wait(before);
        }
        if (draws.percent(15)) std::swap(replicas[1], replicas.back());
        replicas = hand_over(replicas, episode, draws);
        episode.wait(after);
    }
}

void isr_change_is_late(Episode& episode, Draws& draws) {
    const ReplicaIds replicas = assign_replicas(episode.scenario(), draws);
    const Target leader = broker_target(replicas.front());
    const Target follower =
        broker_target(draws.one_of({replicas[1], replicas[1], replicas.back()}));
    const fault::Cut lag{.from = {follower}, .to = {leader}};
    const sim::Duration absence = time_to_shrink(episode) + draws.duration(100_ms, 600_ms);
    const sim::Duration delay = time_to_fence(episode) + draws.duration(1500_ms, 3_s);
    using Message = fault::Message;
    const Message late{
        .api = "AlterPartition",
        .side = draws.percent(85) ? Message::Side::kRequest : Message::Side::kResponse,
        .fate = Message::Fate::kDelay,
        .by = delay};
    const bool is_removal_late = draws.percent(35);
    episode.add(lag, absence);
    if (!is_removal_late) episode.wait(absence);
    const sim::Duration until_proposed =
        is_removal_late ? absence : draws.duration(300_ms, 1500_ms);
    // Add the delay of AlterPartition without an end time, so that it also applies to the next ISR
    // change. If that next change were not delayed, it could undo the first change.
    episode.add(late);
    episode.wait(until_proposed);
    if (draws.percent(85)) episode.add(lag);
    if (draws.percent(is_removal_late ? 20 : 80)) {
        const FaultAction stop =
            draws.percent(50) ? fault::PowerLoss{follower} : draw_stop(follower, draws);
        episode.add(stop, draws.duration(50_ms, 500_ms));
        episode.wait(delay);
    }
    if (draws.percent(85)) episode.add(draw_stop(leader, draws));
    episode.wait(time_to_fence(episode));
}

void replicas_fail_in_turn(Episode& episode, Draws& draws) {
    const ReplicaIds replicas = draws.in_any_order(assign_replicas(episode.scenario(), draws));
    const sim::Duration step =
        draws.one_of({200_ms, time_to_fence(episode), time_to_shrink(episode)});
    for (const Target& each : follower_targets(replicas)) {
        const fault::Cut isolation{.from = {each}, .to = {"nodes"}};
        episode.add(draws.percent(60) ? isolation : draw_stop(each, draws));
        episode.wait(draws.duration(0_ms, step));
    }
    episode.wait(step);
    const sim::Duration outage = draws.duration(50_ms, 1_s);
    episode.add(draw_stop(broker_target(replicas.front()), draws), outage);
    episode.wait(draws.duration(100_ms, time_to_fence(episode) + 1_s));
}

void nodes_fail_together(Episode& episode, Draws& draws) {
    const Target voters = format::target_of_voters(episode.scenario());
    const auto nodes = draws.one_of<Target>({voters, voters, "brokers", "nodes"});
    const sim::Duration outage = draws.duration(50_ms, 2_s);
    episode.wait(draws.duration(0_ms, 2_s));
    episode.add(draws.percent(50) ? fault::PowerLoss{nodes} : draw_stop(nodes, draws), outage);
    episode.wait(outage + 1_s);
}

void voters_fail_in_turn(Episode& episode, Draws& draws) {
    const ClusterScenario& cluster = episode.scenario().cluster;
    const Target leader = cluster.has_zookeeper() ? "zookeeper leader" : "controller";
    const sim::Duration election =
        cluster.has_zookeeper() ? cluster.ensemble.tick_time * cluster.ensemble.sync_limit
                                : timeout_in(cluster.config, "controller.quorum.fetch.timeout.ms");
    for (std::int32_t turns = draws.number(2, 4); turns > 0; --turns) {
        const sim::Duration turn = election + draws.duration(300_ms, 1200_ms);
        // Cut the quorum leader off from the other voters, but not from the brokers. The cut ends
        // at about the time when the next turn of this loop cuts off the new leader.
        episode.add(
            fault::Cut{.from = {leader}, .to = {format::target_of_voters(episode.scenario())}},
            turn + draws.duration(0_ms, 1_s));
        for (std::int32_t left = draws.one_of({0, 1, 4}); left > 0; --left) {
            const std::string jitter = std::to_string(left + 10 * turns);
            episode.add(
                fault::AlterTopic{.topic = "orders", .config = {{"segment.jitter.ms", jitter}}});
        }
        if (draws.percent(40)) {
            const Target voter =
                draws.in_any_order(format::names_of_voters(episode.scenario())).front();
            const char* step =
                cluster.has_zookeeper() ? "zab_epoch_stored" : "kraft_election_stored";
            const EventPattern stored{
                .event = step, .by = voter, .nth = static_cast<std::uint64_t>(draws.number(1, 3))};
            const FaultAction stop = draw_stop(voter, draws);
            episode.add_after(stored, draws.one_of({0_us, 2000_us, 30'000_us}), stop, 300_ms);
        }
        episode.wait(turn);
    }
    episode.wait(election);
}

void partitions_fail_in_turn(Episode& episode, Draws& draws) {
    TopicPlan& topic = episode.scenario().topics.front();
    const std::int32_t first = episode.scenario().cluster.first_broker_id;
    ReplicaIds brokers = draws.in_any_order<std::int32_t>({first, first + 1, first + 2});
    // If this episode is a repetition, keep the replica assignment of the previous one.
    if (const auto& known = topic.assignment; !known.empty()) {
        brokers = {known[0][0], known[0][1], known[1][1]};
    }
    topic.partitions = 2;
    topic.replication_factor = 2;
    topic.assignment = {{brokers[0], brokers[1]}, {brokers[0], brokers[2]}};
    topic.config["min.insync.replicas"] = "2";
    // With a long linger time, most requests contain records for both partitions.
    ProducerScenario& producer = episode.scenario().producers.front();
    producer.config["linger.ms"] = "300";
    episode.wait(500_ms);
    if (draws.percent(60)) {
        // One Produce request has a batch for each partition. The follower of the first partition
        // is paused, so the request has to wait. The second partition commits its batch, and then
        // its follower shuts down. The producer receives NOT_ENOUGH_REPLICAS_AFTER_APPEND before
        // the request times out.
        producer.keys = 20;
        producer.rate = 10;
        producer.config["request.timeout.ms"] = "1500";
        producer.config["delivery.timeout.ms"] = "7500";
        episode.add(fault::Pause{broker_target(brokers[1])}, draws.duration(700_ms, 1200_ms));
        episode.wait(draws.duration(400_ms, 600_ms));
        episode.add(fault::ShutDown{broker_target(brokers[2])}, 1_s);
        return episode.wait(2_s);
    }
    episode.add(draw_stop(broker_target(brokers[1]), draws));
    episode.wait(draws.duration(300_ms, 700_ms));
    episode.add(fault::ShutDown{broker_target(brokers[2])});
    episode.wait(time_to_shrink(episode));
}

void disk_is_behind(Episode& episode, Draws& draws) {
    const Target broker = broker_target(assign_replicas(episode.scenario(), draws).front());
    episode.scenario().topics.front().config["segment.ms"] = "300";
    const sim::Duration behind = draws.duration(1_s, 3_s);
    episode.add(fault::Disk{.target = broker,
                            .fault = {.path = "*orders-*.log",
                                      .operation = sim::DiskOperation::kSync,
                                      .when = sim::FaultTiming::always(),
                                      .effect = sim::disk_fault::Slow{behind}}},
                behind);
    episode.wait(behind);
    episode.add(fault::PowerLoss{broker}, 200_ms);
}

void absence_is_long(Episode& episode, Draws& draws) {
    Scenario& scenario = episode.scenario();
    keep_little_metadata(scenario.cluster);
    scenario.cluster.config["offsets.retention.minutes"] = "1";
    scenario.cluster.config["offsets.retention.check.interval.ms"] = "1000";
    for (ProducerScenario& producer : scenario.producers) producer.records = 50;
    episode.wait(2_s);
    const sim::Duration absence = draws.duration(59_s, 66_s);
    episode.add(draw_stop("random broker", draws), absence);
    replace_members(scenario, episode.now(), episode.now() + absence);
    episode.wait(absence + 1_s);
}

void topic_is_recreated(Episode& episode, Draws& draws) {
    TopicPlan topic = episode.scenario().topics.front();
    if (draws.percent(50)) topic.assignment.clear();
    if (topic.assignment.empty() && draws.percent(40)) topic.partitions = draws.number(1, 3);
    const sim::Duration gap = draws.one_of({10_ms, 50_ms, 300_ms, 1_s});
    const sim::Duration absence = gap + draws.duration(300_ms, 3_s);
    if (draws.percent(40)) episode.add(draw_stop("random broker", draws), absence);
    if (draws.percent(30))
        episode.add(fault::Cut{.from = {"random client"}, .to = {"brokers"}}, absence);
    episode.wait(draws.duration(0_ms, 200_ms));
    episode.add(fault::DeleteTopic{topic.name});
    episode.add_after({.event = "topic_deleted"}, gap, fault::CreateTopic{topic});
    episode.wait(absence);
}

void controller_is_replaced(Episode& episode, Draws& draws) {
    const sim::Duration delay = time_to_fence(episode) + draws.duration(200_ms, 1500_ms);
    if (draws.percent(70)) episode.add(late_control_requests(delay, draws), 200_ms);
    give_controller_work(episode, draws);
    episode.wait(draws.duration(0_ms, 300_ms));
    end_session("controller", episode, draws);
    episode.wait(2_s);
}

void broker_bounces(Episode& episode, Draws& draws) {
    const std::int32_t first = episode.scenario().cluster.first_broker_id;
    const Target broker = broker_target(first + draws.number(0, 2));
    const sim::Duration delay = draws.duration(300_ms, 2_s);
    if (draws.percent(70)) episode.add(late_control_requests(delay, draws), 200_ms);
    if (draws.percent(70)) give_controller_work(episode, draws);
    episode.wait(draws.duration(0_ms, 200_ms));
    // Stall the controller's link to ZooKeeper. The controller then misses that the broker was
    // gone, and sees only the broker's new registration.
    if (draws.percent(50)) {
        episode.add(fault::Stall{.from = {"controller"}, .to = {"zookeepers"}},
                    draws.duration(100_ms, time_to_fence(episode) / 3));
    }
    if (draws.percent(50)) {
        episode.add(fault::ExpireSession{broker});
    } else {
        const sim::Duration outage = draws.duration(10_ms, 200_ms);
        episode.add(draws.one_of<FaultAction>({fault::ShutDown{broker}, fault::Crash{broker}}),
                    outage);
    }
    episode.wait(delay + 1_s);
}

void sessions_expire(Episode& episode, Draws& draws) {
    for (std::int32_t left = draws.number(1, 3); left > 0; --left) {
        end_session(draws.one_of<Target>({"controller", "leader(orders-0)", "random broker"}),
                    episode, draws);
        episode.wait(draws.duration(0_ms, 500_ms));
    }
    episode.wait(1_s);
    const sim::Duration lag = time_to_shrink(episode) + draws.duration(100_ms, 600_ms);
    episode.add(fault::Cut{.from = {"follower(orders-0, 0)"}, .to = {"leader(orders-0)"}}, lag);
    episode.wait(lag + 500_ms);
}

void ensemble_synchronizes(Episode& episode, Draws& draws) {
    const Target behind =
        model::zookeeper_name(draws.number(1, episode.scenario().cluster.zookeepers));
    const sim::Duration absence = draws.duration(500_ms, 2500_ms);
    episode.add(draw_stop(behind, draws), absence);
    episode.wait(draws.duration(0_ms, absence / 2));
    give_controller_work(episode, draws);
    episode.wait(absence / 2);
    if (draws.percent(60)) episode.add(draw_stop("zookeeper leader", draws), absence + 1_s);
    const EventPattern step = draws.one_of<EventPattern>(
        {{.event = "zab_acknowledged", .by = behind, .fields = {{"new_leader", "true"}}},
         {.event = "zab_epoch_stored", .by = behind, .nth = 2},
         {.event = "zab_sync_began"}});
    const auto victims = draws.one_of<Target>({behind, behind, "zookeepers", "zookeeper leader"});
    const sim::Duration delay = draws.one_of({0_us, 300_us, 2000_us});
    episode.add_after(step, delay, fault::PowerLoss{victims}, draws.duration(50_ms, 1_s));
    episode.wait(absence + 2_s);
}

}  // namespace assize::scenarios::episodes
