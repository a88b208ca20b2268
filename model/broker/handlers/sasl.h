#pragma once

#include "model/broker/request_table.h"
#include "model/wire/messages/sasl_authenticate.h"
#include "model/wire/messages/sasl_handshake.h"

namespace assize::model::broker {

template <class Services, class Request>
typename Request::Response on_sasl_request(sim::Fiber&, Services&, const rpc::RequestContext&,
                                           const Request&) {
    typename Request::Response response;
    response.error_code = wire::ErrorCode::kIllegalSaslState;
    if constexpr (requires { response.error_message; }) {
        response.error_message = "The connection does not expect a login.";
    }
    return response;
}

/// Returns the row of SaslHandshake or SaslAuthenticate. rpc::ServerChannel answers those of a
/// login, so all that reach the handler get ILLEGAL_SASL_STATE.
template <class Services, class Request>
RequestRow<Services> sasl_row(std::int16_t max) {
    return row<Services, Request, &on_sasl_request<Services, Request>>(0, max);
}

}  // namespace assize::model::broker
