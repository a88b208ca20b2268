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

constexpr std::string_view kLaterEviction = "a group waits for longer for a member that hangs";
constexpr std::string_view kMorePolls = "more calls of poll(), and more commits";
constexpr std::string_view kFewerCopies =
    "fewer copies of that internal topic; or start more brokers";

constexpr auto kAdviceTable = std::to_array<AdviceRow>({
    // --- Lost: acknowledged, and in no log.
    {Impact::kLost, Property::kAckedSurvives, "acks",
     "a send waits until all replicas in sync have the record", producers::acks_for_lost},
    {Impact::kLost, Property::kAckedSurvives, "unclean.leader.election.enable",
     "a partition has no leader until a replica in sync is back", topics::unclean_election},
    {Impact::kLost, Property::kAckedSurvives, "replicas",
     "replicas in different racks, and traffic between these", topics::replicas_in_other_racks},
    {Impact::kLost, Property::kAckedSurvives, "replication.factor",
     "another copy of each record: disk space and network traffic",
     topics::replication_factor_for_lost},
    {Impact::kLost, Property::kAckedSurvives, "min.insync.replicas",
     "with fewer replicas in sync, sends with acks=all fail (NOT_ENOUGH_REPLICAS)",
     topics::min_insync_replicas},
    {Impact::kLost, Property::kAckedSurvives, "eligible.leader.replicas.version",
     "brokers and controllers of Kafka 4.0 or later", cluster::eligible_leader_replicas},
    {Impact::kLost, Property::kAckedSurvives, "flush.messages",
     "each append waits for the disk: higher latency, lower throughput", topics::flush_messages},

    // --- Torn transactions, and records of aborted ones.
    {Impact::kTorn, Property::kReadCommitted, "isolation.level",
     "consumers get the records of a transaction only after it has ended",
     consumers::isolation_level},
    {Impact::kTorn, Property::kAtomicity, "transaction.version",
     "brokers and producers of Kafka 4.0 or later", cluster::transaction_version},

    // --- Skipped: passed by a consumer, or deleted before it came to them.
    {Impact::kSkipped, Property::kAtLeastOnce, "auto.offset.reset",
     "a consumer without a valid position reads all records that the log still has",
     consumers::auto_offset_reset},
    {Impact::kSkipped, Property::kAtLeastOnce, "commitSync()",
     "after a crash, records since the last commit are processed again", consumers::commit_time},
    {Impact::kSkipped, Property::kAtLeastOnce, "enable.auto.commit",
     "the application has to commit the offsets of the records that it has processed",
     consumers::auto_commit},
    {Impact::kSkipped, kAnyProperty, "retention.ms", "disk space for the records of that time",
     topics::retention_ms},
    {Impact::kSkipped, kAnyProperty, "retention.bytes",
     "disk space, which only retention.ms limits then", topics::retention_bytes},

    // --- Repeated: in the log twice, or with two results.
    {Impact::kRepeated, Property::kAtMostOnce, "enable.idempotence",
     "it needs acks=all, and at most 5 requests in flight", producers::idempotence},
    {Impact::kRepeated, Property::kAtMostOnce, "acks",
     "a send waits until all replicas in sync have the record", producers::acks_for_idempotence},
    {Impact::kRepeated, Property::kExactlyOnce, "sendOffsetsToTransaction()",
     "offsets are committed only when the transaction is", consumers::offsets_in_transaction},
    {Impact::kRepeated, Property::kExactlyOnce, "ConsumerGroupMetadata",
     "a worker that lost its partition has to abort its transaction", consumers::group_metadata},
    {Impact::kRepeated, kAnyProperty, "max.poll.records", kMorePolls, consumers::max_poll_records},
    {Impact::kRepeated, kAnyProperty, "max.poll.interval.ms", kLaterEviction,
     consumers::max_poll_interval},
    {Impact::kRepeated, kAnyProperty, "offsets.retention.minutes",
     "coordinators keep the offsets of unused groups for longer", cluster::offsets_retention},
    {Impact::kRepeated, kAnyProperty, "offsets.topic.replication.factor",
     "more copies of each commit; an existing __consumer_offsets has to be reassigned",
     cluster::more_offsets_replicas},
    {Impact::kRepeated, kAnyProperty, "log.flush.interval.messages",
     "each append waits for the disk, also that of a commit", cluster::flush_offsets},
    {Impact::kRepeated, Property::kAtMostOnce, "producer.id.expiration.ms",
     "brokers keep the state of idle producers in memory for longer",
     cluster::producer_id_expiration},

    // --- Reordered.
    {Impact::kReordered, Property::kOrderProducer, "max.in.flight.requests.per.connection",
     "lower throughput: a producer waits for each answer", producers::max_in_flight},

    // --- Stuck.
    {Impact::kStuck, Property::kClusterRecovers, "replication.factor",
     "another copy of each record: disk space and network traffic",
     topics::replication_factor_for_stuck},
    {Impact::kStuck, Property::kClusterRecovers, "replicas",
     "reassign these partitions before their brokers are removed",
     topics::replicas_on_running_brokers},
    {Impact::kStuck, Property::kConsumersCatchUp, "max.poll.records", kMorePolls,
     consumers::max_poll_records},
    {Impact::kStuck, Property::kConsumersCatchUp, "max.poll.interval.ms", kLaterEviction,
     consumers::max_poll_interval},
    {Impact::kStuck, Property::kConsumersCatchUp, "offsets.topic.replication.factor", kFewerCopies,
     cluster::fewer_internal_replicas},
    {Impact::kStuck, Property::kTransactionsClose, "transaction.partition.verification.enable",
     "a request more for the first record of a transaction in each partition",
     cluster::transaction_verification},

    // --- Refused although nothing was wrong with the cluster.
    {Impact::kRefused, kAnyProperty, "max.request.size", "more memory for each request",
     producers::max_request_size},
    {Impact::kRefused, kAnyProperty, "max.message.bytes",
     "more memory for each request, also of followers and consumers", topics::max_message_bytes},
    {Impact::kRefused, kAnyProperty, "delivery.timeout.ms",
     "the application learns of a failure only after that time", producers::delivery_timeout},
    {Impact::kRefused, kAnyProperty, "request.timeout.ms",
     "a producer notices later that a broker does not answer", producers::request_timeout},
    {Impact::kRefused, kAnyProperty, "buffer.memory", "more memory for the producer",
     [](const Situation& run) { return errors::to_value(run, "33554432"); }},
    {Impact::kRefused, kAnyProperty, "cleanup.policy",
     "the topic is not compacted; or give each record a key",
     [](const Situation& run) { return errors::to_value(run, "delete"); }},
    {Impact::kRefused, kAnyProperty, "message.timestamp.type",
     "records get the time of the leader, not the producer's",
     [](const Situation& run) { return errors::to_value(run, "LogAppendTime"); }},
    {Impact::kRefused, kAnyProperty, "transaction.timeout.ms", "longer transactions are aborted",
     errors::to_other_setting},
    {Impact::kRefused, kAnyProperty, "transaction.state.log.replication.factor", kFewerCopies,
     cluster::fewer_internal_replicas},
    {Impact::kRefused, kAnyProperty, "transaction.state.log.min.isr", kFewerCopies,
     cluster::fewer_internal_replicas},
    {Impact::kRefused, kAnyProperty, "session.timeout.ms",
     "a dead member is noticed after that time", errors::to_nearest_limit},
    {Impact::kRefused, kAnyProperty, "partition.assignment.strategy",
     "to change the assignor, list both at all members first", errors::to_other_setting},
    {Impact::kRefused, kAnyProperty, "group.instance.id", "each process needs an id of its own",
     errors::to_name_of_client},
    {Impact::kRefused, kAnyProperty, "group.max.size", "groups have no limit of members",
     [](const Situation& run) { return errors::to_value(run, "2147483647"); }},
    {Impact::kRefused, kAnyProperty, "group.consumer.max.size", "groups have no limit of members",
     [](const Situation& run) { return errors::to_value(run, "2147483647"); }},
    {Impact::kRefused, kAnyProperty, "group.remote.assignor",
     "the brokers spread partitions evenly over the members",
     [](const Situation& run) { return errors::to_value(run, "uniform"); }},
    {Impact::kRefused, kAnyProperty, "auto.offset.reset",
     "a consumer without a valid position reads all records that the log still has",
     [](const Situation& run) { return errors::to_value(run, "earliest"); }},

    // --- Elections although nothing was wrong with the cluster.
    {Impact::kUnstable, kAnyProperty, "broker.heartbeat.interval.ms",
     "more requests to the controller", cluster::heartbeat_interval},
});

}  // namespace

std::span<const AdviceRow> advice_table() {
    return kAdviceTable;
}

}  // namespace assize::checkers
