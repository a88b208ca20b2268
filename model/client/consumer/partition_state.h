#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/client/consumer/completed_fetch.h"
#include "model/client/consumer/record.h"
#include "model/client/metadata.h"
#include "model/client/offsets.h"
#include "model/config/client_config.h"
#include "model/events/client.h"
#include "model/types.h"
#include "sim/cached_map.h"
#include "sim/process.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::client {

/// The state of an assigned partition: Kafka's FetchStates.
enum class FetchState : std::uint8_t {
    kInitializing,     // No position, and no reset requested.
    kFetching,         // Fetches from its position.
    kAwaitReset,       // Requests the offset for a reset from the leader.
    kAwaitValidation,  // Checks for a truncation of the log (KIP-320).
};

/// Returns `auto.offset.reset`, or none if that is "none": then the application decides.
std::optional<config::AutoOffsetReset> reset_policy(const config::ConsumerConfig& config);

/// The changes of a consumer's partitions. They spare its fibers a look at all partitions.
struct PartitionChanges {
    /// The partitions whose fetch from a broker may have changed. Its NodeFetcher removes them.
    std::map<BrokerId, std::set<TopicPartition>> by_broker = {};
    sim::MonotonicInstant last_retry_at = sim::MonotonicInstant::origin();  // Of all partitions.
    bool may_be_in_doubt = false;  // Set whenever a state becomes kAwaitReset or kAwaitValidation.
    bool may_be_initializing = false;  // Set whenever a partition is added.
};

/// A partition assigned to a consumer, with its position.
/// Invariant: there is a position in kFetching and kAwaitValidation. Fetched records belong to the
/// position and are dropped when it is set again.
/// Source: Kafka, SubscriptionState.TopicPartitionState.
class TopicPartitionState {
public:
    /// `first_version`: greater than all versions of an earlier assignment of the partition.
    TopicPartitionState(TopicPartition partition, std::uint64_t first_version,
                        PartitionChanges& changes)
        : partition_(std::move(partition)),
          name_(to_string(partition_)),
          version_(first_version),
          changes_(changes) {}
    ~TopicPartitionState() { note_change(); }

    const TopicPartition& partition() const { return partition_; }
    const std::string& name() const { return name_; }
    FetchState state() const { return state_; }
    /// Returns the offset of the next record to return.
    std::optional<Offset> position() const { return position_; }
    /// Returns the epoch of the last returned record.
    std::optional<LeaderEpoch> position_epoch() const { return position_epoch_; }
    const config::AutoOffsetReset& reset_to() const { return reset_to_; }
    /// Returns a number that grows when the position is set or has to be validated. Responses to
    /// requests with an older version are ignored.
    std::uint64_t version() const { return version_; }

    void set_position(const sim::Incarnation& incarnation, Offset position,
                      std::optional<LeaderEpoch> epoch, PositionReason reason);
    /// Sets a position that was stored earlier. If it has a leader epoch, it is validated first,
    /// and not by a leader of a lower epoch (KIP-320).
    /// Source: Kafka, ConsumerUtils.refreshCommittedOffsets and KafkaConsumer.seek.
    void resume_at(const sim::Incarnation& incarnation, const OffsetAndMetadata& stored,
                   PositionReason reason, Metadata& metadata);
    const std::string& committed_metadata() const { return committed_metadata_; }
    /// Requires: `to` is not kNone.
    void request_reset(const config::AutoOffsetReset& to);
    /// Sets the leader from the metadata. If it changed, the position has to be validated, provided
    /// that it has an epoch.
    void on_leader(const PartitionLeader& leader);
    const PartitionLeader& leader() const { return leader_; }
    /// Called when the log was not truncated below the position. Requires: kAwaitValidation.
    void on_validated();

    void set_paused(bool paused);
    /// Called when the group revokes the partition: nothing more is fetched or returned while its
    /// position is committed.
    void give_up();
    bool paused() const { return paused_ || given_up_; }

    /// The broker to fetch from: the leader, or the preferred read replica it returned (KIP-392).
    std::optional<BrokerId> read_from(sim::MonotonicInstant now) const;
    void prefer_replica(BrokerId replica, sim::MonotonicInstant until);
    void forget_preferred_replica() { preferred_ = std::nullopt; }

    /// Returns true if the partition can be fetched, and all fetched records have been polled.
    bool fetchable() const;
    /// Returns true if PartitionChanges will have the next change of its fetch. It has none that
    /// time, a poll or the loss of a preferred replica causes.
    bool notes_changes(sim::MonotonicInstant now) const {
        return !preferred_ && !fetched_ && retry_at_ <= now;
    }
    /// Pauses requests for the partition after an error.
    void back_off(sim::MonotonicInstant until);
    sim::MonotonicInstant retry_at() const { return retry_at_; }

    /// Returns the position after the records that poll() has returned, for a commit. None without
    /// a position, and while it is validated.
    std::optional<OffsetAndMetadata> consumed() const;
    /// The position after all fetched records. Requires: consumed() returns one.
    Offset fetched_end() const { return fetched_ ? fetched_->end() : *position_; }

    bool has_fetched() const { return fetched_.has_value(); }
    void add_fetched(CompletedFetch fetched);
    /// Returns at most `at_most` records, and advances the position.
    /// Requires: has_fetched(). Fails: CORRUPT_MESSAGE.
    sim::Result<std::vector<wire::Record>, wire::ErrorCode> take(
        const sim::Incarnation& incarnation, std::size_t at_most);

private:
    struct Preferred {
        BrokerId replica;
        sim::MonotonicInstant until;
    };

    void begin_doubt(FetchState state);
    void note_change();

    TopicPartition partition_;
    std::string name_;
    FetchState state_ = FetchState::kInitializing;
    std::optional<Offset> position_;
    std::optional<LeaderEpoch> position_epoch_;
    std::string committed_metadata_;  // Of the committed offset at which the position began.
    config::AutoOffsetReset reset_to_ = config::AutoOffsetReset::kLatest;
    PartitionLeader leader_;
    std::uint64_t version_;
    PartitionChanges& changes_;
    bool paused_ = false;
    bool given_up_ = false;
    std::optional<Preferred> preferred_;
    sim::MonotonicInstant retry_at_ = sim::MonotonicInstant::origin();
    std::optional<CompletedFetch> fetched_;
};

/// Assigned partitions and undelivered errors, shared by the consumer's fibers.
struct Assignment {
    PartitionChanges changes = {};
    sim::CachedMap<TopicPartition, std::unique_ptr<TopicPartitionState>> partitions = {};
    std::deque<ConsumerError> errors = {};
    sim::Condition arrived = {};  // New records, errors, or positions.
    sim::Condition work = {};     // New work for the fetching fibers.
    std::uint64_t additions = 0;  // Partitions added so far.

    /// Returns true if the position of any partition awaits a reset or a validation.
    bool is_in_doubt();
    /// Returns true if any partition is in kInitializing.
    bool is_initializing();
    /// Returns null if the partition is not currently assigned.
    TopicPartitionState* find(const TopicPartition& partition) const;
    /// Adds a partition, with its leader if that is known.
    TopicPartitionState& add(const TopicPartition& partition, Metadata& metadata);
    void report(ConsumerError error);
};

}  // namespace assize::model::client
