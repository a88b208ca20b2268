#include <array>

#include "checkers/explain/advice/advice_row.h"
#include "checkers/explain/advice/changes.h"
#include "checkers/properties/property.h"

namespace assize::checkers {

namespace {

namespace cluster = changes_of_cluster;
namespace consumers = changes_of_consumers;
namespace errors = changes_for_errors;
namespace producers = changes_of_producers;
namespace topics = changes_of_topics;

constexpr std::nullopt_t kAnyProperty = std::nullopt;

constexpr std::string_view kLaterEviction = "a group waits longer for a member that hangs";
constexpr std::string_view kMorePolls = "the application calls poll() and commits more often";
constexpr std::string_view kFewerCopies =
    "the internal topic has fewer replicas, unless you start more brokers instead";

constexpr auto kAdviceTable = std::to_array<AdviceRow>({
    // --- Lost: acknowledged, and in no log.
    {Impact::kLost, Property::kAckedSurvives, "acks", "each send waits for all in-sync replicas",
     producers::acks_for_lost},
    {Impact::kLost, Property::kAckedSurvives, "unclean.leader.election.enable",
     "a partition has no leader until an in-sync replica is back", topics::unclean_election},
    {Impact::kLost, Property::kAckedSurvives, "replicas",
     "replication causes traffic between racks", topics::replicas_in_other_racks},
    {Impact::kLost, Property::kAckedSurvives, "replication.factor",
     "each additional replica needs disk space and network traffic",
     topics::replication_factor_for_lost},
    {Impact::kLost, Property::kAckedSurvives, "min.insync.replicas",
     "sends with acks=all fail with NOT_ENOUGH_REPLICAS while fewer replicas are in sync",
     topics::min_insync_replicas},
    {Impact::kLost, Property::kAckedSurvives, "eligible.leader.replicas.version",
     "brokers and controllers need Kafka 4.0 or later", cluster::eligible_leader_replicas},
    {Impact::kLost, Property::kAckedSurvives, "flush.messages",
     "each append waits for the disk, which raises latency and lowers throughput",
     topics::flush_messages},

    // --- Torn transactions, and records of aborted ones.
    {Impact::kTorn, Property::kReadCommitted, "isolation.level",
     "consumers get the records of a transaction only after it has ended",
     consumers::isolation_level},
    {Impact::kTorn, Property::kAtomicity, "transaction.version",
     "brokers and producers need Kafka 4.0 or later", cluster::transaction_version},

    // --- Skipped: passed by a consumer, or deleted before it came to them.
    {Impact::kSkipped, Property::kAtLeastOnce, "auto.offset.reset",
     "a consumer without a valid position reads all records that the log still has",
     consumers::auto_offset_reset},
    {Impact::kSkipped, Property::kAtLeastOnce, "commitSync()",
     "after a crash, records since the last commit are processed again", consumers::commit_time},
    {Impact::kSkipped, Property::kAtLeastOnce, "enable.auto.commit",
     "the application has to commit the offsets of the records that it has processed",
     consumers::auto_commit},
    {Impact::kSkipped, kAnyProperty, "retention.ms", "the topic needs more disk space",
     topics::retention_ms},
    {Impact::kSkipped, kAnyProperty, "retention.bytes",
     "only retention.ms limits the disk space of the topic", topics::retention_bytes},

    // --- Repeated: in the log twice, or with two results.
    {Impact::kRepeated, Property::kAtMostOnce, "enable.idempotence",
     "idempotence requires acks=all, and at most 5 requests in flight", producers::idempotence},
    {Impact::kRepeated, Property::kAtMostOnce, "acks", "each send waits for all in-sync replicas",
     producers::acks_for_idempotence},
    {Impact::kRepeated, Property::kExactlyOnce, "sendOffsetsToTransaction()",
     "offsets are committed only together with the transaction", consumers::offsets_in_transaction},
    {Impact::kRepeated, Property::kExactlyOnce, "ConsumerGroupMetadata",
     "a worker that lost its partition has to abort its transaction", consumers::group_metadata},
    {Impact::kRepeated, kAnyProperty, "max.poll.records", kMorePolls, consumers::max_poll_records},
    {Impact::kRepeated, kAnyProperty, "max.poll.interval.ms", kLaterEviction,
     consumers::max_poll_interval},
    {Impact::kRepeated, kAnyProperty, "offsets.retention.minutes",
     "coordinators keep the offsets of unused groups for longer", cluster::offsets_retention},
    {Impact::kRepeated, kAnyProperty, "offsets.topic.replication.factor",
     "each commit is stored on more brokers, and an existing __consumer_offsets has to be "
     "reassigned",
     cluster::more_offsets_replicas},
    {Impact::kRepeated, kAnyProperty, "log.flush.interval.messages",
     "each append and each offset commit waits for the disk", cluster::flush_offsets},
    {Impact::kRepeated, Property::kAtMostOnce, "producer.id.expiration.ms",
     "brokers keep the state of idle producers in memory for longer",
     cluster::producer_id_expiration},

    // --- Reordered.
    {Impact::kReordered, Property::kOrderProducer, "max.in.flight.requests.per.connection",
     "throughput is lower, because the producer waits for each response. With acks=all, "
     "enable.idempotence=true keeps the order without this cost",
     producers::max_in_flight},

    // --- Stuck.
    {Impact::kStuck, Property::kClusterRecovers, "replication.factor",
     "each additional replica needs disk space and network traffic",
     topics::replication_factor_for_stuck},
    {Impact::kStuck, Property::kClusterRecovers, "replicas",
     "you have to reassign these partitions before you remove their brokers",
     topics::replicas_on_running_brokers},
    {Impact::kStuck, Property::kConsumersCatchUp, "max.poll.records", kMorePolls,
     consumers::max_poll_records},
    {Impact::kStuck, Property::kConsumersCatchUp, "max.poll.interval.ms", kLaterEviction,
     consumers::max_poll_interval},
    {Impact::kStuck, Property::kConsumersCatchUp, "offsets.topic.replication.factor", kFewerCopies,
     cluster::fewer_internal_replicas},
    {Impact::kStuck, Property::kTransactionsClose, "transaction.partition.verification.enable",
     "the first write of a transaction to each partition needs one more request",
     cluster::transaction_verification},

    // --- Refused although nothing was wrong with the cluster.
    {Impact::kRefused, kAnyProperty, "max.request.size", "each request can use more memory",
     producers::max_request_size},
    {Impact::kRefused, kAnyProperty, "max.message.bytes",
     "each request can use more memory, also in followers and consumers",
     topics::max_message_bytes},
    {Impact::kRefused, kAnyProperty, "delivery.timeout.ms",
     "the application learns of a failure only after that time", producers::delivery_timeout},
    {Impact::kRefused, kAnyProperty, "request.timeout.ms",
     "a producer notices later that a broker does not respond", producers::request_timeout},
    {Impact::kRefused, kAnyProperty, "buffer.memory", "the producer uses more memory",
     [](const Situation& run) { return errors::to_value(run, "33554432"); }},
    {Impact::kRefused, kAnyProperty, "cleanup.policy",
     "the topic is no longer compacted, unless you give each record a key instead",
     [](const Situation& run) { return errors::to_value(run, "delete"); }},
    {Impact::kRefused, kAnyProperty, "message.timestamp.type",
     "records get the leader's timestamp instead of the producer's",
     [](const Situation& run) { return errors::to_value(run, "LogAppendTime"); }},
    {Impact::kRefused, kAnyProperty, "transaction.timeout.ms", "longer transactions are aborted",
     errors::to_other_setting},
    {Impact::kRefused, kAnyProperty, "transaction.state.log.replication.factor", kFewerCopies,
     cluster::fewer_internal_replicas},
    {Impact::kRefused, kAnyProperty, "transaction.state.log.min.isr", kFewerCopies,
     cluster::fewer_internal_replicas},
    {Impact::kRefused, kAnyProperty, "session.timeout.ms",
     "the group needs that time to notice a dead member", errors::to_nearest_limit},
    {Impact::kRefused, kAnyProperty, "partition.assignment.strategy",
     "to change the assignor, you first have to list both assignors on all members",
     errors::to_other_setting},
    {Impact::kRefused, kAnyProperty, "group.instance.id", "each process needs an id of its own",
     errors::to_name_of_client},
    {Impact::kRefused, kAnyProperty, "group.max.size", "the size of groups is no longer limited",
     [](const Situation& run) { return errors::to_value(run, "2147483647"); }},
    {Impact::kRefused, kAnyProperty, "group.consumer.max.size",
     "the size of groups is no longer limited",
     [](const Situation& run) { return errors::to_value(run, "2147483647"); }},
    {Impact::kRefused, kAnyProperty, "group.remote.assignor",
     "the brokers spread partitions evenly over the members",
     [](const Situation& run) { return errors::to_value(run, "uniform"); }},
    {Impact::kRefused, kAnyProperty, "auto.offset.reset",
     "a consumer without a valid position reads all records that the log still has",
     [](const Situation& run) { return errors::to_value(run, "earliest"); }},

    // --- Elections although nothing was wrong with the cluster.
    {Impact::kUnstable, kAnyProperty, "broker.heartbeat.interval.ms",
     "brokers send more requests to the controller", cluster::heartbeat_interval},
});

}  // namespace

std::span<const AdviceRow> advice_table() {
    return kAdviceTable;
}

}  // namespace assize::checkers
