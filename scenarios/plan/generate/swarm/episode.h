#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/plan/generate/swarm/draws.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// Builds an episode, which is a sequence of related faults in a scenario.
///
/// Independent faults rarely hit the same replicas within one step of a protocol. The faults of an
/// episode therefore share their targets, and their times are derived from the scenario's timeouts.
/// The kinds, targets, order and exact times of the faults are still random.
class Episode {
public:
    /// Requires: `scenario` already has its cluster and its clients, and outlives this object.
    Episode(Scenario& scenario, sim::Duration begin) : scenario_(scenario), now_(begin) {}

    /// Adds a fault that starts at the episode's current time.
    void add(FaultAction action, std::optional<sim::Duration> lasts = std::nullopt);
    /// Adds a fault that starts `delay` after the next matching event. Events before the episode's
    /// current time are ignored.
    void add_after(EventPattern event, sim::Duration delay, FaultAction action,
                   std::optional<sim::Duration> lasts = std::nullopt);
    /// Advances the current time.
    void wait(sim::Duration duration) { now_ += duration; }
    /// Returns the episode's current time, measured from the start of the faults phase.
    sim::Duration now() const { return now_; }

    Scenario& scenario() { return scenario_; }

private:
    Scenario& scenario_;
    sim::Duration now_;
};

/// Returns a setting whose value is in milliseconds as a duration.
/// Requires: `config` contains `key`.
sim::Duration timeout_in(const model::config::Settings& config, const std::string& key);

/// Returns how long a broker must be silent before it is fenced or loses its ZooKeeper session.
sim::Duration time_to_fence(Episode& episode);
/// Returns how long a follower must be silent before its leader tries to remove it from the ISR.
sim::Duration time_to_shrink(Episode& episode);

fault::Message delayed_requests(std::string api, sim::Duration by);
/// Returns the ids of `count` different brokers, in random order.
std::vector<std::int32_t> draw_replicas(const ClusterScenario& cluster, std::int32_t count,
                                        Draws& draws);
/// Draws a fault that stops the target: a crash, a power loss, a shutdown or a pause.
FaultAction draw_stop(const Target& target, Draws& draws);

/// Each function adds one kind of episode, and advances the episode's time to the end of the
/// episode.
namespace episodes {

// Episodes that affect the cluster.

/// The leadership of a partition moves several times, while its replicas miss records or metadata.
void leadership_moves(Episode& episode, Draws& draws);
/// A follower leaves the ISR and rejoins it. The AlterPartition request for one of these two
/// changes reaches the controller late. Replicas fail while the request is delayed.
void isr_change_is_late(Episode& episode, Draws& draws);
/// The replicas of a partition fail one after another. The replica that failed last returns first.
void replicas_fail_in_turn(Episode& episode, Draws& draws);
/// All nodes of one kind fail at once.
void nodes_fail_together(Episode& episode, Draws& draws);
/// Successive leaders of the KRaft quorum or the ZooKeeper ensemble are isolated. Each leader is
/// left with records that it cannot commit.
/// Requires: The cluster has more than one voter.
void voters_fail_in_turn(Episode& episode, Draws& draws);
/// Two partitions have the same leader and one follower each. The two followers fail at different
/// times.
void partitions_fail_in_turn(Episode& episode, Draws& draws);
/// A broker fails while several of its log segments are still waiting to be synced.
void disk_is_behind(Episode& episode, Draws& draws);
/// For about a minute, one broker is down and the groups have no members. Kafka needs at least a
/// minute before it deletes committed offsets and old metadata.
void absence_is_long(Episode& episode, Draws& draws);
/// The first topic is deleted and created again. A broker or a client may miss both changes.
void topic_is_recreated(Episode& episode, Draws& draws);

// Episodes of a cluster with ZooKeeper.

/// The controller loses its session while it is busy, or while its requests are delayed.
void controller_is_replaced(Episode& episode, Draws& draws);
/// A broker registers again so quickly that requests for its previous registration are still in
/// flight.
void broker_bounces(Episode& episode, Draws& draws);
/// Several brokers lose their ZooKeeper sessions, one after another. A follower is then cut off
/// from its leader, which forces an ISR change.
void sessions_expire(Episode& episode, Draws& draws);
/// A ZooKeeper server misses some writes, and servers fail while it catches up.
/// Requires: The ensemble has more than one server.
void ensemble_synchronizes(Episode& episode, Draws& draws);

// Episodes that affect clients.

/// A producer's requests arrive after the producer has retried them or has given up on them.
void producer_is_late(Episode& episode, Draws& draws);
/// A pipeline's worker stops while its commit is in flight.
/// Requires: Features::pipeline is set.
void commit_is_late(Episode& episode, Draws& draws);

}  // namespace episodes

}  // namespace assize::scenarios
