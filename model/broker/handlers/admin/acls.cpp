#include "model/broker/handlers/admin/handlers.h"

#include <algorithm>

#include "model/broker/handlers/forwarding.h"
#include "model/broker/request_needs.h"
#include "model/broker/request_table.h"
#include "model/metadata/acls.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/create_acls.h"
#include "model/wire/messages/delete_acls.h"
#include "model/wire/messages/describe_acls.h"

namespace assize::model::broker {

namespace {

/// `acl` is a binding or a filter. Kafka lets other numbers without a meaning pass here.
template <class Acl>
bool has_known_values(const Acl& acl) {
    const auto is_known = [](auto value) { return value != decltype(value)::kUnknown; };
    return is_known(acl.resource_type) && is_known(acl.pattern_type) && is_known(acl.operation) &&
           is_known(acl.permission);
}

bool is_known(const wire::DescribeAclsRequest& request) {
    return has_known_values(metadata::to_filter(request));
}

bool is_known(const wire::CreateAclsRequest& request) {
    return std::ranges::all_of(request.creations, [](const auto& acl) {
        return has_known_values(metadata::to_binding(acl, acl.resource_pattern_type));
    });
}

bool is_known(const wire::DeleteAclsRequest& request) {
    return std::ranges::all_of(request.filters, [](const auto& filter) {
        return has_known_values(metadata::to_filter(filter));
    });
}

template <class Request, class Response>
rpc::HandlerResult handle_acls(const BrokerServices& broker, const rpc::RequestContext& context,
                               wire::Reader& body, Response respond) {
    const auto request = read_request<Request>(context, body);
    if (!request) return rpc::HandlerResult::close(request.error());
    if (!is_known(*request)) return rpc::HandlerResult::close(RejectionReason::kBadBody);
    if (broker.authorizer) return rpc::HandlerResult::with(context, respond(*request));
    return rpc::HandlerResult::with(context,
                                    metadata::rejected(*request, metadata::no_authorizer()));
}

}  // namespace

rpc::HandlerResult on_describe_acls(sim::Fiber&, BrokerServices& broker,
                                    const rpc::RequestContext& context, wire::Reader& body) {
    using Request = wire::DescribeAclsRequest;
    return handle_acls<Request>(broker, context, body, [&](const Request& request) {
        const wire::ErrorCode denial =
            denial_of_request(broker.rights(context), *needs_of(Request::kApiKey), request);
        if (denial != wire::ErrorCode::kNone) return metadata::rejected(request, {denial});
        return metadata::describe_acls(*broker.image().acls, request);
    });
}

rpc::HandlerResult on_create_acls(sim::Fiber& fiber, BrokerServices& broker,
                                  const rpc::RequestContext& context, wire::Reader& body) {
    return handle_acls<wire::CreateAclsRequest>(broker, context, body, [&](const auto& request) {
        return forward_decoded(fiber, broker, context, request);
    });
}

rpc::HandlerResult on_delete_acls(sim::Fiber& fiber, BrokerServices& broker,
                                  const rpc::RequestContext& context, wire::Reader& body) {
    return handle_acls<wire::DeleteAclsRequest>(broker, context, body, [&](const auto& request) {
        return forward_decoded(fiber, broker, context, request);
    });
}

}  // namespace assize::model::broker
