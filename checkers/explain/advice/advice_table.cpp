#include <array>

#include "checkers/explain/advice/advice_row.h"
#include "checkers/explain/advice/changes.h"
#include "checkers/properties/property.h"

namespace assize::checkers {

namespace {

namespace cluster = changes_of_cluster;
namespace consumers = changes_of_consumers;
namespace producers = changes_of_producers;
namespace topics = changes_of_topics;

constexpr std::nullopt_t kAnyProperty = std::nullopt;

constexpr auto kAdviceTable = std::to_array<AdviceRow>({
    // --- Lost: acknowledged, and in no log.
    {Impact::kLost, Property::kAckedSurvives, "acks",
     "a send waits until all replicas in sync have the record", producers::acks_for_lost},
    {Impact::kLost, Property::kAckedSurvives, "unclean.leader.election.enable",
     "a partition has no leader until a replica in sync is back", topics::unclean_election},
    {Impact::kLost, Property::kAckedSurvives, "replication.factor",
     "another copy of each record: disk space and network traffic",
     topics::replication_factor_for_lost},
    {Impact::kLost, Property::kAckedSurvives, "min.insync.replicas",
     "with fewer replicas in sync, sends with acks=all fail (NOT_ENOUGH_REPLICAS)",
     topics::min_insync_replicas},
    {Impact::kLost, Property::kAckedSurvives, "eligible.leader.replicas.version",
     "brokers and controllers of Kafka 4.0 or later", cluster::eligible_leader_replicas},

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

    // --- Reordered.
    {Impact::kReordered, Property::kOrderProducer, "max.in.flight.requests.per.connection",
     "lower throughput: a producer waits for each answer", producers::max_in_flight},

    // --- Stuck.
    {Impact::kStuck, Property::kClusterRecovers, "replication.factor",
     "another copy of each record: disk space and network traffic",
     topics::replication_factor_for_stuck},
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

    // --- Elections although nothing was wrong with the cluster.
    {Impact::kUnstable, kAnyProperty, "broker.heartbeat.interval.ms",
     "more requests to the controller", cluster::heartbeat_interval},
});

}  // namespace

std::span<const AdviceRow> advice_table() {
    return kAdviceTable;
}

}  // namespace assize::checkers
