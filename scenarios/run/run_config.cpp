#include "scenarios/run/run_config.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <map>
#include <string>
#include <utility>

#include "checkers/core/witness.h"
#include "model/config/described_keys.h"
#include "model/config/parse.h"
#include "model/config/release.h"
#include "model/metadata/features.h"
#include "model/rpc/resolve.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/final_read.h"

namespace assize::scenarios {

namespace {

/// Returns the configuration of a broker. `settings` override the cluster's settings.
model::config::BrokerConfig broker_config(const Plan& plan, model::config::Settings settings = {}) {
    settings.insert(plan.cluster.settings.begin(), plan.cluster.settings.end());
    const auto defaults = model::config::broker_defaults(plan.cluster.release());
    return model::config::parse_onto(defaults, settings, model::config::UnknownKeys::kIgnored)
        .value_or(defaults);
}

std::optional<std::int64_t> unless_unlimited(std::int64_t number) {
    if (number == std::numeric_limits<std::int64_t>::max()) return std::nullopt;
    return number;
}

std::optional<std::int64_t> in_ms_or_unlimited(std::optional<sim::Duration> duration) {
    if (!duration) return std::nullopt;
    return *duration / sim::Duration::milliseconds(1);
}

checkers::TopicSetup topic_setup(const TopicPlan& plan, const model::config::BrokerConfig& broker) {
    // topic_defaults() should already have copied these values from the broker. Copy them again, so
    // that a bug in that function cannot affect both the model and the checkers.
    model::config::TopicConfig defaults = model::config::topic_defaults(broker);
    defaults.min_insync_replicas = broker.min_insync_replicas;
    defaults.unclean_leader_election_enable = broker.unclean_leader_election_enable;
    defaults.flush_messages = broker.log_flush_interval_messages;
    defaults.retention = broker.log_retention;
    defaults.retention_bytes = broker.log_retention_bytes;
    defaults.cleanup_policy = broker.log_cleanup_policy;
    defaults.delete_retention = broker.log_cleaner_delete_retention;
    const auto config = model::config::parse_onto(defaults, plan.config).value_or(defaults);
    checkers::TopicSetup setup{.name = plan.name,
                               .partitions = plan.partitions,
                               .replication_factor = plan.replication_factor,
                               .min_insync_replicas = config.min_insync_replicas,
                               .unclean_leader_election = config.unclean_leader_election_enable,
                               .flush_messages = unless_unlimited(config.flush_messages),
                               .retention_ms = in_ms_or_unlimited(config.retention),
                               .retention_bytes = config.retention_bytes,
                               .deletes = model::config::deletes(config.cleanup_policy),
                               .compacts = model::config::compacts(config.cleanup_policy),
                               .max_message_bytes = config.max_message_bytes,
                               .delete_retention = config.delete_retention};
    const bool appends_time =
        config.message_timestamp_type == model::config::MessageTimestampType::kLogAppendTime;
    const bool keeps_size = config.compression_type == model::config::CompressionType::kProducer;
    setup.deletion_settings = {
        {"message.timestamp.type", appends_time ? "LogAppendTime" : "CreateTime"},
        {"compression.type", keeps_size ? "producer" : "other"},
        {"min.compaction.lag.ms", std::to_string(sim::whole_ms(config.min_compaction_lag))}};
    for (const auto& [key, value] : plan.config) {
        setup.own_keys.insert(key);
        if (key.starts_with("remote.")) setup.deletion_settings[key] = value;
    }
    if (!plan.assignment.empty()) {
        setup.replication_factor = static_cast<std::int32_t>(plan.assignment.front().size());
    }
    return setup;
}

bool has_groups(const Plan& plan) {
    return !plan.pipelines.empty() ||
           std::ranges::any_of(plan.consumers, [](const ConsumerPlan& each) {
               return each.membership.has_value();
           });
}

std::vector<checkers::TopicSetup> topic_setups(const Plan& plan,
                                               const model::config::BrokerConfig& broker) {
    std::vector<checkers::TopicSetup> topics;
    for (const TopicPlan& topic : topics_ever(plan.topics, plan.faults)) {
        topics.push_back(topic_setup(topic, broker));
    }
    if (has_groups(plan)) topics.push_back(topic_setup(format::offsets_topic(broker), broker));
    if (has_transactions(plan))
        topics.push_back(topic_setup(format::transactions_topic(broker), broker));
    return topics;
}

template <class Config>
Config config_or_default(const model::config::Settings& settings) {
    return model::config::parse<Config>(settings).value_or(Config());
}

checkers::ProducerSetup producer_setup(const std::string& name,
                                       const model::config::Settings& settings) {
    const auto config = config_or_default<model::config::ProducerConfig>(settings);
    return {.name = name,
            .acks = static_cast<std::int32_t>(config.acks),
            .retries = config.retries,
            .max_in_flight = config.max_in_flight_requests_per_connection,
            .enable_idempotence = config.enable_idempotence,
            .max_block = config.max_block,
            .delivery_timeout = config.delivery_timeout,
            .transactional_id = config.transactional_id.value_or(""),
            .transaction_timeout = config.transaction_timeout,
            .request_timeout = config.request_timeout,
            .linger = config.linger,
            .max_request_size = config.max_request_size,
            .metadata_max_age = config.metadata_max_age};
}

/// Returns the time after which a silent broker loses its session.
sim::Duration session_timeout(const model::config::BrokerConfig& broker) {
    const bool has_zookeeper = broker.release == model::config::Release::k3_9;
    return has_zookeeper ? broker.zookeeper_session_timeout : broker.broker_session_timeout;
}

checkers::ClusterSetup cluster_setup(const model::config::BrokerConfig& broker) {
    return {.heartbeat_interval = broker.broker_heartbeat_interval,
            .session_timeout = session_timeout(broker),
            .replica_lag_time_max = broker.replica_lag_time_max,
            .retention_ms = in_ms_or_unlimited(broker.log_retention),
            .retention_bytes = broker.log_retention_bytes,
            .rebalances_leaders = broker.auto_leader_rebalance_enable,
            .imbalance_check_interval = broker.leader_imbalance_check_interval,
            .transaction_max_timeout = broker.transaction_max_timeout,
            .offsets_retention = broker.offsets_retention,
            .may_elect_uncleanly = broker.unclean_leader_election_enable,
            .downgrades_groups = may_downgrade(broker.group_consumer_migration_policy)};
}

checkers::CommitTime commit_time(Commits commits) {
    switch (commits) {
        case Commits::kBefore: return checkers::CommitTime::kBeforeProcessing;
        case Commits::kAfter:
        case Commits::kAsync: return checkers::CommitTime::kAfterProcessing;
        case Commits::kAuto: return checkers::CommitTime::kAutomatic;
        case Commits::kNone: break;
    }
    return checkers::CommitTime::kNever;
}

/// Returns the session timeout that a coordinator uses for a member.
sim::Duration session_timeout(const model::config::ConsumerConfig& config,
                              const model::config::BrokerConfig& broker) {
    return config.group_protocol == model::config::GroupProtocol::kConsumer
               ? broker.group_consumer_session_timeout
               : config.session_timeout;
}

bool is_session_timeout_valid(const model::config::ConsumerConfig& config,
                              const model::config::BrokerConfig& broker) {
    return config.group_protocol == model::config::GroupProtocol::kConsumer ||
           (config.session_timeout >= broker.group_min_session_timeout &&
            config.session_timeout <= broker.group_max_session_timeout);
}

checkers::ConsumerSetup consumer_setup(const std::string& name, std::vector<std::string> topics,
                                       const model::config::ConsumerConfig& config) {
    return {
        .name = name,
        .topics = std::move(topics),
        // auto.offset.reset=none counts as "earliest" here, because it also never skips records.
        .from_earliest = config.auto_offset_reset == model::config::AutoOffsetReset::kEarliest ||
                         config.auto_offset_reset == model::config::AutoOffsetReset::kNone,
        .reads_committed = config.isolation_level == model::config::IsolationLevel::kReadCommitted,
        .rebootstraps = config.metadata_recovery_strategy ==
                        model::config::MetadataRecoveryStrategy::kRebootstrap,
        .rack = config.client_rack,
        .rebootstrap_trigger = config.metadata_recovery_rebootstrap_trigger,
        .resets_by_duration = config.auto_offset_reset.strategy ==
                              model::config::AutoOffsetReset::Strategy::kByDuration};
}

checkers::MembershipSetup membership_setup(const std::string& group, sim::Duration processing,
                                           const model::config::ConsumerConfig& config,
                                           const model::config::BrokerConfig& broker) {
    const auto is_cooperative = [](model::config::Assignor assignor) {
        return assignor == model::config::Assignor::kCooperativeSticky;
    };
    return {
        .group = group,
        .session_timeout = session_timeout(config, broker),
        .max_poll_interval = config.max_poll_interval,
        .processing = processing,
        .longest_processing = processing * config.max_poll_records,
        .metadata_max_age = config.metadata_max_age,
        .is_session_timeout_valid = is_session_timeout_valid(config, broker),
        .is_cooperative = std::ranges::all_of(config.partition_assignment_strategy, is_cooperative),
        .is_classic = config.group_protocol == model::config::GroupProtocol::kClassic};
}

checkers::ConsumerSetup consumer_setup(const Plan& plan, const ConsumerPlan& consumer,
                                       const model::config::BrokerConfig& broker) {
    const auto config = config_or_default<model::config::ConsumerConfig>(settings_of(consumer));
    checkers::ConsumerSetup setup =
        consumer_setup(consumer.name, subscribed_topics(plan, consumer), config);
    if (!consumer.membership) return setup;
    setup.membership = membership_setup(consumer.membership->group, consumer.membership->processing,
                                        config, broker);
    setup.membership->commits = commit_time(consumer.membership->commits);
    setup.membership->commits_leader_epoch =
        consumer.membership->commit_leader_epoch || consumer.membership->commits == Commits::kAuto;
    setup.membership->offsets_in_zookeeper =
        config.offsets_storage != model::config::OffsetsStorage::kKafka;
    setup.membership->processes_before_poll = !consumer.membership->concurrent;
    return setup;
}

/// Adds a pipeline, together with the consumer and the producer of each worker.
void add_pipeline(checkers::RunConfig& setup, const PipelinePlan& plan,
                  const model::config::BrokerConfig& broker) {
    checkers::PipelineSetup pipeline{
        .group = plan.group,
        .workers = {},
        .inputs = plan.from,
        .output = plan.to,
        .offsets_in_transaction = plan.offsets == PipelineOffsets::kInTransaction,
        .names_member = plan.group_metadata};
    for (const WorkerPlan& worker : workers_of(plan)) {
        const auto config = config_or_default<model::config::ConsumerConfig>(worker.consumer);
        checkers::ConsumerSetup consumer = consumer_setup(worker.name, plan.from, config);
        consumer.membership = membership_setup(plan.group, plan.processing, config, broker);
        consumer.membership->commits_leader_epoch = plan.commit_leader_epoch;
        setup.consumers.push_back(std::move(consumer));
        setup.producers.push_back(producer_setup(worker.name, worker.producer));
        pipeline.workers.push_back(worker.name);
    }
    setup.pipelines.push_back(std::move(pipeline));
}

/// Describes the read_committed consumer of the final check (see CommittedRead).
checkers::ConsumerSetup committed_reader(const Plan& plan) {
    checkers::ConsumerSetup reader{.name = std::string(kCommittedReader), .reads_committed = true};
    for (const TopicPlan& topic : topics_ever(plan.topics, plan.faults)) {
        reader.topics.push_back(topic.name);
    }
    return reader;
}

bool has_usual_speed(const sim::DiskProfile& disk) {
    const sim::DiskProfile usual;
    return disk.read_latency == usual.read_latency && disk.sync_latency == usual.sync_latency &&
           disk.bytes_per_second >= usual.bytes_per_second;
}

std::optional<checkers::NodeTimeouts> timeouts_of(const model::NodeConfig& node,
                                                  const model::config::BrokerConfig& broker) {
    const model::NodeConfig usual{.id = node.id};
    if (node.cpu != usual.cpu || !has_usual_speed(node.disk)) return std::nullopt;
    const sim::Drift slowest =
        std::min({node.clock.wall_drift, node.clock.monotonic_drift, sim::Drift::none()});
    return checkers::NodeTimeouts{
        .replica_lag_time_max = broker.replica_lag_time_max,
        .broker_session_timeout = session_timeout(broker),
        .consumer_session_timeout = broker.group_consumer_session_timeout,
        .transaction_check_interval = broker.transaction_abort_timed_out_interval,
        .slowest_drift_ppb = slowest.parts_per_billion(),
        .producer_id_expiration = broker.producer_id_expiration,
        .transactional_id_expiration = broker.transactional_id_expiration,
        .offsets_retention = broker.offsets_retention};
}

/// Returns true if the plan leaves the speed of all links, disks and processors at the defaults.
/// The time that real clients need is never known.
bool is_timing_known(const Plan& plan, const checkers::RunConfig& setup) {
    const auto is_fast = [](const model::NodeConfig& node) {
        return !node.bandwidth && node.start_up <= sim::Duration::milliseconds(500);
    };
    const auto is_unlimited = [](const auto& client) { return !client.host.bandwidth; };
    return !plan.clients && !plan.cluster.logs && !plan.orchestrator &&
           plan.link == sim::LinkProfile() && plan.rack_links.empty() &&
           std::ranges::all_of(plan.cluster.nodes, is_fast) &&
           std::ranges::all_of(setup.nodes, [](auto& node) { return node.timeouts.has_value(); }) &&
           std::ranges::all_of(setup.zookeepers, &checkers::ZooKeeperSetup::keeps_time) &&
           std::ranges::all_of(plan.producers, is_unlimited) &&
           std::ranges::all_of(plan.consumers, is_unlimited) &&
           std::ranges::all_of(plan.pipelines, is_unlimited);
}

bool sends_dead_letters(const Plan& plan, const ConsumerPlan& consumer) {
    return consumer.membership && std::ranges::any_of(plan.faults, [&](const FaultPlan& each) {
               const auto* poison = std::get_if<fault::Poison>(&each.action);
               return poison && poison->group == consumer.membership->group &&
                      poison->policy == model::PoisonPolicy::kDeadLetter;
           });
}

/// Adds the clients and brokers to which `node` advertises an address that is not its own.
void add_wrong_addresses(checkers::RunConfig& setup, const Plan& plan,
                         const model::NodeConfig& node) {
    const std::string* present = sim::lookup(node.settings, "advertised.listeners");
    if (!present) return;
    const model::ClusterConfig cluster = secured_cluster(plan);
    const auto all = format::listeners_of(
        cluster, *sim::find_by(cluster.nodes, node.id, &model::NodeConfig::id));
    if (all.empty()) return;
    const auto add = [&](const std::string& client, const model::broker::BrokerListener& listener) {
        const model::metadata::Endpoint& reported = listener.advertised;
        const bool is_own =
            reported.host == node.name() || reported.host == model::broker::kOwnIpAddress;
        if (is_own &&
            sim::find_by(all, sim::Port(reported.port), &model::broker::BrokerListener::port))
            return;
        const std::string address = fmt::format("{}:{}", reported.host, reported.port);
        std::string proposed = *present;
        if (const std::size_t at = proposed.find(address); at != proposed.npos)
            proposed.replace(at, address.size(),
                             fmt::format("{}:{}", node.name(), listener.port.value()));
        setup.wrong_addresses.push_back({client, node.id.value(), address, proposed});
    };
    const std::string usual =
        is_secure(completed(plan.security, plan.cluster)) ? client_listener(plan) : "";
    for (const auto& [client, host] : hosts_of_clients(plan))
        add(client, format::listener_named(all, host.listener.value_or(usual)));
    for (const model::NodeConfig& other : cluster.nodes) {
        if (other.is_broker() && other.id != node.id) add(other.name(), all.front());
    }
}

checkers::NodeSetup node_setup(const model::NodeConfig& node) {
    return {.id = node.id.value(),
            .name = node.name(),
            .is_broker = node.is_broker(),
            .is_voter = node.is_controller(),
            .clock_ahead = node.clock.wall_at_start - sim::kWallEpoch,
            .clock_drift_ppb = node.clock.wall_drift.parts_per_billion(),
            .rack = node.rack.value_or("")};
}

/// Adds a ZooKeeper ensemble to the setup, and turns off the features that need KRaft.
void add_zookeepers(checkers::RunConfig& setup, const model::ClusterConfig& cluster) {
    setup.elr = false;
    setup.transaction_version = 1;
    setup.cluster.zookeeper_tick = cluster.ensemble.tick_time;
    auto servers = cluster.ensemble.nodes;
    servers.resize(static_cast<std::size_t>(cluster.zookeepers));
    for (const model::ZooKeeperNodeConfig& server : servers) {
        const auto id = static_cast<std::int32_t>(setup.zookeepers.size() + 1);
        setup.zookeepers.push_back(
            {.id = id,
             .name = model::zookeeper_name(id),
             .keeps_time = has_usual_speed(server.disk) &&
                           server.clock.monotonic_drift == sim::Drift::none()});
    }
}

/// The function object that implements RunConfig::value_of.
class KeyValues {
public:
    explicit KeyValues(const Plan& plan)
        : brokers_(plan.cluster.settings), release_(plan.cluster.release()) {
        using enum checkers::KeyOwner;
        for (const model::NodeConfig& each : plan.cluster.nodes)
            own_[{kBrokers, each.name()}] = each.settings;
        for (const TopicPlan& each : topics_ever(plan.topics, plan.faults))
            own_[{kTopic, each.name}] = each.config;
        for (const ProducerPlan& each : plan.producers)
            own_[{kProducer, each.name}] = settings_of(each);
        for (const ConsumerPlan& each : plan.consumers)
            own_[{kConsumer, each.name}] = settings_of(each);
        for (const PipelinePlan& pipeline : plan.pipelines) {
            for (const WorkerPlan& worker : workers_of(pipeline)) {
                own_[{kProducer, worker.name}] = worker.producer;
                own_[{kConsumer, worker.name}] = worker.consumer;
            }
        }
    }

