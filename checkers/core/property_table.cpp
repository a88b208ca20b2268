#include "checkers/core/property_table.h"

#include <algorithm>
#include <array>
#include <cstddef>

#include "sim/containers.h"

namespace assize::checkers {

namespace {

constexpr auto kPropertyTable = std::to_array<PropertyRow>({
    {Property::kAppAtLeastOnce, "app.at-least-once", PropertyCategory::kApp,
     "a real application delivers each record of its input, or reports it as processed"},
    {Property::kAppAtMostOnce, "app.at-most-once", PropertyCategory::kApp,
     "a real application delivers no record twice, and reports none as processed twice"},
    {Property::kAppCheck, "app.check", PropertyCategory::kApp,
     "the scenario's own check of a real application succeeds"},
    {Property::kAppOrder, "app.order", PropertyCategory::kApp,
     "a real application keeps the order of its records, by key or by partition"},
    {Property::kAppProgress, "app.progress", PropertyCategory::kApp,
     "a real client that still runs continues its work while the brokers it needs are available"},
    {Property::kAppResult, "app.result", PropertyCategory::kApp,
     "a real application has the same results as in a run without faults"},
    {Property::kAtomicity, "atomicity.transaction", PropertyCategory::kAtomicity,
     "all writes of a transaction take effect, or none of them"},
    {Property::kClientProtocol, "client.protocol", PropertyCategory::kApp,
     "a real client numbers its records, fetches, commits and ends transactions by the rules"},
    {Property::kClientUnderstood, "client.understood", PropertyCategory::kApp,
     "the brokers support each request of a real client"},
    {Property::kBrokerLifecycle, "control.broker-lifecycle", PropertyCategory::kControl,
     "brokers are registered, fenced and unfenced by the rules"},
    {Property::kMetadataDurable, "control.metadata-durable", PropertyCategory::kControl,
     "committed metadata is never lost or changed"},
    {Property::kOneLeaderPerEpoch, "control.one-leader-per-epoch", PropertyCategory::kControl,
     "a partition and the quorum have at most one leader in each epoch"},
    {Property::kQuorumProtocol, "control.quorum-protocol", PropertyCategory::kControl,
     "nodes of the quorum vote, lead and follow by the rules"},
    {Property::kAtLeastOnce, "delivery.at-least-once", PropertyCategory::kDelivery,
     "each acknowledged record is delivered to each consumer, and processed by each group"},
    {Property::kAtMostOnce, "delivery.at-most-once", PropertyCategory::kDelivery,
     "no record is in its partition twice, delivered twice, or processed twice by a group"},
    {Property::kExactlyOnce, "delivery.exactly-once", PropertyCategory::kDelivery,
     "each acknowledged record is delivered once, and each input of a pipeline takes effect once"},
    {Property::kNoPhantom, "delivery.no-phantom", PropertyCategory::kDelivery,
     "consumers read only records that were sent"},
    {Property::kAckedSurvives, "durability.acked-survives", PropertyCategory::kDurability,
     "acknowledged records are in the log at the end of the run"},
    {Property::kCommitMonotonic, "group.commit-monotonic", PropertyCategory::kGroup,
     "the committed offset of a group decreases only if a member commits a lower one"},
    {Property::kOffsetsSurvive, "group.offsets-survive", PropertyCategory::kGroup,
     "a group reads the last offset that it committed successfully"},
    {Property::kOrderlyHandover, "group.orderly-handover", PropertyCategory::kGroup,
     "a member that gives a partition back in order leaves no processed record to be repeated"},
    {Property::kGroupProtocol, "group.protocol", PropertyCategory::kGroup,
     "coordinators admit, assign, fence and remove members by the rules"},
    {Property::kSingleOwner, "group.single-owner", PropertyCategory::kGroup,
     "a partition has at most one owner in a generation of a group"},
    {Property::kReadCommitted, "isolation.read-committed", PropertyCategory::kIsolation,
     "consumers with read_committed read no records of open or aborted transactions"},
    {Property::kClusterRecovers, "liveness.cluster-recovers", PropertyCategory::kLiveness,
     "after healing each partition has a leader, all replicas are in sync, and moves have ended"},
    {Property::kConsumersCatchUp, "liveness.consumers-catch-up", PropertyCategory::kLiveness,
     "after healing each consumer reads up to the end of its partitions"},
    {Property::kGroupStabilises, "liveness.group-stabilises", PropertyCategory::kLiveness,
     "after healing each partition of a group has an owner"},
    {Property::kSendsEnd, "liveness.sends-end", PropertyCategory::kLiveness,
     "each send ends within delivery.timeout.ms, and producers write again after healing"},
    {Property::kTimeoutsEnforced, "liveness.timeouts-enforced", PropertyCategory::kLiveness,
     "nodes act when a timeout expires, and faults and timeouts explain the length of each stall"},
    {Property::kTransactionsClose, "liveness.transactions-close", PropertyCategory::kLiveness,
     "each transaction is committed or aborted before its timeout"},
    {Property::kLogIntegrity, "log.integrity", PropertyCategory::kLog,
     "a log has all appended records without a gap or change, also after a restart"},
    {Property::kOrderKey, "order.key", PropertyCategory::kOrder,
     "the records of one key go to one partition, and are stored in the order in which they were "
     "sent"},
    {Property::kNoSkip, "order.no-skip", PropertyCategory::kOrder,
     "no consumer skips a record of the log"},
    {Property::kOffsetStable, "order.offset-stable", PropertyCategory::kOrder,
     "an offset always holds the same record"},
    {Property::kOrderPartition, "order.partition", PropertyCategory::kOrder,
     "each consumer reads a partition in the order of offsets"},
    {Property::kOrderProducer, "order.producer", PropertyCategory::kOrder,
     "the records of one producer are in the log in the order in which they were sent"},
    {Property::kProducerSequence, "producer.sequence", PropertyCategory::kProducer,
     "a log accepts each batch of an idempotent producer once, and in order"},
    {Property::kQuotaRespected, "quota.respected", PropertyCategory::kQuota,
     "a client stays near its quota at each broker, and still makes progress"},
    {Property::kHighWatermark, "replication.high-watermark", PropertyCategory::kReplication,
     "the high watermark is never above the log end of an in-sync replica"},
    {Property::kInSyncReplicas, "replication.in-sync-replicas", PropertyCategory::kReplication,
     "a replica joins the ISR only when it has caught up with the leader"},
    {Property::kLeaderCompleteness, "replication.leader-completeness",
     PropertyCategory::kReplication, "a new leader has all committed records"},
    {Property::kLogMatching, "replication.log-matching", PropertyCategory::kReplication,
     "logs with the same epoch at an offset are equal up to that offset"},
    {Property::kAclsSurvive, "security.acls-survive", PropertyCategory::kSecurity,
     "acknowledged changes of ACLs and credentials are kept, and reach all running nodes"},
    {Property::kAuthenticated, "security.authenticated", PropertyCategory::kSecurity,
     "a request is served only with a valid login, and for the principal of that login"},
    {Property::kAuthorized, "security.authorized", PropertyCategory::kSecurity,
     "a request has an effect or returns records only if the committed ACLs allow it"},
    {Property::kShareDeliveryLimit, "share.delivery-limit", PropertyCategory::kShare,
     "the delivery count of a record in a share group stays within the limit"},
    {Property::kShareFinishes, "share.finishes", PropertyCategory::kShare,
     "a share group gets each record until it is accepted, rejected or out of deliveries"},
    {Property::kShareNoRedelivery, "share.no-redelivery", PropertyCategory::kShare,
     "a record that a share group has accepted or rejected is not delivered to it again"},
    {Property::kShareReadCommitted, "share.read-committed", PropertyCategory::kShare,
     "a share group with read_committed gets no record of an aborted or open transaction"},
    {Property::kTransactionProtocol, "transaction.protocol", PropertyCategory::kTransaction,
     "coordinators and partitions begin, decide and end transactions by the rules"},
});
// The value of each enumerator must be the index of its row.
static_assert(std::ranges::is_sorted(kPropertyTable, {}, &PropertyRow::property));
static_assert(kPropertyTable.back().property == static_cast<Property>(kPropertyTable.size() - 1));

}  // namespace

std::span<const PropertyRow> all_properties() {
    return kPropertyTable;
}

std::string_view to_string(Property property) {
    return kPropertyTable.at(static_cast<std::size_t>(property)).name;
}

PropertyCategory category_of(Property property) {
    return kPropertyTable.at(static_cast<std::size_t>(property)).category;
}

bool needs_nodes(Property property) {
    using enum PropertyCategory;
    constexpr std::array kOfNodes{kControl,     kLog,      kProducer,   kQuota,
                                  kReplication, kSecurity, kTransaction};
    return std::ranges::count(kOfNodes, category_of(property)) > 0 ||
           property == Property::kGroupProtocol || property == Property::kTimeoutsEnforced;
}

const PropertyRow* find_property(std::string_view name) {
    return sim::find_by(kPropertyTable, name, &PropertyRow::name);
}

bool is_liveness(std::string_view name) {
    const PropertyRow* row = find_property(name);
    return row && row->category == PropertyCategory::kLiveness;
}

}  // namespace assize::checkers
