#include "scenarios/search/batch/observers/probes/rules.h"

#include <algorithm>
#include <array>
#include <utility>

#include "model/events.h"
#include "sim/disk/events.h"

namespace assize::scenarios::probes {
namespace {

/// Defines a probe that a run reaches when an event of type F meets a condition. The condition is a
/// lambda without captures. Its signature is `bool(const F&)` or `bool(const F&, const sim::Event&,
/// const ProbeState&)`.
template <sim::Payload F, class Condition>
constexpr Rule rule(std::string_view name, std::string_view meaning, Condition) {
    return {name, meaning, &sim::kEventKind<F>,
            [](const sim::Event& event, const ProbeState& probe_state) {
                const F& payload = *static_cast<const F*>(event.payload);
                if constexpr (requires { Condition{}(payload); }) {
                    return Condition{}(payload);
                } else {
                    return Condition{}(payload, event, probe_state);
                }
            }};
}

/// Creates a rule that matches every event of type F.
template <sim::Payload F>
constexpr Rule rule(std::string_view name, std::string_view meaning) {
    return rule<F>(name, meaning, [](const F&) { return true; });
}

bool is_elected_from_elr(const model::PartitionChanged& payload, const sim::Event& event,
                         const ProbeState& probe_state) {
    const auto name = subject_of(event, "leader_epoch");
    if (!payload.leader_elected || payload.unclean || !payload.leader || !name) return false;
    const ProbeState::Partition& before = probe_state.partitions.at(*name);
    return sim::contains(before.elr, *payload.leader) &&
           !sim::contains(before.isr, *payload.leader);
}

/// The errors that a member gets after its group has replaced or removed it.
constexpr std::array<std::string_view, 5> kFencingErrors{"ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID",
                                                         "FENCED_INSTANCE_ID", "STALE_MEMBER_EPOCH",
                                                         "FENCED_MEMBER_EPOCH"};

bool is_any_group_committing(const sim::Event& event, const ProbeState& probe_state) {
    return std::ranges::any_of(event.about.subjects, [&](const sim::Subject& subject) {
        return subject.kind == "group" && probe_state.is_committing(subject.name);
    });
}

const ProbeState::Partition& partition_of(const sim::Event& event, const ProbeState& probe_state,
                                          std::string_view subject) {
    static const ProbeState::Partition kUnknown;
    const auto name = subject_of(event, subject);
    return name ? probe_state.partitions.at(*name) : kUnknown;
}

/// Returns true if any transaction that the new coordinator has loaded was in this state.
bool has_transaction_in(ProbeState::Transaction::State state, const sim::Event& event,
                        const ProbeState& probe_state) {
    return std::ranges::any_of(event.about.subjects, [&](const sim::Subject& subject) {
        return subject.kind == "transaction" &&
               probe_state.transactions.at(subject.name).state == state;
    });
}

constexpr Rule kProbeRules[]{
    // --- Clients.
    rule<model::DuplicateRecognized>("clients.duplicate-detected",
                                     "a leader detected a duplicate of an idempotent batch"),
    rule<model::ProducerBatchFailed>(
        "clients.send-unknown", "a producer gave up a batch that may be in the log nevertheless",
        [](const auto& payload) { return payload.maybe_written; }),
    rule<model::ProducerBatchRetried>(
        "clients.sequence-gap",
        "a leader refused a batch, because an earlier one of the producer was missing",
        [](const auto& payload) { return payload.error == "OUT_OF_ORDER_SEQUENCE_NUMBER"; }),
    rule<model::ProducerBatchSplit>("clients.batch-split",
                                    "a producer split a batch that was too large for the broker"),
    rule<model::ConsumerPositionSet>(
        "clients.truncation-detected",
        "a consumer detected that records before its position were truncated (KIP-320)",
        [](const auto& payload) { return payload.reason == model::PositionReason::kTruncation; }),
    rule<model::ConsumerPositionSet>(
        "clients.position-out-of-range",
        "a consumer's position was out of range and was reset by auto.offset.reset",
        [](const auto& payload) {
            return payload.reason == model::PositionReason::kReset && payload.position_before;
        }),
    rule<model::RequestTimedOut>("clients.request-timed-out",
                                 "a client closed a connection because of a request timeout"),
    rule<model::ResponseRejected>("clients.damaged-response",
                                  "a client closed a connection because of an invalid response"),

    // --- Controllers.
    rule<model::PartitionChanged>(
        "controller.isr-of-one", "the ISR of a replicated partition had only one member",
        [](const auto& payload) { return payload.isr.size() == 1 && payload.replicas.size() > 1; }),
    rule<model::PartitionChanged>("controller.no-leader", "a partition had no leader",
                                  [](const auto& payload) { return !payload.leader; }),
    rule<model::PartitionChanged>("controller.unclean-election",
                                  "a replica was elected that was neither in sync nor eligible",
                                  [](const auto& payload) { return payload.unclean; }),
    rule<model::PartitionChanged>(
        "controller.election-from-elr",
        "a leader was elected from the eligible leader replicas, outside of the ISR (KIP-966)",
        [](const auto& payload, const sim::Event& event, const ProbeState& probe_state) {
            return is_elected_from_elr(payload, event, probe_state);
        }),
    rule<model::PartitionChanged>(
        "controller.unclean-shutdown",
        "a broker that returned after an unclean shutdown was removed from an ISR (KIP-966)",
        [](const auto& payload) { return payload.reason == "unclean_shutdown"; }),
    rule<model::PartitionChanged>("controller.preferred-leader-restored",
                                  "the controller moved a leadership back to the preferred replica",
                                  [](const auto& payload) {
                                      return payload.leader_elected &&
                                             payload.reason == "leader_imbalance";
                                  }),
    rule<model::ControllerActivated>(
        "controller.two-active",
        "a controller became active while another one did not know that it was replaced",
        [](const auto&, const sim::Event&, const ProbeState& probe_state) {
            return !probe_state.active_controllers.empty();
        }),
    rule<model::ControllerResigned>(
        "controller.decisions-reverted",
        "a controller resigned with decisions that were not committed",
        [](const auto& payload) { return payload.committed_end < payload.decided_end; }),
    rule<model::KraftElectionWon>(
        "controller.epoch-without-leader", "an epoch of the metadata quorum ended without a leader",
        [](const auto& payload, const sim::Event&, const ProbeState& probe_state) {
            return !payload.pre_vote && payload.epoch > probe_state.metadata_epoch + 1;
        }),
    rule<model::KraftStateChanged>(
        "controller.quorum-unreachable",
        "the leader of the metadata quorum resigned, because no majority fetched from it",
        [](const auto& payload) {
            return payload.reason == model::KraftReason::kQuorumUnreachable;
        }),
    rule<model::KraftVoteDecided>(
        "controller.vote-rejected-for-log",
        "a voter rejected a candidate whose log ended before its own",
        [](const auto& payload) {
            return !payload.granted &&
                   std::pair(payload.candidate_last_epoch, payload.candidate_log_end) <
                       std::pair(payload.own_last_epoch, payload.own_log_end);
        }),
    rule<model::KraftSnapshotCreated>("controller.snapshot-fetched",
                                      "a node fetched a snapshot of the metadata",
                                      [](const auto& payload) { return payload.fetched; }),

    // --- Groups.
    rule<model::OffsetCommitEnded>(
        "groups.commit-fenced",
        "an offset commit failed, because the group had replaced or removed the member",
        [](const auto& payload) { return sim::contains(kFencingErrors, payload.error); }),
    rule<model::OffsetCommitEnded>(
        "groups.commit-unknown", "a consumer did not learn whether its offsets were committed",
        [](const auto& payload) { return payload.outcome == model::CommitOutcome::kUnknown; }),
    rule<model::CoordinatorLoaded>(
        "groups.coordinator-moved-during-commit",
        "the coordinator of a group moved during an offset commit",
        [](const auto&, const sim::Event& event, const ProbeState& probe_state) {
            return is_any_group_committing(event, probe_state);
        }),
    rule<model::GroupMemberRemoved>(
        "groups.session-expired", "a coordinator removed a member without heartbeats",
        [](const auto& payload) {
            return payload.reason == model::MemberRemoval::kSessionExpired;
        }),
    rule<model::GroupMemberRemoved>(
        "groups.rebalance-timeout",
        "a coordinator removed a member that did not take part in a rebalance in time",
        [](const auto& payload) {
            return payload.reason == model::MemberRemoval::kRebalanceTimeout;
        }),
    rule<model::GroupMemberRemoved>(
        "groups.static-member-replaced",
        "a new process replaced a static member of a group (KIP-345)",
        [](const auto& payload) { return payload.reason == model::MemberRemoval::kReplaced; }),
    rule<model::PartitionRevoked>(
        "groups.partition-lost",
        "a consumer lost a partition that its group had already given to another one",
        [](const auto& payload) { return payload.lost; }),
    rule<model::CommittedOffsetRemoved>(
        "groups.offset-expired", "a committed offset expired",
        [](const auto& payload) { return payload.reason == model::OffsetRemoval::kExpired; }),

    // --- Logs.
    rule<sim::FileLostPower>("log.torn-page", "a power loss tore an unsynced page of a file",
                             [](const auto& payload) { return payload.pages_torn > 0; }),
    rule<model::LogLoaded>(
        "log.torn-tail-removed",
        "a log was loaded after a power loss, and its damaged end was removed",
        [](const auto& payload, const sim::Event& event, const ProbeState& probe_state) {
            return payload.bytes_cut > 0 && probe_state.has_lost_power(event.emitter->process);
        }),
    rule<model::LogLoaded>(
        "log.segments-removed",
        "a log was loaded, and whole segments after a damaged batch were removed",
        [](const auto& payload) { return payload.segments_cut > 0; }),
    rule<model::ProducerStatesRebuilt>(
        "log.producer-states-rebuilt",
        "a log rebuilt its producer states from a snapshot and the batches after it"),
    rule<model::ProducersExpired>("log.producers-expired",
                                  "a log removed the state of idle producers"),
    rule<model::LogCleaned>(
        "log.records-compacted", "the cleaner removed records from a log",
        [](const auto& payload) { return payload.records_after < payload.records_before; }),
    rule<model::LogStartMoved>(
        "log.deleted-unread", "retention deleted records that no consumer had read",
        [](const auto& payload, const sim::Event& event, const ProbeState& probe_state) {
            const auto name = subject_of(event, "records");
            return payload.reason == model::LogStartReason::kRetention && name &&
                   payload.to > probe_state.partitions.at(*name).consumed;
        }),
    rule<model::LogDirectoryFailed>("log.directory-failed",
                                    "a broker took a log directory offline after an I/O error"),

    // --- Replication.
    rule<model::BecameLeader>(
        "replication.two-leaders",
        "a replica became the leader while another one did not know that it was replaced",
        [](const auto&, const sim::Event& event, const ProbeState& probe_state) {
            return std::ranges::any_of(
                partition_of(event, probe_state, "leader_epoch").leaders,
                [&](sim::ProcessId leader) { return leader != event.emitter->process; });
        }),
    rule<model::BatchAppended>(
        "replication.old-leader-appends",
        "a leader appended records of a client although another one led in a newer epoch",
        [](const auto& payload, const sim::Event& event, const ProbeState& probe_state) {
            return payload.origin == model::AppendedBy::kClient &&
                   payload.leader_epoch < partition_of(event, probe_state, "records").leader_epoch;
        }),
    rule<model::BatchAppended>(
        "replication.fenced-leader-appends",
        "a leader appended records of a client although the controller had fenced its broker",
        [](const auto& payload, const sim::Event&, const ProbeState& probe_state) {
            return payload.origin == model::AppendedBy::kClient &&
                   probe_state.is_fenced(payload.broker);
        }),
    rule<model::TruncationDecided>(
        "replication.divergence-found", "a fetch showed that the log of a follower had diverged",
        [](const auto& payload) { return payload.cause == "divergence"; }),
    rule<model::TruncationDecided>(
        "replication.truncated-below-high-watermark",
        "a follower had to truncate records below its high watermark",
        [](const auto& payload) { return payload.to < payload.high_watermark; }),
    rule<model::LogTruncated>(
        "replication.truncated-below-consumed",
        "a replica truncated records that a consumer had read",
        [](const auto& payload, const sim::Event& event, const ProbeState& probe_state) {
            return payload.to < partition_of(event, probe_state, "records").consumed;
        }),
    rule<model::LogRestarted>(
        "replication.log-restarted",
        "a follower deleted its whole log, because the leader's log starts after its end"),
    rule<model::HighWatermarkMoved>("replication.high-watermark-decreased",
                                    "the high watermark of a replica decreased",
                                    [](const auto& payload) { return payload.to < payload.from; }),
    rule<model::IsrChangeReverted>("replication.isr-change-rejected",
                                   "the controller rejected an ISR change of a leader"),
    rule<model::ProduceFailed>(
        "replication.not-enough-replicas",
        "a leader refused records, because the ISR was smaller than min.insync.replicas",
        [](const auto& payload) { return payload.error == "NOT_ENOUGH_REPLICAS"; }),
    rule<model::ProduceFailed>(
        "replication.not-enough-replicas-after-append",
        "the ISR became smaller than min.insync.replicas while appended records were replicated",
        [](const auto& payload) { return payload.error == "NOT_ENOUGH_REPLICAS_AFTER_APPEND"; }),
    rule<model::FollowerReadServed>("replication.follower-read",
                                    "a consumer read records from a follower (KIP-392)"),

    // --- Transactions.
    rule<model::TransactionStateChanged>(
        "transactions.timed-out", "a coordinator aborted a transaction that timed out",
        [](const auto& payload) { return payload.reason == model::kTransactionTimeoutReason; }),
    rule<model::TransactionCoordinatorLoaded>(
        "transactions.coordinator-moved-while-open", "the coordinator of an open transaction moved",
        [](const auto&, const sim::Event& event, const ProbeState& probe_state) {
            return has_transaction_in(ProbeState::Transaction::State::kOngoing, event, probe_state);
        }),
    rule<model::TransactionCoordinatorLoaded>(
        "transactions.coordinator-moved-during-end",
        "the coordinator of a transaction moved between its decision and its last marker",
        [](const auto&, const sim::Event& event, const ProbeState& probe_state) {
            return has_transaction_in(ProbeState::Transaction::State::kDecided, event, probe_state);
        }),
    rule<model::TransactionStateChanged>(
        "transactions.producer-id-replaced",
        "a transactional id got a new producer id: its epochs were used up, or its state was lost",
        [](const auto& payload, const sim::Event& event, const ProbeState& probe_state) {
            const auto name = subject_of(event, "transaction");
            const std::int64_t before = name ? probe_state.transactions.at(*name).producer_id : -1;
            return before >= 0 && before != payload.producer_id;
        }),
    rule<model::TransactionVerified>(
        "transactions.verification-failed",
        "a leader refused records, because its partition was not in the transaction (KIP-890)",
        [](const auto& payload) { return !payload.error.empty(); }),
    rule<model::PendingOffsetsDecided>("transactions.offsets-aborted",
                                       "the offsets of a group were aborted with a transaction",
                                       [](const auto& payload) { return !payload.commit; }),
    rule<model::TransactionEnded>(
        "transactions.end-unknown",
        "a producer did not learn whether its transaction was committed",
        [](const auto& payload) { return payload.outcome == model::TransactionOutcome::kUnknown; }),
    rule<model::ProducerFailed>(
        "transactions.producer-fenced",
        "a producer was fenced by a newer one with the same transactional id",
        [](const auto& payload) {
            return payload.error == "PRODUCER_FENCED" || payload.error == "INVALID_PRODUCER_EPOCH";
        }),

    // --- ZooKeeper.
    rule<model::ZabSyncBegan>("zookeeper.sync-by-diff",
                              "a ZooKeeper leader sent a follower the transactions it lacked",
                              [](const auto& payload) {
                                  return payload.kind == model::ZabSyncKind::kDiff &&
                                         payload.from_zxid < payload.last_zxid;
                              }),
    rule<model::ZabTruncated>("zookeeper.sync-by-trunc",
                              "a ZooKeeper server removed transactions that its leader lacked"),
    rule<model::ZabSnapshotInstalled>("zookeeper.sync-by-snap",
                                      "a ZooKeeper server replaced its history with a snapshot",
                                      [](const auto& payload) { return payload.zxid > 0; }),
    rule<model::ZabStateChanged>(
        "zookeeper.quorum-lost", "a ZooKeeper leader gave up, because no majority followed it",
        [](const auto& payload) { return payload.reason == model::ZabReason::kQuorumLost; }),
    rule<model::ZkSessionExpired>("zookeeper.session-expired",
                                  "ZooKeeper's leader ended a session that was silent",
                                  [](const auto& payload) { return !payload.forced; }),
    rule<model::ZkSessionAttached>("zookeeper.session-resumed",
                                   "a client continued its session on a new connection",
                                   [](const auto& payload) { return payload.resumed; }),
    rule<model::ZnodeWriteEnded>(
        "zookeeper.write-in-doubt", "a client lost its connection before the answer to a write",
        [](const auto& payload) { return payload.error == "CONNECTIONLOSS"; }),
    rule<model::ControllerElectionLost>(
        "zookeeper.controller-race-lost",
        "a broker tried to create /controller, but another one was first"),
    rule<model::ControlRequestHandled>(
        "zookeeper.stale-controller-epoch", "a broker refused a request of a replaced controller",
        [](const auto& payload) { return payload.error == "STALE_CONTROLLER_EPOCH"; }),
    rule<model::ControlRequestHandled>(
        "zookeeper.stale-broker-epoch",
        "a broker refused a request for its previous registration (KIP-380)",
        [](const auto& payload) { return payload.error == "STALE_BROKER_EPOCH"; }),
};

}  // namespace

std::span<const Rule> all_rules() {
    return kProbeRules;
}

}  // namespace assize::scenarios::probes
