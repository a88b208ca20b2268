#pragma once

#include <cstdint>
#include <utility>

#include "model/broker/request_table.h"
#include "model/broker/services.h"
#include "model/metadata/rejected_responses.h"
#include "model/wire/error_code.h"
#include "sim/time.h"

namespace assize::model::broker {

/// Timeout of a forwarded request, as in Kafka.
inline constexpr sim::Duration kForwardTimeout = sim::Duration::seconds(60);

/// Returns the response for a request that no controller answered in time.
template <class Request>
typename Request::Response timed_out_response(const Request& request) {
    return metadata::rejected(
        request, {wire::ErrorCode::kRequestTimedOut, "No controller answered in time."});
}

/// Returns the controller's response, or timed_out_response().
template <class Request>
typename Request::Response forward_decoded(sim::Fiber& fiber, BrokerServices& broker,
                                           const rpc::RequestContext& context,
                                           const Request& request) {
    const std::int16_t version = context.header.api_version;
    const auto body = broker.controllers.forward(
        fiber, Request::kApiKey, version, wire::Bytes(wire::encode_whole(request, version)),
        requester_of(context), fiber.after(kForwardTimeout));
    if (body) {
        auto response = wire::decode_whole<typename Request::Response>(*body, version);
        if (response) return std::move(*response);
    }
    return timed_out_response(request);
}

/// Requests that a broker forwards unchanged to the active controller. The client gets the
/// controller's response, or timed_out_response().
RequestTable<BrokerServices> forwarded_requests();

}  // namespace assize::model::broker
