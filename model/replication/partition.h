#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>

#include "model/config/broker_config.h"
#include "model/log/log_types.h"
#include "model/metadata/registration.h"
#include "model/replication/fetch_types.h"
#include "model/replication/follower_truncation.h"
#include "model/replication/isr_state.h"
#include "model/replication/leader_state.h"
#include "model/replication/partition_watch.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/sync/mutex.h"
#include "sim/trace.h"

namespace assize::model::log {
class LogManager;
class PartitionLog;
struct TransactionStart;
}  // namespace assize::model::log

namespace assize::model::replication {

/// The `acks` of a producer: the replicas that must have a record before it is acknowledged.
enum class RequiredAcks : std::int16_t { kAll = -1, kNone = 0, kLeader = 1 };

/// The role of a replica in its partition.
enum class Role : std::uint8_t { kNone, kLeader, kFollower };

/// The parts of a broker that all its partitions use. Requires: they outlive the partitions.
struct PartitionContext {
    sim::Incarnation incarnation;
    BrokerId broker;
    const config::BrokerConfig& config;
    log::LogManager& logs;
    const IsrEligibility& eligibility;
    IsrProposals& isr_proposals;
    std::uint64_t& last_turn;  // Of all watches: see Partition::add_watch().
};

/// The replicas that may answer an OffsetQuery.
enum class QueryTarget : std::uint8_t { kLeader, kAnyReplica };

/// A query of ListOffsets for one partition.
struct OffsetQuery {
    std::int64_t timestamp_ms;  // Or a special value, see log/log_types.h.
    log::FetchIsolation isolation = log::FetchIsolation::kHighWatermark;  // kLogEnd for replicas.
    std::optional<LeaderEpoch> current_leader_epoch = std::nullopt;
    QueryTarget asked_of = QueryTarget::kLeader;
};

/// One replica of one partition, with its role: leader, follower or none.
///
/// Any number of fibers may use it. Appends, truncations and role changes exclude each other, so
/// that a leader never appends in the epoch of another. The role is checked again after each wait.
/// Invariant: the leader epoch never decreases; followers only serve up to the high watermark.
/// Events: model/events/replication.h. The log emits appends, truncations and high watermarks.
/// Source: Kafka, Partition.scala. Departs: a fetch reads without a lock, and checks the role again
/// afterwards; each new leader epoch resets the state of the followers, while Kafka keeps it if the
/// leader stays.
class Partition : public std::enable_shared_from_this<Partition>, sim::NonCopyable {
public:
    template <class T>
    using Result = sim::Result<T, wire::ErrorCode>;

    Partition(TopicPartition partition, Uuid topic_id, const PartitionContext& context);
    ~Partition();

    const TopicPartition& partition() const { return partition_; }
    const Uuid& topic_id() const { return topic_id_; }
    const std::string& topic_id_text() const { return topic_id_text_; }
    /// The name of the partition in facts.
    sim::NameId name() const { return name_; }

    Role role() const;
    bool is_leader() const { return role() == Role::kLeader; }
    std::optional<LeaderEpoch> leader_epoch() const { return leader_epoch_; }
    std::optional<PartitionEpoch> partition_epoch() const { return partition_epoch_; }
    std::optional<BrokerId> leader() const { return leader_; }
    const BrokerIds& replicas() const { return replicas_; }
    /// Returns null if it is not the leader.
    const LeaderState* leader_state() const { return std::get_if<LeaderState>(&role_); }
    /// Returns null before the first role, and if the replica is offline or deleted.
    const std::shared_ptr<log::PartitionLog>& log() const { return log_; }
    /// Returns true if the log directory failed: then all requests return KAFKA_STORAGE_ERROR.
    bool is_offline() const;
    void set_min_insync_replicas(std::int32_t count);
    std::int32_t min_insync_replicas() const { return min_insync_replicas_; }

    // --- Roles, from the metadata. Metadata that is not newer than the known one is ignored.

    /// The effect of a role change.
    struct RoleChange {
        bool new_leader_epoch = false;  // A follower's fetcher has to start again.
    };
    /// Returns the lock to hold from the creation of the log to the end of become_leader(). A fetch
    /// that the old role would refuse waits for it, so that a follower need not back off.
    /// Source: Partition.makeLeader and fetchRecords share leaderIsrUpdateLock.
    /// Departs: other fetches do not wait.
    sim::Mutex::Guard lock_for_leading(sim::Fiber& fiber) { return becoming_leader_.lock(fiber); }
    /// Fails: kKafkaStorageError.
    Result<RoleChange> become_leader(sim::Fiber& fiber,
                                     const metadata::PartitionRegistration& registration,
                                     std::shared_ptr<log::PartitionLog> log);
    Result<RoleChange> become_follower(sim::Fiber& fiber,
                                       const metadata::PartitionRegistration& registration,
                                       std::shared_ptr<log::PartitionLog> log);
    /// Stops the replica because it is deleted or its directory failed. Waiting requests fail.
    void stop(wire::ErrorCode respond_from_now_on);

