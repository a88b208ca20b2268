#include "scenarios/plan/generate/swarm/races.h"

#include <array>

namespace assize::scenarios::races {

namespace {

using enum RacingChange;
using enum Log;
using enum Role;
using enum model::DelayPoint;

constexpr std::array<std::string_view, 3> kLogNames{"data", "groups", "transactions"};
/// In the order of the enum.
constexpr auto kChangeNames = std::to_array<std::string_view>({"leader-moves",
                                                               "leader-returns",
                                                               "leader-is-removed",
                                                               "leader-is-fenced",
                                                               "leader-restarts",
                                                               "follower-restarts",
                                                               "isr-shrinks",
                                                               "isr-grows",
                                                               "log-is-truncated",
                                                               "log-start-moves",
                                                               "high-watermark-moves",
                                                               "data-leader-moves",
                                                               "transaction-coordinator-moves",
                                                               "controller-changes",
                                                               "topic-is-recreated",
                                                               "partitions-are-added",
                                                               "producer-epoch-rises",
                                                               "transaction-aborts",
                                                               "generation-rises",
                                                               "member-expires",
                                                               "connection-is-reset"});
static_assert(kChangeNames.size() == static_cast<std::size_t>(kConnectionIsReset) + 1);

/// A set of changes, with one bit for each.
using ChangeSet = std::uint32_t;

constexpr ChangeSet set_of(std::initializer_list<RacingChange> changes) {
    ChangeSet set = 0;
    for (const RacingChange each : changes) set |= 1u << static_cast<unsigned>(each);
    return set;
}

// The things that a step can depend on, each as the set of changes that affect it.
constexpr ChangeSet kOnRole = set_of({kLeaderMoves, kLeaderReturns, kLeaderIsRemoved});
constexpr ChangeSet kOnLeader = kOnRole | set_of({kLeaderIsFenced});
/// A restart ends the steps inside the leader, so only steps elsewhere depend on its incarnation.
constexpr ChangeSet kOnRemoteLeader = kOnLeader | set_of({kLeaderRestarts});
constexpr ChangeSet kOnIsr = set_of({kIsrShrinks, kIsrGrows, kFollowerRestarts});
constexpr ChangeSet kOnTopic = set_of({kTopicIsRecreated});
constexpr ChangeSet kOnOffsets = kOnTopic | set_of({kLogIsTruncated, kLogStartMoves});
constexpr ChangeSet kOnController = set_of({kControllerChanges});
constexpr ChangeSet kOnProducer = set_of({kProducerEpochRises, kTransactionAborts});
constexpr ChangeSet kOnTransaction = kOnProducer | set_of({kTransactionCoordinatorMoves});
constexpr ChangeSet kOnGroup = set_of({kGenerationRises, kMemberExpires});
constexpr ChangeSet kOnAssignment = kOnGroup | kOnTopic | set_of({kPartitionsAreAdded});
constexpr ChangeSet kOnRetry = set_of({kConnectionIsReset});
constexpr ChangeSet kOnWrite = kOnLeader | kOnIsr | kOnRetry | set_of({kLogIsTruncated});
constexpr ChangeSet kOnRead = kOnRole | kOnOffsets | set_of({kHighWatermarkMoves});
constexpr ChangeSet kOnMetadata = kOnRole | kOnTopic | kOnController | set_of({kIsrShrinks});
constexpr ChangeSet kOnIsrChange =
    kOnLeader | kOnTopic | kOnController | set_of({kFollowerRestarts});
constexpr ChangeSet kOnMarker = kOnLeader | set_of({kDataLeaderMoves, kProducerEpochRises});
constexpr ChangeSet kOnBrokers = set_of({kLeaderIsFenced, kLeaderRestarts, kFollowerRestarts});

struct PointRow {
    Log log;
    model::DelayPoint point;
    Role at;
    ChangeSet changes;
    std::optional<RacingChange> cause = std::nullopt;
};

constexpr PointRow kPointRows[]{
    {kData, kRequestQueue, kLeader, kOnWrite | kOnTopic | kOnProducer},
    {kData, kResponseQueue, kLeader, kOnRole | kOnTopic | kOnRetry},
    {kData, kLogRead, kLeader, kOnRead},
    {kData, kFetchSend, kLeader, kOnRole | kOnOffsets},
    {kData, kProducePurgatory, kLeader, kOnWrite | kOnTopic},
    {kData, kFetchPurgatory, kLeader, kOnRead | kOnIsr},
    {kData, kFetcherAppend, kFollower, kOnRemoteLeader | kOnTopic | set_of({kLogStartMoves})},
    {kData, kAlterPartitionSend, kLeader, kOnIsrChange, kIsrGrows},
    {kData, kAlterPartitionCallback, kLeader, kOnIsrChange, kIsrGrows},
    {kData, kIsrShrink, kLeader, kOnLeader | kOnIsr},
    {kData, kLogTask, kLeader, kOnRole | kOnOffsets},
    {kData, kCleanerSwap, kLeader, kOnRole | kOnOffsets},
    {kData, kMetadataQueue, kLeader, kOnMetadata | kOnLeader, kLeaderMoves},
    {kData, kMetadataPublish, kLeader, kOnMetadata | kOnLeader, kLeaderMoves},
    {kData, kVerificationCallback, kLeader, kOnRole | kOnTransaction | kOnTopic | kOnRetry},
    {kData, kControllerEvent, kController, kOnController | kOnRetry, kLeaderMoves},
    {kData, kControllerSend, kController, kOnMetadata | kOnBrokers, kLeaderMoves},
    {kGroups, kRequestQueue, kLeader, kOnRetry},
    {kGroups, kCoordinatorLoad, kLeader, kOnLeader | kOnTopic | kOnProducer, kLeaderMoves},
    {kGroups, kCoordinatorReplay, kLeader, kOnLeader | kOnTopic | kOnProducer, kLeaderMoves},
    {kGroups, kCoordinatorUnload, kFollower, kOnRole | kOnGroup, kLeaderMoves},
    {kGroups, kGroupEvent, kLeader, kOnLeader | kOnTopic | kOnRetry},
    {kGroups, kProducePurgatory, kLeader, kOnWrite | kOnGroup},
    {kGroups, kRebalanceCallback, kConsumer, kOnRemoteLeader | kOnAssignment, kGenerationRises},
    {kTransactions, kRequestQueue, kLeader, kOnRetry},
    {kTransactions, kCoordinatorLoad, kLeader, kOnLeader, kLeaderMoves},
    {kTransactions, kCoordinatorReplay, kLeader, kOnLeader, kLeaderMoves},
    {kTransactions, kCoordinatorUnload, kFollower, kOnRole | kOnProducer, kLeaderMoves},
    {kTransactions, kProducePurgatory, kLeader, kOnWrite | kOnProducer},
    {kTransactions, kMarkerSend, kLeader, kOnMarker | kOnTopic},
};

/// Each row stands for two steps: the request in flight, and the response in flight.
struct CallRow {
    Log log;
    std::string_view api;
    Role client;
    Role server;
    ChangeSet changes;
    std::optional<RacingChange> cause = std::nullopt;
};

constexpr CallRow kCallRows[]{
    {kData, "Produce", kProducer, kLeader, kOnLeader | kOnTopic | kOnTransaction},
    {kData, "Fetch", kFollower, kLeader, kOnLeader | kOnOffsets | set_of({kIsrShrinks})},
    {kData, "Fetch", kConsumer, kLeader, kOnRole | kOnOffsets | kOnGroup},
    {kData, "Metadata", kProducer, kBroker, kOnRole | kOnTopic, kLeaderMoves},
    {kData, "OffsetForLeaderEpoch", kConsumer, kLeader, kOnRole | kOnOffsets, kLeaderMoves},
    {kData, "AlterPartition", kLeader, kController, kOnIsrChange, kIsrGrows},
    {kData, "BrokerHeartbeat", kLeader, kController, kOnController | set_of({kLeaderIsFenced})},
    {kData, "BrokerRegistration", kBroker, kController, kOnController, kFollowerRestarts},
    {kData, "Vote", kVoter, kVoter, kOnController, kControllerChanges},
    {kData, "LeaderAndIsr", kController, kLeader, kOnMetadata | kOnBrokers, kLeaderMoves},
    {kData, "UpdateMetadata", kController, kLeader, kOnMetadata | kOnBrokers, kLeaderMoves},
    {kData, "StopReplica", kController, kBroker, kOnController | kOnTopic, kLeaderIsRemoved},
    {kData, "ZooKeeper.multi", kController, kVoter, kOnController, kLeaderMoves},
    {kGroups, "JoinGroup", kConsumer, kLeader, kOnRole | kOnAssignment, kGenerationRises},
    {kGroups, "SyncGroup", kConsumer, kLeader, kOnRole | kOnAssignment, kGenerationRises},
    {kGroups, "Heartbeat", kConsumer, kLeader, kOnRole | kOnGroup},
    {kGroups, "ConsumerGroupHeartbeat", kConsumer, kLeader, kOnRole | kOnAssignment},
    {kGroups, "OffsetCommit", kConsumer, kLeader, kOnRole | kOnGroup | kOnTopic},
    {kGroups, "OffsetFetch", kConsumer, kLeader, kOnRole | kOnGroup, kGenerationRises},
    {kGroups, "TxnOffsetCommit", kProducer, kLeader, kOnRole | kOnGroup | kOnTransaction},
    {kTransactions, "InitProducerId", kProducer, kLeader, kOnRole, kProducerEpochRises},
    {kTransactions, "AddPartitionsToTxn", kBroker, kLeader, kOnMarker | kOnProducer},
    {kTransactions, "EndTxn", kProducer, kLeader, kOnRole | kOnProducer},
    {kTransactions, "WriteTxnMarkers", kLeader, kBroker, kOnMarker},
};

std::vector<Step> steps_of_rows() {
    std::vector<Step> steps;
    const auto add = [&](const auto& row, std::string_view name, Role at, Role peer) -> Step& {
        Step& step = steps.emplace_back();
        step.name = std::string(kLogNames[static_cast<std::size_t>(row.log)]) + ".";
        step.name += name;
        step.log = row.log;
        step.at = at;
        step.peer = peer;
        step.cause = row.cause;
        for (std::size_t i = 0; i < kChangeNames.size(); ++i) {
            if (row.changes & set_of({RacingChange(i)})) step.changes.push_back(RacingChange(i));
        }
        return step;
    };
    for (const PointRow& row : kPointRows)
        add(row, to_string(row.point), row.at, row.at).point = row.point;
    for (const CallRow& row : kCallRows) {
        const std::string name = (row.client == kFollower ? "Replica" : "") + std::string(row.api);
        add(row, name + "-request", row.client, row.server).api = row.api;
        add(row, name + "-response", row.server, row.client).api = row.api;
        steps.back().is_response = true;
    }
    return steps;
}

}  // namespace

std::span<const Step> all_steps() {
    static const std::vector<Step> kSteps = steps_of_rows();
    return kSteps;
}

std::string name_of(const Step& step, RacingChange change) {
    return "race." + step.name + "/" + std::string(kChangeNames[static_cast<std::size_t>(change)]);
}

std::vector<std::string_view> missing_changes(const Step& step,
                                              const std::map<std::string, std::int64_t>& reached) {
    std::vector<std::string_view> missing;
    for (const RacingChange each : step.changes) {
        if (!reached.contains(name_of(step, each)))
            missing.push_back(kChangeNames[static_cast<std::size_t>(each)]);
    }
    return missing;
}

}  // namespace assize::scenarios::races
