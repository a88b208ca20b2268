#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/generate/swarm/draws.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// A sequence of related faults that is being added to a scenario.
///
/// Independent faults rarely hit the same replicas within one step of a protocol. The faults of an
/// episode share their targets, and their times follow from the timeouts of the scenario. Kinds,
/// targets, order and times are still random.
class Episode {
public:
    /// Requires: `scenario` has its cluster and its clients, and outlives this.
    Episode(Scenario& scenario, sim::Duration begin) : scenario_(scenario), now_(begin) {}

    /// Adds a fault that begins at the current time of the episode.
    void add(FaultAction action, std::optional<sim::Duration> lasts = std::nullopt);
    /// Adds a fault that begins after the first such event from the current time on.
    void add_after(EventPattern event, sim::Duration delay, FaultAction action,
                   std::optional<sim::Duration> lasts = std::nullopt);
    /// Advances the current time.
    void wait(sim::Duration duration) { now_ += duration; }
    /// Returns the current time, since the start of the faults phase.
    sim::Duration now() const { return now_; }

    Scenario& scenario() { return scenario_; }

private:
    Scenario& scenario_;
    sim::Duration now_;
};

/// Returns the value of a key in milliseconds. Requires: the swarm has set the key.
sim::Duration timeout_in(const model::config::Settings& config, const std::string& key);

/// Returns the time after which a silent broker is fenced, or has lost its session.
sim::Duration time_to_fence(Episode& episode);
/// Returns the time after which a leader wants to remove a silent follower from the ISR.
sim::Duration time_to_shrink(Episode& episode);

fault::Message delayed_requests(std::string api, sim::Duration by);
/// Returns the ids of so many different brokers, in any order.
std::vector<std::int32_t> draw_replicas(const ClusterScenario& cluster, std::int32_t count,
                                        Draws& draws);
/// Returns a crash, a power loss, a shutdown or a pause.
FaultAction draw_stop(const Target& target, Draws& draws);

/// The kinds of episodes. Each advances the time to its end.
namespace episodes {

// Episodes of the cluster.

/// The leadership of a partition moves several times, while its replicas miss records or metadata.
void leadership_moves(Episode& episode, Draws& draws);
/// A follower leaves the ISR and returns. One of these changes reaches the controller late, and
/// replicas fail meanwhile.
void isr_change_is_late(Episode& episode, Draws& draws);
/// The replicas of a partition fail one after the other. The last one returns first.
void replicas_fail_in_turn(Episode& episode, Draws& draws);
/// All nodes of one kind fail at once.
void nodes_fail_together(Episode& episode, Draws& draws);
/// Leaders of the quorum or the ensemble are cut off one after the other, each with records that it
/// cannot commit. Requires: more than one voter.
void voters_fail_in_turn(Episode& episode, Draws& draws);
/// Two partitions have the same leader, and lose their only followers at different times.
void partitions_fail_in_turn(Episode& episode, Draws& draws);
/// A broker fails while its disk is behind with the syncs of several segments.
void disk_is_behind(Episode& episode, Draws& draws);
/// For about a minute a broker is down and groups have no members. That is the shortest time after
/// which Kafka deletes offsets and old metadata.
void absence_is_long(Episode& episode, Draws& draws);
/// The partition of a coordinator is reassigned several times, also together with one of a topic.
/// Requires: groups or transactions.
void coordinator_moves(Episode& episode, Draws& draws);
/// The first topic is deleted and created again. A broker or a client may miss both.
void topic_is_recreated(Episode& episode, Draws& draws);

// Episodes of a cluster with ZooKeeper.

/// The controller loses its session while it has work, or while its requests are late.
void controller_is_replaced(Episode& episode, Draws& draws);
/// A broker registers again so soon that requests for its last registration are still in flight.
void broker_bounces(Episode& episode, Draws& draws);
/// Several brokers lose their sessions in a row. Then an ISR has to change.
void sessions_expire(Episode& episode, Draws& draws);
/// A server misses writes, and servers fail while it catches up. Requires: more than one server.
void ensemble_synchronizes(Episode& episode, Draws& draws);

// Episodes of clients.

/// Requests of a producer arrive after it has sent them again, or has given them up.
void producer_is_late(Episode& episode, Draws& draws);
/// A member of a group is silent for about its session, and returns. Requires: Features::groups.
void member_is_late(Episode& episode, Draws& draws);
/// A worker of a pipeline stops while its commit is in flight. Requires: Features::pipeline.
void commit_is_late(Episode& episode, Draws& draws);

}  // namespace episodes

}  // namespace assize::scenarios
