#include "model/client/admin/admin.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "model/client/admin/admin_requests.h"
#include "model/client/consumer/completed_fetch.h"
#include "model/client/versions.h"
#include "model/wire/messages/alter_partition_reassignments.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/delete_records.h"
#include "model/wire/messages/delete_topics.h"
#include "model/wire/messages/elect_leaders.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/unregister_broker.h"
#include "model/wire/topic_entry.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::client {
namespace {

using wire::ErrorCode;

// A constant of Kafka's admin client.
constexpr std::size_t kAdminInFlightMax = 1;

std::vector<std::int32_t> on_the_wire(const std::vector<BrokerId>& brokers) {
    return sim::collect<std::int32_t>(brokers, &BrokerId::value);
}

std::vector<BrokerId> from_the_wire(const std::vector<std::int32_t>& ids) {
    std::vector<BrokerId> brokers;
    for (const std::int32_t id : ids) brokers.push_back(BrokerId(id));
    return brokers;
}

wire::CreateTopicsRequest::Topic wire_topic(const NewTopic& topic) {
    wire::CreateTopicsRequest::Topic wire{.name = topic.name,
                                          .num_partitions = topic.partitions,
                                          .replication_factor = topic.replication_factor};
    for (const auto& replicas : topic.assignments) {
        const auto index = static_cast<std::int32_t>(wire.assignments.size());
        wire.assignments.push_back({.partition_index = index, .broker_ids = on_the_wire(replicas)});
    }
    for (const auto& [name, value] : topic.configs) {
        wire.configs.push_back({.name = name, .value = value});
    }
    return wire;
}

}  // namespace

Admin::Admin(sim::Fiber& owner, std::vector<sim::Address> bootstrap, config::AdminConfig config)
    : config_(std::move(config)),
      random_(owner.process().simulation().random("client").split(owner.process().name())),
      connections_(owner, std::move(bootstrap), connection_options(config_, kAdminInFlightMax),
                   random_.split("connections")),
      backoff_(config_.retry_backoff, config_.retry_backoff_max) {}

AdminResult<wire::MetadataResponse> Admin::metadata(sim::Fiber& fiber, std::string_view topic) {
    wire::MetadataRequest request{.allow_auto_topic_creation = false};
    request.topics->push_back({.name = std::string(topic)});
    auto response = TRY(ask_any(fiber, request, versions::kMetadata));
    connections_.learn(fiber.process().simulation(), response);
    TRY(first_verdict(response.topics));
    return response;
}

AdminResult<std::shared_ptr<rpc::Client>> Admin::find_controller(sim::Fiber& fiber) {
    if (controller_) return controller_;
    const wire::MetadataRequest no_topics{.allow_auto_topic_creation = false};
    const auto response = TRY(ask_any(fiber, no_topics, versions::kMetadata));
    connections_.learn(fiber.process().simulation(), response);
    controller_ = connections_.to(BrokerId(response.controller_id));
    if (controller_) return controller_;
    return admin_failure(ErrorCode::kNotController, "no controller is known");
}

AdminResult<Uuid> Admin::create_topic(sim::Fiber& fiber, const NewTopic& topic) {
    const wire::CreateTopicsRequest request{.topics = {wire_topic(topic)},
                                            .timeout_ms = timeout_ms()};
    return retry(fiber, [&]() -> AdminResult<Uuid> {
        const auto response = TRY(ask_controller(fiber, request, versions::kCreateTopics));
        const auto reported = TRY(first_item(response.topics));
        return reported.topic_id;
    });
}

AdminResult<std::vector<std::string>> Admin::create_topics(sim::Fiber& fiber,
                                                           const std::vector<NewTopic>& topics) {
    const wire::CreateTopicsRequest request{
        .topics = sim::collect<wire::CreateTopicsRequest::Topic>(topics, wire_topic),
        .timeout_ms = timeout_ms()};
    const auto response =
        TRY(retry(fiber, [&] { return ask_controller(fiber, request, versions::kCreateTopics); }));
    std::vector<std::string> created;
    for (const auto& each : response.topics) {
        if (each.error_code == ErrorCode::kNone) created.push_back(each.name);
    }
    return created;
}

AdminResult<void> Admin::delete_topic(sim::Fiber& fiber, std::string_view topic) {
    const wire::DeleteTopicsRequest request{.topic_names = {std::string(topic)},
                                            .timeout_ms = timeout_ms()};
    return retry(fiber, [&]() -> AdminResult<void> {
        const auto response = TRY(ask_controller(fiber, request, versions::kDeleteTopics));
        return first_verdict(response.responses);
    });
}

AdminResult<void> Admin::create_partitions(sim::Fiber& fiber, std::string_view topic,
                                           std::int32_t count) {
    wire::CreatePartitionsRequest request{.timeout_ms = timeout_ms()};
    request.topics.push_back(
        {.name = std::string(topic), .count = count, .assignments = std::nullopt});
    return retry(fiber, [&]() -> AdminResult<void> {
        const auto response = TRY(ask_controller(fiber, request, versions::kCreatePartitions));
        return first_verdict(response.results);
    });
}

