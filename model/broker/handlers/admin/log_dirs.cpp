#include "model/broker/handlers/admin/handlers.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "model/log/manager/log_manager.h"
#include "model/log/partition_log.h"
#include "model/wire/error_code.h"
#include "model/wire/topic_entry.h"
#include "sim/disk/disk.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;

/// Returns the partitions that the request lists, or none if it requests all.
std::optional<std::set<TopicPartition>> asked_partitions(
    const wire::DescribeLogDirsRequest& request) {
    if (!request.topics) return std::nullopt;
    std::set<TopicPartition> partitions;
    for (const auto& topic : *request.topics) {
        for (const std::int32_t index : topic.partitions) {
            partitions.insert({.topic = topic.topic, .partition = index});
        }
    }
    return partitions;
}

wire::DescribeLogDirsResponse::Result describe(const log::LogDirectory& directory) {
    wire::DescribeLogDirsResponse::Result result{.log_dir = directory.path()};
    if (!directory.online()) {
        result.error_code = ErrorCode::kKafkaStorageError;
        return result;
    }
    result.total_bytes = directory.disk().capacity_bytes();
    result.usable_bytes = directory.disk().free_bytes();
    return result;
}

const log::LogDirectory* find_directory(const log::LogManager& logs, const std::string& path) {
    const auto& all = logs.directories();
    const auto found =
        std::ranges::find_if(all, [&](const auto& directory) { return directory->path() == path; });
    return found == all.end() ? nullptr : found->get();
}

ErrorCode move(const BrokerServices& broker, const TopicPartition& partition,
               const std::string& path) {
    const log::LogDirectory* directory = find_directory(broker.logs, path);
    if (!directory) return ErrorCode::kLogDirNotFound;
    if (!directory->online()) return ErrorCode::kKafkaStorageError;
    const auto replica = broker.replicas.find(partition);
    if (!replica) {
        return replica.error() == ErrorCode::kNotLeaderOrFollower ? ErrorCode::kReplicaNotAvailable
                                                                  : replica.error();
    }
    const auto& log = (*replica)->log();
    return log && &log->directory() == directory ? ErrorCode::kNone : ErrorCode::kKafkaStorageError;
}

}  // namespace

wire::DescribeLogDirsResponse on_describe_log_dirs(sim::Fiber&, BrokerServices& broker,
                                                   const rpc::RequestContext&,
                                                   const wire::DescribeLogDirsRequest& request) {
    const auto asked = asked_partitions(request);
    const auto logs = broker.logs.logs();
    using Topic = wire::DescribeLogDirsResponse::Result::Topic;
    wire::DescribeLogDirsResponse response;
    for (const auto& directory : broker.logs.directories()) {
        auto& result = response.results.emplace_back(describe(*directory));
        for (const auto& log : logs) {  // By topic and partition.
            if (&log->directory() != directory.get()) continue;
            const TopicPartition& partition = log->partition();
            if (asked && !asked->contains(partition)) continue;
            wire::topic_in(result.topics, partition.topic, &Topic::name)
                .partitions.push_back({.partition_index = partition.partition,
                                       .partition_size = log->size_bytes(),
                                       .offset_lag = 0,
                                       .is_future_key = false});
        }
    }
    return response;
}

wire::AlterReplicaLogDirsResponse on_alter_replica_log_dirs(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext&,
    const wire::AlterReplicaLogDirsRequest& request) {
    // The last directory counts for a partition that is listed more than once.
    std::map<TopicPartition, std::string> moves;
    for (const auto& directory : request.dirs) {
        for (const auto& topic : directory.topics) {
            for (const std::int32_t index : topic.partitions) {
                moves.insert_or_assign({.topic = topic.name, .partition = index}, directory.path);
            }
        }
    }
    using MovedTopic = wire::AlterReplicaLogDirsResponse::Result;
    wire::AlterReplicaLogDirsResponse response;
    for (const auto& [partition, path] : moves) {
        wire::topic_in(response.results, partition.topic, &MovedTopic::topic_name)
            .partitions.push_back({.partition_index = partition.partition,
                                   .error_code = move(broker, partition, path)});
    }
    return response;
}

}  // namespace assize::model::broker
