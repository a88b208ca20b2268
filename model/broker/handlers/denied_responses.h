#pragma once

#include <concepts>
#include <cstdint>
#include <string>

#include "model/metadata/refused_responses.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/alter_replica_log_dirs.h"
#include "model/wire/messages/describe_client_quotas.h"
#include "model/wire/messages/describe_user_scram_credentials.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/txn_offset_commit.h"

namespace assize::model::broker {

// Responses to requests that lack a right of RequestNeeds::of_request.
// Source: getErrorResponse of each request.

template <class Request>
typename Request::Response denied_response(const Request& request, wire::ErrorCode error) {
    return metadata::refused(request, {error, std::string(to_string(error))});
}

template <class Request>
requires std::same_as<Request, wire::OffsetCommitRequest> ||
    std::same_as<Request, wire::TxnOffsetCommitRequest>
typename Request::Response denied_response(const Request& request, wire::ErrorCode error) {
    typename Request::Response response;
    for (const auto& topic : request.topics) {
        response.topics.push_back({.name = topic.name, .topic_id = topic.topic_id});
        for (const auto& partition : topic.partitions) {
            response.topics.back().partitions.push_back(
                {.partition_index = partition.partition_index, .error_code = error});
        }
    }
    return response;
}

inline wire::AlterReplicaLogDirsResponse denied_response(
    const wire::AlterReplicaLogDirsRequest& request, wire::ErrorCode error) {
    wire::AlterReplicaLogDirsResponse response;
    for (const auto& directory : request.dirs) {
        for (const auto& topic : directory.topics) {
            response.results.push_back({.topic_name = topic.name});
            for (const std::int32_t index : topic.partitions) {
                response.results.back().partitions.push_back({index, error});
            }
        }
    }
    return response;
}

inline wire::DescribeClientQuotasResponse denied_response(
    const wire::DescribeClientQuotasRequest& request, wire::ErrorCode error) {
    auto response = denied_response<>(request, error);
    response.entries.reset();
    return response;
}

/// Has a result without a name for each user of the request.
inline wire::DescribeUserScramCredentialsResponse denied_response(
    const wire::DescribeUserScramCredentialsRequest& request, wire::ErrorCode error) {
    auto response = denied_response<>(request, error);
    response.results.resize(request.users ? request.users->size() : 0,
                            {.error_code = error, .error_message = response.error_message});
    return response;
}

}  // namespace assize::model::broker
