#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/caveats/trackers/white_box_trackers.h"
#include "checkers/invariants/white_box.h"
#include "client_history.h"
#include "model/cluster.h"
#include "sim/disk/fault.h"
#include "sim/disk/fault_guard.h"
#include "sim/network/host_set.h"
#include "sim/network/rule.h"
#include "sim/network/rule_guard.h"
#include "sim/random.h"
#include "sim/simulation.h"
#include "sim/trace_file.h"

namespace assize::model {

namespace client {
class Producer;
}

using namespace sim::literals;

/// Parameters of a trial.
struct TrialOptions {
    std::string name = {};  // Of the scenario: the test case's.
    std::uint64_t seed = 1;
    ClusterConfig cluster;
    std::string reproduce = {};   // What to run to see this very trial again.
    std::string trace_file = {};  // Where to write all facts; nowhere when empty.
    std::int32_t partitions = 3;
    std::int16_t replication_factor = 3;
    sim::Duration settles_within = 120_s;                    // After the last fault has ended.
    std::map<std::string, std::string> topic_settings = {};  // Beside min.insync.replicas=2.
};

/// Returns settings with short timeouts, so that a cluster detects and repairs failures within
/// seconds, and a trial can have more faults.
config::Settings hasty_settings();
/// Returns options for this number of brokers and three controllers, with short timeouts.
TrialOptions separate(std::int32_t brokers);

/// A cluster, two producers with acks=all and two consumers on the topic "orders", and injected
/// faults. The run depends only on the options.
class Trial {
public:
    explicit Trial(TrialOptions options);
    ~Trial();
    Trial(const Trial&) = delete;
    Trial& operator=(const Trial&) = delete;

    // --- Phases of a trial: start, then faults, then finish.

    /// Starts the cluster, creates the topic, and waits for the warm-up of the clients.
    void start();
    /// Ends all faults, restarts all stopped nodes, waits until the cluster has recovered, and
    /// checks. Losses that the checkers' oracle allows are excluded from the checks of the clients.
    void finish();
    /// Returns descriptions of all violations; empty if there are none.
    const std::vector<std::string>& wrong() const { return wrong_; }
    std::uint64_t hash() { return simulation_.trace().hash(); }

    // --- Fault injection.

    Cluster& cluster() { return *cluster_; }
    sim::Simulation& simulation() { return simulation_; }
    sim::Random& random() { return random_; }
    const TrialOptions& options() const { return options_; }

    void go_on(sim::Duration duration) { simulation_.run_for(duration); }
    /// Runs for a random time between the two.
    void go_on(sim::Duration least, sim::Duration most) { go_on(random_.between(least, most)); }
    /// Runs until `holds` is true. The trial fails with the message `what` if that takes too long.
    bool await(sim::Duration patience, const std::string& what, const std::function<bool()>& holds);

    std::vector<std::string> brokers() const { return brokers_; }
    std::vector<std::string> controllers() const { return controllers_; }
    std::string some_of(const std::vector<std::string>& names);
    /// Returns all brokers except one.
    std::vector<std::string> other_brokers(std::string_view but) const;
    TopicPartition some_partition();
    /// Returns the leader of a random partition, or a random broker if there is none.
    std::string some_leader();
    /// Returns a broker with a replica of that partition that is not the leader.
    std::string some_follower();
    /// Returns the leader of the quorum, or a random controller if there is none.
    std::string active_controller();
    sim::HostId host(std::string_view node) const { return cluster_->host(node).id(); }
    sim::HostSet hosts(const std::vector<std::string>& nodes) const;
    std::vector<sim::HostId> client_hosts() const { return client_hosts_; }

    /// Installs a rule until heal().
    void install(std::unique_ptr<sim::Rule> rule);
    void install(std::string_view node, sim::DiskFault fault);
    /// Ends one random network fault.
    void remove_some_fault();
    void heal();
    void restart_if_dead(const std::string& node);
    /// Moves random replicas to other brokers, until the end of the faults.
    void start_moving_replicas();
    /// Returns true if all brokers are running and all replicas are in sync.
    bool is_whole() const;
    void await_whole(sim::Duration patience) {
        await(patience, "a whole cluster", [this] { return is_whole(); });
    }

    /// Runs a client until it ends, or until the end of the simulation.
    sim::Process& run_client(const std::string& name, sim::FiberBody body);
    config::AdminConfig admin_config() const;

private:
    void create_topic();
    void produce(sim::Fiber& fiber, int number);
    void produce_last(sim::Fiber& fiber);
    void send(sim::Fiber& fiber, client::Producer& producer, const std::string& value,
              std::int32_t partition);
    void consume(sim::Fiber& fiber, const std::string& name);
    config::ProducerConfig producer_config(sim::Random& random) const;
    void move_replicas(sim::Fiber& fiber);
    bool replicas_are_in_sync() const;
    void note_legal_losses();
    void judge_indexes();
    std::string state() const;

    static constexpr int kProducers = 2;
    static constexpr int kConsumers = 2;

    const TrialOptions options_;
    ClientHistory history_;  // Outlives the trace.
    sim::Simulation simulation_;
    checkers::WhiteBox white_box_;
    checkers::WhiteBoxTrackers trackers_{white_box_};
    std::unique_ptr<sim::TraceFile> trace_file_;
    sim::Random random_;  // For faults.
    std::vector<sim::HostId> client_hosts_;
    std::map<std::string, sim::Process*> clients_;
    std::unique_ptr<Cluster> cluster_;
    std::vector<std::string> brokers_;
    std::vector<std::string> controllers_;
    std::vector<sim::RuleGuard> rules_;
    std::vector<sim::DiskFaultGuard> disk_faults_;
    std::vector<std::string> wrong_;
    std::size_t indexes_judged_ = 0;  // Of so many brokers.
    bool producing_ = true;
    bool moving_ = true;
};

/// The faults of a trial.
using Faults = std::function<void(Trial&)>;

/// Runs a trial for 50 seeds (or $ASSIZE_SEEDS), or only for $ASSIZE_SEED; then the
/// facts are written to the file $ASSIZE_TRACE, if set. Reports each seed with a
/// violation, and the command to reproduce it. Some seeds run twice: they must produce
/// the same trace.
void try_seeds(TrialOptions options, const Faults& faults);

}  // namespace assize::model
