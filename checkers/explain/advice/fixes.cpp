#include "checkers/explain/advice/fixes.h"

#include <algorithm>
#include <array>

namespace assize::checkers {

namespace fix_table {

using namespace prevents;
using enum FixRule::Of;
using enum FixRule::If;

constexpr std::string_view kAsAbove;

constexpr FixRule kRows[] = {
    {"advertised.address",
     kOther,
     "clients must be able to resolve the names",
     {kAll, kContainers, "name", "", "remote-client rolling-update new-address"}},
    {"grace.period",
     kLess,
     "a node that hangs is replaced later",
     {kAll, kContainers, "30", "", "rolling-update new-address"}},
    {"startupProbe",
     kLess,
     "a start that hangs is noticed later",
     {kAll, kContainers, "600", "", "slow-recovery rolling-update new-address"}},
    {"minReadySeconds",
     kLess,
     "the restart takes longer",
     {kAll, kContainers, "60", "", "rolling-update"}},
    {"connections.max.idle.ms",
     kMore,
     "more connections are opened",
     {kAll, kProducers, "180000", "", "idle-connection"}},
    {"max.poll.interval.ms",
     kLess,
     "a group waits longer for a member that hangs",
     {kAll, kConsumers, "300000", "", "poison-record"}},
    {"acks",
     kOther,
     "each send waits for all in-sync replicas",
     {kLoss | kSkips, kProducers, "all"}},
    {"enable.idempotence",
     kOther,
     "idempotence requires acks=all, and at most 5 requests in flight",
     {kDuplicates | kReordering, kProducers, "true",
      "acks max.in.flight.requests.per.connection retries"}},
    {"max.in.flight.requests.per.connection",
     kMore,
     "throughput is lower, because the producer waits for each response",
     {kNothing, kProducers, "5"}},
    {"retries",
     kLess,
     "a send can take up to delivery.timeout.ms, and needs enable.idempotence=true to be written "
     "only once",
     {kWriteOutage | kFailedSends, kProducers, "2147483647"}},
    {"retries", kZero, kAsAbove, {kNothing, kProducers, "2147483647"}},
    {"delivery.timeout.ms",
     kLess,
     "the application learns of a failure only after that time",
     {kFailedSends, kProducers, "120000"}},
    {"max.block.ms",
     kLess,
     "a call can block the application for that long",
     {kFailedSends, kProducers, "60000"}},
    {"enable.auto.offset.store",
     kOther,
     "the application has to store the offset of each record that it has processed",
     {kSkips, kConsumers, "false"}},
    {"isolation.level",
     kOther,
     "consumers get the records of a transaction only after it has ended",
     {kTorn, kConsumers, "read_committed"}},
    {"auto.offset.reset",
     kOther,
     "a consumer without a valid position reads all records that the log still has",
     {kSkips, kConsumers, "earliest"}},
    {"enable.auto.commit",
     kOther,
     "the application has to commit the offsets of the records that it has processed",
     {kDuplicates | kSkips, kConsumers, "false"}},
    {"group.instance.id",
     kOther,
     "each member needs a unique id that stays the same when it restarts",
     {kReadOutage, kConsumers, "unique-for-each-consumer"}},
    {"unclean.leader.election.enable",
     kOther,
     "a partition has no leader until an in-sync replica is back",
     {kLoss | kDuplicates | kReordering | kSkips, kTopics, "false"}},
    {"volumes", kOther, "each node needs a persistent volume", {kAll, kNodes, "true"}},
    {"racks", kLess, "replication causes traffic between racks", {kAll, kTopics, "3"}},
    // More replicas also require a higher min.insync.replicas. With min.insync.replicas=1, the ISR
    // can shrink to one replica, and a fault on that replica would lose records.
    {"replication.factor",
     kLess,
     "each additional replica needs its own broker, disk space and network traffic",
     {kAll, kTopics, "3", "min.insync.replicas brokers"}},
    {"replication.factor",
     kLess,
     kAsAbove,
     {kNoRecovery | kDuplicates | kSkips | kOutages, kInternalTopics, "3", "brokers"}},
    {"min.insync.replicas",
     kLess,
     "sends with acks=all fail with NOT_ENOUGH_REPLICAS while fewer replicas are in sync",
     {kAll, kTopics, "2", "replication.factor brokers"}},
    {"min.insync.replicas",
     kLess,
     kAsAbove,
     {kDuplicates | kSkips, kInternalTopics, "2", "replication.factor brokers"}},
    {"min.insync.replicas",
     kMore,
     "an acknowledged record may be on two replicas only",
     {kOutages, kTopics, "2"}},
    {"session.timeout.ms",
     kMore,
     "a longer pause causes a rebalance, and heartbeat.interval.ms must be at most a third of the "
     "timeout",
     {kReadOutage, kConsumers, "45000", "heartbeat.interval.ms"}},
    {"heartbeat.interval.ms", kMore, "members send more requests", {kNothing, kConsumers, "3000"}},
    {"request.timeout.ms",
     kMore,
     "the client repeats a request that takes longer",
     {kWriteOutage | kFailedSends, kProducers, "30000"}},
    {"request.timeout.ms", kMore, kAsAbove, {kReadOutage, kConsumers, "30000"}},
    {"replica.lag.time.max.ms",
     kMore,
     "a slow follower leaves the ISR sooner",
     {kOutages, kNodes, "30000"}},
    {"zookeeper.session.timeout.ms",
     kMore,
     "a broker that pauses for longer loses its partitions",
     {kOutages, kNodes, "18000"}},
    {"broker.session.timeout.ms",
     kMore,
     kAsAbove,
     {kOutages, kNodes, "9000", "broker.heartbeat.interval.ms"}},
    {"broker.heartbeat.interval.ms",
     kMore,
     "brokers send more requests to the controller",
     {kNothing, kNodes, "2000"}},
    {"brokers", kLess, "the cluster needs more machines", {kNothing, kNodes, "3"}},
    {"voters",
     kLess,
     "the quorum needs more machines, and three racks to survive the loss of one rack",
     {kAll, kNodes, "3"}},
    {"controller.quorum.voters", kLess, kAsAbove},
    {"zookeeper.connect", kLess, kAsAbove},
    {"racks",
     kLess,
     "replication causes traffic between racks",
     {kLoss | kNoRecovery | kSkips | kOutages, kNodes, "3", "brokers"}},
    {"release",
     kOther,
     "brokers and controllers need Kafka 4.0 or later",
     {kLoss | kDuplicates | kSkips, kNodes, "4.1", "",
      "last-replica-power-loss last-replica-disk-loss"}},
    {"eligible.leader.replicas.version", kLess, kAsAbove},
    // An fsync prevents no outage, but a fix for an outage may lose data without it.
    {"flush.messages",
     kMore,
     "each append waits for the disk, which raises latency and lowers throughput",
     {kAll, kTopics, "1"}},
    {"flush.messages", kMore, kAsAbove, {kDuplicates | kSkips, kInternalTopics, "1"}},
    {"log.flush.interval.messages", kMore, "each append and each offset commit waits for the disk"},
    // The remaining changes have no value that suits every cluster, so only a run proposes
    // them. Producers:
    {"buffer.memory", kLess, "the producer uses more memory"},
    {"flush()", kOther, "an abort waits for its records, and the log contains them"},
    {"max.request.size", kLess, "each request can use more memory"},
    {"request.timeout.ms", kLess, "a producer notices later that a broker does not respond"},
    {"transaction.timeout.ms", kLess,
     "after a crash of the producer, read_committed consumers wait for that long"},
    {"transaction.timeout.ms", kMore, "a transaction that takes longer is aborted"},
    // Consumers and pipelines:
    {"auto.commit.interval.ms", kMore, "the coordinator gets more commits"},
    {"commitSync()", kOther, "after a crash, records since the last commit are processed again"},
    {"ConsumerGroupMetadata", kOther,
     "a worker that lost its partition has to abort its transaction"},
    {change::kDeadLetters, kOther, "someone must watch that topic"},
    {"group.remote.assignor", kOther, "the brokers spread partitions evenly over the members"},
    {"max.poll.records", kMore, "the application calls poll() and commits more often"},
    {"group.id", kOther, "the consumer depends on a coordinator, and must commit its offsets"},
    {"members", kLess, "each member is a further process"},
    {"partition.assignment.strategy", kOther,
     "to change the assignor, you first have to list both assignors on all members"},
    {"sendOffsetsToTransaction()", kOther,
     "offsets are committed only together with the transaction"},
    {"session.timeout.ms", kLess, "the group needs that time to notice a dead member"},
    // All clients:
    {"consumer_byte_rate", kLess, "other clients get a smaller share"},
    {"producer_byte_rate", kLess, kAsAbove},
    {"metadata.max.age.ms", kMore, "the client sends more Metadata requests"},
    {"metadata.recovery.strategy", kOther,
     "a client that has lost all its brokers does not return to its bootstrap servers"},
    {"socket.connection.setup.timeout.ms", kMore,
     "the client gives up a connection that takes longer to set up, if "
     "socket.connection.setup.timeout.max.ms is lowered too"},
    // Topics:
    {"cleanup.policy", kOther,
     "the topic is no longer compacted, unless you give each record a key instead"},
    {"max.message.bytes", kLess,
     "each request can use more memory, also in followers and consumers"},
    {"segment.bytes", kOther, "retention and compaction work in larger steps"},
    {"internal.segment.bytes", kOther, ""},
    {"segment.ms", kOther, ""},
    {"message.timestamp.type", kOther,
     "records get the leader's timestamp instead of the producer's"},
    {change::kReplicas, kOther,
     "the partitions have to be reassigned beforehand, and replicas in other racks cause traffic "
     "between the racks"},
    {"retention.bytes", kOther, "the topic needs more disk space, and -1 sets no limit on it"},
    {"retention.ms", kOther, "the topic needs more disk space"},
    // Nodes:
    {"advertised.listeners", kOther,
     "clients that cannot resolve that host name need a separate listener"},
    {"restart", kOther, "the process is unavailable until it has started again"},
    {"replication throttle", kOther, "a replica that is behind needs longer to catch up"},
    {"bandwidth", kLess, "faster hardware is needed, unless you reduce the traffic instead"},
    {"disk.bandwidth", kLess, kAsAbove},
    {"group.consumer.max.size", kLess, "the size of groups is no longer limited"},
    {"group.max.size", kLess, kAsAbove},
    {"group.consumer.migration.policy", kOther,
     "a group cannot return to the classic protocol while it has members"},
    {"group.consumer.session.timeout.ms", kMore,
     "a longer pause causes a rebalance, and group.consumer.min.session.timeout.ms must be lowered "
     "too"},
    {"num.recovery.threads.per.data.dir", kLess,
     "each thread needs a core while the broker starts"},
    {"offsets.retention.minutes", kLess,
     "coordinators keep the offsets of unused groups for longer"},
    {"offsets.topic.replication.factor", kLess,
     "each replica needs its own broker, and an existing topic has to be reassigned"},
    {"transaction.state.log.replication.factor", kLess, kAsAbove},
    {"offsets.topic.replication.factor", kMore,
     "the internal topic has fewer replicas, unless you start more brokers instead"},
    {"transaction.state.log.replication.factor", kMore, kAsAbove},
    {"transaction.state.log.min.isr", kMore, "fewer replicas may have the state of a transaction"},
    {"producer.id.expiration.ms", kLess,
     "brokers keep the state of idle producers in memory for longer"},
    {"transaction.partition.verification.enable", kOther,
     "the first write of a transaction to each partition needs one more request"},
    {"transaction.version", kLess, "brokers and producers need Kafka 4.0 or later"},
};

}  // namespace fix_table

std::span<const FixRule> fixes() {
    return fix_table::kRows;
}

std::string_view cost_of_change(std::string_view key, bool is_raised) {
    std::string_view cost, found;
    for (const FixRule& row : fixes()) {
        if (!row.cost.empty()) cost = row.cost;
        if (row.key != key) continue;
        if (row.when == (is_raised ? FixRule::If::kLess : FixRule::If::kMore)) return cost;
        if (row.when == FixRule::If::kOther || key.ends_with("bandwidth")) found = cost;
    }
    if (!found.empty()) return found;
    if (!key.ends_with(".ms") && !key.ends_with(".seconds"))
        return "check why the setting has its present value";
    return is_raised ? "whatever this timer starts or detects comes later"
                     : "this timer expires more often, also without a fault";
}

bool is_interval(std::string_view key) {
    return key.contains("max.age") || (key.contains("interval") && !key.contains("poll"));
}

bool protects_records(std::string_view key) {
    constexpr auto kParts = std::to_array<std::string_view>(
        {"retention", "expiration", "flush", "replication.factor", "min.i", "acks", "idempotence",
         "in.flight", "unclean", "isolation", "auto.offset", "auto.commit", "cleanup",
         "check.crcs"});
    return std::ranges::any_of(kParts, [&](auto part) { return key.contains(part); });
}

}  // namespace assize::checkers
