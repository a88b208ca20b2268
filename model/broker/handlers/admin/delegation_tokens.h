#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/create_delegation_token.h"
#include "model/wire/messages/describe_delegation_token.h"
#include "model/wire/messages/expire_delegation_token.h"
#include "model/wire/messages/renew_delegation_token.h"
#include "sim/fiber.h"

namespace assize::model::broker {

// Delegation tokens, as in a cluster without delegation.token.secret.key: each of these returns
// DELEGATION_TOKEN_REQUEST_NOT_ALLOWED to an anonymous client, and DELEGATION_TOKEN_AUTH_DISABLED
// to others. Departs: the broker answers itself, where Kafka forwards three of them.

wire::CreateDelegationTokenResponse on_create_delegation_token(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::CreateDelegationTokenRequest& request);
wire::RenewDelegationTokenResponse on_renew_delegation_token(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::RenewDelegationTokenRequest& request);
wire::ExpireDelegationTokenResponse on_expire_delegation_token(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ExpireDelegationTokenRequest& request);
wire::DescribeDelegationTokenResponse on_describe_delegation_token(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeDelegationTokenRequest& request);

}  // namespace assize::model::broker
