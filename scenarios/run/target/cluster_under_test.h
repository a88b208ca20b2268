#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "model/events/broker.h"
#include "scenarios/plan/plan.h"
#include "sim/result.h"
#include "sim/simulation.h"

namespace assize::checkers {
struct AdminRequest;
class CheckerSet;
struct OutsideEvidence;
}  // namespace assize::checkers

namespace assize::scenarios {

namespace monitor {
struct ClusterStatus;
}

/// The operations that only real nodes support.
class KafkaOperations {
public:
    using Outcome = sim::Result<void, std::string>;
    using NextRestarts = sim::Result<std::optional<std::vector<std::string>>, std::string>;

    /// Makes the node use this release from its next start. Requires: The plan names the release.
    virtual void set_release(const std::string& node, const std::string& release) = 0;
    /// These three retry while faults interfere, and return when the change is committed.
    virtual Outcome add_voter(sim::Fiber& fiber, const std::string& node) = 0;
    virtual Outcome remove_voter(sim::Fiber& fiber, const std::string& node) = 0;
    virtual Outcome set_feature(sim::Fiber& fiber, const fault::SetFeature& feature) = 0;
    /// Starts to move the broker's replica to another log directory. Does not retry.
    virtual Outcome move_log(sim::Fiber& fiber, const std::string& broker,
                             const model::TopicPartition& partition) = 0;
    /// Writes the settings for the next stage of a migration, and returns the nodes to restart. The
    /// list is empty if the caller has to wait. There is no list when the goal is reached.
    virtual NextRestarts migrate(fault::Migrate::Stage goal) = 0;
    /// Starts a fault of the remote store, and returns the function that ends it.
    virtual std::function<void()> impair_store(const std::vector<std::string>& brokers,
                                               const fault::RemoteStore& fault) = 0;

protected:
    ~KafkaOperations() = default;
};

/// The nodes of a run, which are either simulated by the model or real processes
/// (scenarios/kafka/). In both cases each node has a simulated host and a simulated process with
/// the node's name, and faults are applied to these (see
/// docs/internals/decisions.md#real-nodes-follow).
///
/// Functions without a comment are documented in model::Cluster. No function waits for a node.
class ClusterUnderTest {
public:
    virtual ~ClusterUnderTest() = default;

    /// Returns null if the nodes are real.
    virtual model::Cluster* model_cluster() = 0;
    /// Runs the simulation until `limit`. This also serves the real processes of the run.
    virtual void run_until(sim::Instant limit) = 0;
    /// Like run_until(), but does not look at the nodes afterwards. The events are then the same
    /// however the time is divided among the calls.
    virtual void advance(sim::Instant limit) { run_until(limit); }

    // --- The first start.

    /// Starts all nodes. Returns the longest time that a node's process needs to start.
    virtual sim::Duration start() = 0;
    virtual bool is_up() const = 0;
    /// Returns true if it is certain that the cluster will not come up.
    virtual bool has_failed_to_start() const { return false; }
    /// Returns a sentence that tells the user why the cluster is not up.
    /// Requires: is_up() is false.
    virtual std::string why_not_up() const = 0;

    // --- Nodes.

    virtual sim::Host& host(std::string_view node) const = 0;
    virtual sim::Process& process(std::string_view node) const = 0;
    virtual std::vector<sim::Address> bootstrap() const = 0;
    virtual std::vector<sim::Address> zookeeper_addresses() const = 0;
    virtual void shut_down(std::string_view node) = 0;
    virtual bool expire_session(std::string_view broker) = 0;

    // --- Current state. For real nodes the state may be slightly out of date (see
    // real::PolledView).

    virtual std::optional<model::BrokerId> active_controller() const = 0;
    virtual std::optional<std::string> zookeeper_leader() const = 0;
    /// Returns the cluster's metadata. For real nodes it contains only topics and active brokers.
    virtual const model::metadata::MetadataImage* image() const = 0;
    /// Returns std::nullopt if the broker is down.
    virtual std::optional<model::BrokerState> broker_state(std::string_view broker) const = 0;
    /// Returns null if no node knows the topic. Works even if there is no active controller.
    virtual const model::metadata::TopicImage* find_topic(const model::Uuid& id) const = 0;

    // --- Only for real nodes. The model shows these things in its views and events.

    /// Returns null for the model.
    virtual KafkaOperations* operations() { return nullptr; }
    /// Names the growing list of the operators' requests, which tells a deleted topic from a lost
    /// one. Requires: The list exists as long as the simulation runs.
    virtual void follow(const std::vector<checkers::AdminRequest>&) {}
    /// Returns true if the node is a running broker that has taken a log directory offline.
    virtual bool has_offline_directory(std::string_view) const { return false; }
    /// Returns true if the partition's leader has reported that its high watermark has reached the
    /// end of its log. The leaders are asked only after the first call.
    virtual bool is_replicated(const model::TopicPartition&) { return true; }
    /// Adds the offsets, topic settings, groups and transactions of a served cluster.
    virtual void add_details(monitor::ClusterStatus&) const {}
    /// Reports what the nodes' files show at the end of a complete run, and returns notes for
    /// the report. The simulation must not run afterwards.
    virtual std::vector<std::string> check_files(checkers::CheckerSet&,
                                                 checkers::OutsideEvidence&) {
        return {};
    }

    // --- Clients.

    /// Returns the release whose versions of requests the simulated clients must send.
    virtual model::config::Release release() const = 0;
};

using ClusterResult = sim::Result<std::unique_ptr<ClusterUnderTest>, std::string>;

/// Creates a simulated cluster and adds the hosts of its nodes to the simulation. If `run_until`
/// is given, it is used instead of Simulation::run_until().
/// Fails: The plan does not describe a valid cluster.
/// Requires: The arguments must outlive the result.
ClusterResult make_model_cluster(sim::Simulation& simulation, const Plan& plan,
                                 std::function<void(sim::Instant)> run_until = {});

}  // namespace assize::scenarios
