#pragma once

#include <optional>
#include <string_view>

#include "model/zookeeper/protocol.h"
#include "tests/conformance/json.h"

namespace assize::conformance {

/// Returns the request for the value of a step's key `znode`, such as "get /controller", or none if
/// that is not a verb and a path. `data` is the step's key `data`, or null.
std::optional<model::zookeeper::Request> znode_request(std::string_view command, const Json& data);

/// Returns a reply as a transcript has it, with "*" for values that differ in each run.
Json znode_response(const model::zookeeper::Request& request, const model::zookeeper::Reply& reply);

}  // namespace assize::conformance
