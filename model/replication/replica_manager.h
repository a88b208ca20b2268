#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/broker_config.h"
#include "model/log/manager/log_manager.h"
#include "model/metadata/control_plane.h"
#include "model/metadata/delta.h"
#include "model/metadata/image.h"
#include "model/replication/alter_partition_manager.h"
#include "model/replication/fetch_set.h"
#include "model/replication/fetch_types.h"
#include "model/replication/leadership_listener.h"
#include "model/replication/partition.h"
#include "model/replication/replica_fetcher.h"
#include "model/replication/replication_throttle.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "sim/cached_map.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/process.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::replication {

/// Records for one partition. The caller owns the topic name.
struct PartitionAppend {
    std::string_view topic;
    std::int32_t partition;
    wire::Bytes records;
    log::TransactionContext terms = {};
    /// The error to return without appending, if the transaction does not include the partition.
    wire::ErrorCode rejection = wire::ErrorCode::kNone;
};

struct AppendOptions {
    RequiredAcks acks;
    sim::Deadline deadline;  // Of the wait for RequiredAcks::kAll.
    log::AppendOrigin origin = log::AppendOrigin::kClient;
};

/// The result of an append to one partition. If nothing was appended there is no offset, but after
/// some errors the log start offset.
struct AppendedPartition {
    wire::ErrorCode error;
    std::optional<Offset> base_offset = std::nullopt;
    std::optional<std::int64_t> log_append_time_ms = std::nullopt;
    std::optional<Offset> log_start = std::nullopt;
    std::vector<log::InvalidRecord> invalid_records = {};  // The reason for the error, if any.
};

struct ReplicaManagerOptions {
    sim::Incarnation incarnation;
    BrokerId broker;
    config::BrokerConfig config;
    log::LogManager& logs;             // Started before the first metadata is applied.
    metadata::ControlPlane& controls;  // Receives the ISR proposals.
    /// Returns the address of a broker for followers, or nothing if it has none.
    std::function<std::optional<sim::Address>(const metadata::BrokerRegistration&)> address_of;
};

/// All replicas of a broker: finds them, changes their roles, and handles requests for several
/// partitions.
///
/// Any number of fibers may use it; apply() has one caller at a time.
/// Requires: `logs` and `controls` outlive this object.
/// Source: Kafka, ReplicaManager.scala. Departs: there are no purgatories, since the fibers that
/// handle requests can wait; an append to several partitions waits for one after the other; the log
/// manager checkpoints high watermarks; a changed min.insync.replicas affects the high watermark at
/// once, not with the next fetch; fetchers are selected by partition number, without a hash of the
/// topic; replicas do not move between log directories.
class ReplicaManager final : public IsrEligibility {
public:
    template <class T>
    using Result = sim::Result<T, wire::ErrorCode>;

    explicit ReplicaManager(ReplicaManagerOptions options);
    ~ReplicaManager() override;

    /// Requires: called before start(); `listener` outlives this object.
    void add_listener(LeadershipListener& listener) { leaderships_.add(listener); }

    /// Starts the periodic tasks: shrinking ISRs, sending ISR proposals, and handling failed log
    /// directories. `broker_epoch` is that of the registration, which fetches and proposals
    /// contain. `tasks` runs the fibers of these tasks and of the fetchers.
    /// Requires: called once; `tasks` is destroyed before this object.
    void start(sim::TaskGroup& tasks, BrokerEpoch broker_epoch);
    /// Sets the epoch of a new registration.
    void set_broker_epoch(BrokerEpoch broker_epoch);
    BrokerEpoch broker_epoch() const { return broker_epoch_; }
    const config::BrokerConfig& config() const { return options_.config; }

    /// Changes the roles of replicas, in the order of docs/internals/rules.md#applying-metadata.
    /// Requires: started; the image is newer than that of the last call.
    void apply(sim::Fiber& fiber, const metadata::MetadataDelta& delta,
               const metadata::MetadataImage& image);

    // The steps of apply(), for a controller that sends roles and metadata separately. The
    // functions that change a replica have one caller at a time. Each returns kNone,
    // kKafkaStorageError, or another error of LogManager::get_or_create().

    /// Takes the image of a delta and applies its settings, without a change of roles. Does not
    /// wait.
    void update_cache(sim::Fiber& fiber, const metadata::MetadataDelta& delta);
    wire::ErrorCode lead(sim::Fiber& fiber, const metadata::LocalPartition& local);
    /// With ZooKeeper, listeners learn only here of a replica that lead() made the leader:
    /// coordinators start to load after a whole LeaderAndIsr. Also reports the resignations that
    /// a fault delays.
    void report_leaderships(sim::Fiber& fiber);
    wire::ErrorCode follow(sim::Fiber& fiber, const metadata::LocalPartition& local);
    /// Creates the replica and its log if they do not exist, without a change of its role.
    wire::ErrorCode create(sim::Fiber& fiber, const metadata::LocalPartition& local);
    /// Stops the replica and deletes its log (see LogManager::remove()). Does nothing if there is
    /// no such replica.
    wire::ErrorCode remove(sim::Fiber& fiber, const metadata::LocalChanges::Removed& removed);
    /// Stops fetching for a replica until it follows in another epoch.
    void stop_fetching(const Partition& partition, std::string_view reason);

    /// Returns the image that was applied last.
    const metadata::MetadataImage& image() const { return image_; }
    /// Stops all fetchers and rejects all requests, for the shutdown of the broker. Keeps the logs.
    void shut_down();

