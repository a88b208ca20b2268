#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "model/types.h"
#include "scenarios/plan/plan.h"
#include "scenarios/target/cluster_under_test.h"
#include "scenarios/target/logins.h"
#include "scenarios/target/workload.h"
#include "sim/host.h"
#include "sim/network/host_set.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::scenarios {

class ExternalClients;

/// The cluster of a plan and its clients, each on its own host, in a simulation. Hosts and
/// processes are identified by name: "broker-1", "producer-1".
class World {
public:
    /// `date_shift`: that of the simulation.
    World(sim::Simulation& simulation, const Plan& plan, std::unique_ptr<ClusterUnderTest> cluster,
          sim::Duration date_shift);
    World(const World&) = delete;
    World& operator=(const World&) = delete;

    sim::Simulation& simulation() const { return simulation_; }
    ClusterUnderTest& cluster() const { return *cluster_; }
    /// Requires: the nodes are not real.
    model::Cluster& model_cluster() const;
    const Plan& plan() const { return plan_; }
    Logins& logins() const { return *logins_; }
    /// Returns the addresses of all brokers for simulated clients.
    std::vector<sim::Address> bootstrap() const;
    /// Returns the address of a broker's listener for the users of a secure cluster.
    sim::Address address_of(const std::string& broker) const;

    // --- Nodes and clients, ordered by number.

    const std::vector<std::string>& brokers() const { return brokers_; }
    const std::vector<std::string>& controllers() const { return controllers_; }
    const std::vector<std::string>& zookeepers() const { return zookeepers_; }
    /// Brokers, controllers and ZooKeeper servers, each once.
    const std::vector<std::string>& nodes() const { return nodes_; }
    /// Returns the clients of the plan that were added.
    const std::vector<std::string>& clients() const { return clients_; }
    /// Returns the nodes in a rack, followed by the clients in it that were added.
    std::vector<std::string> in_rack(std::string_view rack) const;
    /// Returns none if the node or client is in no rack.
    std::optional<std::string> rack_of(const std::string& name) const {
        const auto found = racks_.find(name);
        return found == racks_.end() ? std::nullopt : std::optional(found->second);
    }
    bool is_node(std::string_view name) const;
    bool is_broker(std::string_view name) const;
    bool is_client(std::string_view name) const;
    std::string name_of(model::BrokerId broker) const { return names_.at(broker); }
    /// Requires: a broker or controller has that name.
    model::BrokerId id_of(std::string_view node) const;

    /// Adds a host with one process, and starts it. Helpers such as "operator" are not clients of
    /// the plan. Requires: `user` outlives the last run of the simulation.
    sim::Process& add_client(const std::string& name, const ClientHost& host, Workload& user);
    sim::Process& add_helper(const std::string& name, sim::FiberBody body,
                             const ClientHost& host = {});

    /// Adds the host of real clients as a client. Requires: `external_clients` outlives this
    /// object.
    sim::Process& add_external_clients(const ExternalClients& external_clients);
    /// Returns null if the run has no real clients.
    const ExternalClients* external_clients() const { return external_clients_; }
    /// Returns the part of their host that has the connections of a client.id, for rules of the
    /// network. If there are too many ids, further ones share a part. Requires: external_clients().
    sim::HostId host_of_real_client(std::string_view client_id) const;
    /// The same on the host `of`, which can also be that of a copy of the application.
    sim::HostId host_of_real_client(std::string_view client_id, sim::HostId of) const;
    /// The same, for the first request of a connection.
    sim::HostId host_of_real_connection(std::string_view client_id, sim::HostId of) const;
    /// Returns the copies of the application.
    const std::vector<std::string>& copies() const { return copies_; }
    /// Returns the ids that faults or connections have named, with the numbers of their parts.
    const auto& real_client_ids() const { return host_parts_; }
    /// Returns true for "client(ID)" if no real client has sent a request with that id until then.
    bool is_absent_client(std::string_view name, sim::Instant until) const;

    /// Returns false if real clients take the place of those of the plan.
    bool runs_own_clients() const { return !external_clients_ || has_traffic(plan_); }

    /// Requires, for all functions below: a process has that name.
    sim::Process& process(std::string_view name) const;
    sim::Host& host(std::string_view name) const;
    /// Returns the id for rules of the network: for "client(ID)", that of a part of a host.
    sim::HostId host_id(std::string_view name) const;
    sim::HostSet hosts(const std::vector<std::string>& names) const;
    /// Returns the clock of a node or client in the plan.
    sim::ClockOptions clock_of(std::string_view name) const;
    bool is_alive(std::string_view name) const { return process(name).alive(); }
    /// See Workload::has_finished().
    bool has_finished(std::string_view name) const {
        return user_of(name) && user_of(name)->has_finished();
    }
    /// Restores the power of its host and starts it, if it is down and has not finished.
    void revive(std::string_view name);
    /// Starts the shutdown of a node or client. Returns false if it cannot shut down.
    bool shut_down(std::string_view name);
    /// Returns null if no client has that name.
    Workload* user_of(std::string_view client) const;

    // --- State of the cluster.

    /// Returns the partition of an internal topic that has the state of a group, or of a
    /// transactional id, or nothing if the topic does not exist yet.
    std::optional<model::TopicPartition> partition_with_state(std::string_view topic,
                                                              std::string_view of) const;
    /// Returns the partitions of the internal topics that exist now.
    std::vector<model::TopicPartition> internal_partitions() const;
    /// Returns the active controller's state of a partition, or null if there is none.
    const model::metadata::PartitionRegistration* registration(
        const model::TopicPartition& partition) const;
    /// Returns the partitions that exist now: for topics that an operator creates, deletes or
    /// extends those of the active controller, for all others those of the plan. Real clients can
    /// change any topic.
    std::vector<model::TopicPartition> partitions() const;
    /// Returns the partitions that a topic ever has in the run.
    std::vector<model::TopicPartition> partitions_ever(std::string_view topic) const;

private:
    /// Sets the links between a new host and those in other racks.
    void link_racks(const std::string& name);
    std::vector<model::TopicPartition> partitions_now(std::string_view topic) const;

    sim::Simulation& simulation_;
    const Plan& plan_;
    const ExternalClients* external_clients_ = nullptr;
    std::unique_ptr<ClusterUnderTest> cluster_;
    std::unique_ptr<Logins> logins_;
    std::map<model::BrokerId, std::string> names_;
    std::vector<std::string> brokers_;
    std::vector<std::string> controllers_;
    std::vector<std::string> zookeepers_;
    std::vector<std::string> nodes_;
    std::vector<std::string> clients_;
    std::vector<std::string> copies_;
    std::map<std::string, std::string> racks_;                  // By host.
    std::vector<std::string> placed_;                           // The hosts in racks that exist.
    std::vector<model::TopicPartition> fixed_partitions_;       // Of all other topics.
    std::set<std::string> changed_topics_;                      // By an operator.
    std::map<std::string, sim::Process*, std::less<>> others_;  // Clients and helpers.
    std::map<std::string, Workload*, std::less<>> users_;       // Of the clients.
    std::map<std::string, sim::ClockOptions, std::less<>> clocks_;          // Of the clients.
    mutable std::map<std::string, std::uint32_t, std::less<>> host_parts_;  // By client.id.
    mutable std::map<sim::HostId, sim::Instant> first_requests_;            // By part.
};

}  // namespace assize::scenarios
