#include <algorithm>
#include <array>
#include <cstdlib>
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
    if (run.changes.empty() && outage.kind == OutageKind::kBelowMinIsr &&
        outage.processes.size() == 1)
        of_topic<&TopicSetup::replication_factor, 4, std::greater<>>(run, outage);
    if (run.changes.empty() && outage.processes.size() == 2)
        of_topic<&TopicSetup::replication_factor, 5, std::greater<>>(run, outage);
}

void broker_session(Situation& run, const Outage& outage) {
    constexpr sim::Duration kLeast = sim::Duration::seconds(6);
    const ClusterSetup& cluster = run.setup.cluster;
    const sim::Duration beat =
        run.setup.has_zookeeper() ? cluster.zookeeper_tick : cluster.heartbeat_interval;
    // With KRaft, only the controllers read this timeout.
    sim::Duration longest = sim::Duration::zero();
    for (const NodeSetup& node : run.setup.nodes) {
        if (run.setup.has_zookeeper() || node.is_voter)
            longest = std::max(longest, session_timeout_at(node.name, run.setup));
    }
    shorten(run, outage, run.setup.has_zookeeper() ? "brokers" : "controllers",
            outage.timeout.value_or(longest), std::max(kLeast, beat * 3));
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
    const bool concerns_brokers = run.key != "session.timeout.ms";
    for (const ConsumerSetup& each : run.setup.consumers) {
        if (!is_member(each, outage)) continue;
        // Propose about three times the default heartbeat interval, which is 5 s with KIP-848 (a
        // broker setting) and 3 s with the classic protocol.
        shorten(run, outage, concerns_brokers ? "brokers" : each.name,
                each.membership->session_timeout,
                concerns_brokers ? sim::Duration::seconds(15) : kShortTimeout);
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
    void (*find)(Situation& run, const Outage& outage);
};

constexpr auto kOutageRows = std::to_array<OutageRow>({
    {"replication.factor", more_replicas},
    {"offsets.topic.replication.factor", more_replicas},
    {"transaction.state.log.replication.factor", more_replicas},
    {"min.insync.replicas", lower_min_isr},
    {"transaction.state.log.min.isr", lower_min_isr},
    {"broker.session.timeout.ms", broker_session},
    {"zookeeper.session.timeout.ms", broker_session},
    {"replica.lag.time.max.ms", replica_lag},
    {"controller.quorum.voters", more_voters},
    {"zookeeper.connect", more_voters},
    {"group.instance.id", instance_id},
    {"session.timeout.ms", member_session},
    {"group.consumer.session.timeout.ms", member_session},
    {"max.poll.records", fewer_records},
    {"transaction.timeout.ms", transaction_timeout},
});

/// For each broker that advertises an address that clients cannot reach, proposes the broker's own
/// host name instead.
void add_addresses(std::vector<Advice>& advice, const RunConfig& setup) {
    constexpr const char* kKey = "advertised.listeners";
    std::set<std::int32_t> brokers;
    for (const WrongAddress& each : setup.wrong_addresses) {
        if (!brokers.insert(each.broker).second) continue;
        const std::string name = setup.node_name(each.broker);
        advice.push_back(
            {"", name, kKey, setup.value_of(KeyOwner::kBrokers, name, kKey), each.proposed});
    }
}

/// A client that waits for a silent broker, or has old metadata, does not notice that the cluster
/// has recovered. Only its own timeouts can then shorten the wait.
void add_timeouts_of_client(std::vector<Advice>& advice, const RunConfig& setup,
                            const ClientOutage& wait) {
    const auto lower = [&](const std::string& key, const ValueText& proposed) {
        const auto add = [&](KeyOwner owner, const std::string& name) {
            const std::string present = setup.value_of(owner, name, key);
            if (std::atoll(present.c_str()) > std::atoll(proposed.text.c_str()))
                add_if_new(advice, {"", name, key, present, proposed.text});
        };
        if (wait.activity == Activity::kWrite) add(KeyOwner::kProducer, wait.client);
        // The consumers wait for a silent leader too. That does not show while nothing is written.
        const bool hides_readers = wait.activity == Activity::kWrite &&
                                   wait.kind == OutageKind::kNoLeader &&
                                   key == "request.timeout.ms";
        for (const ConsumerSetup& each : setup.consumers) {
            const std::string reader =
                each.membership ? "group " + each.membership->group : each.name;
            if (hides_readers ? sim::contains(each.topics, wait.topic)
                              : wait.activity == Activity::kRead && wait.client == reader)
                add(KeyOwner::kConsumer, each.name);
        }
    };
    if (wait.longest_request > kShortTimeout) lower("request.timeout.ms", kShortTimeout);
    if (wait.length() <= kOrdinaryFailover) return;
    if (wait.own_reason == WaitReason::kProcessing) lower("max.poll.records", "1");
    if (wait.own_reason == WaitReason::kOldMetadata) lower("metadata.max.age.ms", kShortTimeout);
    if (wait.own_reason == WaitReason::kNoResponse && wait.longest_request * 4 < wait.length() * 3)
        lower("socket.connection.setup.timeout.max.ms", sim::Duration::seconds(3));
}

std::vector<const ConsumerSetup*> members_of(const std::string& group, const RunConfig& setup) {
    std::vector<const ConsumerSetup*> members;
    for (const ConsumerSetup& each : setup.consumers) {
        if (each.membership && each.membership->group == group) members.push_back(&each);
    }
    return members;
}

void add_members(std::vector<Advice>& advice, const std::string& group, std::int64_t wanted,
                 const RunConfig& setup) {
    const std::int64_t present = std::ssize(members_of(group, setup));
    if (0 < present && present < wanted)
        add_if_new(advice, {"", "group " + group, "members", std::to_string(present),
                            std::to_string(wanted)});
}

/// Proposes up to four times as many members. A member beyond the partitions of a topic is idle.
void add_members_for_lag(std::vector<Advice>& advice, const std::string& group,
                         const RunConfig& setup) {
    const auto members = members_of(group, setup);
    std::int64_t partitions = 0;
    for (const ConsumerSetup* member : members) {
        for (const std::string& topic : member->topics)
            partitions = std::max(partitions, std::ssize(setup.partitions_of(topic)));
    }
    add_members(advice, group, std::min(partitions, std::ssize(members) * 4), setup);
}

/// A member can take over from an absent one only if it exists, and if the other's session ends.
void add_takeover(std::vector<Advice>& advice, Situation run, const Outage& outage) {
    if (outage.kind != OutageKind::kDeadMember || outage.length() <= kOrdinaryFailover) return;
    // A second member repeats or skips records after a crash just as the first one does. It would
    // seem to prevent that whenever it takes the partitions away from the target of the fault. So
    // it is proposed only if the outage is the worse problem.
    const GroupSummary* group =
        sim::find_by(run.verdict.groups, outage.subject, &GroupSummary::group);
    if (!group || group->causes.empty() || lead_of(run.verdict).kind == Lead::Kind::kOutage)
        add_members(advice, outage.subject, 2, run.setup);
    const auto members = members_of(outage.subject, run.setup);
    if (members.empty()) return;
    const bool is_classic =
        run.setup.value_of(KeyOwner::kConsumer, members[0]->name, "group.protocol") != "consumer";
    run.key = is_classic ? "session.timeout.ms" : "group.consumer.session.timeout.ms";
    member_session(run, outage);
    for (Advice& change : run.changes) add_if_new(advice, std::move(change));
}

}  // namespace

