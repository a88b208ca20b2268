#include "model/config/topic_config.h"

namespace assize::model::config {

TopicConfig topic_defaults(const BrokerConfig& broker) {
    TopicConfig topic;
    topic.flush = broker.log_flush_interval.value_or(broker.log_flush_scheduler_interval);
    topic.cleanup_policy = broker.log_cleanup_policy;
    topic.compression_type = broker.compression_type;
    topic.delete_retention = broker.log_cleaner_delete_retention;
    topic.file_delete_delay = broker.log_segment_delete_delay;
    topic.flush_messages = broker.log_flush_interval_messages;
    topic.index_interval_bytes = broker.log_index_interval_bytes;
    topic.max_compaction_lag = broker.log_cleaner_max_compaction_lag;
    topic.max_message_bytes = broker.message_max_bytes;
    topic.message_timestamp_after_max = broker.log_message_timestamp_after_max;
    topic.message_timestamp_before_max = broker.log_message_timestamp_before_max;
    topic.message_timestamp_type = broker.log_message_timestamp_type;
    topic.min_cleanable_dirty_ratio = broker.log_cleaner_min_cleanable_ratio;
    topic.min_compaction_lag = broker.log_cleaner_min_compaction_lag;
    topic.min_insync_replicas = broker.min_insync_replicas;
    topic.retention_bytes = broker.log_retention_bytes;
    topic.retention = broker.log_retention;
    topic.segment_bytes = broker.log_segment_bytes;
    topic.segment_index_bytes = broker.log_index_size_max_bytes;
    topic.segment_jitter = broker.log_roll_jitter;
    topic.segment = broker.log_roll;
    topic.unclean_leader_election_enable = broker.unclean_leader_election_enable;
    return topic;
}

}  // namespace assize::model::config
