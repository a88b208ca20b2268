#pragma once

#include "scenarios/audit/cluster/small_cluster.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::audit {

/// The durations of faults. They are derived from the user's timeouts, so that a fault lasts long
/// enough for Kafka to react to it.
struct FaultLengths {
    /// The time after which a silent broker is considered dead.
    sim::Duration session = sim::Duration::zero();
    /// A downtime that is long enough for an outage to count as an impact.
    sim::Duration down = sim::Duration::zero();
    /// The time after which a lagging follower has left the ISR.
    sim::Duration lagging = sim::Duration::zero();
    /// The time after which a silent group member is considered dead.
    sim::Duration member = sim::Duration::zero();
    sim::Duration commit = sim::Duration::zero();  // The interval between automatic offset commits.

    explicit FaultLengths(const Scenario& scenario);
};

/// Builds the faults of one run. To choose among n alternatives, such as the node to crash, the
/// class takes the seed modulo n. Consecutive seeds therefore try every alternative. The times of
/// the faults are random.
class RowFaults {
public:
    /// The ways in which a node can die. kReplacement is a crash after which the node's container
    /// is replaced by a new container.
    enum class Death : std::uint8_t { kCrash, kReplacement, kPowerLoss, kDiskLoss };

    RowFaults(const SmallCluster& cluster, std::uint64_t seed)
        : cluster_(cluster),
          scenario_(cluster.scenario),
          lengths_(scenario_),
          seed_(seed),
          turn_(seed),
          random_(sim::Random(seed).split("audit")) {
        // Let the consumer groups commit before the first fault, as in a production cluster.
        now_ = lengths_.commit + seconds(1, 5);
        const sim::Duration little = seconds(1, 4);
        const sim::Duration more = lengths_.session + seconds(2, 6);
        // Choose the duration of the fault. Only a quarter of the seeds get a long fault, because
        // long runs are the most expensive. The choice changes only every five seeds, so that each
        // duration is tried with each of the five roles that the failing node can have.
        const std::uint64_t length = seed / 5 % 4;
        away_ = length == 0 ? lengths_.down : length == 1 ? little : more;
    }

    template <Death kDeath>
    void one_death() {
        const Victim victim = any_victim();
        if (victim.has_slow_followers) slow_down_followers(victim);
        restart_members_of(victim);
        kill(victim, kDeath);
    }
    void full_disk() {
        const Victim victim = any_victim();
        restart_members_of(victim);
        // Mark the fault as optional, which allows it to have no effect. Some nodes never write to
        // their disk, so they do not notice that the disk is full.
        add(fault::DiskFull{victim.target}, away_).optional = true;
        // End the faults phase together with the fault. A broker exits when its disk is full, and
        // is not restarted until the healing phase, so it cannot recover any earlier.
        end_ = now_ + away_;
    }
    void pause() { add(fault::Pause{any_victim().target}, away_); }
    void isolation();
    void rolling_restart();
    void rack_loss();
    void quorum_loss();
    template <Death kDeath>
    void all_deaths() {
        // Some runs leave the voters up, because brokers and voters are often on different hosts
        // and do not fail together.
        const bool with_voters = next_of(2) == 0;
        away_ = seconds(2, 6);
        for (const std::string& name : with_voters ? format::names_of_nodes(scenario_)
                                                   : format::names_of_brokers(scenario_)) {
            kill(named(name), kDeath);
        }
    }
    template <Death kDeath>
    void lagging_follower();
    template <Death kDeath>
    void last_replica();
    void stale_replica();
    void lost_response();
    void consumer_crash();
    // The following faults are defined in operation_faults.cpp.
    void rolling_update();
    void new_address();
    void slow_recovery();
    void remote_client();
    void wrong_id();
    void dns_outage();
    void idle_connection();
    void offset_reset();
    void poison_record();

    Plan plan() && {
        scenario_.phases.faults = std::max(now_, end_);
        scenario_.phases.within = kLongestFailover + lengths_.session + recovery_;
        return scenarios::plan_of(scenario_, seed_);
    }

private:
    struct Victim {
        Target target;
        std::optional<ErasedBy> erased_by = std::nullopt;  // Not set if the node has a volume.
        std::string partition = {};                        // The partition that the victim leads.
        bool has_slow_followers = false;
    };

    std::size_t next_of(std::size_t alternatives) {
        return std::exchange(turn_, turn_ / alternatives) % alternatives;
    }
    sim::Duration seconds(std::int64_t least, std::int64_t most) {
        return sim::Duration::milliseconds(random_.between(least * 1000, most * 1000));
    }
    Victim named(const std::string& name) const { return one_among(name, {name}); }
    /// Returns a victim that has the least durable storage of the nodes that `target` may select.
    Victim one_among(Target target, const std::vector<std::string>& names) const {
        Victim victim{std::move(target)};
        for (const auto& [name, eraser] : cluster_.without_volume) {
            if (sim::contains(names, name) && victim.erased_by < eraser) victim.erased_by = eraser;
        }
        return victim;
    }
    Victim leader_of(const TopicPlan& topic) const;
    Victim any_victim();
    std::string any_broker();
    void use_containers();
    void advertise(Advertised address);
    void slow_down_followers(const Victim& leader);
    void restart_members_of(const Victim& coordinator);
    bool erases_disk(const Victim& victim, Death death) const;
    void kill(const Victim& victim, Death death);
    void shut_down(const std::string& name, sim::Duration away);
    /// Adds a fault that starts now, and extends the run until the cluster has reacted to the
    /// fault.
    FaultPlan& add(FaultAction action, std::optional<sim::Duration> lasts = std::nullopt) {
        end_ = std::max(end_,
                        now_ + std::max(lasts.value_or(sim::Duration::zero()), lengths_.session) +
                            sim::Duration::seconds(4));
        return scenario_.faults.emplace_back(
            FaultPlan{.action = std::move(action), .begins = AtTime{now_}, .lasts = lasts});
    }

    const SmallCluster& cluster_;
    Scenario scenario_;
    const FaultLengths lengths_;
    const std::uint64_t seed_;
    /// Starts as the seed. To choose among n alternatives, next_of(n) returns this value modulo n,
    /// and then divides the value by n.
    std::uint64_t turn_;
    sim::Random random_;
    sim::Duration now_ = sim::Duration::zero();  // The time since the start of the faults phase.
    sim::Duration end_ = sim::Duration::zero();  // The end of the faults phase.
    /// The downtime of a victim. It can be shorter or longer than its session timeout.
    sim::Duration away_ = sim::Duration::zero();
    sim::Duration recovery_ = sim::Duration::zero();  // The longest time that log recovery takes.
};

}  // namespace assize::scenarios::audit
