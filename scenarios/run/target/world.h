#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "model/cluster.h"
#include "model/types.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/target/cluster_under_test.h"
#include "scenarios/run/target/logins.h"
#include "scenarios/run/target/workload.h"
#include "sim/host.h"
#include "sim/network/host_set.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::replication {
class Partition;
}

namespace assize::scenarios {

class ExternalClients;

/// The cluster and the clients of a plan within a simulation. Each node and each client has its own
/// host. Hosts and processes are identified by names such as "broker-1" or "producer-1".
class World : sim::NonCopyable {
public:
    /// `date_shift` must be the date shift that the simulation was created with.
    World(sim::Simulation& simulation, const Plan& plan, std::unique_ptr<ClusterUnderTest> cluster,
          sim::Duration date_shift);

    sim::Simulation& simulation() const { return simulation_; }
    ClusterUnderTest& cluster() const { return *cluster_; }
    /// Requires: The cluster is simulated, not real.
    model::Cluster& model_cluster() const;
    const Plan& plan() const { return plan_; }
    /// The planned start of the faults phase, from which all printed times count. It is not known
    /// until the clients have started.
    std::optional<sim::Instant> time_zero;
    Logins& logins() const { return *logins_; }
    /// Returns the bootstrap servers of a simulated client on that host.
    std::vector<sim::Address> bootstrap(const ClientHost& client = {}) const;
    /// Returns the address of the broker's client listener. If the broker does not have the client
    /// listener that the plan uses, returns the address of its first listener.
    sim::Address address_of(const std::string& broker, const ClientHost& client = {}) const;

    // --- Nodes and clients, ordered by number.

    const std::vector<std::string>& brokers() const { return brokers_; }
    const std::vector<std::string>& controllers() const { return controllers_; }
    const std::vector<std::string>& zookeepers() const { return zookeepers_; }
    /// Returns all brokers, controllers and ZooKeeper servers, without duplicates.
    const std::vector<std::string>& nodes() const { return nodes_; }
    /// Returns the clients of the plan that have been added so far.
    const std::vector<std::string>& clients() const { return clients_; }
    /// Returns the nodes in a rack, followed by the rack's clients that have been added so far.
    std::vector<std::string> in_rack(std::string_view rack) const;
    /// Returns std::nullopt if the node or client has no rack.
    std::optional<std::string> rack_of(const std::string& name) const {
        return sim::optional_at(racks_, name);
    }
    bool is_node(std::string_view name) const;
    bool is_broker(std::string_view name) const;
    bool is_client(std::string_view name) const;
    std::string name_of(model::BrokerId broker) const { return names_.at(broker); }
    /// Requires: `node` is the name of a broker or a controller.
    model::BrokerId id_of(std::string_view node) const;

    /// Adds a host with one process, and starts the process. A helper, such as "operator", does not
    /// count as a client of the plan.
    /// Requires: `user` must exist as long as the simulation runs.
    sim::Process& add_client(const std::string& name, const ClientHost& host, Workload& user);
    sim::Process& add_helper(const std::string& name, sim::FiberBody body,
                             const ClientHost& host = {});

    /// Adds the host that represents all real clients. The host counts as a client.
    /// Requires: `external_clients` must outlive this object.
    sim::Process& add_external_clients(const ExternalClients& external_clients);
    /// Returns null if the run has no real clients.
    const ExternalClients* external_clients() const { return external_clients_; }
    /// Returns the host id under which the simulated network knows the real clients with this
    /// client.id.
    ///
    /// All real clients share one simulated host. That host is divided into "host parts", one for
    /// each client.id, so that a network fault can affect a single client.id. If the parts run out,
    /// the remaining client ids share one part.
    /// Requires: The run has real clients.
    sim::HostId host_of_real_client(std::string_view client_id) const;
    /// Returns the host id for the real clients that have this client.id and run on the host `of`.
    /// `of` is either the host that all real clients share, or the host of one instance of the
    /// user's application.
    sim::HostId host_of_real_client(std::string_view client_id, sim::HostId of) const;
    /// Like host_of_real_client(), but also records when this client.id was first used. Call it for
    /// the first request of a connection.
    sim::HostId host_of_real_connection(std::string_view client_id, sim::HostId of) const;
    /// Returns the names of the instances ("copies") of the user's application.
    const std::vector<std::string>& copies() const { return copies_; }
    /// Returns the client ids that faults or connections have used. Each client.id is mapped to the
    /// number that identifies it within the simulated host of the real clients.
    const auto& real_client_ids() const { return host_parts_; }
    /// Returns true if `name` has the form "client(ID)" and no real client has sent a request with
    /// that client.id by the time `until`.
    bool is_absent_client(std::string_view name, sim::Instant until) const;

