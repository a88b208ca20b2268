#include "reports/timeline/cause_rules.h"

#include <algorithm>

namespace assize::reports {

namespace {

constexpr bool kAsks = true;
constexpr bool kAnswers = false;

constexpr CauseRule kRules[] = {
    {"batch_appended", "origin", "replication", "Fetch", kAnswers, From::kLeader, When::kRecently},
    {"high_watermark_moved", "reason", "follower", "Fetch", kAnswers, From::kLeader,
     When::kRecently},
    {"log_start_moved", "reason", "leader", "Fetch", kAnswers, From::kLeader, When::kRecently},
    {"log_start_moved", "reason", "delete_records", "DeleteRecords", kAsks, From::kAnybody,
     When::kRecently},
    {"truncation_decided", "", "", "Fetch", kAnswers, From::kLeader, When::kRecently},
    {"follower_state_updated", "", "", "Fetch", kAsks, From::kFollower, When::kRecently},
    {"became_leader", "", "", "Fetch", kAnswers, From::kController, When::kRecently},
    {"became_follower", "", "", "Fetch", kAnswers, From::kController, When::kRecently},
    {"isr_committed", "source", "metadata", "Fetch", kAnswers, From::kController, When::kRecently},
    {"became_leader", "", "", "LeaderAndIsr", kAsks, From::kAnybody, When::kRecently},
    {"became_follower", "", "", "LeaderAndIsr", kAsks, From::kAnybody, When::kRecently},
    {"replica_stopped", "", "", "StopReplica", kAsks, From::kAnybody, When::kRecently},
    {"control_request_handled", "kind", "LeaderAndIsr", "LeaderAndIsr", kAsks, From::kAnybody,
     When::kRecently},
    {"control_request_handled", "kind", "UpdateMetadata", "UpdateMetadata", kAsks, From::kAnybody,
     When::kRecently},
    {"control_request_handled", "kind", "StopReplica", "StopReplica", kAsks, From::kAnybody,
     When::kRecently},
    {"isr_committed", "source", "alter_partition", "AlterPartition", kAnswers, From::kAnybody,
     When::kRecently},
    {"isr_change_reverted", "", "", "AlterPartition", kAnswers, From::kAnybody, When::kRecently},
    {"partition_changed", "reason", "alter_partition", "AlterPartition", kAsks, From::kAnybody,
     When::kRecently},
    {"partition_changed", "reason", "create_topics", "CreateTopics", kAsks, From::kAnybody,
     When::kRecently},
    {"partition_changed", "reason", "elect_leaders", "ElectLeaders", kAsks, From::kAnybody,
     When::kRecently},
    {"partition_changed", "reason", "elect_leaders_unclean", "ElectLeaders", kAsks, From::kAnybody,
     When::kRecently},
    {"partition_changed", "reason", "alter_partition_reassignments", "AlterPartitionReassignments",
     kAsks, From::kAnybody, When::kRecently},
    {"partition_changed", "reason", "broker_unfenced", "BrokerHeartbeat", kAsks, From::kAnybody,
     When::kRecently},
    {"broker_fencing_changed", "reason", "broker_unfenced", "BrokerHeartbeat", kAsks,
     From::kAnybody, When::kRecently},
    {"kraft_state_changed", "reason", "election_won", "Vote", kAnswers, From::kAnybody,
     When::kThatInstant},
    {"producer_batch_acknowledged", "", "", "Produce", kAnswers, From::kAnybody,
     When::kThatInstant},
    {"producer_batch_retried", "", "", "Produce", kAnswers, From::kAnybody, When::kThatInstant},
    {"producer_batch_failed", "", "", "Produce", kAnswers, From::kAnybody, When::kThatInstant},
    {"send_ended", "", "", "Produce", kAnswers, From::kAnybody, When::kThatInstant},
    {"record_delivered", "", "", "Fetch", kAnswers, From::kLeader, When::kBefore},
    {"records_consumed", "", "", "Fetch", kAnswers, From::kLeader, When::kBefore},
    {"final_read_ended", "", "", "Fetch", kAnswers, From::kLeader, When::kBefore},
    {"offset_committed", "", "", "OffsetCommit", kAsks, From::kAnybody, When::kRecently},
    {"offset_commit_ended", "", "", "OffsetCommit", kAnswers, From::kAnybody, When::kThatInstant},
    {"committed_offset_fetched", "", "", "OffsetFetch", kAsks, From::kAnybody, When::kRecently},
    // An abort may be asked for, or follow from a new producer with the same transactional id.
    {"transaction_state_changed", "to", "PrepareCommit", "EndTxn", kAsks, From::kProducer,
     When::kRecently},
    {"transaction_state_changed", "to", "PrepareAbort", "EndTxn", kAsks, From::kProducer,
     When::kRecently},
    {"transaction_state_changed", "to", "PrepareAbort", "InitProducerId", kAsks, From::kProducer,
     When::kRecently},
    {"transaction_state_changed", "to", "Ongoing", "AddPartitionsToTxn", kAsks, From::kProducer,
     When::kRecently},
    {"transaction_ended", "", "", "EndTxn", kAnswers, From::kAnybody, When::kThatInstant},
    {"producer_id_obtained", "", "", "InitProducerId", kAnswers, From::kAnybody,
     When::kThatInstant},
    {"txn_marker_appended", "", "", "WriteTxnMarkers", kAsks, From::kAnybody, When::kRecently},
    {"pending_offsets_decided", "", "", "WriteTxnMarkers", kAsks, From::kAnybody, When::kRecently},
    {"offset_pending", "", "", "TxnOffsetCommit", kAsks, From::kProducer, When::kRecently},
};

}  // namespace

std::span<const CauseRule> all_cause_rules() {
    return kRules;
}

bool is_group_api(std::string_view api) {
    constexpr std::string_view kApis[] = {
        "JoinGroup",   "SyncGroup",    "Heartbeat",      "LeaveGroup", "ConsumerGroupHeartbeat",
        "OffsetFetch", "OffsetCommit", "TxnOffsetCommit"};
    return std::ranges::find(kApis, api) != std::end(kApis);
}

bool is_transaction_api(std::string_view api) {
    constexpr std::string_view kApis[] = {"InitProducerId", "AddPartitionsToTxn", "AddOffsetsToTxn",
                                          "EndTxn"};
    return std::ranges::find(kApis, api) != std::end(kApis);
}

}  // namespace assize::reports
