// The calls of the admin client for ACLs, credentials and quotas.

#include "model/client/admin/admin.h"
#include "model/client/admin/admin_requests.h"
#include "model/client/versions.h"
#include "model/events/security.h"
#include "model/security/scram.h"
#include "model/wire/messages/alter_client_quotas.h"
#include "model/wire/messages/alter_user_scram_credentials.h"
#include "model/wire/messages/create_acls.h"
#include "model/wire/messages/delete_acls.h"
#include "sim/process.h"

namespace assize::model::client {
namespace {

// T: a creation or a filter, which have the same fields in the same order.
template <class T>
T acl_on_the_wire(const security::AclBinding& acl) {
    return {static_cast<std::int8_t>(acl.resource_type),
            acl.resource_name,
            static_cast<std::int8_t>(acl.pattern_type),
            acl.principal,
            acl.host,
            static_cast<std::int8_t>(acl.operation),
            static_cast<std::int8_t>(acl.permission)};
}

// Returns `result`. A success is told to the checkers, which require that the change is committed.
AdminResult<void> note_change(sim::Fiber& fiber, const SecurityChangeAcknowledged& change,
                              AdminResult<void> result) {
    if (result) fiber.incarnation().emit(change, {.changed = sim::Changed::kYes});
    return result;
}

}  // namespace

AdminResult<void> Admin::create_acl(sim::Fiber& fiber, const security::AclBinding& acl) {
    const wire::CreateAclsRequest request{
        .creations = {acl_on_the_wire<wire::CreateAclsRequest::Creation>(acl)}};
    return retry(fiber, [&]() -> AdminResult<void> {
        const auto response = TRY(ask_any(fiber, request, versions::kCreateAcls));
        return note_change(fiber, {"acl", acl.principal, acl.resource_name, false},
                           first_verdict(response.results));
    });
}

AdminResult<bool> Admin::delete_acl(sim::Fiber& fiber, const security::AclBinding& acl) {
    const wire::DeleteAclsRequest request{
        .filters = {acl_on_the_wire<wire::DeleteAclsRequest::Filter>(acl)}};
    return retry(fiber, [&]() -> AdminResult<bool> {
        const auto response = TRY(ask_any(fiber, request, versions::kDeleteAcls));
        const auto reported = TRY(first_item(response.filter_results));
        if (reported.matching_acls.empty()) return false;
        return note_change(fiber, {"acl", acl.principal, acl.resource_name, true}, {}).has_value();
    });
}

AdminResult<void> Admin::alter_scram_credential(sim::Fiber& fiber, std::string_view user,
                                                std::string_view mechanism,
                                                const std::optional<std::string>& password) {
    const auto known = security::mechanism_named(mechanism).value_or(security::Mechanism::kPlain);
    if (known == security::Mechanism::kPlain) {
        return admin_failure(wire::ErrorCode::kUnsupportedSaslMechanism);
    }
    wire::AlterUserScramCredentialsRequest request;
    const auto number = static_cast<std::int8_t>(known);
    if (password) {
        constexpr std::int32_t kIterations = security::kScramIterationsMin;
        const std::string salt = std::to_string(random_.next());
        const std::string salted = salted_password(known, *password, salt, kIterations);
        request.upsertions.push_back({std::string(user), number, kIterations,
                                      wire::Bytes::copy_of(salt), wire::Bytes::copy_of(salted)});
    } else {
        request.deletions.push_back({std::string(user), number});
    }
    return retry(fiber, [&]() -> AdminResult<void> {
        const auto response = TRY(ask_any(fiber, request, versions::kAlterUserScramCredentials));
        return note_change(fiber, {"credential", user, to_string(known), !password},
                           first_verdict(response.results));
    });
}

AdminResult<void> Admin::alter_quota(sim::Fiber& fiber, const ClientQuotaEntity& entity,
                                     std::string_view key, std::optional<std::int64_t> value) {
    wire::AlterClientQuotasRequest request;
    auto& entry = request.entries.emplace_back();
    for (const auto& [type, name] : entity) entry.entity.push_back({type, name});
    entry.ops.push_back({.key = std::string(key),
                         .value = static_cast<wire::Float64>(value.value_or(0)),
                         .remove = !value});
    return retry(fiber, [&]() -> AdminResult<void> {
        const auto response = TRY(ask_any(fiber, request, versions::kAlterClientQuotas));
        return note_change(fiber, {"quota", key, "", !value}, first_verdict(response.entries));
    });
}

}  // namespace assize::model::client
