#include "scenarios/tools/audit/cluster/fault_rows.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "model/metadata/topic_name.h"
#include "scenarios/generate/plan_of.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/plan/topology.h"
#include "scenarios/tools/audit/cluster/assumptions.h"
#include "sim/invariant.h"

namespace assize::scenarios::audit {

namespace {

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

FaultLengths::FaultLengths(const Scenario& scenario) {
    using enum model::config::Scope;
    using namespace sim::literals;
    const auto time = [](const auto& owner, model::config::Scope scope, const char* key) {
        const std::int64_t ms = whole_number_in(value_in(owner.config, scope, key));
        return sim::Duration::milliseconds(std::min<std::int64_t>(ms, 600'000));
    };
    const ClusterScenario& cluster = scenario.cluster;
    // A ZooKeeper session can expire up to one tick (2 s) after its timeout.
    session = cluster.has_zookeeper() ? time(cluster, kBroker, "zookeeper.session.timeout.ms") + 2_s
                                      : time(cluster, kBroker, "broker.session.timeout.ms");
    down = std::max(kLongestFailover + 15_s, session + 10_s);
    // A follower leaves the ISR when its session with the controller expires, or when the leader
    // notices that the follower no longer fetches.
    lagging = std::min(session, time(cluster, kBroker, "replica.lag.time.max.ms") * 3 / 2) + 3_s;
    for (const auto& each : scenario.consumers) {
        member = std::max(member, time(each, kConsumer, "session.timeout.ms"));
        commit = std::max(commit, time(each, kConsumer, "auto.commit.interval.ms"));
    }
}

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
        add(fault::DiskFull{victim.target}, away_);
        // Mark the fault as optional, which allows it to have no effect. Some nodes never write to
        // their disk, so they do not notice that the disk is full.
        scenario_.faults.back().optional = true;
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
    void lost_response();
    void consumer_crash();

    Plan plan() && {
        scenario_.phases.faults = std::max(now_, end_);
        scenario_.phases.within = kLongestFailover + lengths_.session;
        return scenarios::plan_of(scenario_, seed_);
    }

private:
    struct Victim {
        Target target;
        bool has_volume;
        std::string partition = {};  // The partition that the victim leads.
        bool has_slow_followers = false;
    };

    std::size_t next_of(std::size_t alternatives) {
        return std::exchange(turn_, turn_ / alternatives) % alternatives;
    }
    sim::Duration seconds(std::int64_t least, std::int64_t most) {
        return sim::Duration::milliseconds(random_.between(least * 1000, most * 1000));
    }
    Victim named(const std::string& name) const {
        return {name, !sim::contains(cluster_.without_volume, name)};
    }
    Victim one_among(Target target, const std::vector<std::string>& names) const {
        return {std::move(target), std::ranges::all_of(names, [&](const std::string& name) {
                    return named(name).has_volume;
                })};
    }
    Victim leader_of(const TopicPlan& topic) const;
    Victim any_victim();
    void slow_down_followers(const Victim& leader);
    void restart_members_of(const Victim& coordinator);
    bool erases_disk(const Victim& victim, Death death) const;
    void kill(const Victim& victim, Death death);
    void shut_down(const std::string& name, sim::Duration away);
    /// Adds a fault that starts now, and extends the run until the cluster has reacted to the
    /// fault.
    void add(FaultAction action, std::optional<sim::Duration> lasts) {
        scenario_.faults.push_back(
            {.action = std::move(action), .begins = AtTime{now_}, .lasts = lasts});
        end_ = std::max(end_,
                        now_ + std::max(lasts.value_or(sim::Duration::zero()), lengths_.session) +
                            sim::Duration::seconds(4));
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
    /// How long a victim is unavailable. This can be shorter or longer than its session timeout.
    sim::Duration away_ = sim::Duration::zero();
};

/// Returns the simulated user topics that have at least `replicas` replicas.
std::vector<TopicPlan> topics_with_replicas(const Scenario& scenario, std::int16_t replicas) {
    std::vector<TopicPlan> topics = scenario.topics;
    std::erase_if(topics,
                  [&](const TopicPlan& each) { return each.replication_factor < replicas; });
    return topics;
}

TopicPlan topic_of_offsets(const Scenario& scenario) {
    return *format::find_topic(scenario, model::metadata::kOffsetsTopic);
}

std::vector<std::string> simulated_racks(const Scenario& scenario) {
    std::set<std::string> racks;
    for (const auto& [name, node] : scenario.cluster.nodes) {
        if (node.rack) racks.insert(*node.rack);
    }
    return {racks.begin(), racks.end()};
}

RowFaults::Victim RowFaults::leader_of(const TopicPlan& topic) const {
    Victim victim = one_among(fmt::format("leader({}-0)", topic.name),
                              topic.assignment.empty()
                                  ? format::names_of_brokers(scenario_)
                                  : std::vector{fmt::format("broker-{}", topic.assignment[0][0])});
    victim.partition = topic.name + "-0";
    return victim;
}

RowFaults::Victim RowFaults::any_victim() {
    const std::size_t role = next_of(5);
    const TopicPlan& topic = scenario_.topics[turn_ % scenario_.topics.size()];
    const bool is_second = turn_ % 2 == 1;
    const auto brokers = format::names_of_brokers(scenario_);
    if (role == 1) {
        const auto ids = format::names_of_transactional_ids(scenario_);
        const std::string client = is_second && !ids.empty() ? ids.front() : "group-1";
        return one_among(fmt::format("coordinator({})", client), brokers);
    }
    if (role == 3) {
        const auto voters = format::names_of_voters(scenario_);
        if (!scenario_.cluster.has_zookeeper()) return one_among("controller", voters);
        return is_second ? one_among("zookeeper leader", voters) : one_among("controller", brokers);
    }
    if (role == 4) return named(fmt::format("broker-{}", topic.assignment[0].back()));
    Victim victim = leader_of(topic);
    victim.has_slow_followers = role == 2 && topic.replication_factor > 1;
    return victim;
}

/// Makes the followers fall one second behind, as they would under load. Otherwise they would
/// replicate each record within a millisecond, because the simulated cluster is almost idle.
void RowFaults::slow_down_followers(const Victim& leader) {
    using namespace sim::literals;
    add(fault::Message{.api = "Fetch",
                       .from = {fmt::format("followers({})", leader.partition)},
                       .to = {leader.target},
                       .fate = fault::Message::Fate::kHold},
        1010_ms);
    scenario_.faults.back().optional = true;
    now_ = now_ + 1_s;
}

/// Stops the group members before their coordinator fails, and restarts them after the failure. The
/// restart forces the members to fetch their committed offsets. A member that kept running would
/// continue to read its partitions, so a loss of these offsets would go unnoticed.
void RowFaults::restart_members_of(const Victim& coordinator) {
    using namespace sim::literals;
    if (coordinator.target != "coordinator(group-1)") return;
    add(fault::ShutDown{list_of(format::names_of_consumers(scenario_))}, 3_s);
    now_ = now_ + 2_s;
}

bool RowFaults::erases_disk(const Victim& victim, Death death) const {
    if (death == Death::kDiskLoss || victim.has_volume) return death == Death::kDiskLoss;
    if (death == Death::kCrash) return cluster_.erased_by == ErasedBy::kEachRestart;
    return death == Death::kReplacement || cluster_.erased_by != ErasedBy::kNewContainer;
}

void RowFaults::kill(const Victim& victim, Death death) {
    if (erases_disk(victim, death)) {
        add(fault::Wipe{victim.target}, away_);
        if (death != Death::kDiskLoss) scenario_.faults.back().note = "It has no volume.";
    } else if (death == Death::kPowerLoss) {
        add(fault::PowerLoss{victim.target}, away_);
    } else {
        add(fault::Crash{victim.target}, away_);
    }
}

void RowFaults::shut_down(const std::string& name, sim::Duration away) {
    using namespace sim::literals;
    add(fault::ShutDown{name}, away);
    now_ = now_ + 2_s;
    away_ = away - 2_s;
    if (const Victim victim = named(name); !victim.has_volume) kill(victim, Death::kReplacement);
}

void RowFaults::isolation() {
    const Victim victim = any_victim();
    // In some runs, the clients can still reach the isolated node, so an isolated leader keeps
    // accepting records. For the seeds that are chosen here, the isolation lasts slightly longer
    // than the node's session timeout.
    const bool has_clients = next_of(4) >= 2 && format::names_of_nodes(scenario_).size() > 1;
    fault::Cut cut{.from = {victim.target}, .to = {"nodes"}};
    if (!has_clients) cut.to.emplace_back("clients");
    add(std::move(cut), away_);
}

void RowFaults::rolling_restart() {
    using namespace sim::literals;
    std::vector<std::string> nodes = format::names_of_nodes(scenario_);
    std::rotate(nodes.begin(), nodes.begin() + static_cast<std::ptrdiff_t>(next_of(nodes.size())),
                nodes.end());
    for (const std::string& name : nodes) {
        shut_down(name, 3_s);
        // Wait until the restarted node is in sync before the next node restarts. A restarted
        // broker can register only after its old session has expired. The exception is a broker in
        // ZooKeeper mode that closed its session during the shutdown.
        const bool has_closed = scenario_.cluster.has_zookeeper() && named(name).has_volume;
        const bool waits = name.starts_with("broker") && !has_closed;
        now_ = now_ + seconds(3, 4) + (waits ? lengths_.session + 3_s : 0_s);
    }
}

void RowFaults::rack_loss() {
    const std::vector<std::string> racks = simulated_racks(scenario_);
    const std::string& rack = racks[next_of(racks.size())];
    if (next_of(2) == 0 && scenario_.topics.back().replication_factor > 1) {
        slow_down_followers(leader_of(scenario_.topics.back()));
    }
    for (const auto& [name, node] : scenario_.cluster.nodes) {
        if (node.rack == rack) kill(named(name), Death::kPowerLoss);
    }
}

void RowFaults::quorum_loss() {
    const std::vector<std::string> voters = format::names_of_voters(scenario_);
    const std::size_t first = next_of(voters.size());
    away_ = lengths_.session + seconds(1, 6);
    for (std::size_t i = 0; i < (voters.size() + 1) / 2; ++i) {
        kill(named(voters[(first + i) % voters.size()]), Death::kCrash);
    }
}

template <RowFaults::Death kDeath>
void RowFaults::lagging_follower() {
    using namespace sim::literals;
    const std::vector<TopicPlan> topics = topics_with_replicas(scenario_, 2);
    const TopicPlan offsets = topic_of_offsets(scenario_);
    const bool is_of_offsets =
        (next_of(3) == 2 && offsets.replication_factor > 1) || topics.empty();
    const Victim leader = leader_of(is_of_offsets ? offsets : topics[next_of(topics.size())]);
    const sim::Duration lag = lengths_.lagging + seconds(1, 3);
    add(fault::Cut{.from = {fmt::format("follower({}, 0)", leader.partition)}, .to = {"nodes"}},
        lag + 10_ms);
    now_ = now_ + lag;
    kill(leader, kDeath);
}

template <RowFaults::Death kDeath>
void RowFaults::last_replica() {
    using namespace sim::literals;
    const std::vector<TopicPlan> topics = topics_with_replicas(scenario_, 3);
    const TopicPlan& topic = topics[next_of(topics.size())];
    const std::vector<std::int32_t>& replicas = topic.assignment[0];
    // Stop the followers with a controlled shutdown instead of a crash. If the brokers are also
    // controllers, stopping a broker can leave the controllers without a quorum. A controlled
    // shutdown removes the broker from the ISR while the quorum still exists.
    const sim::Duration loss = now_ + 4_s * (std::ssize(replicas) - 1) + seconds(0, 2);
    for (std::size_t i = 1; i < replicas.size(); ++i) {
        shut_down(fmt::format("broker-{}", replicas[i]), loss + 1_s - now_);
        now_ = now_ + 2_s;
    }
    now_ = loss;
    away_ = seconds(1, 8);
    const Victim leader = named(fmt::format("broker-{}", replicas[0]));
    kill(leader, kDeath);
    if (scenario_.cluster.has_zookeeper() || !erases_disk(leader, kDeath)) return;
    // The last replica has lost its disk. KRaft may wait five minutes before it elects this empty
    // replica as the leader. Request the election explicitly, because otherwise the run would end
    // before the records are lost.
    now_ = now_ + away_ + lengths_.session + 4_s;
    std::vector<TopicPlan> all = scenario_.topics;
    all.push_back(topic_of_offsets(scenario_));
    for (const TopicPlan& each : all) {
        add(fault::ElectLeader{each.name + "-0"}, std::nullopt);
        scenario_.faults.back().optional = true;
    }
    end_ = now_ + 4_s;
}

void RowFaults::lost_response() {
    using namespace sim::literals;
    fault::Message message{.api = "Produce", .side = fault::Message::Side::kResponse};
    if (next_of(2) == 0) {
        message.nth = 1;
        return add(message, 5_s);
    }
    message.fate = fault::Message::Fate::kHold;
    add(message, 2010_ms);
    scenario_.faults.back().optional = true;
    now_ = now_ + 2_s;
    add(fault::Reset{.from = {"clients"}, .to = {"brokers"}}, std::nullopt);
}

void RowFaults::consumer_crash() {
    using namespace sim::literals;
    const bool is_slow = next_of(2) == 0 &&
                         std::ranges::any_of(scenario_.consumers, [](const ConsumerScenario& each) {
                             return each.concurrent.has_value();
                         });
    away_ = seconds(1, 3);
    const std::vector<std::string> consumers = format::names_of_consumers(scenario_);
    for (const std::string& name : consumers) {
        FaultPlan crash{
            .action = fault::Crash{name},
            .begins = AtEvent{.when = {.event = "record_processed", .by = name}, .since = now_},
            .lasts = away_};
        if (is_slow) {
            // Slow down the consumer before it crashes, so that an automatic commit can include a
            // record that the consumer has not processed yet.
            add(fault::SlowProcessing{name, lengths_.commit + 3_s}, lengths_.commit + 2_s);
            crash.begins = AtTime{now_ + lengths_.commit + 2_s};
        }
        scenario_.faults.push_back(std::move(crash));
    }
    if (is_slow) now_ = now_ + lengths_.commit;
    end_ = now_ + lengths_.member + 8_s;
}

struct RowKind {
    enum class Needs : std::uint8_t { kNothing, kRacks, kTwoReplicas, kThreeReplicas };
    const char* fault;
    Frequency frequency;
    const char* subject;
    void (RowFaults::*add)();
    const char* description;
    Needs needs = Needs::kNothing;
};

using RowDeath = RowFaults::Death;
constexpr RowKind kRowKinds[] = {
    {"crash", Frequency::kCommon, "One crash", &RowFaults::one_death<RowDeath::kCrash>,
     "The process of {victim} is killed, and is down for {away}. {behind}"},
    {"rolling-restart", Frequency::kCommon, "A rolling restart", &RowFaults::rolling_restart,
     "Each node in turn is shut down for 3s, and has time to catch up before the next."},
    {"consumer-crash", Frequency::kCommon, "A crash of a consumer", &RowFaults::consumer_crash,
     "A member of a group is killed after a record, or during a slow one, and is started 1s to 3s "
     "later."},
    {"lost-response", Frequency::kCommon, "One lost response", &RowFaults::lost_response,
     "A broker writes a batch, but its response is dropped, or its connection is reset."},
    {"pause", Frequency::kCommon, "One paused node", &RowFaults::pause,
     "The process of {victim} freezes for {away}."},
    {"isolation", Frequency::kCommon, "One isolated node", &RowFaults::isolation,
     "The network separates {victim} from all hosts for {away}, or only from the nodes for "
     "{more}."},
    {"power-loss", Frequency::kCommon, "One power loss",
     &RowFaults::one_death<RowDeath::kPowerLoss>,
     "The host of {victim} loses its unsynced writes, and is down for {away}. {behind}"},
    {"disk-full", Frequency::kCommon, "One full disk", &RowFaults::full_disk,
     "The disk of {victim} is full for {away}; then the node is restarted."},
    {"disk-loss", Frequency::kCommon, "One lost disk", &RowFaults::one_death<RowDeath::kDiskLoss>,
     "The disk of {victim} is replaced by an empty one, which takes {away}. {behind}"},
    {"lagging-follower-then-crash", Frequency::kOccasional,
     "A crash of the leader while a follower lags", &RowFaults::lagging_follower<RowDeath::kCrash>,
     "{out} crashes for {away}.", RowKind::Needs::kTwoReplicas},
    {"rack-loss", Frequency::kOccasional, "One lost rack", &RowFaults::rack_loss,
     "All nodes of a rack lose power for {away}. Voters without a known rack are not affected.",
     RowKind::Needs::kRacks},
    {"quorum-loss", Frequency::kOccasional, "A lost quorum", &RowFaults::quorum_loss,
     "So many voters crash that the quorum has no majority for {more}."},
    {"restart-all", Frequency::kOccasional, "A restart of all brokers at once",
     &RowFaults::all_deaths<RowDeath::kReplacement>,
     "All brokers, in half of the runs also all voters, are killed and started 2s to 6s later."},
    {"lagging-follower-then-power-loss", Frequency::kRare,
     "A power loss of the leader while a follower lags",
     &RowFaults::lagging_follower<RowDeath::kPowerLoss>, "{out} loses power for {away}.",
     RowKind::Needs::kTwoReplicas},
    {"lagging-follower-then-disk-loss", Frequency::kRare,
     "A lost disk of the leader while a follower lags",
     &RowFaults::lagging_follower<RowDeath::kDiskLoss>, "{out} gets an empty disk, after {away}.",
     RowKind::Needs::kTwoReplicas},
    {"last-replica-power-loss", Frequency::kRare, "A power loss of the last replica in sync",
     &RowFaults::last_replica<RowDeath::kPowerLoss>,
     "The followers are shut down in turn. Then the leader loses power, and all are started.",
     RowKind::Needs::kThreeReplicas},
    {"last-replica-disk-loss", Frequency::kRare, "A lost disk of the last replica in sync",
     &RowFaults::last_replica<RowDeath::kDiskLoss>,
     "The followers are shut down in turn. Then the leader loses its disk, and all are started. "
     "With KRaft an operator then asks for the preferred leaders.",
     RowKind::Needs::kThreeReplicas},
    {"power-loss-all", Frequency::kRare, "A power loss of all brokers",
     &RowFaults::all_deaths<RowDeath::kPowerLoss>,
     "All brokers, in half of the runs also all voters, lose power for 2s to 6s."},
};

std::string why_not_applicable(const Scenario& scenario, RowKind::Needs needs) {
    using enum RowKind::Needs;
    if (needs == kRacks && simulated_racks(scenario).size() < 2) {
        return "broker.rack does not name two racks";
    }
    if (needs == kTwoReplicas && topics_with_replicas(scenario, 2).empty() &&
        topic_of_offsets(scenario).replication_factor == 1) {
        return "no topic has a follower";
    }
    if (needs == kThreeReplicas && topics_with_replicas(scenario, 3).empty()) {
        return "no topic has two followers";
    }
    return {};
}

}  // namespace

std::vector<Row> rows_of(const SmallCluster& cluster) {
    const FaultLengths lengths(cluster.scenario);
    std::vector<Row> rows;
    for (const RowKind& kind : kRowKinds) {
        Row row{.fault = kind.fault, .subject = kind.subject, .frequency = kind.frequency};
        if (!cluster.without_volume.empty() && row.fault.find("restart") != std::string::npos) {
            row.subject += " with new containers";
        }
        row.not_applicable = why_not_applicable(cluster.scenario, kind.needs);
        row.description = fmt::format(
            fmt::runtime(kind.description),
            fmt::arg("victim", "a leader, a follower, a coordinator or the active controller"),
            fmt::arg("behind",
                     "In some runs the followers are 1s behind, as under load. If the node is a "
                     "coordinator, the consumers also restart."),
            fmt::arg("out", "One follower is cut off until it has left the ISR. Then the leader"),
            fmt::arg("away", "1s to " + to_words(lengths.down)),
            fmt::arg("more", "up to " + to_words(lengths.session + sim::Duration::seconds(6))));
        rows.push_back(std::move(row));
    }
    return rows;
}

Plan plan_of(const SmallCluster& cluster, std::string_view fault, std::uint64_t seed) {
    const RowKind* kind = std::ranges::find(kRowKinds, fault, &RowKind::fault);
    INVARIANT(kind != std::end(kRowKinds), "the fault is that of a row");
    RowFaults faults(cluster, seed);
    if (why_not_applicable(cluster.scenario, kind->needs).empty()) (faults.*kind->add)();
    Plan plan = std::move(faults).plan();
    plan.title = kind->subject;
    return plan;
}

}  // namespace assize::scenarios::audit
