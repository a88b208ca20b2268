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
    /// True if the error is reported for individual topics or partitions. Otherwise the error
    /// applies to a whole group, a whole transactional id or the whole request.
    bool concerns_topic;
};

/// The errors that a broker can return for one API. Each list is a string of names separated by
/// spaces.
/// Source: The documentation of Kafka's response classes, plus the additional errors that
/// KafkaApis, ReplicaManager and the coordinators return.
struct ApiErrors {
    model::wire::ApiKey api;
    /// The keys of a `message` fault, such as "topic", that can select requests of this API.
    std::string_view selectors;
    std::string_view of_topics;
    /// Errors for the whole request. UNKNOWN_SERVER_ERROR is not listed, because every API has it.
    std::string_view of_request;

    bool has_selector(std::string_view key) const;
    /// Looks up an error by name. Returns std::nullopt if Kafka never returns that error for this
    /// API.
    std::optional<ApiError> find(std::string_view error) const;
    /// Returns the sorted names of all errors of this API.
    std::vector<std::string_view> names() const;
};

/// Returns the APIs whose content a `message` fault understands. Only for these APIs can a fault
/// inject an error, or select requests by topic, group and so on.
std::span<const ApiErrors> all_api_errors();
/// Returns the entry of all_api_errors() for this API, or null if there is no entry.
const ApiErrors* find_api_errors(std::string_view api);

}  // namespace assize::scenarios::fault
