#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/client/connections.h"
#include "model/client/consumer/node_fetcher.h"
#include "model/client/consumer/partition_state.h"
#include "model/client/consumer/position_keeper.h"
#include "model/client/consumer/record.h"
#include "model/client/metadata.h"
#include "model/client/offsets.h"
#include "model/client/rebalance_listener.h"
#include "model/config/client_config.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::client {

class GroupParticipant;

/// Reads partitions in the order of offsets, each from its position on: those set by assign(), or
/// its share of the topics that its group subscribes to.
///
/// It fetches and sends heartbeats in its own fibers, which end with it. Only one fiber at a time
/// can call its functions. In a group, poll() has to be called at least every
/// `max.poll.interval.ms`: it joins the group, takes part in its rebalances and commits offsets
/// automatically.
/// Requires: destroyed by the fiber that created it. Without close() that is like a crash of the
/// process: the group detects it by `session.timeout.ms`.
/// Source: Kafka, KafkaConsumer.
class Consumer : sim::NonCopyable {
public:
    using CommitResult = sim::Result<void, ConsumerError>;
    using OnCommitted = std::function<void(const CommitResult&)>;

    /// `bootstrap`: addresses of some brokers; not empty. `bug`: a planted bug, if it is one of
    /// consumers (kOwnedPartitionsWithoutGeneration, kAutoCommitAhead).
    Consumer(sim::Fiber& owner, std::vector<sim::Address> bootstrap, config::ConsumerConfig config,
             std::optional<PlantedBug> bug = std::nullopt);
    ~Consumer();

    /// Reads only these partitions from now on. Partitions that it read before keep their
    /// positions.
    /// Requires: not subscribed.
    void assign(const std::vector<TopicPartition>& partitions);
    std::vector<TopicPartition> assignment() const;

    /// Joins the group `group.id` in the next poll(), and reads its share of these topics. Replaces
    /// an earlier subscription. The listener is called when partitions are assigned or revoked, and
    /// must outlive the subscription.
    /// Requires, for both: the consumer has a group.id, and assign() was not called.
    void subscribe(std::vector<std::string> topics, RebalanceListener* listener = nullptr);
    /// Like subscribe(), for all topics whose whole name matches a regular expression. With the
    /// group protocol `consumer`, the brokers resolve it.
    void subscribe_pattern(std::string pattern, RebalanceListener* listener = nullptr);

    /// Sets the position. Does not check that the offset exists.
    /// Requires, also for the following functions: the partition is assigned.
    void seek(const TopicPartition& partition, Offset offset);
    /// Like the above. With a leader epoch, a truncation below the offset is detected (KIP-320).
    void seek(const TopicPartition& partition, const OffsetAndMetadata& offset);
    /// Returns the text of the committed offset at which the position began, if any. Departs: with
    /// Kafka's consumer that takes a call of committed(), and so a second OffsetFetch.
    const std::string& committed_metadata(const TopicPartition& partition);
    /// Sets the position to the start or the end of the log, or to the first record younger than a
    /// duration. The leader determines the offset later. Requires: `to` is not kNone.
    void seek_to(const TopicPartition& partition, const config::AutoOffsetReset& to);
    /// Waits for a position, the offset of the next record that poll() returns. Returns none past
    /// the deadline, by default default.api.timeout.ms from now.
    std::optional<Offset> position(sim::Fiber& fiber, const TopicPartition& partition);
    std::optional<Offset> position(sim::Fiber& fiber, const TopicPartition& partition,
                                   sim::Deadline deadline);
    /// Stops fetching the partition and returning its records, until resumed. Keeps fetched
    /// records.
    void pause(const TopicPartition& partition);
    void resume(const TopicPartition& partition);

    /// Returns available records, at most max.poll.records. Waits at most `timeout` for them, and
    /// returns none after that. In a group it takes part in rebalances, and calls the listener.
    /// Fails, once per cause: OFFSET_OUT_OF_RANGE if auto.offset.reset is none; CORRUPT_MESSAGE;
    /// errors that are not retriable, such as FENCED_INSTANCE_ID, and those of authentication and
    /// authorization. After these it can be polled again, unless the group protocol `consumer`
    /// has ended its membership.
    sim::Result<std::vector<PartitionRecords>, ConsumerError> poll(sim::Fiber& fiber,
                                                                   sim::Duration timeout);

    /// Commits these offsets for the group, or all positions, and waits for the result. Retries for
    /// at most default.api.timeout.ms.
    /// Fails: UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, STALE_MEMBER_EPOCH or FENCED_INSTANCE_ID if
    /// the group has reassigned the partitions (Kafka's CommitFailedException);
    /// REBALANCE_IN_PROGRESS if the next poll() has to complete a rebalance first;
    /// REQUEST_TIMED_OUT, when the offsets may be committed or not; other errors of the
    /// coordinator.
    /// Requires, also for the following functions: the consumer has a group.id.
    CommitResult commit_sync(sim::Fiber& fiber);
    CommitResult commit_sync(sim::Fiber& fiber, const Offsets& offsets);
    /// Commits these offsets, or all positions, without retries. `done` is called in a later
    /// poll(), commit or close(), in the order of the commits.
    /// Fails: like commit_sync(), with the error of the only attempt.
    void commit_async(sim::Fiber& fiber, std::optional<Offsets> offsets = std::nullopt,
                      OnCommitted done = {});
    /// Returns the committed offsets of the group. Waits for open transactions that include some.
    /// Fails: REQUEST_TIMED_OUT after default.api.timeout.ms; errors of the coordinator.
    sim::Result<FetchedOffsets, ConsumerError> committed(
        sim::Fiber& fiber, const std::vector<TopicPartition>& partitions);

    /// Commits automatically if configured, revokes all partitions, and leaves the group unless the
    /// member is static. Waits at most `timeout`. Requires: no function is called later.
    void close(sim::Fiber& fiber, sim::Duration timeout = sim::Duration::seconds(30));

    /// Returns the membership for a transaction that commits offsets of this consumer. A consumer
    /// that is no longer a member returns its last membership, so that the group rejects the
    /// offsets.
    /// Requires: the consumer has a group.id.
    GroupMetadata group_metadata() const;

private:
    struct Node {
        NodeFetcher fetcher;
        PositionKeeper positions;
    };

    sim::Result<void, ConsumerError> check_positions();
    TopicPartitionState& assigned(const TopicPartition& partition);
    sim::Result<std::vector<PartitionRecords>, ConsumerError> collect(sim::Fiber& fiber);
    bool has_fetched_data() const;
    void await_something(sim::Fiber& fiber, sim::Deadline deadline);
    void follow_leaders(sim::Fiber& fiber);
    void on_metadata();
    void add_node(BrokerId broker);

    const config::ConsumerConfig config_;
    const sim::Incarnation incarnation_;
    sim::Random random_;
    Connections connections_;
    Metadata metadata_;
    Assignment assignment_;
    std::map<BrokerId, std::unique_ptr<Node>> nodes_;
    std::size_t polled_first_ = 0;             // First partition of the last poll, for fairness.
    std::unique_ptr<GroupParticipant> group_;  // Null without a group.id.
    MemberIdentity last_membership_;           // From the last poll() of a member.
    sim::TaskGroup tasks_;                     // Destroyed first: its fibers use all of the above.
};

}  // namespace assize::model::client
