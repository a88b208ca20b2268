#pragma once

// Treats the requests and responses of the APIs in fault::all_api_errors() as lists of items, such
// as partitions or groups. The code recognizes the message structs by the names of their members,
// so it needs no special case for each API.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "model/rpc/server.h"
#include "model/types.h"
#include "model/wire/frame.h"
#include "scenarios/plan/faults/api_errors.h"

namespace assize::scenarios {

/// An item is the smallest part of a request that can get its own error, for example one partition.
/// This struct holds the item's name and the names of the entries around it, such as the
/// partition's topic and group. A request without a list of entries counts as one item.
struct RequestItem {
    std::optional<std::string> group = std::nullopt;
    std::optional<std::string> transactional_id = std::nullopt;
    /// The topic name, or std::nullopt if the request has only the topic id.
    std::optional<std::string> topic = std::nullopt;
    std::optional<model::Uuid> topic_id = std::nullopt;
    std::optional<std::int32_t> partition = std::nullopt;
    std::optional<std::string> coordinator_key = std::nullopt;  // The group or transactional id.
    std::optional<std::int64_t> producer_id = std::nullopt;     // Set for a transaction marker.
};

/// A request from which some items have been removed.
struct SplitRequest {
    std::vector<RequestItem> taken = {};
    bool has_rest = false;  // True if any item is left.
    /// The request body without the removed items. Set only if items were removed.
    std::vector<std::byte> rest = {};
};

/// Removes the items for which `takes` returns true. Removes nothing if the API is not supported or
/// the request cannot be decoded.
SplitRequest split_request(const model::wire::RequestHeader& header, model::wire::Reader body,
                           const std::function<bool(const RequestItem&)>& takes);

/// A response in which some items have an error.
struct ResponseWithErrors {
    model::rpc::HandlerResult result;
    /// The error that each item had before it was replaced.
    std::vector<model::wire::ErrorCode> replaced;
};

/// Sets an error on the given items in a response frame, and adds any items that are missing. An
/// empty frame counts as a response without items. An error that concerns a whole group,
/// transactional id or request is also set at that outer level of the response. If `throttle`
/// is not zero, it replaces the throttle time of the response.
/// Requires: split_request() has taken the items from the request of `context`.
/// Departs: Old versions of the API get the error unchanged. Kafka would map it to an older error.
ResponseWithErrors with_errors(const model::rpc::RequestContext& context,
                               std::vector<std::byte> frame, const std::vector<RequestItem>& items,
                               fault::ApiError error,
                               sim::Duration throttle = sim::Duration::zero());

}  // namespace assize::scenarios
