#pragma once

#include "model/wire/api_key.h"
#include "sim/network/rules/frame_rule.h"

namespace assize::model::rpc {

// Predicates for sim::FrameRule that select requests or responses of one API. Clients and servers
// send each as one frame. Server ports are below those assigned to clients, which tells requests
// from responses.

/// Selects requests of that API.
sim::FrameRule::Predicate is_request_of(wire::ApiKey api);

/// Selects responses to requests of that API. The predicate must see the requests, too: responses
/// to requests sent before the rule was installed are not recognized.
sim::FrameRule::Predicate is_response_of(wire::ApiKey api);

}  // namespace assize::model::rpc