    // --- Producing.

    struct Appended {
        log::AppendInfo info;
        LeaderEpoch epoch;  // The epoch of the leader.
    };
    /// Appends as leader. Fails, without appending: as the log; kNotLeaderOrFollower;
    /// kNotEnoughReplicas with kAll, if the ISR is too small.
    sim::Result<Appended, log::AppendError> append(sim::Fiber& fiber,
                                                   std::span<const std::byte> records,
                                                   RequiredAcks acks, log::AppendOrigin origin,
                                                   const log::TransactionContext& terms = {},
                                                   const log::OnWritten& on_written = {});
    /// Calls PartitionLog::start_verification(). Fails also with kNotLeaderOrFollower.
    Result<std::optional<log::VerificationGuard>> start_verification(
        sim::Fiber& fiber, const log::TransactionStart& start);
    /// Waits until all in-sync replicas have the appended records. Fails, without removing the
    /// records: kNotEnoughReplicasAfterAppend, kRequestTimedOut; kNotLeaderOrFollower if it is no
    /// longer the leader.
    Result<void> wait_until_committed(sim::Fiber& fiber, const Appended& appended,
                                      sim::Deadline deadline);

    // --- Fetching.

    /// Reads up to `max_bytes`. A follower's fetch also updates the state of the follower, which
    /// has all records below its fetch offset: this may expand the ISR and advance the high
    /// watermark. The result has the error that Kafka checks first, if any.
    FetchedPartition fetch(sim::Fiber& fiber, const FetchParams& params,
                           const PartitionFetch& fetch, std::int32_t max_bytes,
                           log::MinOneMessage min_one_message);
    /// Reads again after waiting. Does not update the state of the follower.
    FetchedPartition read(sim::Fiber& fiber, const FetchParams& params, const PartitionFetch& fetch,
                          std::int32_t max_bytes, log::MinOneMessage min_one_message);
    /// Returns the batches that have taken the place of `size` bytes of a follower's fetch since
    /// a truncation. None if the log is shorter now, or if the batch with the fetch offset no
    /// longer begins at `position`.
    std::optional<wire::Bytes> overwritten_records(sim::Fiber& fiber, const PartitionFetch& fetch,
                                                   log::FilePosition position, std::int32_t size);
    /// Returns true if such a fetch would fail now.
    bool rejects(const FetchParams& params, const PartitionFetch& fetch) const {
        return rejection(params, fetch).has_value();
    }
    /// Returns the end of the records that are visible with that isolation.
    Offset visible_end(log::FetchIsolation isolation) const;
    /// Wakes the watch when records beyond `seen` are visible, or the role changes. Watches are
    /// woken in the order of their turns; without one, this watch gets the next.
    void add_watch(PartitionWatch& watch, log::FetchIsolation isolation, Offset seen,
                   std::optional<std::uint64_t> turn = std::nullopt);

    // --- Idle fetches, which sessions skip.

    /// Returns true if, until end_idle(), each such fetch finds `found` again and changes nothing
    /// but the time at which the follower was caught up. That time matters only after end_idle().
    bool is_idle(const FetchParams& params, const PartitionFetch& fetch,
                 const FetchedPartition& found) const;
    /// Notifies the watch at the next end_idle(), or before the next fetch() of `follower`.
    void add_idle_watch(IdleWatch& watch, const std::optional<FollowerIdentity>& follower);
    /// Called for the last fetch that a session has skipped.
    void on_idle_fetch(BrokerId follower, sim::WallInstant at);
    /// Notifies the idle watches. Called before a change of the role or the ISR and before an
    /// append as leader; after a change of the log start, of settings, or of the brokers.
    void end_idle();

    // --- Offsets.

    /// Fails: kOffsetNotAvailable until a new leader knows the high watermark.
    Result<std::optional<log::TimestampedOffset>> list_offset(sim::Fiber& fiber,
                                                              const OffsetQuery& query);
    /// Returns the end offset of that epoch, or nothing if the epoch is unknown.
    Result<std::optional<log::EpochEnd>> offset_for_leader_epoch(
        std::optional<LeaderEpoch> current_leader_epoch, LeaderEpoch epoch) const;
    /// Raises the log start offset to `before`, or to the high watermark if unset. Returns the new
    /// one: all live replicas have deleted the records when low_watermark() reaches it.
    /// Fails: kPolicyViolation, kOffsetOutOfRange, kNotLeaderOrFollower.
    Result<Offset> delete_records(sim::Fiber& fiber, std::optional<Offset> before);
    /// Waits until low_watermark() is `start` or more. Fails: kRequestTimedOut,
    /// kNotLeaderOrFollower.
    Result<void> wait_until_deleted(sim::Fiber& fiber, Offset start, sim::Deadline deadline);
    /// Returns the lowest log start offset of all live replicas. Requires: it is the leader.
    Offset low_watermark() const;

