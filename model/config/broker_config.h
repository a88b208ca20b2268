#pragma once

#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/config/client_security.h"
#include "model/config/values.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "sim/time.h"

namespace assize::model::config {

using namespace sim::literals;

/// The configuration of a node: Kafka's server.properties, with Kafka's defaults. Members have the
/// names of the keys without units: `replica_lag_time_max` is `replica.lag.time.max.ms`.
/// keys.py binds each member to its keys by this name.
/// An optional without a value is Kafka's -1 or null. Duration::max() is Kafka's Long.MAX.
struct BrokerConfig {
    static constexpr std::int64_t kUnlimited = std::numeric_limits<std::int64_t>::max();
    static constexpr std::string_view kStandardAuthorizer =
        "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    // Identity.
    BrokerId node_id{0};
    ProcessRoles process_roles = ProcessRoles::kBroker;
    std::vector<std::string> controller_quorum_voters = {};  // "1@controller-1:9093"
    std::optional<std::string> broker_rack = std::nullopt;
    std::vector<std::string> log_dirs = {"/kafka-logs"};
    std::optional<std::string> metadata_log_dir = std::nullopt;  // None: the first of log_dirs.

    // Requests.
    std::int32_t socket_request_max_bytes = 104'857'600;
    sim::Duration connections_max_idle = 600_s;
    std::int32_t fetch_max_bytes = 57'671'680;
    std::int32_t max_incremental_fetch_session_cache_slots = 1000;

    // Topics.
    bool auto_create_topics_enable = true;
    bool delete_topic_enable = true;
    std::int32_t num_partitions = 1;
    std::int16_t default_replication_factor = 1;
    std::int32_t quota_window_num = 11;
    sim::Duration quota_window_size = 1_s;
    std::int32_t controller_quota_window_num = 11;
    sim::Duration controller_quota_window_size = 1_s;
    std::int32_t replication_quota_window_num = 11;
    sim::Duration replication_quota_window_size = 1_s;
    std::int64_t leader_replication_throttled_rate = kUnlimited;
    std::int64_t follower_replication_throttled_rate = kUnlimited;
    std::int32_t min_insync_replicas = 1;
    bool unclean_leader_election_enable = false;
    std::int32_t message_max_bytes = 1'048'588;
    CompressionType compression_type = CompressionType::kProducer;

