#include "model/replication/replica_manager.h"

#include "model/delay.h"
#include "model/log/partition_log.h"
#include "model/planted_bug_list.h"
#include "sim/invariant.h"

namespace assize::model::replication {

using wire::ErrorCode;

namespace {

ReplicationQuota::Windows quota_windows(const config::BrokerConfig& config) {
    return {.count = config.replication_quota_window_num,
            .size = config.replication_quota_window_size};
}

}  // namespace

ReplicaManager::ReplicaManager(ReplicaManagerOptions options)
    : options_(std::move(options)),
      isr_proposals_(options_.broker, options_.controls),
      throttles_{ReplicationThrottle(quota_windows(options_.config)),
                 ReplicationThrottle(quota_windows(options_.config))} {}

ReplicaManager::~ReplicaManager() = default;

void ReplicaManager::start(sim::TaskGroup& tasks, BrokerEpoch broker_epoch) {
    INVARIANT(!tasks_, "a replica manager is started twice");
    tasks_ = &tasks;
    set_broker_epoch(broker_epoch);
    tasks.spawn([this](sim::Fiber& fiber) { isr_proposals_.run(fiber); });
    tasks.spawn([this](sim::Fiber& fiber) { shrink_isrs(fiber); });
    tasks.spawn([this](sim::Fiber& fiber) { mind_failed_directories(fiber); });
}

void ReplicaManager::set_broker_epoch(BrokerEpoch broker_epoch) {
    broker_epoch_ = broker_epoch;
    isr_proposals_.set_broker_epoch(broker_epoch);
    for (const auto& [key, fetcher] : fetchers_) {
        if (fetcher) fetcher->set_broker_epoch(broker_epoch);
    }
}

void ReplicaManager::shut_down() {
    for (const auto& partition : partitions()) {
        stop_fetching(*partition, "shutdown");
        partition->stop(ErrorCode::kNotLeaderOrFollower);
        leaderships_.report(partition);
    }
}

// --- Lookup.

ReplicaManager::Result<std::shared_ptr<Partition>> ReplicaManager::find(
    std::string_view topic, std::int32_t partition) const {
    if (const auto* id = sim::lookup(ids_by_name_, topic)) {
        const auto& partitions = topics_.at(*id).partitions;
        if (const auto* found = sim::lookup(partitions, partition)) return *found;
    }
    if (has_zookeeper()) {
        // The replicas of a topic have different ids if its znode has lost the first one.
        for (const auto& [other_id, other] : topics_) {
            const auto found = other.partitions.find(partition);
            if (other.name == topic && found != other.partitions.end()) return found->second;
        }
    }
    const metadata::TopicImage* known = image_.topics.find(topic);
    return sim::Failure(missing_partition_error(known ? known->partition(partition) : nullptr,
                                                ErrorCode::kUnknownTopicOrPartition));
}

ReplicaManager::Result<std::shared_ptr<Partition>> ReplicaManager::find(
    const Uuid& topic_id, std::int32_t partition) const {
    if (has_zookeeper()) {
        // The cache has the name for the id, and it can disagree with the replicas.
        const metadata::TopicImage* named = image_.topics.find(topic_id);
        if (!named) return sim::Failure(ErrorCode::kUnknownTopicId);
        auto found = find(named->name, partition);
        if (!found || (*found)->topic_id() == topic_id) return found;
        return sim::Failure(ErrorCode::kInconsistentTopicId);
    }
    if (const auto* topic = sim::lookup(topics_, topic_id)) {
        if (const auto* found = sim::lookup(topic->partitions, partition)) return *found;
    }
    const metadata::TopicImage* known = image_.topics.find(topic_id);
    if (!known) return sim::Failure(ErrorCode::kUnknownTopicId);
    return sim::Failure(
        missing_partition_error(known->partition(partition), ErrorCode::kUnknownTopicOrPartition));
}

ErrorCode ReplicaManager::missing_partition_error(
    const metadata::PartitionRegistration* registration, ErrorCode unknown) const {
    return registration ? ErrorCode::kNotLeaderOrFollower : unknown;
}

std::vector<std::shared_ptr<Partition>> ReplicaManager::partitions() const {
    std::vector<std::shared_ptr<Partition>> all;
    for (const auto& [id, topic] : topics_) {
        for (const auto& [number, partition] : topic.partitions) all.push_back(partition);
    }
    return all;
}

bool ReplicaManager::may_be_in_isr(BrokerId broker, std::optional<BrokerEpoch> broker_epoch) const {
    const metadata::BrokerRegistration* registration = image_.broker(broker);
    if (!registration || !registration->is_active()) return false;
    // UpdateMetadata has no broker epochs.
    return has_zookeeper() || !broker_epoch || *broker_epoch == registration->epoch;
}

std::optional<BrokerEpoch> ReplicaManager::epoch_of(BrokerId broker) const {
    const metadata::BrokerRegistration* registration = image_.broker(broker);
    if (!registration || registration->fenced) return std::nullopt;
    return registration->epoch;
}

// --- Maintenance.

void ReplicaManager::shrink_isrs(sim::Fiber& fiber) {
    for (;;) {
        fiber.sleep(options_.config.replica_lag_time_max / 2);
        delay_at(fiber, DelayPoint::kIsrShrink);
        for (const auto& partition : partitions()) {
            partition->maybe_shrink_isr(fiber.wall_time());
        }
    }
}

/// Checks the directories before the first wait: one can fail before this fiber first runs.
void ReplicaManager::mind_failed_directories(sim::Fiber& fiber) {
    const bool serves_on = options_.config.bug == PlantedBug::kServesFailedDirectory;
    for (;;) {
        for (const auto& partition : partitions()) {
            const auto& log = partition->log();
            if (log && !log->directory().online() && !serves_on) {
                take_offline(*partition, ErrorCode::kKafkaStorageError);
            }
        }
        options_.logs.directory_failed().wait(fiber);
    }
}

ErrorCode ReplicaManager::take_offline(Partition& partition, ErrorCode error) {
    stop_fetching(partition, to_string(error));
    partition.stop(error);
    leaderships_.report(partition.shared_from_this());
    return error;
}

}  // namespace assize::model::replication
