#include "checkers/explain/advice/advice_for_outages.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/explain/advice/changes.h"
#include "checkers/properties/refusals.h"

namespace assize::checkers {

namespace changes_for_outages {

namespace {

using Changes = std::vector<Change>;

/// Long enough for a pause of the JVM or a few lost heartbeats.
constexpr sim::Duration kShortTimeout = sim::Duration::seconds(10);

Changes shorter(std::string where, sim::Duration present, sim::Duration proposed,
                const Outage& outage) {
    if (present <= proposed || outage.length() <= proposed) return {};
    return {{std::move(where), in_milliseconds(present), in_milliseconds(proposed)}};
}

/// Sets a number of the topic of an outage, if that changes it in the direction that helps.
template <std::int32_t TopicSetup::*kNumber, std::int32_t kProposed, class Helps>
Changes of_topic(const Outage& outage, const RunConfig& setup) {
    const std::string_view name =
        outage.kind == OutageKind::kNoGroupCoordinator         ? "__consumer_offsets"
        : outage.kind == OutageKind::kNoTransactionCoordinator ? "__transaction_state"
                                                               : topic_of(outage.subject);
    const TopicSetup* topic = setup.topic(name);
    if (!topic || !Helps()(kProposed, topic->*kNumber)) return {};
    return {{name.starts_with("__") ? "brokers" : "topic " + topic->name,
             std::to_string(topic->*kNumber), std::to_string(kProposed)}};
}
constexpr auto more_replicas = of_topic<&TopicSetup::replication_factor, 3, std::greater<>>;
constexpr auto lower_min_isr = of_topic<&TopicSetup::min_insync_replicas, 2, std::less<>>;

Changes broker_session(const Outage& outage, const RunConfig& setup) {
    constexpr sim::Duration kLeast = sim::Duration::seconds(6);
    const sim::Duration beat =
        setup.has_zookeeper() ? setup.cluster.zookeeper_tick : setup.cluster.heartbeat_interval;
    return shorter("brokers", setup.cluster.session_timeout, std::max(kLeast, beat * 3), outage);
}

Changes replica_lag(const Outage& outage, const RunConfig& setup) {
    return shorter("brokers", setup.cluster.replica_lag_time_max, kShortTimeout, outage);
}

Changes more_voters(const Outage&, const RunConfig& setup) {
    const std::int64_t present = setup.has_zookeeper()
                                     ? std::ssize(setup.zookeepers)
                                     : std::ranges::count(setup.nodes, true, &NodeSetup::is_voter);
    if (present >= 5) return {};
    const auto nodes = [](std::int64_t count) {
        return std::to_string(count) + (count == 1 ? " node" : " nodes");
    };
    std::set<std::string> racks;
    for (const NodeSetup& node : setup.nodes) racks.insert(node.rack);
    // One of two racks has at least half of the voters, however many there are.
    const char* where = racks.size() == 2 && !racks.contains("") ? " in three racks" : "";
    return {{"cluster", nodes(present), nodes(present < 3 ? 3 : 5) + where}};
}

/// Calls make(consumer, membership) for each member of the group of an outage.
template <class Make>
Changes of_members(const Outage& outage, const RunConfig& setup, Make make) {
    Changes changes;
    for (const ConsumerSetup& each : setup.consumers) {
        if (!each.membership || each.membership->group != outage.subject) continue;
        for (Change& change : make(each.name, *each.membership))
            changes.push_back(std::move(change));
    }
    return changes;
}

Changes instance_id(const Outage& outage, const RunConfig& setup) {
    return of_members(outage, setup, [](const std::string& name, const MembershipSetup&) {
        return Changes{{name, "none", name}};
    });
}

Changes member_session(const Outage& outage, const RunConfig& setup) {
    const bool is_of_brokers = outage.setting != "session.timeout.ms";
    return of_members(outage, setup, [&](const std::string& name, const MembershipSetup& member) {
        // Three heartbeats, by the defaults of either protocol.
        return shorter(is_of_brokers ? "brokers" : name, member.session_timeout,
                       is_of_brokers ? sim::Duration::seconds(15) : kShortTimeout, outage);
    });
}

Changes fewer_records(const Outage& outage, const RunConfig& setup) {
    return of_members(outage, setup, [](const std::string& name, const MembershipSetup& member) {
        if (member.longest_processing <= std::max(member.processing, sim::Duration::seconds(1)))
            return Changes();
        const std::int64_t proposed =
            std::max<std::int64_t>(sim::Duration::seconds(1) / member.processing, 1);
        return Changes{{name, std::to_string(member.longest_processing / member.processing),
                        std::to_string(proposed)}};
    });
}

Changes transaction_timeout(const Outage& outage, const RunConfig& setup) {
    const ProducerSetup* producer = setup.producer(outage.subject);
    return producer ? shorter(producer->name, producer->transaction_timeout, kShortTimeout, outage)
                    : Changes();
}

struct Row {
    std::string_view key;  // Outage::setting
    std::string_view cost;
    Changes (*find)(const Outage& outage, const RunConfig& setup);
};

constexpr std::string_view kOfCopies =
    "each replica needs its own broker, disk space and network traffic";
constexpr std::string_view kOfInSync = "an acknowledged record may be on two replicas only";
constexpr std::string_view kOfSession = "a broker that pauses for longer loses its partitions";
constexpr std::string_view kOfVoters = "the quorum needs more machines";

constexpr auto kRows = std::to_array<Row>({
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

/// Advises the own host name to each broker that advertises an address that clients cannot reach.
void add_addresses(std::vector<Advice>& advice, const RunConfig& setup) {
    constexpr const char* kKey = "advertised.listeners";
    for (const NodeSetup& node : setup.nodes) {
        const std::string address = unreachable_address(node.id, setup);
        if (!node.is_broker || address.empty()) continue;
        const std::string present = setup.value_of(KeyOwner::kBrokers, node.name, kKey);
        std::string proposed = present;
        proposed.replace(present.find(address), address.rfind(':'), node.name);
        advice.push_back({"", node.name, kKey, present, std::move(proposed),
                          "clients that cannot resolve that host name need a separate listener"});
    }
}

}  // namespace

}  // namespace changes_for_outages

void add_advice_for_outages(std::vector<Advice>& advice, const RunImpact& run_impact,
                            const RunConfig& setup) {
    using changes_for_outages::kRows;
    if (run_impact.longest_write_outage || run_impact.longest_read_outage)
        changes_for_outages::add_addresses(advice, setup);
    for (const Outage& outage : run_impact.cluster_outages) {
        const auto row = std::ranges::find(kRows, outage.setting, &changes_for_outages::Row::key);
        if (row == kRows.end()) continue;
        for (Change& change : row->find(outage, setup)) {
            const auto is_same = [&](const Advice& each) {
                return each.where == change.where && each.key == row->key;
            };
            if (std::ranges::any_of(advice, is_same)) continue;
            advice.push_back({.property = {},
                              .where = std::move(change.where),
                              .key = outage.setting,
                              .present = std::move(change.present),
                              .proposed = std::move(change.proposed),
                              .cost = std::string(row->cost)});
        }
    }
}

}  // namespace assize::checkers