    // The log.
    std::int32_t log_segment_bytes = 1 << 30;
    sim::Duration log_roll = 604'800_s;  // log.roll.hours or .ms
    sim::Duration log_roll_jitter = 0_s;
    std::int32_t log_index_size_max_bytes = 10 << 20;
    std::int32_t log_index_interval_bytes = 4096;
    std::int64_t log_flush_interval_messages = kUnlimited;
    std::optional<sim::Duration> log_flush_interval = std::nullopt;  // None: scheduler interval.
    sim::Duration log_flush_scheduler_interval = sim::Duration::max();
    sim::Duration log_flush_offset_checkpoint_interval = 60_s;
    sim::Duration log_flush_start_offset_checkpoint_interval = 60_s;
    std::optional<sim::Duration> log_retention = 604'800_s;  // log.retention.hours, .minutes or .ms
    std::optional<std::int64_t> log_retention_bytes = std::nullopt;
    sim::Duration log_retention_check_interval = 300_s;
    sim::Duration log_segment_delete_delay = 60_s;
    CleanupPolicy log_cleanup_policy = CleanupPolicy::kDelete;
    bool log_cleaner_enable = true;
    std::int32_t log_cleaner_threads = 1;
    std::int64_t log_cleaner_dedupe_buffer_size = 128 << 20;
    sim::Duration log_cleaner_backoff = 15_s;
    Ratio log_cleaner_min_cleanable_ratio{500'000};
    sim::Duration log_cleaner_delete_retention = 86'400_s;
    sim::Duration log_cleaner_min_compaction_lag = 0_s;
    sim::Duration log_cleaner_max_compaction_lag = sim::Duration::max();
    MessageTimestampType log_message_timestamp_type = MessageTimestampType::kCreateTime;
    sim::Duration log_message_timestamp_before_max = sim::Duration::max();
    sim::Duration log_message_timestamp_after_max = 3600_s;
    sim::Duration log_dir_failure_timeout = 30_s;
    std::int32_t num_recovery_threads_per_data_dir = 2;
    sim::Duration producer_id_expiration = 86'400_s;
    sim::Duration producer_id_expiration_check_interval = 600_s;
    sim::Duration transaction_max_timeout = 900_s;
    bool transaction_partition_verification_enable = true;
    /// transaction.abort.timed.out.transaction.cleanup.interval.ms
    sim::Duration transaction_abort_timed_out_interval = 10_s;
    /// transaction.remove.expired.transaction.cleanup.interval.ms
    sim::Duration transaction_remove_expired_interval = 3600_s;
    sim::Duration transactional_id_expiration = 604'800_s;
    bool transaction_two_phase_commit_enable = false;
    bool unstable_api_versions_enable = false;

    // Groups.
    sim::Duration group_min_session_timeout = 6_s;
    sim::Duration group_max_session_timeout = 1800_s;
    sim::Duration group_initial_rebalance_delay = 3_s;
    std::int32_t group_max_size = std::numeric_limits<std::int32_t>::max();
    sim::Duration group_consumer_session_timeout = 45_s;
    sim::Duration group_consumer_min_session_timeout = 45_s;
    sim::Duration group_consumer_max_session_timeout = 60_s;
    sim::Duration group_consumer_heartbeat_interval = 5_s;
    sim::Duration group_consumer_min_heartbeat_interval = 5_s;
    sim::Duration group_consumer_max_heartbeat_interval = 15_s;
    sim::Duration group_consumer_assignment_interval = 1_s;
    sim::Duration group_consumer_min_assignment_interval = 0_s;
    sim::Duration group_consumer_max_assignment_interval = 15_s;
    sim::Duration group_consumer_regex_refresh_interval = 600_s;
    std::int32_t group_consumer_max_size = std::numeric_limits<std::int32_t>::max();
    GroupMigrationPolicy group_consumer_migration_policy = GroupMigrationPolicy::kBidirectional;
    std::int32_t offset_metadata_max_bytes = 4096;
    sim::Duration offsets_commit_timeout = 5_s;
    sim::Duration offsets_retention = 604'800_s;  // offsets.retention.minutes
    sim::Duration offsets_retention_check_interval = 600_s;
    std::int32_t offsets_topic_num_partitions = 50;
    std::int16_t offsets_topic_replication_factor = 3;
    std::int32_t offsets_topic_segment_bytes = 100 << 20;
    std::int32_t transaction_state_log_num_partitions = 50;
    std::int16_t transaction_state_log_replication_factor = 3;
    std::int32_t transaction_state_log_min_isr = 2;
    std::int32_t transaction_state_log_segment_bytes = 100 << 20;

    // Replication.
    sim::Duration replica_lag_time_max = 30_s;
    sim::Duration add_partitions_to_txn_retry_backoff = 20_ms;
    sim::Duration add_partitions_to_txn_retry_backoff_max = 100_ms;
    sim::Duration replica_fetch_wait_max = 500_ms;
    std::int32_t replica_fetch_min_bytes = 1;
    std::int32_t replica_fetch_max_bytes = 1 << 20;
    std::int32_t replica_fetch_response_max_bytes = 10 << 20;
    sim::Duration replica_fetch_backoff = 1_s;
    sim::Duration replica_socket_timeout = 30_s;
    std::int32_t num_replica_fetchers = 1;
    sim::Duration replica_high_watermark_checkpoint_interval = 5_s;
    ReplicaSelector replica_selector_class = ReplicaSelector::kLeader;

    // Leadership.
    bool auto_leader_rebalance_enable = true;
    sim::Duration leader_imbalance_check_interval = 300_s;
    sim::Duration unclean_leader_election_interval = 300_s;

    // Broker lifecycle.
    bool controlled_shutdown_enable = true;
    sim::Duration broker_heartbeat_interval = 2_s;
    sim::Duration broker_session_timeout = 9_s;
    sim::Duration initial_broker_registration_timeout = 60_s;

    // The metadata log.
    std::int32_t metadata_log_segment_bytes = 1 << 30;
    sim::Duration metadata_log_segment = 604'800_s;
    std::int64_t metadata_log_max_record_bytes_between_snapshots = 20 << 20;
    std::optional<sim::Duration> metadata_log_max_snapshot_interval = 3'600_s;
    std::optional<std::int64_t> metadata_max_retention_bytes = 100 << 20;
    std::optional<sim::Duration> metadata_max_retention = 604'800_s;
    std::optional<sim::Duration> metadata_max_idle_interval = 500_ms;

    // The controller quorum.
    sim::Duration controller_quorum_election_timeout = 1_s;
    sim::Duration controller_quorum_fetch_timeout = 2_s;
    sim::Duration controller_quorum_election_backoff_max = 1_s;
    sim::Duration controller_quorum_append_linger = 25_ms;
    sim::Duration controller_quorum_request_timeout = 2_s;
    sim::Duration controller_quorum_retry_backoff = 20_ms;

    // Security. A listener can have values of its own: see security::listener_security().
    SecurityProtocol security_inter_broker_protocol = SecurityProtocol::kPlaintext;
    std::vector<std::string> sasl_enabled_mechanisms = {"GSSAPI"};
    std::string sasl_mechanism_inter_broker_protocol = "GSSAPI";
    std::string sasl_mechanism_controller_protocol = "GSSAPI";
    std::optional<std::string> sasl_jaas_config = std::nullopt;
    std::int32_t sasl_server_max_receive_size = 512 << 10;
    sim::Duration connections_max_reauth = 0_s;
    sim::Duration connection_failed_authentication_delay = 100_ms;
    SslClientAuth ssl_client_auth = SslClientAuth::kNone;
    std::string ssl_principal_mapping_rules = "DEFAULT";
    std::string ssl_endpoint_identification_algorithm = "https";
    std::string ssl_protocol = "TLSv1.3";
    std::vector<std::string> ssl_enabled_protocols = {"TLSv1.2", "TLSv1.3"};
    std::string authorizer_class_name = {};  // Empty, or kStandardAuthorizer.
    std::string super_users = {};            // "User:a;User:b"
    bool allow_everyone_if_no_acl_found = false;

    // With ZooKeeper.
    sim::Duration zookeeper_session_timeout = 18_s;
    /// The time to wait for the first connection. None: the session timeout.
    std::optional<sim::Duration> zookeeper_connection_timeout = std::nullopt;
    std::int32_t zookeeper_max_in_flight_requests = 10;
    sim::Duration controller_socket_timeout = 30_s;
    std::int32_t leader_imbalance_per_broker_percentage = 10;
    std::int32_t controlled_shutdown_max_retries = 3;
    sim::Duration controlled_shutdown_retry_backoff = 5_s;

    // Not configuration keys of Kafka.

    /// The release that the node behaves like: k3_9 exactly if the cluster has ZooKeeper.
    Release release = Release::k4_4;
    /// The keys that the node's file sets, as text, for DescribeConfigs. Null if there are none.
    std::shared_ptr<const Settings> file = nullptr;
    /// The node's certificate and trusted issuers: Cluster::credentials(). May be null.
    std::shared_ptr<const security::Credentials> credentials = nullptr;
    /// The settings of its connections to other brokers, and to controllers.
    ClientSecurity inter_broker_security = {};
    ClientSecurity controller_security = {};
    /// ClusterConfig::bug.
    std::optional<PlantedBug> bug = std::nullopt;
    /// ClusterConfig::first_producer_epoch.
    std::int16_t first_producer_epoch = 0;
    /// ClusterConfig::refuses_early_fetches.
    bool refuses_early_fetches = false;
    /// ClusterConfig::places_in_order.
    bool places_in_order = false;

    bool has_authorizer() const { return !authorizer_class_name.empty(); }
    const Settings& settings_of_file() const {
        static const Settings kNone;
        return file ? *file : kNone;
    }

    bool operator==(const BrokerConfig&) const = default;
};

}  // namespace assize::model::config
