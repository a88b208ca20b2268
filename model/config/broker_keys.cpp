#include <fmt/format.h>

#include "model/config/key.h"
#include "model/config/key_text.h"
#include "model/config/words.h"

namespace assize::model::config {

namespace {

using B = BrokerConfig;

std::vector<Key<B>> keys_of_logs() {
    return {
        key<&B::node_id>("node.id"),
        key<&B::process_roles>("process.roles"),
        key<&B::controller_quorum_voters>("controller.quorum.voters"),
        key<&B::broker_rack>("broker.rack"),
        coarser_key<&B::log_dirs>("log.dir"),
        key<&B::log_dirs>("log.dirs"),
        key<&B::metadata_log_dir>("metadata.log.dir"),
        key<&B::socket_request_max_bytes>("socket.request.max.bytes"),
        key<&B::connections_max_idle>("connections.max.idle.ms"),
        key<&B::fetch_max_bytes>("fetch.max.bytes"),
        key<&B::max_incremental_fetch_session_cache_slots>(
            "max.incremental.fetch.session.cache.slots"),
        key<&B::auto_create_topics_enable>("auto.create.topics.enable"),
        key<&B::delete_topic_enable>("delete.topic.enable"),
        key<&B::num_partitions>("num.partitions"),
        key<&B::default_replication_factor>("default.replication.factor"),
        key<&B::min_insync_replicas>("min.insync.replicas"),
        key<&B::unclean_leader_election_enable>("unclean.leader.election.enable"),
        key<&B::message_max_bytes>("message.max.bytes"),
        key<&B::compression_type>("compression.type"),
        key<&B::log_segment_bytes>("log.segment.bytes"),
        coarser_key<&B::log_roll>("log.roll.hours"),
        key<&B::log_roll>("log.roll.ms"),
        coarser_key<&B::log_roll_jitter>("log.roll.jitter.hours"),
        key<&B::log_roll_jitter>("log.roll.jitter.ms"),
        key<&B::log_index_size_max_bytes>("log.index.size.max.bytes"),
        key<&B::log_index_interval_bytes>("log.index.interval.bytes"),
        key<&B::log_flush_interval_messages>("log.flush.interval.messages"),
        key<&B::log_flush_interval>("log.flush.interval.ms"),
        key<&B::log_flush_scheduler_interval>("log.flush.scheduler.interval.ms"),
        key<&B::log_flush_offset_checkpoint_interval>("log.flush.offset.checkpoint.interval.ms"),
        key<&B::log_flush_start_offset_checkpoint_interval>(
            "log.flush.start.offset.checkpoint.interval.ms"),
        coarser_key<&B::log_retention>("log.retention.hours", "-1"),
        coarser_key<&B::log_retention>("log.retention.minutes", "-1"),
        key<&B::log_retention>("log.retention.ms", "-1"),
        key<&B::log_retention_bytes>("log.retention.bytes", "-1"),
        key<&B::log_retention_check_interval>("log.retention.check.interval.ms"),
        key<&B::log_segment_delete_delay>("log.segment.delete.delay.ms"),
        key<&B::log_cleanup_policy>("log.cleanup.policy"),
        key<&B::log_cleaner_enable>("log.cleaner.enable"),
        key<&B::log_cleaner_threads>("log.cleaner.threads"),
        key<&B::log_cleaner_dedupe_buffer_size>("log.cleaner.dedupe.buffer.size"),
        key<&B::log_cleaner_backoff>("log.cleaner.backoff.ms"),
        key<&B::log_cleaner_min_cleanable_ratio>("log.cleaner.min.cleanable.ratio"),
        key<&B::log_cleaner_delete_retention>("log.cleaner.delete.retention.ms"),
        key<&B::log_cleaner_min_compaction_lag>("log.cleaner.min.compaction.lag.ms"),
        key<&B::log_cleaner_max_compaction_lag>("log.cleaner.max.compaction.lag.ms"),
        key<&B::log_message_timestamp_type>("log.message.timestamp.type"),
        key<&B::log_message_timestamp_before_max>("log.message.timestamp.before.max.ms"),
        key<&B::log_message_timestamp_after_max>("log.message.timestamp.after.max.ms"),
        key<&B::log_dir_failure_timeout>("log.dir.failure.timeout.ms"),
        key<&B::num_recovery_threads_per_data_dir>("num.recovery.threads.per.data.dir"),
        key<&B::producer_id_expiration>("producer.id.expiration.ms"),
        key<&B::producer_id_expiration_check_interval>("producer.id.expiration.check.interval.ms"),
    };
}

std::vector<Key<B>> keys_of_groups() {
    return {
        key<&B::group_min_session_timeout>("group.min.session.timeout.ms"),
        key<&B::group_max_session_timeout>("group.max.session.timeout.ms"),
        key<&B::group_initial_rebalance_delay>("group.initial.rebalance.delay.ms"),
        key<&B::group_max_size>("group.max.size"),
        key<&B::group_consumer_session_timeout>("group.consumer.session.timeout.ms"),
        key<&B::group_consumer_min_session_timeout>("group.consumer.min.session.timeout.ms"),
        key<&B::group_consumer_max_session_timeout>("group.consumer.max.session.timeout.ms"),
        key<&B::group_consumer_heartbeat_interval>("group.consumer.heartbeat.interval.ms"),
        key<&B::group_consumer_min_heartbeat_interval>("group.consumer.min.heartbeat.interval.ms"),
        key<&B::group_consumer_max_heartbeat_interval>("group.consumer.max.heartbeat.interval.ms"),
        key<&B::group_consumer_assignment_interval>("group.consumer.assignment.interval.ms"),
        key<&B::group_consumer_min_assignment_interval>(
            "group.consumer.min.assignment.interval.ms"),
        key<&B::group_consumer_max_assignment_interval>(
            "group.consumer.max.assignment.interval.ms"),
        key<&B::group_consumer_regex_refresh_interval>("group.consumer.regex.refresh.interval.ms"),
        key<&B::group_consumer_max_size>("group.consumer.max.size"),
        key<&B::group_consumer_migration_policy>("group.consumer.migration.policy"),
        key<&B::offset_metadata_max_bytes>("offset.metadata.max.bytes"),
        key<&B::offsets_commit_timeout>("offsets.commit.timeout.ms"),
        key<&B::offsets_retention>("offsets.retention.minutes"),
        key<&B::offsets_retention_check_interval>("offsets.retention.check.interval.ms"),
        key<&B::offsets_topic_num_partitions>("offsets.topic.num.partitions"),
        key<&B::offsets_topic_replication_factor>("offsets.topic.replication.factor"),
        key<&B::offsets_topic_segment_bytes>("offsets.topic.segment.bytes"),
    };
}

std::vector<Key<B>> keys_of_transactions() {
    return {
        key<&B::transaction_max_timeout>("transaction.max.timeout.ms"),
        key<&B::transaction_partition_verification_enable>(
            "transaction.partition.verification.enable"),
        key<&B::transaction_abort_timed_out_interval>(
            "transaction.abort.timed.out.transaction.cleanup.interval.ms"),
        key<&B::transaction_remove_expired_interval>(
            "transaction.remove.expired.transaction.cleanup.interval.ms"),
        key<&B::transactional_id_expiration>("transactional.id.expiration.ms"),
        key<&B::transaction_two_phase_commit_enable>("transaction.two.phase.commit.enable"),
        key<&B::unstable_api_versions_enable>("unstable.api.versions.enable"),
        key<&B::transaction_state_log_num_partitions>("transaction.state.log.num.partitions"),
        key<&B::transaction_state_log_replication_factor>(
            "transaction.state.log.replication.factor"),
        key<&B::transaction_state_log_min_isr>("transaction.state.log.min.isr"),
        key<&B::transaction_state_log_segment_bytes>("transaction.state.log.segment.bytes"),
    };
}

std::vector<Key<B>> keys_of_cluster() {
    return {
        key<&B::replica_lag_time_max>("replica.lag.time.max.ms"),
        key<&B::add_partitions_to_txn_retry_backoff>("add.partitions.to.txn.retry.backoff.ms"),
        key<&B::add_partitions_to_txn_retry_backoff_max>(
            "add.partitions.to.txn.retry.backoff.max.ms"),
        key<&B::replica_fetch_wait_max>("replica.fetch.wait.max.ms"),
        key<&B::replica_fetch_min_bytes>("replica.fetch.min.bytes"),
        key<&B::replica_fetch_max_bytes>("replica.fetch.max.bytes"),
        key<&B::replica_fetch_response_max_bytes>("replica.fetch.response.max.bytes"),
        key<&B::replica_fetch_backoff>("replica.fetch.backoff.ms"),
        key<&B::replica_socket_timeout>("replica.socket.timeout.ms"),
        key<&B::num_replica_fetchers>("num.replica.fetchers"),
        key<&B::leader_replication_throttled_rate>("leader.replication.throttled.rate"),
        key<&B::follower_replication_throttled_rate>("follower.replication.throttled.rate"),
        key<&B::quota_window_num>("quota.window.num"),
        key<&B::quota_window_size>("quota.window.size.seconds"),
        key<&B::controller_quota_window_num>("controller.quota.window.num"),
        key<&B::controller_quota_window_size>("controller.quota.window.size.seconds"),
        key<&B::replication_quota_window_num>("replication.quota.window.num"),
        key<&B::replication_quota_window_size>("replication.quota.window.size.seconds"),
        key<&B::replica_high_watermark_checkpoint_interval>(
            "replica.high.watermark.checkpoint.interval.ms"),
        key<&B::replica_selector_class>("replica.selector.class"),
        key<&B::auto_leader_rebalance_enable>("auto.leader.rebalance.enable"),
        key<&B::leader_imbalance_check_interval>("leader.imbalance.check.interval.seconds"),
        key<&B::unclean_leader_election_interval>("unclean.leader.election.interval.ms"),
        key<&B::controlled_shutdown_enable>("controlled.shutdown.enable"),
        key<&B::broker_heartbeat_interval>("broker.heartbeat.interval.ms"),
        key<&B::broker_session_timeout>("broker.session.timeout.ms"),
        key<&B::initial_broker_registration_timeout>("initial.broker.registration.timeout.ms"),
        coarser_key<&B::metadata_log_segment_bytes>("metadata.log.segment.bytes"),
        key<&B::metadata_log_segment_bytes>("internal.metadata.log.segment.bytes"),
        key<&B::metadata_log_segment>("metadata.log.segment.ms"),
        key<&B::metadata_log_max_record_bytes_between_snapshots>(
            "metadata.log.max.record.bytes.between.snapshots"),
        key<&B::metadata_log_max_snapshot_interval>("metadata.log.max.snapshot.interval.ms", "0"),
        key<&B::metadata_max_retention_bytes>("metadata.max.retention.bytes", "-1"),
        key<&B::metadata_max_retention>("metadata.max.retention.ms", "-1"),
        key<&B::metadata_max_idle_interval>("metadata.max.idle.interval.ms", "0"),
        key<&B::controller_quorum_election_timeout>("controller.quorum.election.timeout.ms"),
        key<&B::controller_quorum_fetch_timeout>("controller.quorum.fetch.timeout.ms"),
        key<&B::controller_quorum_election_backoff_max>(
            "controller.quorum.election.backoff.max.ms"),
        key<&B::controller_quorum_append_linger>("controller.quorum.append.linger.ms"),
        key<&B::controller_quorum_request_timeout>("controller.quorum.request.timeout.ms"),
        key<&B::controller_quorum_retry_backoff>("controller.quorum.retry.backoff.ms"),
    };
}

std::vector<Key<B>> keys_of_security() {
    return {
        key<&B::security_inter_broker_protocol>("security.inter.broker.protocol"),
        key<&B::sasl_enabled_mechanisms>("sasl.enabled.mechanisms"),
        key<&B::sasl_mechanism_inter_broker_protocol>("sasl.mechanism.inter.broker.protocol"),
        key<&B::sasl_mechanism_controller_protocol>("sasl.mechanism.controller.protocol"),
        key<&B::sasl_jaas_config>("sasl.jaas.config"),
        key<&B::sasl_server_max_receive_size>("sasl.server.max.receive.size"),
        key<&B::connections_max_reauth>("connections.max.reauth.ms"),
        key<&B::connection_failed_authentication_delay>(
            "connection.failed.authentication.delay.ms"),
        key<&B::ssl_client_auth>("ssl.client.auth"),
        key<&B::ssl_principal_mapping_rules>("ssl.principal.mapping.rules"),
        key<&B::ssl_endpoint_identification_algorithm>("ssl.endpoint.identification.algorithm"),
        key<&B::ssl_protocol>("ssl.protocol"),
        key<&B::ssl_enabled_protocols>("ssl.enabled.protocols"),
        key<&B::authorizer_class_name>("authorizer.class.name"),
        key<&B::super_users>("super.users"),
        key<&B::allow_everyone_if_no_acl_found>("allow.everyone.if.no.acl.found"),
    };
}

std::vector<Key<B>> keys_of_zookeeper_mode() {
    return {
        key<&B::zookeeper_session_timeout>("zookeeper.session.timeout.ms"),
        key<&B::zookeeper_connection_timeout>("zookeeper.connection.timeout.ms"),
        key<&B::zookeeper_max_in_flight_requests>("zookeeper.max.in.flight.requests"),
        key<&B::controller_socket_timeout>("controller.socket.timeout.ms"),
        key<&B::leader_imbalance_per_broker_percentage>("leader.imbalance.per.broker.percentage"),
        key<&B::controlled_shutdown_max_retries>("controlled.shutdown.max.retries"),
        key<&B::controlled_shutdown_retry_backoff>("controlled.shutdown.retry.backoff.ms"),
    };
}

}  // namespace

template <>
const std::vector<Key<BrokerConfig>>& keys() {
    static const std::vector<Key<B>> kTable = [] {
        std::vector<Key<B>> all = keys_of_logs();
        for (const Key<B>& each : keys_of_groups()) all.push_back(each);
        for (const Key<B>& each : keys_of_transactions()) all.push_back(each);
        for (const Key<B>& each : keys_of_cluster()) all.push_back(each);
        for (const Key<B>& each : keys_of_security()) all.push_back(each);
        for (const Key<B>& each : keys_of_zookeeper_mode()) all.push_back(each);
        return all;
    }();
    return kTable;
}

std::optional<ConfigError> settle(BrokerConfig&, const Settings&) {
    return std::nullopt;
}

namespace {

// "1@controller-1:9093"
bool is_voter(std::string_view text) {
    const auto at = text.find('@');
    const auto colon = text.rfind(':');
    if (at == std::string_view::npos || colon == std::string_view::npos) return false;
    if (colon < at + 2) return false;
    const auto id = read_number(text.substr(0, at));
    const auto port = read_number(text.substr(colon + 1));
    return id && *id >= 0 && port && *port > 0 && *port < 65'536;
}

}  // namespace

std::optional<ConfigError> find_conflict(const BrokerConfig& config) {
    for (const std::string& voter : config.controller_quorum_voters) {
        if (is_voter(voter)) continue;
        return ConfigError{
            "controller.quorum.voters",
            fmt::format("Invalid value {} for configuration controller.quorum.voters: allowed is "
                        "a list of id@host:port",
                        voter)};
    }
    if (config.has_authorizer() && (config.authorizer_class_name != B::kStandardAuthorizer ||
                                    config.release == Release::k3_9)) {
        return ConfigError{
            "authorizer.class.name",
            fmt::format("Invalid value {} for configuration authorizer.class.name: only {} is "
                        "simulated, which needs KRaft for its ACLs",
                        config.authorizer_class_name, B::kStandardAuthorizer)};
    }
    // Source: Kafka, StandardAuthorizer.getConfiguredSuperUsers.
    for (const std::string_view user : Words(config.super_users, ';')) {
        if (!config.has_authorizer() || trimmed(user).empty() || user.find(':') != user.npos)
            continue;
        return ConfigError{"super.users",
                           fmt::format("Invalid value {} for configuration super.users: expected "
                                       "User:NAME, with semicolons between users",
                                       user)};
    }
    if (config.log_dirs.empty()) {
        return ConfigError{"log.dirs",
                           "Invalid value for configuration log.dirs: there must be "
                           "at least one directory"};
    }
    if (config.replica_fetch_wait_max > config.replica_socket_timeout) {
        return ConfigError{"replica.fetch.wait.max.ms",
                           "replica.fetch.wait.max.ms must be at most replica.socket.timeout.ms"};
    }
    if (config.replica_fetch_wait_max > config.replica_lag_time_max) {
        return ConfigError{"replica.fetch.wait.max.ms",
                           "replica.fetch.wait.max.ms must be at most replica.lag.time.max.ms, or "
                           "in-sync replicas come and go"};
    }
    return find_conflict(topic_defaults(config));
}

}  // namespace assize::model::config
