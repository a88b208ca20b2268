#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "model/facts/broker.h"
#include "scenarios/plan/plan.h"
#include "sim/result.h"
#include "sim/simulation.h"

namespace assize::scenarios {

/// The nodes of a run: the model, or real processes (scenarios/real/). In both cases each node has
/// a simulated host and a process of its name, to which faults are applied: see docs/adr/0022.
/// Functions without a comment are those of model::Cluster. No function waits for a node.
class ClusterUnderTest {
public:
    virtual ~ClusterUnderTest() = default;

    /// Returns null if the nodes are real.
    virtual model::Cluster* model_cluster() = 0;
    /// Runs the simulation up to `limit`. With real nodes that takes as long on the wall clock.
    virtual void run_until(sim::Instant limit) = 0;

    // --- The first start.

    /// Starts all nodes. Returns the longest time that one of their processes needs for that.
    virtual sim::Duration start() = 0;
    virtual bool is_up() const = 0;
    /// Returns true if it is certain that the cluster will not come up.
    virtual bool has_failed_to_start() const { return false; }
    /// Returns a sentence for the user. Requires: not is_up().
    virtual std::string why_not_up() const { return "the cluster did not start"; }

    // --- Nodes.

    virtual sim::Host& host(std::string_view node) const = 0;
    virtual sim::Process& process(std::string_view node) const = 0;
    virtual std::vector<sim::Address> bootstrap() const = 0;
    virtual std::vector<sim::Address> zookeeper_addresses() const = 0;
    virtual void shut_down(std::string_view node) = 0;
    virtual bool expire_session(std::string_view broker) = 0;

    // --- Current state. That of real nodes is a little old: see real::PolledView.

    virtual std::optional<model::BrokerId> active_controller() const = 0;
    virtual std::optional<std::string> zookeeper_leader() const = 0;
    /// The image of real nodes has only topics and active brokers.
    virtual const model::metadata::MetadataImage* image() const = 0;
    /// Returns none if the broker is down.
    virtual std::optional<model::BrokerState> broker_state(std::string_view broker) const = 0;
    /// Returns null if no node knows the topic. Needs no active controller.
    virtual const model::metadata::TopicImage* find_topic(const model::Uuid& id) const = 0;
};

using ClusterResult = sim::Result<std::unique_ptr<ClusterUnderTest>, std::string>;

/// Adds the hosts of the model's nodes. Fails: with a description, if the plan has no valid
/// cluster. Requires: the arguments outlive the result.
ClusterResult make_model_cluster(sim::Simulation& simulation, const Plan& plan);

}  // namespace assize::scenarios
