#include <algorithm>
#include <array>
#include <functional>

#include "checkers/core/witness.h"
#include "checkers/explain/advice/advice_row.h"
#include "checkers/explain/impact/outage_causes.h"

namespace assize::checkers::advice_rules {

namespace {

/// This timeout is long enough to tolerate a JVM pause or a few lost heartbeats.
constexpr sim::Duration kShortTimeout = sim::Duration::seconds(10);

void shorten(Situation& run, const Outage& outage, std::string where, sim::Duration present,
             sim::Duration proposed) {
    if (present > proposed && outage.length() > proposed)
        run.propose(std::move(where), present, proposed);
}

/// Proposes the value `kProposed` for a numeric setting of the topic that had the outage, if that
/// change would help.
template <std::int32_t TopicSetup::* kNumber, std::int32_t kProposed, class Helps>
void of_topic(Situation& run, const Outage& outage) {
    const std::string_view name =
        outage.kind == OutageKind::kNoGroupCoordinator         ? "__consumer_offsets"
        : outage.kind == OutageKind::kNoTransactionCoordinator ? "__transaction_state"
                                                               : topic_of(outage.subject);
    const TopicSetup* topic = run.setup.topic(name);
    if (!topic || !Helps()(kProposed, topic->*kNumber)) return;
    run.propose(name.starts_with("__") ? "brokers" : "topic " + topic->name, topic->*kNumber,
                kProposed);
}
constexpr auto lower_min_isr = of_topic<&TopicSetup::min_insync_replicas, 2, std::less<>>;

/// Three replicas survive the loss of one broker, and five survive the loss of two.
void more_replicas(Situation& run, const Outage& outage) {
    of_topic<&TopicSetup::replication_factor, 3, std::greater<>>(run, outage);
    if (run.changes.empty() && outage.processes.size() == 2)
        of_topic<&TopicSetup::replication_factor, 5, std::greater<>>(run, outage);
}

void broker_session(Situation& run, const Outage& outage) {
    constexpr sim::Duration kLeast = sim::Duration::seconds(6);
    const ClusterSetup& cluster = run.setup.cluster;
    const sim::Duration beat =
        run.setup.has_zookeeper() ? cluster.zookeeper_tick : cluster.heartbeat_interval;
    // With KRaft, only the controllers read this timeout.
    shorten(run, outage, run.setup.has_zookeeper() ? "brokers" : "controllers",
            enforced_session_timeout(run.setup), std::max(kLeast, beat * 3));
}

void replica_lag(Situation& run, const Outage& outage) {
    shorten(run, outage, "brokers", run.setup.cluster.replica_lag_time_max, kShortTimeout);
}

void more_voters(Situation& run, const Outage&) {
    const RunConfig& setup = run.setup;
    const std::int64_t present = setup.has_zookeeper()
                                     ? std::ssize(setup.zookeepers)
                                     : std::ranges::count(setup.nodes, true, &NodeSetup::is_voter);
    if (present < 5) run.propose("cluster", present, present < 3 ? 3 : 5);
}

/// Returns true if the consumer belongs to the group that had the outage.
bool is_member(const ConsumerSetup& consumer, const Outage& outage) {
    return consumer.membership && consumer.membership->group == outage.subject;
}

void instance_id(Situation& run, const Outage& outage) {
    for (const ConsumerSetup& each : run.setup.consumers) {
        if (is_member(each, outage)) run.propose(each.name, "none", each.name);
    }
}

void member_session(Situation& run, const Outage& outage) {
    const bool is_of_brokers = run.key != "session.timeout.ms";
    for (const ConsumerSetup& each : run.setup.consumers) {
        if (!is_member(each, outage)) continue;
        // Propose about three times the default heartbeat interval, which is 5 s with KIP-848 (a
        // broker setting) and 3 s with the classic protocol.
        shorten(run, outage, is_of_brokers ? "brokers" : each.name,
                each.membership->session_timeout,
                is_of_brokers ? sim::Duration::seconds(15) : kShortTimeout);
    }
}

void fewer_records(Situation& run, const Outage& outage) {
    constexpr sim::Duration kShortPoll = sim::Duration::seconds(1);
    for (const ConsumerSetup& each : run.setup.consumers) {
        if (!is_member(each, outage)) continue;
        const MembershipSetup& member = *each.membership;
        if (member.longest_processing <= std::max(member.processing, kShortPoll)) continue;
        run.propose(each.name, member.longest_processing / member.processing,
                    std::max<std::int64_t>(kShortPoll / member.processing, 1));
    }
}

void transaction_timeout(Situation& run, const Outage& outage) {
    if (const ProducerSetup* producer = run.setup.producer(outage.subject))
        shorten(run, outage, producer->name, producer->transaction_timeout, kShortTimeout);
}

struct OutageRow {
    std::string_view key;  // Matched against Outage::setting.
    std::string_view cost;
    void (*find)(Situation& run, const Outage& outage);
};

constexpr std::string_view kOfCopies =
    "each replica needs its own broker, disk space and network traffic";
constexpr std::string_view kOfInSync = "an acknowledged record may be on two replicas only";
constexpr std::string_view kOfSession = "a broker that pauses for longer loses its partitions";
constexpr std::string_view kOfVoters =
    "the quorum needs more machines, and three racks to survive the loss of one rack";

constexpr auto kOutageRows = std::to_array<OutageRow>({
    {"replication.factor", kOfCopies, more_replicas},
    {"offsets.topic.replication.factor",
     "each replica needs its own broker, and an existing topic has to be reassigned",
     more_replicas},
    {"transaction.state.log.replication.factor",
     "each replica needs its own broker, and an existing topic has to be reassigned",
     more_replicas},
    {"min.insync.replicas", kOfInSync, lower_min_isr},
    {"transaction.state.log.min.isr", kOfInSync, lower_min_isr},
    {"broker.session.timeout.ms", kOfSession, broker_session},
    {"zookeeper.session.timeout.ms", kOfSession, broker_session},
    {"replica.lag.time.max.ms", "a slow follower leaves the ISR sooner", replica_lag},
    {"controller.quorum.voters", kOfVoters, more_voters},
    {"zookeeper.connect", kOfVoters, more_voters},
    {"group.instance.id", "each member needs a unique id that stays the same when it restarts",
     instance_id},
    {"session.timeout.ms",
     "a longer pause causes a rebalance, and heartbeat.interval.ms must be at most a third of the "
     "timeout",
     member_session},
    {"group.consumer.session.timeout.ms",
     "a longer pause causes a rebalance, and group.consumer.min.session.timeout.ms must be lowered "
     "too",
     member_session},
    {"max.poll.records", "the application calls poll() and commits more often", fewer_records},
    {"transaction.timeout.ms", "a transaction that takes longer is aborted", transaction_timeout},
});

/// For each broker that advertises an address that clients cannot reach, proposes the broker's own
/// host name instead.
void add_addresses(std::vector<Advice>& advice, const RunConfig& setup) {
    constexpr const char* kKey = "advertised.listeners";
    std::set<std::int32_t> brokers;
    for (const WrongAddress& each : setup.wrong_addresses) {
        if (!brokers.insert(each.broker).second) continue;
        const std::string name = setup.node_name(each.broker);
        advice.push_back({"", name, kKey, setup.value_of(KeyOwner::kBrokers, name, kKey),
                          each.proposed,
                          "clients that cannot resolve that host name need a separate listener"});
    }
}

/// A client that waits for a silent broker does not notice that the cluster has recovered. Only
/// its own timeout can then shorten the wait.
void add_request_timeout(std::vector<Advice>& advice, const RunConfig& setup,
                         const ClientOutage& wait) {
    if (wait.longest_request <= kShortTimeout) return;
    const auto add = [&](KeyOwner owner, const std::string& name) {
        const std::string key = "request.timeout.ms";
        add_if_new(advice,
                   {"", name, key, setup.value_of(owner, name, key), ValueText(kShortTimeout).text,
                    "the client repeats a request that takes longer"});
    };
    if (wait.activity == Activity::kWrite) return add(KeyOwner::kProducer, wait.client);
    for (const ConsumerSetup& each : setup.consumers) {
        if (wait.client == (each.membership ? "group " + each.membership->group : each.name))
            add(KeyOwner::kConsumer, each.name);
    }
}

}  // namespace

void add_advice_for_outages(std::vector<Advice>& advice, const Situation& situation) {
    const RunImpact& run_impact = situation.verdict.run_impact;
    if (run_impact.longest_write_outage || run_impact.longest_read_outage)
        add_addresses(advice, situation.setup);
    for (const ClientOutage& each : situation.verdict.waits)
        add_request_timeout(advice, situation.setup, each);
    for (const Obstacle& each : run_impact.obstacles) {
        if (each.change && each.span.length() > kShortTimeout) add_if_new(advice, *each.change);
    }
    for (const Outage& outage : run_impact.cluster_outages) {
        for (const OutageRow& row : kOutageRows) {
            // A group that waits for a restarted member has two possible fixes.
            const bool is_other_fix =
                outage.setting == "group.instance.id" && row.key == "session.timeout.ms";
            if (row.key != outage.setting && !is_other_fix) continue;
            Situation run = situation;
            run.key = row.key;
            row.find(run, outage);
            for (Advice& change : run.changes) {
                change.cost = row.cost;
                add_if_new(advice, std::move(change));
            }
        }
    }
}

}  // namespace assize::checkers::advice_rules
