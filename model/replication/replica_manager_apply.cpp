#include <utility>

#include "model/delay.h"
#include "model/log/partition_log.h"
#include "model/metadata/topic_name.h"
#include "model/planted_bug_list.h"
#include "model/replication/replica_manager.h"
#include "model/replication/topic_log_config.h"
#include "sim/invariant.h"

namespace assize::model::replication {

using wire::ErrorCode;

void ReplicaManager::apply(sim::Fiber& fiber, const metadata::MetadataDelta& delta,
                           const metadata::MetadataImage& image) {
    INVARIANT(tasks_, "metadata is applied before the replica manager is started");
    image_ = image;
    if (!delta.changed_brokers().empty()) end_idle();
    const metadata::LocalChanges changes = metadata::local_changes(delta, options_.broker);
    for (const auto& removed : changes.removed) remove(fiber, removed);
    options_.logs.checkpoint_removals(fiber);
    for (const auto& local : changes.leads) lead(fiber, local);
    for (const auto& local : changes.follows) follow(fiber, local);
    if (resigns_late_) report_leaderships(fiber);
    if (!delta.changed_configs().empty()) apply_configs(fiber, delta);
}

void ReplicaManager::update_cache(sim::Fiber& fiber, const metadata::MetadataDelta& delta) {
    image_ = delta.image();
    end_idle();
    if (!delta.changed_configs().empty()) apply_configs(fiber, delta);
}

/// Called for metadata that can make any fetch fail: epochs of brokers, and ids in the cache.
void ReplicaManager::end_idle() {
    for (const auto& [id, topic] : topics_) {
        for (const auto& [number, partition] : topic.partitions) partition->end_idle();
    }
}

ErrorCode ReplicaManager::remove(sim::Fiber& fiber,
                                 const metadata::LocalChanges::Removed& removed) {
    const auto topic = topics_.find(removed.topic_id);
    if (topic == topics_.end()) return ErrorCode::kNone;
    const auto found = topic->second.partitions.find(removed.partition.partition);
    if (found == topic->second.partitions.end()) return ErrorCode::kNone;
    const std::shared_ptr<Partition> partition = found->second;
    // It is still offline if it is assigned to this broker again: its log is in the failed
    // directory.
    if (partition->is_offline()) return ErrorCode::kKafkaStorageError;
    topic->second.partitions.erase(found);
    if (topic->second.partitions.empty()) {
        const auto name = ids_by_name_.find(topic->second.name);
        if (name != ids_by_name_.end() && name->second == removed.topic_id) {
            ids_by_name_.erase(name);
        }
        topics_.erase(topic);
    }
    stop_fetching(*partition, "metadata");
    partition->stop(
        missing_partition_error(image_.topics.find(removed.topic_id, removed.partition.partition),
                                ErrorCode::kUnknownTopicOrPartition));
    leaderships_.report(partition);
    const auto deleted = options_.logs.remove(fiber, removed.partition);
    return deleted ? ErrorCode::kNone : deleted.error();
}

ErrorCode ReplicaManager::create(sim::Fiber& fiber, const metadata::LocalPartition& local) {
    Partition& partition = partition_for(local);
    if (partition.is_offline()) return ErrorCode::kKafkaStorageError;
    const auto log = log_for(fiber, local);
    return log ? ErrorCode::kNone : take_offline(partition, log.error());
}

ErrorCode ReplicaManager::lead(sim::Fiber& fiber, const metadata::LocalPartition& local) {
    Partition& partition = partition_for(local);
    if (partition.is_offline()) return ErrorCode::kKafkaStorageError;
    stop_fetching(partition, "metadata");
    const auto becoming_leader = partition.lock_for_leading(fiber);
    auto log = log_for(fiber, local);
    if (!log) return take_offline(partition, log.error());
    const bool is_reported_later = has_zookeeper() && !partition.is_leader();
    const auto led = partition.become_leader(fiber, *local.registration, *std::move(log));
    if (!led) return take_offline(partition, led.error());
    if (!is_reported_later) leaderships_.report(partition.shared_from_this());
    return ErrorCode::kNone;
}

void ReplicaManager::report_leaderships(sim::Fiber& fiber) {
    if (std::exchange(resigns_late_, false)) delay_at(fiber, DelayPoint::kCoordinatorUnload);
    for (const auto& partition : partitions()) leaderships_.report(partition);
}

ErrorCode ReplicaManager::follow(sim::Fiber& fiber, const metadata::LocalPartition& local) {
    Partition& partition = partition_for(local);
    if (partition.is_offline()) return ErrorCode::kKafkaStorageError;
    const bool same_epoch = partition.leader_epoch() == local.registration->leader_epoch;
    if (!same_epoch) stop_fetching(partition, "metadata");
    auto log = log_for(fiber, local);
    if (!log) return take_offline(partition, log.error());
    const bool coordinated =
        partition.is_leader() && metadata::is_internal_topic(local.partition.topic);
    const auto follows = partition.become_follower(fiber, *local.registration, *std::move(log));
    if (!follows) return take_offline(partition, follows.error());
    if (coordinated && is_delayed(fiber, DelayPoint::kCoordinatorUnload)) {
        resigns_late_ = true;
    } else {
        leaderships_.report(partition.shared_from_this());
    }
    if (!follows->new_leader_epoch || !local.registration->leader) return ErrorCode::kNone;
    if (options_.config.bug == PlantedBug::kTruncateToHighWatermark) {
        static_cast<void>(partition.truncate_as_follower(fiber, local.registration->leader_epoch,
                                                         partition.log()->high_watermark(),
                                                         TruncationCause::kUnknownEpoch));
    }
    ReplicaFetcher* fetcher = fetcher_for(*local.registration->leader, local.partition.partition);
    // A leader without an address has left already: newer metadata will have the next leader.
    if (fetcher) fetcher->add(partition.shared_from_this(), local.registration->leader_epoch);
    return ErrorCode::kNone;
}

Partition& ReplicaManager::partition_for(const metadata::LocalPartition& local) {
    Topic& topic =
        topics_.try_emplace(local.topic_id, Topic{.name = local.partition.topic}).first->second;
    ids_by_name_.insert_or_assign(local.partition.topic, local.topic_id);
    std::shared_ptr<Partition>& partition = topic.partitions[local.partition.partition];
    if (!partition) {
        partition =
            std::make_shared<Partition>(local.partition, local.topic_id,
                                        PartitionContext{.incarnation = options_.incarnation,
                                                         .broker = options_.broker,
                                                         .config = options_.config,
                                                         .logs = options_.logs,
                                                         .eligibility = *this,
                                                         .isr_proposals = isr_proposals_,
                                                         .last_turn = last_turn_});
        const config::TopicConfig config =
            metadata::topic_config(image_, local.partition.topic, options_.config);
        partition->set_min_insync_replicas(config.min_insync_replicas);
        apply_throttles(local.partition.topic, config);
    }
    return *partition;
}

ReplicaManager::Result<std::shared_ptr<log::PartitionLog>> ReplicaManager::log_for(
    sim::Fiber& fiber, const metadata::LocalPartition& local) {
    const auto& known = topics_.at(local.topic_id).partitions.at(local.partition.partition)->log();
    if (known) return known;
    // ZooKeeper does not record directories: the log of an old replica may be in the failed one.
    const log::LogManager& logs = options_.logs;
    if (has_zookeeper() && !local.is_new && !logs.get(local.partition) &&
        logs.online_directories() < logs.directories().size()) {
        return sim::Failure(ErrorCode::kKafkaStorageError);
    }
    const Uuid& directory = local.registration->directory_of(options_.broker);
    const bool is_assigned = directory != metadata::kDirectoryUnassigned;
    const config::TopicConfig config =
        metadata::topic_config(image_, local.partition.topic, options_.config);
    return options_.logs.get_or_create(
        fiber,
        {.partition = local.partition,
         .topic_id = local.topic_id,
         .directory = is_assigned ? std::optional(directory) : std::nullopt},
        log_config_of(config, options_.config));
}

ReplicaFetcher* ReplicaManager::fetcher_for(BrokerId leader, std::int32_t partition) {
    const metadata::BrokerRegistration* registration = image_.broker(leader);
    const auto address = registration ? options_.address_of(*registration) : std::nullopt;
    // A leader that has registered another IP address needs another fetcher.
    const FetcherKey key{leader, partition % options_.config.num_replica_fetchers,
                         address ? address->lease : sim::kByName};
    std::unique_ptr<ReplicaFetcher>& fetcher = fetchers_[key];
    if (fetcher) return fetcher.get();
    if (!address) return nullptr;
    fetcher = std::make_unique<ReplicaFetcher>(
        ReplicaFetcher::Options{.incarnation = options_.incarnation,
                                .broker = options_.broker,
                                .leader = leader,
                                .address = *address,
                                .config = options_.config,
                                .throttle = throttles_.follower},
        broker_epoch_);
    tasks_->spawn([it = fetcher.get()](sim::Fiber& fiber) { it->run(fiber); });
    return fetcher.get();
}

void ReplicaManager::stop_fetching(const Partition& partition, std::string_view reason) {
    for (const auto& [key, fetcher] : fetchers_) {
        if (fetcher) fetcher->remove(partition, reason);
    }
}

void ReplicaManager::apply_configs(sim::Fiber& fiber, const metadata::MetadataDelta& delta) {
    // Topics inherit the broker's own settings.
    bool all = false;
    for (const auto& resource : delta.changed_configs()) {
        all = all || resource.type == metadata::ConfigResourceType::kBroker;
    }
    if (all) {
        const config::BrokerConfig config = metadata::broker_config(image_, options_.config);
        throttles_.leader.set_limit(config.leader_replication_throttled_rate);
        throttles_.follower.set_limit(config.follower_replication_throttled_rate);
        options_.logs.reconfigure_cleaner(log_cleaner_options_of(config));
    }
    for (const auto& partition : partitions()) {
        const std::string& topic = partition->partition().topic;
        if (!all &&
            !delta.changed_configs().contains({metadata::ConfigResourceType::kTopic, topic})) {
            continue;
        }
        const auto config = metadata::topic_config(image_, topic, options_.config);
        if (partition->log()) partition->log()->set_config(log_config_of(config, options_.config));
        partition->set_min_insync_replicas(config.min_insync_replicas);
        apply_throttles(topic, config);
        partition->end_idle();
        partition->maybe_advance_high_watermark(fiber.wall_time());
    }
}

void ReplicaManager::apply_throttles(const std::string& topic, const config::TopicConfig& config) {
    throttles_.leader.set_replicas(topic, config.leader_replication_throttled_replicas,
                                   options_.broker);
    throttles_.follower.set_replicas(topic, config.follower_replication_throttled_replicas,
                                     options_.broker);
}

}  // namespace assize::model::replication
