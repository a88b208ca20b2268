#include "model/broker/handlers/acls.h"

#include <algorithm>

#include "model/broker/request_table.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/create_acls.h"
#include "model/wire/messages/delete_acls.h"
#include "model/wire/messages/describe_acls.h"

namespace assize::model::broker {

namespace {

constexpr std::string_view kNoAuthorizer = "No Authorizer is configured on the broker";

template <class Filter>
bool is_known(const Filter& filter) {
    return filter.resource_type_filter != 0 && filter.pattern_type_filter != 0 &&
           filter.operation != 0 && filter.permission_type != 0;
}

bool is_known(const wire::CreateAclsRequest::Creation& acl) {
    return acl.resource_type != 0 && acl.resource_pattern_type != 0 && acl.operation != 0 &&
           acl.permission_type != 0;
}

template <class Result>
void refuse(Result& result) {
    result.error_code = wire::ErrorCode::kSecurityDisabled;
    result.error_message.emplace(kNoAuthorizer);
}

template <class Acls>
bool all_known(const Acls& acls) {
    return std::ranges::all_of(acls, [](const auto& acl) { return is_known(acl); });
}

}  // namespace

rpc::HandlerResult on_describe_acls(sim::Fiber&, BrokerServices&,
                                    const rpc::RequestContext& context, wire::Reader& body) {
    const auto request = read_request<wire::DescribeAclsRequest>(context, body);
    if (!request) return rpc::HandlerResult::close(request.error());
    if (!is_known(*request)) return rpc::HandlerResult::close(RefusalReason::kBadBody);
    wire::DescribeAclsResponse response;
    refuse(response);
    return rpc::HandlerResult::with(context, response);
}

rpc::HandlerResult on_create_acls(sim::Fiber&, BrokerServices&, const rpc::RequestContext& context,
                                  wire::Reader& body) {
    const auto request = read_request<wire::CreateAclsRequest>(context, body);
    if (!request) return rpc::HandlerResult::close(request.error());
    if (!all_known(request->creations)) return rpc::HandlerResult::close(RefusalReason::kBadBody);
    wire::CreateAclsResponse response;
    response.results.resize(request->creations.size());
    for (auto& result : response.results) refuse(result);
    return rpc::HandlerResult::with(context, response);
}

rpc::HandlerResult on_delete_acls(sim::Fiber&, BrokerServices&, const rpc::RequestContext& context,
                                  wire::Reader& body) {
    const auto request = read_request<wire::DeleteAclsRequest>(context, body);
    if (!request) return rpc::HandlerResult::close(request.error());
    if (!all_known(request->filters)) return rpc::HandlerResult::close(RefusalReason::kBadBody);
    wire::DeleteAclsResponse response;
    response.filter_results.resize(request->filters.size());
    for (auto& result : response.filter_results) refuse(result);
    return rpc::HandlerResult::with(context, response);
}

}  // namespace assize::model::broker
