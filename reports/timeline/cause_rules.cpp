#include "reports/timeline/cause_rules.h"

#include "model/events.h"

namespace assize::reports {

namespace {

constexpr bool kAsks = true;
constexpr bool kResponses = false;

constexpr CauseRule kRules[] = {
    {model::BatchAppended::kName, "origin", "replication", "Fetch", kResponses, From::kLeader},
    {model::HighWatermarkMoved::kName, "reason", "follower", "Fetch", kResponses, From::kLeader},
    {model::LogStartMoved::kName, "reason", "leader", "Fetch", kResponses, From::kLeader},
    {model::LogStartMoved::kName, "reason", "delete_records", "DeleteRecords", kAsks},
    {model::TruncationDecided::kName, "", "", "Fetch", kResponses, From::kLeader},
    {model::FollowerStateUpdated::kName, "", "", "Fetch", kAsks, From::kFollower},
    {model::BecameLeader::kName, "", "", "Fetch", kResponses, From::kController},
    {model::BecameFollower::kName, "", "", "Fetch", kResponses, From::kController},
    {model::IsrCommitted::kName, "source", "metadata", "Fetch", kResponses, From::kController},
    {model::BecameLeader::kName, "", "", "LeaderAndIsr", kAsks},
    {model::BecameFollower::kName, "", "", "LeaderAndIsr", kAsks},
    {model::ReplicaStopped::kName, "", "", "StopReplica", kAsks},
    {model::ControlRequestHandled::kName, "kind", "LeaderAndIsr", "LeaderAndIsr", kAsks},
    {model::ControlRequestHandled::kName, "kind", "UpdateMetadata", "UpdateMetadata", kAsks},
    {model::ControlRequestHandled::kName, "kind", "StopReplica", "StopReplica", kAsks},
    {model::IsrCommitted::kName, "source", "alter_partition", "AlterPartition", kResponses},
    {model::IsrChangeReverted::kName, "", "", "AlterPartition", kResponses},
    {model::PartitionChanged::kName, "reason", "alter_partition", "AlterPartition", kAsks},
    {model::PartitionChanged::kName, "reason", "create_topics", "CreateTopics", kAsks},
    {model::PartitionChanged::kName, "reason", "elect_leaders", "ElectLeaders", kAsks},
    {model::PartitionChanged::kName, "reason", "elect_leaders_unclean", "ElectLeaders", kAsks},
    {model::PartitionChanged::kName, "reason", "alter_partition_reassignments",
     "AlterPartitionReassignments", kAsks},
    {model::PartitionChanged::kName, "reason", "broker_unfenced", "BrokerHeartbeat", kAsks},
    {model::BrokerFencingChanged::kName, "reason", "broker_unfenced", "BrokerHeartbeat", kAsks},
    {model::KraftStateChanged::kName, "reason", "election_won", "Vote", kResponses, From::kAnybody,
     When::kThatInstant},
    {model::ProducerBatchAcknowledged::kName, "", "", "Produce", kResponses, From::kAnybody,
     When::kThatInstant},
    {model::ProducerBatchRetried::kName, "", "", "Produce", kResponses, From::kAnybody,
     When::kThatInstant},
    {model::ProducerBatchFailed::kName, "", "", "Produce", kResponses, From::kAnybody,
     When::kThatInstant},
    {model::SendEnded::kName, "", "", "Produce", kResponses, From::kAnybody, When::kThatInstant},
    {model::RecordDelivered::kName, "", "", "Fetch", kResponses, From::kLeader, When::kBefore},
    {model::RecordsConsumed::kName, "", "", "Fetch", kResponses, From::kLeader, When::kBefore},
    {model::FinalReadEnded::kName, "", "", "Fetch", kResponses, From::kLeader, When::kBefore},
    {model::OffsetCommitted::kName, "", "", "OffsetCommit", kAsks},
    {model::OffsetCommitEnded::kName, "", "", "OffsetCommit", kResponses, From::kAnybody,
     When::kThatInstant},
    {model::CommittedOffsetFetched::kName, "", "", "OffsetFetch", kAsks},
    // PrepareAbort has two entries, because two requests can abort a transaction: EndTxn, and the
    // InitProducerId of a new producer with the same transactional id.
    {model::TransactionStateChanged::kName, "to", "PrepareCommit", "EndTxn", kAsks,
     From::kProducer},
    {model::TransactionStateChanged::kName, "to", "PrepareAbort", "EndTxn", kAsks, From::kProducer},
    {model::TransactionStateChanged::kName, "to", "PrepareAbort", "InitProducerId", kAsks,
     From::kProducer},
    {model::TransactionStateChanged::kName, "to", "Ongoing", "AddPartitionsToTxn", kAsks,
     From::kProducer},
    {model::TransactionEnded::kName, "", "", "EndTxn", kResponses, From::kAnybody,
     When::kThatInstant},
    {model::ProducerIdObtained::kName, "", "", "InitProducerId", kResponses, From::kAnybody,
     When::kThatInstant},
    {model::TxnMarkerAppended::kName, "", "", "WriteTxnMarkers", kAsks},
    {model::PendingOffsetsDecided::kName, "", "", "WriteTxnMarkers", kAsks},
    {model::OffsetPending::kName, "", "", "TxnOffsetCommit", kAsks, From::kProducer},
};

}  // namespace

std::span<const CauseRule> all_cause_rules() {
    return kRules;
}

bool is_group_api(std::string_view api) {
    constexpr std::string_view kApis[] = {
        "JoinGroup",   "SyncGroup",    "Heartbeat",      "LeaveGroup", "ConsumerGroupHeartbeat",
        "OffsetFetch", "OffsetCommit", "TxnOffsetCommit"};
    return sim::contains(kApis, api);
}

bool is_transaction_api(std::string_view api) {
    constexpr std::string_view kApis[] = {"InitProducerId", "AddPartitionsToTxn", "AddOffsetsToTxn",
                                          "EndTxn"};
    return sim::contains(kApis, api);
}

}  // namespace assize::reports