    /// Returns false if real clients replace the simulated clients of the plan.
    bool runs_own_clients() const { return !external_clients_ || has_traffic(plan_); }

    /// Requires: A process with that name exists. The functions below that take the name of a
    /// process have the same requirement.
    sim::Process& process(std::string_view name) const;
    sim::Host& host(std::string_view name) const;
    /// Returns the id by which the simulated network identifies a node or client. For the name
    /// "client(ID)", the id selects only the real clients whose client.id is ID.
    sim::HostId host_id(std::string_view name) const;
    sim::HostSet hosts(const std::vector<std::string>& names) const;
    /// Returns the clock options that the plan specifies for a node or client.
    sim::ClockOptions clock_of(std::string_view name) const;
    bool is_alive(std::string_view name) const { return process(name).alive(); }
    /// See Workload::has_finished().
    bool has_finished(std::string_view name) const {
        return user_of(name) && user_of(name)->has_finished();
    }
    /// Restores the power of the host and starts the process. Does nothing if the process is
    /// running or has finished permanently.
    void revive(std::string_view name);
    /// Starts the shutdown of a node or client. Returns false if it cannot shut down.
    bool shut_down(std::string_view name);
    /// Returns null if no client has that name.
    Workload* user_of(std::string_view client) const;

    /// Returns the records on which the applications of groups fail, to add one.
    PoisonRecords& poison_records() { return poison_records_; }

    // --- State of the cluster.

    /// Returns the partition of the internal `topic` that stores the state of the group or
    /// transactional id `of`. Returns std::nullopt if the topic does not exist yet.
    std::optional<model::TopicPartition> partition_with_state(std::string_view topic,
                                                              std::string_view of) const;
    /// Returns the partitions of the internal topics that exist now.
    std::vector<model::TopicPartition> internal_partitions() const;
    /// Returns the active controller's state of a partition, or null if that state is not
    /// available.
    const model::metadata::PartitionRegistration* registration(
        const model::TopicPartition& partition) const;
    /// Returns null unless the broker is simulated, runs, and has a log of the partition.
    const model::replication::Partition* replica_with_log(
        model::BrokerId broker, const model::TopicPartition& partition) const;
    /// Returns the partitions that currently exist. If an admin action creates, deletes or extends
    /// a topic, its partitions come from the active controller. The partitions of all other topics
    /// come from the plan. In a run with real clients, any topic may change, so the active
    /// controller is always used.
    std::vector<model::TopicPartition> partitions() const;
    /// Returns all partitions that a topic has at any time during the run.
    std::vector<model::TopicPartition> partitions_ever(std::string_view topic) const;

private:
    /// Configures the network links between a new host and the hosts in other racks.
    void link_racks(const std::string& name);
    std::vector<model::TopicPartition> partitions_now(std::string_view topic) const;

    sim::Simulation& simulation_;
    const Plan& plan_;
    const ExternalClients* external_clients_ = nullptr;
    std::unique_ptr<ClusterUnderTest> cluster_;
    std::unique_ptr<Logins> logins_;
    PoisonRecords poison_records_;
    std::map<model::BrokerId, std::string> names_;
    std::vector<std::string> brokers_;
    std::vector<std::string> controllers_;
    std::vector<std::string> zookeepers_;
    std::vector<std::string> nodes_;
    std::vector<std::string> clients_;
    std::vector<std::string> copies_;
    std::map<std::string, std::string> racks_;  // The rack of each host.
    std::vector<std::string> placed_;           // The hosts that have a rack and have been created.
    /// The partitions of the topics that are not in changed_topics_.
    std::vector<model::TopicPartition> fixed_partitions_;
    /// The most partitions that each topic of the plan can have.
    std::map<std::string, std::int32_t, std::less<>> most_partitions_;
    /// The results of address_of(), by the broker, the listener and the broker's settings.
    mutable std::map<std::tuple<std::string, std::string, model::config::Settings>, sim::Port,
                     std::less<>>
        ports_;
    std::set<std::string> changed_topics_;  // The topics that the plan's admin actions change.
    /// The processes that are not nodes: clients, and helpers such as the simulated administrator.
    std::map<std::string, sim::Process*, std::less<>> others_;
    std::map<std::string, Workload*, std::less<>> users_;           // The workload of each client.
    std::map<std::string, sim::ClockOptions, std::less<>> clocks_;  // The clock of each client.
    /// Maps each real client.id to the number that identifies it within the simulated host that all
    /// real clients share. See host_of_real_client().
    mutable std::map<std::string, std::uint32_t, std::less<>> host_parts_;
    /// The time of the first request of each real client.id. The key is the host id that
    /// host_of_real_client() returns for the client.id.
    mutable std::map<sim::HostId, sim::Instant> first_requests_;
};

}  // namespace assize::scenarios
