#pragma once

// Paths of Kafka's znodes. Source: Kafka 3.9, ZkData.

#include <string>
#include <string_view>

#include "model/types.h"

namespace assize::model::znodes {

inline constexpr char kControllerPath[] = "/controller";
inline constexpr char kControllerEpochPath[] = "/controller_epoch";
inline constexpr char kClusterIdPath[] = "/cluster/id";
inline constexpr char kFeaturePath[] = "/feature";
inline constexpr char kProducerIdBlockPath[] = "/latest_producer_id_block";
inline constexpr char kReassignPartitionsPath[] = "/admin/reassign_partitions";
inline constexpr char kPreferredElectionPath[] = "/admin/preferred_replica_election";

// Parents of one znode for each broker, topic or notification.
inline constexpr char kBrokerIdsPath[] = "/brokers/ids";
inline constexpr char kTopicsPath[] = "/brokers/topics";
inline constexpr char kDeleteTopicsPath[] = "/admin/delete_topics";
inline constexpr char kConfigChangesPath[] = "/config/changes";
inline constexpr char kIsrChangesPath[] = "/isr_change_notification";
inline constexpr char kLogDirEventsPath[] = "/log_dir_event_notification";

// Prefixes of sequential znodes.
inline constexpr char kConfigChangePrefix[] = "/config/changes/config_change_";
inline constexpr char kLogDirEventPrefix[] = "/log_dir_event_notification/log_dir_event_";

/// Entity name of the settings of all brokers, users or clients.
inline constexpr char kDefaultEntity[] = "<default>";

inline std::string child_path(std::string_view parent, std::string_view name) {
    return std::string(parent).append("/").append(name);
}
inline std::string broker_path(BrokerId broker) {
    return child_path(kBrokerIdsPath, std::to_string(broker.value()));
}
inline std::string topic_path(std::string_view topic) {
    return child_path(kTopicsPath, topic);
}
inline std::string partitions_path(std::string_view topic) {
    return topic_path(topic) + "/partitions";
}
inline std::string partition_path(const TopicPartition& partition) {
    return child_path(partitions_path(partition.topic), std::to_string(partition.partition));
}
inline std::string state_path(const TopicPartition& partition) {
    return partition_path(partition) + "/state";
}
inline std::string delete_topic_path(std::string_view topic) {
    return child_path(kDeleteTopicsPath, topic);
}
/// `type` is "topics", "brokers", "clients", "users" or "ips".
inline std::string config_path(std::string_view type, std::string_view entity) {
    return child_path(child_path("/config", type), entity);
}
/// Returns the path of an offset of OffsetCommit v0, whose data is decimal text.
inline std::string consumer_offset_path(std::string_view group, const TopicPartition& partition) {
    return child_path("/consumers", group) + "/offsets/" + partition.topic + "/" +
           std::to_string(partition.partition);
}

}  // namespace assize::model::znodes