    /// Returns the replica of this broker, whatever its role. Fails: kNotLeaderOrFollower if only
    /// other brokers have replicas; kUnknownTopicOrPartition, or kUnknownTopicId;
    /// kKafkaStorageError.
    Result<std::shared_ptr<Partition>> find(std::string_view topic, std::int32_t partition) const;
    Result<std::shared_ptr<Partition>> find(const Uuid& topic_id, std::int32_t partition) const;
    Result<std::shared_ptr<Partition>> find(const TopicPartition& partition) const {
        return find(partition.topic, partition.partition);
    }
    /// Returns all leaders and followers, by topic and partition.
    std::vector<std::shared_ptr<Partition>> partitions() const;

    /// Appends to each partition, and for RequiredAcks::kAll waits until each append is committed.
    /// The results are in the order of `appends`.
    std::vector<AppendedPartition> append(sim::Fiber& fiber,
                                          const std::vector<PartitionAppend>& appends,
                                          const AppendOptions& options);

    /// Reads from each partition, in order, up to max_bytes in total. Waits for min_bytes for at
    /// most max_wait, but not if a partition has an error, diverges, or has a preferred read
    /// replica. The results are in the active entries.
    void fetch(sim::Fiber& fiber, const FetchParams& params, FetchSet& partitions);

    Result<std::optional<log::TimestampedOffset>> list_offset(sim::Fiber& fiber,
                                                              const TopicPartition& partition,
                                                              const OffsetQuery& query);
    Result<std::optional<log::EpochEnd>> offset_for_leader_epoch(
        const TopicPartition& partition, std::optional<LeaderEpoch> current_leader_epoch,
        LeaderEpoch epoch) const;

    struct RecordDeletion {
        TopicPartition partition;
        std::optional<Offset> before;  // Unset: the high watermark.
    };
    struct DeletedRecords {
        wire::ErrorCode error;
        /// The lowest log start offset of all live replicas. Unset if nothing was deleted.
        std::optional<Offset> low_watermark = std::nullopt;
    };
    /// Deletes records, and waits until all live replicas have deleted them. After the deadline the
    /// error is kRequestTimedOut, although the leader has deleted them.
    std::vector<DeletedRecords> delete_records(sim::Fiber& fiber,
                                               const std::vector<RecordDeletion>& deletions,
                                               sim::Deadline deadline);

    bool may_be_in_isr(BrokerId broker, std::optional<BrokerEpoch> broker_epoch) const override;
    std::optional<BrokerEpoch> epoch_of(BrokerId broker) const override;

private:
    struct Topic {
        std::string name;
        sim::CachedMap<std::int32_t, std::shared_ptr<Partition>> partitions = {};
    };
    /// The leader, the index of the fetcher, and the IP address that the leader advertises, if any.
    using FetcherKey = std::tuple<BrokerId, std::int32_t, sim::Lease>;
    struct PendingFetch;
    struct Throttles {
        ReplicationThrottle leader;
        ReplicationThrottle follower;
    };

    bool has_zookeeper() const { return options_.config.release == config::Release::k3_9; }

    // Applying metadata.
    void end_idle();
    void apply_configs(sim::Fiber& fiber, const metadata::MetadataDelta& delta);
    void apply_throttles(const std::string& topic, const config::TopicConfig& config);
    Partition& partition_for(const metadata::LocalPartition& local);
    Result<std::shared_ptr<log::PartitionLog>> log_for(sim::Fiber& fiber,
                                                       const metadata::LocalPartition& local);
    ReplicaFetcher* fetcher_for(BrokerId leader, std::int32_t partition);
    /// Stops the replica: all requests to it fail with `error`, which is returned.
    wire::ErrorCode take_offline(Partition& partition, wire::ErrorCode error);

    // Maintenance.
    void shrink_isrs(sim::Fiber& fiber);
    void mind_failed_directories(sim::Fiber& fiber);

    // Fetching.
    bool fetch_all(sim::Fiber& fiber, PendingFetch& fetch);
    void wait_for_more(sim::Fiber& fiber, PendingFetch& fetch);
    FetchedPartition read_again(sim::Fiber& fiber, const PendingFetch& fetch,
                                const FetchSet::Entry& entry);
    bool fetch_again(sim::Fiber& fiber, PendingFetch& fetch, const std::vector<std::size_t>& woken);
    void fetch_final_read(sim::Fiber& fiber, PendingFetch& fetch);
    /// Returns true if the leader's throttle keeps records of a partition from a follower.
    bool holds_back(sim::Fiber& fiber, const Partition& partition, const FetchParams& params);
    void record_traffic(sim::Fiber& fiber, const PendingFetch& fetch);
    bool selects_replica(const FetchParams& params) const;
    std::optional<BrokerId> preferred_read_replica(const Partition& partition,
                                                   const FetchParams& params,
                                                   const PartitionFetch& fetch) const;
    /// Finds the partition of a fetch. Fails: kInconsistentTopicId if the topic was deleted and
    /// created again.
    Result<std::shared_ptr<Partition>> find(const FetchSet::Entry& asked, TopicsNamed named) const;
    wire::ErrorCode missing_partition_error(const metadata::PartitionRegistration* registration,
                                            wire::ErrorCode unknown) const;

    const ReplicaManagerOptions options_;
    AlterPartitionManager isr_proposals_;
    LeadershipChanges leaderships_;
    bool resigns_late_ = false;  // True if follow() has left a report to report_leaderships().
    Throttles throttles_;
    sim::TaskGroup* tasks_ = nullptr;  // Null until started.
    BrokerEpoch broker_epoch_{0};
    metadata::MetadataImage image_;
    std::uint64_t last_turn_ = 0;  // See PartitionContext.
    std::map<Uuid, Topic> topics_;
    sim::CachedMap<std::string, Uuid> ids_by_name_;
    std::map<FetcherKey, std::unique_ptr<ReplicaFetcher>> fetchers_;
};

}  // namespace assize::model::replication