void add_advice_for_outages(std::vector<Advice>& advice, const Situation& situation) {
    const RunImpact& run_impact = situation.verdict.run_impact;
    if (run_impact.longest_write_outage || run_impact.longest_read_outage)
        add_addresses(advice, situation.setup);
    for (const ClientOutage& each : situation.verdict.waits)
        add_timeouts_of_client(advice, situation.setup, each);
    for (const Lead& lead : leads_of(situation.verdict)) {
        if (lead.kind != Lead::Kind::kLag || lead.reader->busy * 2 < lead.reader->longest_delay)
            continue;
        add_members_for_lag(advice, lead.reader->reader, situation.setup);
    }
    for (const Outage& outage : run_impact.cluster_outages) {
        for (const OutageRow& row : kOutageRows) {
            // Some outages have a second fix: a shorter session, or more replicas.
            const bool is_other_fix =
                (outage.setting == "group.instance.id" && row.key == "session.timeout.ms") ||
                (outage.kind == OutageKind::kBelowMinIsr && &row == &kOutageRows.front());
            if (row.key != outage.setting && !is_other_fix) continue;
            Situation run = situation;
            run.key = row.key;
            row.find(run, outage);
            for (Advice& change : run.changes) add_if_new(advice, std::move(change));
        }
        add_takeover(advice, situation, outage);
    }
}

}  // namespace assize::checkers::advice_rules