    std::string operator()(checkers::KeyOwner owner, std::string_view name,
                           std::string_view key) const {
        namespace config = model::config;
        using enum checkers::KeyOwner;
        const config::Settings none;
        const config::BrokerSettings brokers{none, none, brokers_, release_};
        if (owner == kBrokers && name.empty())
            return config::value_at_broker(key, brokers).value_or("");
        const auto own = own_.find({owner, std::string(name)});
        if (own == own_.end()) return "";  // The settings of real clients are unknown.
        if (owner == kTopic) {
            const auto keys = config::describe_topic(own->second, brokers);
            const auto found = std::ranges::find(keys, key, &config::DescribedKey::name);
            return found == keys.end() ? "" : found->value.value_or("");
        }
        if (const auto* set = sim::lookup(own->second, std::string(key))) return *set;
        // A key that is not set on the node itself has no value here, even if the cluster sets it.
        if (owner == kBrokers) return "";
        const config::KeyDefinition* definition = config::find_key(
            owner == kProducer ? config::Scope::kProducer : config::Scope::kConsumer, key);
        return std::string(definition ? definition->default_text.value_or("") : "");
    }

private:
    model::config::Settings brokers_;
    model::config::Release release_;
    std::map<std::pair<checkers::KeyOwner, std::string>, model::config::Settings> own_;
};

/// Records in `topic` that the `changed` settings may enable compaction or unclean elections, or
/// may shorten delete.retention.ms. The compaction keys are matched by their ending, so that both
/// the topic key and the broker key (with the prefix "log.") are found.
void permit_changes(checkers::TopicSetup& topic, const model::config::Settings& changed) {
    for (const auto& [key, value] : changed) {
        if (key == "unclean.leader.election.enable" && value == "true")
            topic.unclean_leader_election = true;
        if (key.ends_with("cleanup.policy") && value.find("compact") != std::string::npos)
            topic.compacts = true;
        if (key.ends_with("delete.retention.ms")) {
            // Cap the value at one day, so that the conversion to a Duration cannot overflow.
            const auto ms = std::min(std::atoll(value.c_str()), 86'400'000LL);
            topic.delete_retention =
                std::min(topic.delete_retention, sim::Duration::milliseconds(ms));
        }
    }
}

}  // namespace

checkers::RunConfig run_config(const Plan& plan) {
    const model::config::BrokerConfig broker = broker_config(plan);
    const auto features = model::metadata::initial_levels(plan.cluster.features);
    const auto* transaction_version = sim::lookup(features, model::metadata::kTransactionVersion);
    checkers::RunConfig setup{
        .cluster = cluster_setup(broker),
        .elr = features.contains(model::metadata::kEligibleLeaderReplicasVersion),
        .transaction_version = transaction_version ? *transaction_version : 0,
        .verifies_transactions = broker.transaction_partition_verification_enable};
    if (plan.cluster.zookeepers > 0) add_zookeepers(setup, plan.cluster);
    setup.topics = topic_setups(plan, broker);
    setup.value_of = KeyValues(plan);
    setup.controller_port = model::rpc::kControllerPort.value();
    setup.limits = plan.limits;
    for (const model::NodeConfig& node : plan.cluster.nodes) add_wrong_addresses(setup, plan, node);
    for (const ProducerPlan& producer : plan.producers) {
        setup.producers.push_back(producer_setup(producer.name, settings_of(producer)));
        std::int32_t& largest = setup.producers.back().largest_value;
        if (producer.rule) largest = producer.rule->value_bytes;
        for (const SendPlan& send : producer.sends) {
            largest = std::max(largest, send.value_bytes);
        }
        if (producer.content &&
            (producer.content->value || !producer.content->binary_records.empty())) {
            largest = static_cast<std::int32_t>(largest_value_of(*producer.content));
        }
    }
    for (const ConsumerPlan& consumer : plan.consumers) {
        setup.consumers.push_back(consumer_setup(plan, consumer, broker));
        if (sends_dead_letters(plan, consumer))
            setup.producers.push_back(producer_setup(consumer.name, {}));
    }
    for (const PipelinePlan& pipeline : plan.pipelines) add_pipeline(setup, pipeline, broker);
    if (has_transactions(plan)) setup.consumers.push_back(committed_reader(plan));
    for (const model::NodeConfig& node : plan.cluster.nodes) {
        setup.nodes.push_back(node_setup(node));
        const auto own = node.settings.empty() ? broker : broker_config(plan, node.settings);
        setup.nodes.back().timeouts = timeouts_of(node, own);
        setup.cluster.may_elect_uncleanly |= own.unclean_leader_election_enable;
        if (node.is_broker()) setup.topic_defaults.push_back(topic_setup({}, own));
        if (!node.settings.empty()) setup.nodes.back().topics = topic_setups(plan, own);
    }
    setup.is_timing_known = is_timing_known(plan, setup);
    return setup;
}

checkers::RunConfig run_config_without_nodes(const Plan& plan) {
    checkers::RunConfig setup = run_config(plan);
    setup.sees_nodes = false;
    setup.has_dynamic_quorum = plan.kafka.voters.has_value();
    for (checkers::TopicSetup& topic : setup.topics) {
        for (const FaultPlan& fault : plan.faults) {
            const auto* own = std::get_if<fault::AlterTopic>(&fault.action);
            if (own && own->topic == topic.name) permit_changes(topic, own->config);
            if (const auto* all = std::get_if<fault::AlterBrokers>(&fault.action))
                permit_changes(topic, all->config);
            const auto* election = std::get_if<fault::ElectLeader>(&fault.action);
            if (election && election->unclean &&
                checkers::topic_of(election->partition) == topic.name)
                topic.unclean_leader_election = true;
        }
    }
    return setup;
}

checkers::TopicSetup setup_of_topic(const Plan& plan, const TopicPlan& topic) {
    checkers::TopicSetup setup = topic_setup(topic, broker_config(plan));
    setup.is_reported = true;
    return setup;
}

}  // namespace assize::scenarios
