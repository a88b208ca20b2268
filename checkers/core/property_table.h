#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace assize::checkers {

/// The guarantees that the checkers verify, sorted by name.
// clang-format off
enum class Property : std::uint8_t {
    kAppAtLeastOnce, kAppAtMostOnce, kAppCheck, kAppOrder, kAppProgress, kAppResult,
    kAtomicity,
    kClientProtocol, kClientUnderstood,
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
    kShareDeliveryLimit, kShareFinishes, kShareNoRedelivery, kShareReadCommitted,
    kTransactionProtocol,
};

/// The category of a guarantee, which is the part of its name before the dot. The names that
/// start with "client." have the category kApp.
enum class PropertyCategory : std::uint8_t {
    kApp,  // These guarantees are checked only in sessions with real clients.
    kAtomicity, kControl, kDelivery, kDurability, kGroup, kIsolation,
    kLiveness, kLog, kOrder, kProducer, kQuota, kReplication, kSecurity, kTransaction,
    kShare,  // These guarantees are checked only in runs with share consumers.
};
// clang-format on

/// A row in the table of guarantees.
struct PropertyRow {
    Property property;
    std::string_view name;
    PropertyCategory category;
    std::string_view meaning;  // A sentence that explains the guarantee to users.
};

/// Returns the table of guarantees, sorted by name.
std::span<const PropertyRow> all_properties();

/// Returns the name, such as "durability.acked-survives". Users rely on these names, so the names
/// must not change (docs/reference/files.md).
std::string_view to_string(Property property);
PropertyCategory category_of(Property property);
/// Returns true if the guarantee can be checked only with events from inside the nodes.
bool needs_nodes(Property property);
/// Returns null if no guarantee has this name.
const PropertyRow* find_property(std::string_view name);
bool is_liveness(std::string_view name);

}  // namespace assize::checkers
