#pragma once

#include <cstdint>
#include <vector>

#include "model/rpc/api_versions.h"
#include "model/rpc/server.h"
#include "model/wire/message.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// An API that a node supports, with its versions and its handler. `Services` are the objects that
/// the handlers of a table use.
template <class Services>
struct RequestRow {
    using Handle = rpc::HandlerResult (*)(sim::Fiber&, Services&, const rpc::RequestContext&,
                                          wire::Reader&);

    rpc::ApiVersionRange range;
    Handle handle;
    /// Answers with an error, without the request. Null unless the response has an error of its
    /// own.
    rpc::HandlerResult (*fail)(const rpc::RequestContext&, wire::ErrorCode) = nullptr;
};

template <class Services>
using RequestTable = std::vector<RequestRow<Services>>;

/// Returns `table` with `rows`, each of which replaces the row of its API, if there is one.
template <class Services>
RequestTable<Services> with_rows(RequestTable<Services> table, const RequestTable<Services>& rows) {
    for (const RequestRow<Services>& row : rows) {
        std::erase_if(table, [&](const auto& old) { return old.range.key == row.range.key; });
        table.push_back(row);
    }
    return table;
}

template <class Services>
rpc::ApiVersionTable versions_of(const RequestTable<Services>& table) {
    auto ranges = sim::collect<rpc::ApiVersionRange>(table, &RequestRow<Services>::range);
    return rpc::ApiVersionTable(std::move(ranges));
}

/// Decodes a request. Fails: kUnsupportedVersion; also for some versions that are listed only
/// because clients check for them: docs/internals/rules.md#request-versions.
template <class Request>
sim::Result<Request, RejectionReason> read_request(const rpc::RequestContext& context,
                                                   wire::Reader& body) {
    const std::int16_t version = context.header.api_version;
    if (!wire::has_version<Request>(version)) {
        return sim::Failure(RejectionReason::kUnsupportedVersion);
    }
    auto request = wire::decode<Request>(body, version);
    if (!request) return sim::Failure(RejectionReason::kBadBody);
    return std::move(*request);
}

/// Returns the row for a handler that takes a request and returns a response.
template <class Services, class Request,
          typename Request::Response (*handle)(sim::Fiber&, Services&, const rpc::RequestContext&,
                                               const Request&)>
RequestRow<Services> row(std::int16_t min, std::int16_t max) {
    RequestRow<Services> made{{Request::kApiKey, min, max},
                              [](sim::Fiber& fiber, Services& services,
                                 const rpc::RequestContext& context, wire::Reader& body) {
                                  const auto request = read_request<Request>(context, body);
                                  if (!request) return rpc::HandlerResult::close(request.error());
                                  return rpc::HandlerResult::with(
                                      context, handle(fiber, services, context, *request));
                              }};
    if constexpr (requires(typename Request::Response response) { response.error_code; }) {
        made.fail = [](const rpc::RequestContext& context, wire::ErrorCode error) {
            if (!wire::has_version<Request>(context.header.api_version)) {
                return rpc::HandlerResult::none();
            }
            typename Request::Response response;
            response.error_code = error;
            return rpc::HandlerResult::with(context, response);
        };
    }
    return made;
}

}  // namespace assize::model::broker
