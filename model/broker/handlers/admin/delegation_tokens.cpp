#include "model/broker/handlers/admin/handlers.h"

#include <string_view>

#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

constexpr std::string_view kUserType = "User";

wire::ErrorCode rejection_of_tokens(const rpc::RequestContext& context) {
    return context.principal == security::Principal()
               ? wire::ErrorCode::kDelegationTokenRequestNotAllowed
               : wire::ErrorCode::kDelegationTokenAuthDisabled;
}

/// Kafka's controller leaves the default in its refusal, and the broker writes -1.
std::int64_t no_timestamp(wire::ErrorCode error) {
    return error == wire::ErrorCode::kDelegationTokenAuthDisabled ? 0 : -1;
}

}  // namespace

wire::CreateDelegationTokenResponse on_create_delegation_token(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::CreateDelegationTokenRequest& request) {
    wire::CreateDelegationTokenResponse response{.error_code = rejection_of_tokens(context)};
    const bool has_owner = !request.owner_principal_name.value_or("").empty();
    response.principal_type = has_owner ? request.owner_principal_type.value_or("") : kUserType;
    response.principal_name = has_owner ? *request.owner_principal_name : context.principal.name;
    response.token_requester_principal_type = kUserType;
    response.token_requester_principal_name = context.principal.name;
    const std::string owner = response.principal_type + ":" + response.principal_name;
    if (response.error_code == wire::ErrorCode::kDelegationTokenAuthDisabled &&
        owner != context.principal.text() &&
        !broker.rights(context).allows(AclOperation::kCreateTokens, ResourceType::kUser, owner)) {
        response.error_code = wire::ErrorCode::kDelegationTokenAuthorizationFailed;
    }
    response.issue_timestamp_ms = no_timestamp(response.error_code);
    response.expiry_timestamp_ms = response.issue_timestamp_ms;
    response.max_timestamp_ms = response.issue_timestamp_ms;
    return response;
}

wire::RenewDelegationTokenResponse on_renew_delegation_token(
    sim::Fiber&, BrokerServices&, const rpc::RequestContext& context,
    const wire::RenewDelegationTokenRequest&) {
    wire::RenewDelegationTokenResponse response;
    response.error_code = rejection_of_tokens(context);
    response.expiry_timestamp_ms = no_timestamp(response.error_code);
    return response;
}

wire::ExpireDelegationTokenResponse on_expire_delegation_token(
    sim::Fiber&, BrokerServices&, const rpc::RequestContext& context,
    const wire::ExpireDelegationTokenRequest&) {
    wire::ExpireDelegationTokenResponse response;
    response.error_code = rejection_of_tokens(context);
    response.expiry_timestamp_ms = no_timestamp(response.error_code);
    return response;
}

wire::DescribeDelegationTokenResponse on_describe_delegation_token(
    sim::Fiber&, BrokerServices&, const rpc::RequestContext& context,
    const wire::DescribeDelegationTokenRequest&) {
    return {.error_code = rejection_of_tokens(context)};
}

}  // namespace assize::model::broker
