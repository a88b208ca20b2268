#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/controller/kraft/batch_accumulator.h"
#include "model/controller/kraft/epoch_state.h"
#include "model/controller/kraft/listener.h"
#include "model/controller/kraft/listener_feed.h"
#include "model/controller/kraft/metadata_log.h"
#include "model/controller/kraft/options.h"
#include "model/controller/kraft/peers.h"
#include "model/controller/kraft/quorum_state_file.h"
#include "model/controller/kraft/raft_messages.h"
#include "model/events/kraft.h"
#include "model/log/log_directory.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::kraft {

/// State machine of a quorum node. All functions with a Fiber& are called by one fiber, one after
/// another, like the thread of KafkaRaftClient. They wait only for the disk, and no other event of
/// the quorum is handled meanwhile.
/// After a fatal error the node has failed, and its state does not change any more.
class RaftMachine {
public:
    static sim::Result<std::unique_ptr<RaftMachine>, wire::ErrorCode> open(
        sim::Fiber& fiber, log::LogDirectory& directory, RaftOptions options,
        RaftListener& listener);

    /// Handles everything that is due. Returns when to call it again, unless an event occurs
    /// earlier.
    sim::MonotonicInstant poll(sim::Fiber& fiber);
    bool failed() const { return failed_; }
    /// Returns true after a requested shutdown, when no other node needs this one.
    bool stopped(sim::MonotonicInstant now) const;

    // --- Functions that do not wait.

    sim::Result<AppendedAt, RaftAppendError> append(LeaderEpoch epoch,
                                                    const std::vector<wire::Bytes>& records,
                                                    Atomicity atomicity);
    void request_resignation(LeaderEpoch epoch);
    void request_stop(sim::Duration patience);

    const RaftOptions& options() const { return options_; }
    const RaftIdentity& membership() const { return node_; }
    const EpochState& state() const { return state_; }
    LeaderAndEpoch leader_and_epoch() const;
    const std::optional<Offset>& high_watermark() const { return high_watermark_; }
    /// Returns the leader's high watermark; none if not leader, or not yet known.
    std::optional<Offset> leader_high_watermark() const;
    const MetadataLog& log() const { return *log_; }
    Peers& peers() { return peers_; }
    /// Notified when a waiting fetch may have an answer.
    sim::Condition& progress() { return progress_; }

    // --- Requests of other nodes.

    wire::VoteResponse handle(sim::Fiber& fiber, const wire::VoteRequest& request);
    wire::BeginQuorumEpochResponse handle(sim::Fiber& fiber,
                                          const wire::BeginQuorumEpochRequest& request);
    wire::EndQuorumEpochResponse handle(sim::Fiber& fiber,
                                        const wire::EndQuorumEpochRequest& request);
    /// Answers from the current state: if there are no records yet, the caller waits.
    wire::FetchResponse handle(sim::Fiber& fiber, const wire::FetchRequest& request);
    wire::FetchSnapshotResponse handle(sim::Fiber& fiber,
                                       const wire::FetchSnapshotRequest& request);
    wire::DescribeQuorumResponse handle(sim::Fiber& fiber,
                                        const wire::DescribeQuorumRequest& request);

    /// Handles the result of a request of this node.
    void on_exchange(sim::Fiber& fiber, const Exchange& exchange);

    sim::Result<bool, wire::ErrorCode> create_snapshot(sim::Fiber& fiber,
                                                       SnapshotContents contents);

private:
    RaftMachine(log::LogDirectory& directory, RaftOptions options, RaftListener& listener,
                std::unique_ptr<MetadataLog> log, QuorumStateFile file);

    // --- State (raft_machine.cpp).
    void start(sim::Fiber& fiber);
    /// Stores the new state if needed, then changes to it. Returns true if successful.
    bool become(sim::Fiber& fiber, const Transition& transition, KraftReason reason);
    bool become_leader(sim::Fiber& fiber);
    void fail(const std::string& why, bool truncates_committed = false);
    /// Handles the epoch, and the leader if known, of another node.
    void maybe_transition(sim::Fiber& fiber, const LeaderAndEpoch& leader);
    bool is_consistent(const LeaderAndEpoch& leader) const;
    Deadlines fresh_deadlines(sim::Fiber& fiber);
    bool is_stopping() const { return stop_at_.has_value(); }
    sim::Incarnation incarnation() const { return directory_.incarnation(); }
    template <class F>
    void emit_event(const F& event) const;

