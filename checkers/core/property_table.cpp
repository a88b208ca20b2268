#include "checkers/core/property_table.h"

#include <algorithm>
#include <array>
#include <cstddef>

namespace assize::checkers {

namespace {

struct PropertyRow {
    Property property;
    std::string_view name;
    PropertyCategory category;
};

constexpr auto kPropertyTable = std::to_array<PropertyRow>({
    {Property::kAtomicity, "atomicity.transaction", PropertyCategory::kAtomicity},
    {Property::kBrokerLifecycle, "control.broker-lifecycle", PropertyCategory::kControl},
    {Property::kMetadataDurable, "control.metadata-durable", PropertyCategory::kControl},
    {Property::kOneLeaderPerEpoch, "control.one-leader-per-epoch", PropertyCategory::kControl},
    {Property::kQuorumProtocol, "control.quorum-protocol", PropertyCategory::kControl},
    {Property::kAtLeastOnce, "delivery.at-least-once", PropertyCategory::kDelivery},
    {Property::kAtMostOnce, "delivery.at-most-once", PropertyCategory::kDelivery},
    {Property::kExactlyOnce, "delivery.exactly-once", PropertyCategory::kDelivery},
    {Property::kNoPhantom, "delivery.no-phantom", PropertyCategory::kDelivery},
    {Property::kAckedSurvives, "durability.acked-survives", PropertyCategory::kDurability},
    {Property::kCommitMonotonic, "group.commit-monotonic", PropertyCategory::kGroup},
    {Property::kOffsetsSurvive, "group.offsets-survive", PropertyCategory::kGroup},
    {Property::kGroupProtocol, "group.protocol", PropertyCategory::kGroup},
    {Property::kSingleOwner, "group.single-owner", PropertyCategory::kGroup},
    {Property::kReadCommitted, "isolation.read-committed", PropertyCategory::kIsolation},
    {Property::kClusterRecovers, "liveness.cluster-recovers", PropertyCategory::kLiveness},
    {Property::kConsumersCatchUp, "liveness.consumers-catch-up", PropertyCategory::kLiveness},
    {Property::kGroupStabilises, "liveness.group-stabilises", PropertyCategory::kLiveness},
    {Property::kSendsEnd, "liveness.sends-end", PropertyCategory::kLiveness},
    {Property::kTransactionsClose, "liveness.transactions-close", PropertyCategory::kLiveness},
    {Property::kLogIntegrity, "log.integrity", PropertyCategory::kLog},
    {Property::kOrderKey, "order.key", PropertyCategory::kOrder},
    {Property::kNoSkip, "order.no-skip", PropertyCategory::kOrder},
    {Property::kOffsetStable, "order.offset-stable", PropertyCategory::kOrder},
    {Property::kOrderPartition, "order.partition", PropertyCategory::kOrder},
    {Property::kOrderProducer, "order.producer", PropertyCategory::kOrder},
    {Property::kProducerSequence, "producer.sequence", PropertyCategory::kProducer},
    {Property::kHighWatermark, "replication.high-watermark", PropertyCategory::kReplication},
    {Property::kInSyncReplicas, "replication.in-sync-replicas", PropertyCategory::kReplication},
    {Property::kLeaderCompleteness, "replication.leader-completeness",
     PropertyCategory::kReplication},
    {Property::kLogMatching, "replication.log-matching", PropertyCategory::kReplication},
    {Property::kTransactionProtocol, "transaction.protocol", PropertyCategory::kTransaction},
});
// An enumerator is the index of its row.
static_assert(std::ranges::is_sorted(kPropertyTable, {}, &PropertyRow::property));
static_assert(kPropertyTable.back().property == static_cast<Property>(kPropertyTable.size() - 1));

}  // namespace

std::string_view to_string(Property property) {
    return kPropertyTable.at(static_cast<std::size_t>(property)).name;
}

PropertyCategory category_of(Property property) {
    return kPropertyTable.at(static_cast<std::size_t>(property)).category;
}

std::optional<Property> parse_property(std::string_view name) {
    const auto row = std::ranges::find(kPropertyTable, name, &PropertyRow::name);
    return row == kPropertyTable.end() ? std::nullopt : std::optional(row->property);
}

}  // namespace assize::checkers
