#include "model/broker/handlers/handlers.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "model/broker/request_needs.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using replication::QueryTarget;
using wire::ErrorCode;

constexpr std::int32_t kConsumer = -1;
constexpr std::int32_t kDebuggingConsumer = -2;  // Can also query followers.

log::FetchIsolation isolation_of(const wire::ListOffsetsRequest& request) {
    constexpr std::int8_t kReadCommitted = 1;
    if (request.replica_id != kConsumer) return log::FetchIsolation::kLogEnd;
    return request.isolation_level == kReadCommitted ? log::FetchIsolation::kTxnCommitted
                                                     : log::FetchIsolation::kHighWatermark;
}

/// Returns the response if Kafka fails to handle the request.
wire::ListOffsetsResponse reject(const wire::ListOffsetsRequest& request, ErrorCode error) {
    wire::ListOffsetsResponse response;
    for (const auto& topic : request.topics) {
        auto& responses = response.topics.emplace_back();
        responses.name = topic.name;
        for (const auto& asked : topic.partitions) {
            auto& reply = responses.partitions.emplace_back();
            reply.partition_index = asked.partition_index;
            reply.error_code = error;
        }
    }
    return response;
}

/// Returns true if a request of that version can have the timestamp. Negative ones select special
/// offsets, which later versions added.
bool may_ask_for(std::int64_t timestamp_ms, std::int16_t version) {
    switch (timestamp_ms) {
        case log::kLatestTimestamp:
        case log::kEarliestTimestamp: return true;
        case log::kMaxTimestamp: return version >= 7;
        case log::kEarliestLocalTimestamp: return version >= 8;
        case log::kLatestTieredTimestamp: return version >= 9;
        case log::kEarliestPendingUploadTimestamp: return version >= 11;
        default: return timestamp_ms >= 0;
    }
}

/// Returns the partitions of a request with their number of occurrences.
template <class Request>
std::map<TopicPartition, int> count_partitions(const Request& request) {
    std::map<TopicPartition, int> counts;
    for (const auto& topic : request.topics) {
        for (const auto& asked : topic.partitions) {
            counts[{.topic = topic.name, .partition = asked.partition_index}] += 1;
        }
    }
    return counts;
}

/// Returns the results for a topic, added if missing: a response lists each topic once.
template <class Response>
auto& responses_for(const std::string& topic, Response& response) {
    const auto found =
        std::ranges::find_if(response.topics, [&](const auto& each) { return each.name == topic; });
    if (found != response.topics.end()) return *found;
    auto& responses = response.topics.emplace_back();
    responses.name = topic;
    return responses;
}

/// Replaces an error that clients of that version do not know.
ErrorCode error_for(ErrorCode error, std::int16_t version) {
    const bool is_too_new = error == ErrorCode::kOffsetNotAvailable && version < 5;
    return is_too_new ? ErrorCode::kLeaderNotAvailable : error;
}

}  // namespace

wire::ListOffsetsResponse on_list_offsets(sim::Fiber& fiber, BrokerServices& broker,
                                          const rpc::RequestContext& context,
                                          const wire::ListOffsetsRequest& request) {
    const std::int16_t version = context.header.api_version;
    const bool has_level = request.isolation_level == 0 || request.isolation_level == 1;
    if (!has_level) return reject(request, ErrorCode::kUnknownServerError);
    wire::ListOffsetsResponse response;
    auto counts = count_partitions(request);
    for (const auto& topic : request.topics) {
        const ErrorCode denial = denial_of(broker.rights(context), AclOperation::kDescribe,
                                           ResourceType::kTopic, topic.name);
        for (const auto& asked : topic.partitions) {
            const TopicPartition partition{.topic = topic.name, .partition = asked.partition_index};
            int& count = counts[partition];
            if (count == 0) continue;  // Repeated, and already answered.
            auto& reply = responses_for(topic.name, response).partitions.emplace_back();
            reply.partition_index = asked.partition_index;
            reply.error_code = denial;
            if (denial != ErrorCode::kNone) continue;
            if (std::exchange(count, 0) > 1) {
                reply.error_code = ErrorCode::kInvalidRequest;
                continue;
            }
            if (!may_ask_for(asked.timestamp, version)) {
                reply.error_code = ErrorCode::kUnsupportedVersion;
                continue;
            }
            const auto found = broker.replicas.list_offset(
                fiber, partition,
                {.timestamp_ms = asked.timestamp,
                 .isolation = isolation_of(request),
                 .current_leader_epoch = known_epoch(asked.current_leader_epoch),
                 .asked_of = request.replica_id == kDebuggingConsumer ? QueryTarget::kAnyReplica
                                                                      : QueryTarget::kLeader});
            if (!found) {
                reply.error_code = error_for(found.error(), version);
            } else if (*found) {
                reply.timestamp = (*found)->timestamp_ms;
                reply.offset = (*found)->offset.value();
                reply.leader_epoch = or_minus_one((*found)->epoch);
            }
        }
    }
    return response;
}

}  // namespace assize::model::broker
