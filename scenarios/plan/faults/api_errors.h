#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "model/wire/api_key.h"
#include "model/wire/error_code.h"

namespace assize::scenarios::fault {

/// An error in a response.
struct ApiError {
    model::wire::ErrorCode code;
    /// True if single topics or partitions have it. Other errors are about all that a request asks
    /// for one group or transactional id, or about the whole request.
    bool is_of_topic;
};

/// The errors with which a broker answers an API. Lists are names, separated by spaces.
/// Source: the documentation of Kafka's response classes, and the errors that KafkaApis,
/// ReplicaManager and the coordinators return beyond that.
struct ApiErrors {
    model::wire::ApiKey api;
    std::string_view selectors;  // The keys of a message that its requests have a value for.
    std::string_view of_topics;
    std::string_view of_request;  // Without UNKNOWN_SERVER_ERROR, which each API has.

    bool has_selector(std::string_view key) const;
    /// Returns none if Kafka never gives that error.
    std::optional<ApiError> find(std::string_view error) const;
    /// Returns the names of all its errors, sorted.
    std::vector<std::string_view> names() const;
};

/// Returns the APIs that a fault can answer with an error, or select by the names in a request.
std::span<const ApiErrors> all_api_errors();
/// Returns null for any other API.
const ApiErrors* find_api_errors(std::string_view api);

}  // namespace assize::scenarios::fault
