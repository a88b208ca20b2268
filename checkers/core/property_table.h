#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace assize::checkers {

/// The properties that a run is checked for, in the order of their names.
// clang-format off
enum class Property : std::uint8_t {
    kAppAtLeastOnce, kAppAtMostOnce, kAppProgress,
    kAtomicity,
    kBrokerLifecycle, kMetadataDurable, kOneLeaderPerEpoch, kQuorumProtocol,
    kAtLeastOnce, kAtMostOnce, kExactlyOnce, kNoPhantom,
    kAckedSurvives,
    kCommitMonotonic, kOffsetsSurvive, kOrderlyHandover, kGroupProtocol, kSingleOwner,
    kReadCommitted,
    kClusterRecovers, kConsumersCatchUp, kGroupStabilises, kSendsEnd,
    kTimeoutsEnforced, kTransactionsClose,
    kLogIntegrity,
    kOrderKey, kNoSkip, kOffsetStable, kOrderPartition, kOrderProducer,
    kProducerSequence,
    kQuotaRespected,
    kHighWatermark, kInSyncReplicas, kLeaderCompleteness, kLogMatching,
    kAclsSurvive, kAuthenticated, kAuthorized,
    kTransactionProtocol,
};

/// The area of a property: the part of its name before the dot.
enum class PropertyCategory : std::uint8_t {
    kApp,  // Only sessions with real clients have these.
    kAtomicity, kControl, kDelivery, kDurability, kGroup, kIsolation,
    kLiveness, kLog, kOrder, kProducer, kQuota, kReplication, kSecurity, kTransaction,
};
// clang-format on

/// A row of the table of properties.
struct PropertyRow {
    Property property;
    std::string_view name;
    PropertyCategory category;
    std::string_view meaning;  // One guarantee, for users.
};

/// Returns the table, sorted by name.
std::span<const PropertyRow> all_properties();

/// Returns the name, such as "durability.acked-survives". Names are a contract (docs/reports.md).
std::string_view to_string(Property property);
PropertyCategory category_of(Property property);
/// Returns true if only the inner facts of nodes can decide a property.
bool needs_nodes(Property property);
/// Returns null if no property has that name.
const PropertyRow* find_property(std::string_view name);

}  // namespace assize::checkers
