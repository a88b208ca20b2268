#pragma once

// Requests and responses of the APIs in fault::all_api_errors(), as lists of the things that they
// are about. Their structs are told apart by the names of their members, so no API has own code.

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

/// An innermost entry of a request, with the names of the entries around it: a partition of a topic
/// of a group. A request without entries is its own item.
struct RequestItem {
    std::optional<std::string> group = std::nullopt;
    std::optional<std::string> transactional_id = std::nullopt;
    std::optional<std::string> topic = std::nullopt;  // None if the request has only its id.
    std::optional<model::Uuid> topic_id = std::nullopt;
    std::optional<std::int32_t> partition = std::nullopt;
    std::optional<std::string> coordinator_key = std::nullopt;  // The group or transactional id.
    std::optional<std::int64_t> producer_id = std::nullopt;     // Of a transaction marker.
};

/// A request from which some items were taken.
struct SplitRequest {
    std::vector<RequestItem> taken = {};
    bool has_rest = false;             // True if any item is left.
    std::vector<std::byte> rest = {};  // The body without the items, if some were taken.
};

/// Takes nothing from the request of another API, or from one that cannot be decoded.
SplitRequest split_request(const model::wire::RequestHeader& header, model::wire::Reader body,
                           const std::function<bool(const RequestItem&)>& takes);

/// A response in which some items have an error.
struct ResponseWithErrors {
    model::rpc::HandlerResult result;
    std::vector<model::wire::ErrorCode> replaced;  // By item: the error that it had before.
};

/// Gives an error to the items in the frame of a response, and adds those that it lacks. An empty
/// frame is a response without items. The entries around them get a wider error too.
/// Requires: split_request() took the items from the request of `context`.
/// Departs: an old version gets the error as it is, where Kafka would map it to an older one.
ResponseWithErrors with_errors(const model::rpc::RequestContext& context,
                               std::vector<std::byte> frame, const std::vector<RequestItem>& items,
                               fault::ApiError error);

}  // namespace assize::scenarios