AdminResult<std::vector<DescribedPartition>> Admin::describe_topic(sim::Fiber& fiber,
                                                                   std::string_view topic) {
    const auto known = TRY(retry(fiber, [&] { return metadata(fiber, topic); }));
    auto reported = known.topics.front().partitions;
    std::ranges::sort(reported, {}, &wire::MetadataResponse::Topic::Partition::partition_index);
    std::vector<DescribedPartition> partitions;
    for (const auto& partition : reported) {
        DescribedPartition described{.leader = std::nullopt,
                                     .leader_epoch = std::nullopt,
                                     .replicas = from_the_wire(partition.replica_nodes),
                                     .isr = from_the_wire(partition.isr_nodes)};
        if (partition.leader_id >= 0) described.leader = BrokerId(partition.leader_id);
        if (partition.leader_epoch >= 0)
            described.leader_epoch = LeaderEpoch(partition.leader_epoch);
        partitions.push_back(std::move(described));
    }
    return partitions;
}

AdminResult<Offset> Admin::delete_records(sim::Fiber& fiber, const TopicPartition& partition,
                                          std::optional<Offset> before) {
    wire::DeleteRecordsRequest request{.timeout_ms = timeout_ms()};
    request.topics.push_back({.name = partition.topic});
    request.topics.front().partitions.push_back(
        {.partition_index = partition.partition, .offset = before ? before->value() : -1});
    return retry(fiber, [&]() -> AdminResult<Offset> {
        const auto response = TRY(ask_leader(fiber, partition, request, versions::kDeleteRecords));
        const auto reported = TRY(first_partition(response.topics));
        return Offset(reported.low_watermark);
    });
}

AdminResult<WholeLog> Admin::read_log(sim::Fiber& fiber, const TopicPartition& partition) {
    constexpr std::int16_t kLastFetchWithNames = 12;
    constexpr std::int32_t kBytesAtOnce = 256 * 1024;
    Offset next = TRY(first_offset(fiber, partition));
    std::optional<WholeLog> log;
    while (!log || next < log->high_watermark) {
        wire::FetchRequest request{.max_bytes = kBytesAtOnce};
        request.topics.push_back({.topic = partition.topic});
        request.topics.front().partitions.push_back({.partition = partition.partition,
                                                     .fetch_offset = next.value(),
                                                     .partition_max_bytes = kBytesAtOnce});
        const auto response = TRY(ask_leader(fiber, partition, request, kLastFetchWithNames));
        const auto fetched = TRY(first_partition(response.responses));
        if (!log) log = {next, Offset(fetched.last_stable_offset), Offset(fetched.high_watermark)};
        CompletedFetch batches(fetched.records.value_or(wire::Bytes()), next, std::nullopt, true);
        for (;;) {
            const auto records = batches.take(kBytesAtOnce);
            if (!records) return admin_failure(records.error());
            if (records->empty()) break;
            log->records.insert(log->records.end(), records->begin(), records->end());
        }
        // Compaction can remove the last batches below the high watermark.
        if (std::exchange(next, batches.position()) == batches.position()) break;
    }
    return std::move(*log);
}

AdminResult<Offset> Admin::first_offset(sim::Fiber& fiber, const TopicPartition& partition) {
    const auto listed = TRY(offset_at(fiber, partition, -2));
    return listed.offset;
}

AdminResult<Offset> Admin::end_offset(sim::Fiber& fiber, const TopicPartition& partition) {
    const auto listed = TRY(end_with_epoch(fiber, partition));
    return listed.offset;
}

AdminResult<ListedOffset> Admin::end_with_epoch(sim::Fiber& fiber,
                                                const TopicPartition& partition) {
    return offset_at(fiber, partition, -1);
}

AdminResult<ListedOffset> Admin::offset_at(sim::Fiber& fiber, const TopicPartition& partition,
                                           std::int64_t timestamp) {
    wire::ListOffsetsRequest request{.replica_id = -1};
    request.topics.push_back({.name = partition.topic});
    request.topics.front().partitions.push_back(
        {.partition_index = partition.partition, .timestamp = timestamp});
    return retry(fiber, [&]() -> AdminResult<ListedOffset> {
        const auto response = TRY(ask_leader(fiber, partition, request, versions::kListOffsets));
        const auto reported = TRY(first_partition(response.topics));
        ListedOffset listed{.offset = Offset(reported.offset), .leader_epoch = std::nullopt};
        if (reported.leader_epoch >= 0) listed.leader_epoch = LeaderEpoch(reported.leader_epoch);
        return listed;
    });
}