    // --- Periodic work (raft_machine_poll.cpp).
    sim::MonotonicInstant poll_role(sim::Fiber& fiber);
    sim::MonotonicInstant poll_in(sim::Fiber& fiber, const Unattached& unattached);
    sim::MonotonicInstant poll_in(sim::Fiber& fiber, const Prospective& prospective);
    sim::MonotonicInstant poll_in(sim::Fiber& fiber, const Candidate& candidate);
    sim::MonotonicInstant poll_in(sim::Fiber& fiber, const LeaderRole& leader);
    sim::MonotonicInstant poll_in(sim::Fiber& fiber, const FollowerRole& follower);
    sim::MonotonicInstant poll_in(sim::Fiber& fiber, const Resigned& resigned);
    void lose_pre_election(sim::Fiber& fiber, KraftReason reason);
    void emit_election_won(const VoteTally& tally, VoteKind kind);
    void resign(sim::Fiber& fiber, KraftReason reason);
    sim::MonotonicInstant send_votes(sim::Fiber& fiber, const VoteTally& tally, VoteKind kind);
    sim::MonotonicInstant send_begin_quorum_epochs(sim::Fiber& fiber, const LeaderRole& leader);
    void send_fetch(BrokerId to);
    /// Fetches from the leader, or from another voter during the backoff after an error of the
    /// leader: the response contains the new leader, if there is one.
    sim::MonotonicInstant send_fetch_to_best(sim::Fiber& fiber, BrokerId leader);
    sim::MonotonicInstant send_fetch_to_any(sim::Fiber& fiber);
    /// Appends due batches, makes them available to followers, and flushes them.
    sim::MonotonicInstant append_batches(sim::Fiber& fiber);
    void feed_listener(sim::Fiber& fiber);
    sim::MonotonicInstant apply_retention(sim::Fiber& fiber);

    // --- Progress of replication (raft_machine_poll.cpp).
    void leader_advanced(LeaderRole& leader);
    void note_progress(const ReplicaKey& replica, Offset end);
    void set_high_watermark(Offset to, bool as_leader);
    void learn_high_watermark(Offset reported);

    // --- Requests (raft_machine_requests.cpp).
    QuorumStatus standing(wire::ErrorCode error) const;
    bool is_this_cluster(const std::optional<std::string>& cluster_id) const;
    bool is_this_voter(std::int32_t voter_id, const Uuid& directory_id) const;
    wire::ErrorCode rejection_of_leader_request(std::int32_t epoch) const;
    wire::ErrorCode check_vote(const wire::VoteRequest::Topic::Partition& partition) const;
    bool vote(sim::Fiber& fiber, const wire::VoteRequest::Topic::Partition& partition);
    void emit_vote(const wire::VoteRequest::Topic::Partition& partition, bool granted,
                   wire::ErrorCode error) const;
    void respond_to_fetch(sim::Fiber& fiber, const wire::FetchRequest& request,
                          const wire::FetchRequest::Topic::Partition& from,
                          wire::FetchResponse::Response::Partition& response);
    void respond_to_fetch_snapshot(sim::Fiber& fiber, const wire::FetchSnapshotRequest& request,
                                   const wire::FetchSnapshotRequest::Topic::Partition& from,
                                   wire::FetchSnapshotResponse::Topic::Partition& response);

    // --- Responses (raft_machine_responses.cpp).
    /// Handles the epoch and leader in a response. Returns true if the caller should handle the
    /// rest.
    bool is_useful(sim::Fiber& fiber, BrokerId from, const QuorumStatus& standing);
    void on_response(sim::Fiber& fiber, BrokerId from, const wire::VoteRequest& question,
                     const wire::VoteResponse& response);
    void on_response(sim::Fiber& fiber, BrokerId from,
                     const wire::BeginQuorumEpochRequest& question,
                     const wire::BeginQuorumEpochResponse& response);
    void on_response(sim::Fiber& fiber, BrokerId from, const wire::EndQuorumEpochRequest& question,
                     const wire::EndQuorumEpochResponse& response);
    void on_response(sim::Fiber& fiber, BrokerId from, const wire::FetchRequest& question,
                     const wire::FetchResponse& response);
    void on_response(sim::Fiber& fiber, BrokerId from, const wire::FetchSnapshotRequest& question,
                     const wire::FetchSnapshotResponse& response);
    /// Each returns true if the fetch was successful.
    bool take_records(sim::Fiber& fiber, const wire::FetchResponse::Response::Partition& response);
    bool truncate(sim::Fiber& fiber, const LogPosition& diverging);
    bool begin_download(sim::Fiber& fiber, const LogPosition& id);
    bool take_snapshot_part(sim::Fiber& fiber,
                            const wire::FetchSnapshotResponse::Topic::Partition& response);
    bool finish_download(sim::Fiber& fiber);
    void fetched(sim::Fiber& fiber);
    /// Fails the node if the disk failed. Invalid data of other nodes is rejected without that.
    bool survives(wire::ErrorCode error, const char* what);

    log::LogDirectory& directory_;
    const RaftOptions options_;
    const RaftIdentity node_;
    const RaftSender asker_;
    std::unique_ptr<MetadataLog> log_;
    QuorumStateFile file_;
    ListenerFeed feed_;
    Peers peers_;
    sim::Random random_;
    EpochState state_;
    std::optional<Offset> high_watermark_;         // As known in any role. Never decreases.
    std::optional<BatchAccumulator> accumulator_;  // For a leader.
    std::optional<SnapshotDownload> download_;     // For a follower.
    std::optional<LeaderEpoch> resignation_requested_;
    std::optional<sim::MonotonicInstant> stop_at_;
    sim::MonotonicInstant next_retention_check_ = sim::MonotonicInstant::origin();
    sim::Condition progress_;
    bool failed_ = false;
};

}  // namespace assize::model::kraft