    // --- Following, for the fetcher, which passes the epoch in which it follows.

    /// The content of a leader's fetch response.
    struct FollowerAppend {
        LeaderEpoch epoch;
        wire::Bytes records;  // May be empty.
        Offset high_watermark;
        Offset log_start;
    };
    /// Fails: kFencedLeaderEpoch if it no longer follows in that epoch; as the log.
    Result<void> append_as_follower(sim::Fiber& fiber, const FollowerAppend& append);
    /// Truncates the log. If the leader's log starts after it, deletes all records and restarts the
    /// log there. Fails: as append_as_follower().
    Result<void> truncate_as_follower(sim::Fiber& fiber, LeaderEpoch epoch, Offset to,
                                      TruncationCause cause);

    // --- The ISR, for ReplicaManager and AlterPartitionManager.

    /// Advances the high watermark if possible. Called after each change that affects it.
    void maybe_advance_high_watermark(sim::WallInstant now);
    /// Proposes an ISR without the followers that lag for too long.
    void maybe_shrink_isr(sim::WallInstant now);
    Resend on_isr_response(const IsrResponse& response, sim::WallInstant now);

private:
    struct Following {};

    // Roles.
    bool is_newer(const metadata::PartitionRegistration& registration) const;
    void begin_role_change(std::shared_ptr<log::PartitionLog> log);
    void learn(const metadata::PartitionRegistration& registration);
    Result<void> begin_to_lead(sim::Fiber& fiber,
                               const metadata::PartitionRegistration& registration);
    void continue_leading(const metadata::PartitionRegistration& registration,
                          sim::WallInstant now);

    // Producing.
    std::optional<wire::ErrorCode> rejection_to_append(RequiredAcks acks) const;
    wire::ErrorCode fail_to_commit(const Appended& appended, wire::ErrorCode error) const;

    // Fetching.
    std::optional<wire::ErrorCode> rejection(const FetchParams& params,
                                             const PartitionFetch& fetch) const;
    bool is_stale(const FollowerIdentity& follower) const;
    std::optional<wire::ErrorCode> rejection_by_epoch(
        std::optional<LeaderEpoch> current_leader_epoch) const;
    void emit_served(const PartitionFetch& fetch, const log::FetchData& data) const;
    Result<std::optional<log::EpochEnd>> divergence(const PartitionFetch& fetch) const;
    void on_follower_fetch(BrokerId follower, const FollowerFetch& fetch);

    // Offsets.
    bool may_respond(const OffsetQuery& query) const;

    // Following.
    bool follows_in(LeaderEpoch epoch) const;

    // The ISR and the high watermark.
    LeaderLog leader_log() const;
    void emit_min_isr(std::int32_t from, std::int32_t to) const;
    void propose_expand(const RemoteReplica& joining);
    void submit_proposal(const RemoteReplica* joining);
    void wake_beyond(PartitionWatchList& watches, Offset visible);
    /// Called when the high watermark has advanced. The last stable offset may have, too.
    void wake_readers();
    void wake_all();

    template <class F>
    void emit(const F& event, sim::Changed changed, Offset begin, Offset end) const;

    const TopicPartition partition_;
    const Uuid topic_id_;
    const PartitionContext context_;
    const std::string topic_id_text_;  // For events.
    const sim::NameId name_;

    std::variant<std::monostate, LeaderState, Following> role_;
    std::optional<wire::ErrorCode> stopped_;  // The error of all requests after stop().
    std::optional<LeaderEpoch> leader_epoch_;
    std::optional<PartitionEpoch> partition_epoch_;
    std::optional<LeaderEpoch> leads_since_;  // Without interruption. Valid for a leader.
    std::optional<BrokerId> leader_;
    BrokerIds replicas_;
    std::shared_ptr<log::PartitionLog> log_;
    std::int32_t min_insync_replicas_ = 1;

    sim::Mutex turn_;                    // Held during appends, truncations and role changes.
    sim::Mutex becoming_leader_;         // Locked before turn_.
    PartitionWatchList log_end_;         // Waiting for the log end offset to advance.
    PartitionWatchList high_watermark_;  // Waiting for the high watermark to advance.
    PartitionWatchList last_stable_;     // Waiting for transactions to end.
    sim::Condition log_start_moved_;     // On any replica, as known by the leader.
    IdleWatchList idle_;
};

/// Emits an event about the records [begin, end) of the partition and its leader epoch.
template <class F>
void Partition::emit(const F& event, sim::Changed changed, Offset begin, Offset end) const {
    const std::int64_t epoch = leader_epoch_ ? leader_epoch_->value() : 0;
    context_.incarnation.emit(
        event, {.changed = changed,
                .subjects = {sim::Subject{"records", name_, begin.value(), end.value()},
                             sim::Subject{"leader_epoch", name_, epoch, epoch + 1}}});
}

}  // namespace assize::model::replication
