#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/describe_user_scram_credentials.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the SCRAM mechanisms of users (KIP-554).
wire::DescribeUserScramCredentialsResponse on_describe_user_scram_credentials(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeUserScramCredentialsRequest& request);

}  // namespace assize::model::broker