std::map<TopicPartition, Offset> Admin::list_offsets(sim::Fiber& fiber,
                                                     const std::set<std::string>& topics,
                                                     std::int64_t timestamp) {
    std::map<BrokerId, std::vector<wire::ListOffsetsRequest::Topic>> by_leader;
    for (const std::string& topic : topics) {
        const auto known = metadata(fiber, topic);
        if (!known) continue;
        for (const auto& reported : known->topics.front().partitions) {
            wire::topic_in(by_leader[BrokerId(reported.leader_id)], topic,
                           &wire::ListOffsetsRequest::Topic::name)
                .partitions.push_back(
                    {.partition_index = reported.partition_index, .timestamp = timestamp});
        }
    }
    std::map<TopicPartition, Offset> offsets;
    for (auto& [leader, asked] : by_leader) {
        const auto connection = connections_.to(leader);
        if (!connection) continue;
        const wire::ListOffsetsRequest request{.replica_id = -1, .topics = std::move(asked)};
        const auto response = connection->call(fiber, request, versions::kListOffsets);
        if (!response) continue;
        for (const auto& topic : response->topics) {
            for (const auto& reported : topic.partitions) {
                if (reported.error_code != ErrorCode::kNone) continue;
                offsets.emplace(TopicPartition{topic.name, reported.partition_index},
                                Offset(reported.offset));
            }
        }
    }
    return offsets;
}

AdminResult<void> Admin::alter_config(sim::Fiber& fiber, ConfigTarget resource,
                                      std::string_view name, std::string_view key,
                                      std::optional<std::string> value) {
    constexpr std::int8_t kSet = 0;
    constexpr std::int8_t kDelete = 1;
    wire::IncrementalAlterConfigsRequest request;
    request.resources.push_back(
        {.resource_type = static_cast<std::int8_t>(resource), .resource_name = std::string(name)});
    request.resources.front().configs.push_back({.name = std::string(key),
                                                 .config_operation = value ? kSet : kDelete,
                                                 .value = std::move(value)});
    return retry(fiber, [&]() -> AdminResult<void> {
        const auto response = TRY(ask_any(fiber, request, versions::kIncrementalAlterConfigs));
        return first_verdict(response.responses);
    });
}

AdminResult<void> Admin::elect_leader(sim::Fiber& fiber, const TopicPartition& partition,
                                      RequestedElection election) {
    wire::ElectLeadersRequest request{.election_type = static_cast<std::int8_t>(election),
                                      .timeout_ms = timeout_ms()};
    request.topic_partitions->push_back(
        {.topic = partition.topic, .partitions = {partition.partition}});
    // Only the request is repeated, as in Kafka's client, and not an election that was refused.
    const auto reply = retry(fiber, [&]() -> AdminResult<wire::ElectLeadersResponse> {
        auto response = TRY(ask_controller(fiber, request, versions::kElectLeaders));
        TRY(admin_verdict(response.error_code));
        return response;
    });
    if (!reply) return sim::Failure(reply.error());
    const auto& topics = reply->replica_election_results;
    if (topics.empty()) return empty_metadata_error();
    return first_verdict(topics.front().partition_result);
}

AdminResult<void> Admin::reassign(sim::Fiber& fiber, const TopicPartition& partition,
                                  std::optional<std::vector<BrokerId>> replicas) {
    return alter_reassignments(fiber, {{partition, std::move(replicas)}}, ErrorCode::kNone);
}

AdminResult<void> Admin::reassign_anew(sim::Fiber& fiber, const Reassignments& moves) {
    Reassignments cancellations = moves;
    for (auto& [partition, replicas] : cancellations) replicas.reset();
    TRY(alter_reassignments(fiber, cancellations, ErrorCode::kNoReassignmentInProgress));
    return alter_reassignments(fiber, moves, ErrorCode::kNone);
}

AdminResult<void> Admin::alter_reassignments(sim::Fiber& fiber, const Reassignments& moves,
                                             ErrorCode ignored) {
    wire::AlterPartitionReassignmentsRequest request{.timeout_ms = timeout_ms()};
    for (const auto& [partition, replicas] : moves) {
        if (request.topics.empty() || request.topics.back().name != partition.topic)
            request.topics.push_back({.name = partition.topic});
        auto& asked = request.topics.back().partitions.emplace_back();
        asked.partition_index = partition.partition;
        if (replicas) asked.replicas = on_the_wire(*replicas);
    }
    return retry(fiber, [&]() -> AdminResult<void> {
        const auto response =
            TRY(ask_controller(fiber, request, versions::kAlterPartitionReassignments));
        TRY(admin_verdict(response.error_code, response.error_message));
        if (response.responses.empty()) return empty_metadata_error();
        for (const auto& topic : response.responses) {
            for (const auto& each : topic.partitions) {
                if (each.error_code != ignored)
                    TRY(admin_verdict(each.error_code, each.error_message));
            }
        }
        return {};
    });
}

AdminResult<void> Admin::unregister_broker(sim::Fiber& fiber, BrokerId broker) {
    if (!config::has_api(config_.release, wire::ApiKey::kUnregisterBroker)) {
        return admin_failure(ErrorCode::kUnsupportedVersion,
                             "brokers with ZooKeeper are registered only while they run");
    }
    const wire::UnregisterBrokerRequest request{.broker_id = broker.value()};
    return retry(fiber, [&]() -> AdminResult<void> {
        const auto response = TRY(ask_any(fiber, request, versions::kUnregisterBroker));
        return admin_verdict(response.error_code, response.error_message);
    });
}

std::int32_t Admin::timeout_ms() const {
    return static_cast<std::int32_t>(config_.request_timeout / sim::Duration::milliseconds(1));
}

}  // namespace assize::model::client
