#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/serve/http/access.h"
#include "scenarios/serve/http/message.h"

namespace assize::scenarios::serve {
class LiveReport;
class Mailbox;
class Steering;
}  // namespace assize::scenarios::serve

namespace assize::scenarios::http {

/// The session that the routes operate on. Only mailbox jobs may use `steering` and `report`.
struct ApiSession {
    serve::Mailbox& mailbox;
    serve::Steering& steering;
    serve::LiveReport& report;
};

/// A request that has been validated against its route.
struct Call {
    const ApiSession& api;
    const Request& request;
    /// The path and query parameters, converted to the types that the route declares.
    Json parameters;
    Json body;  // Always a JSON object.
};

/// Describes the members of a JSON object, such as "id:integer reason:string?". A type is a JSON
/// Schema type or "any". A `?` means that the member may be missing or null. "[...]" is an array of
/// objects, and "Fault" is a [[fault]].
using Shape = std::string_view;

struct ShapeMember {
    std::string name;
    std::string type;
    bool is_optional;
};
std::vector<ShapeMember> members_of(Shape shape);

/// One route of the HTTP API. The server and its OpenAPI document are both built from the table of
/// routes.
struct Route {
    std::string_view method;
    std::string_view path;  // May end in "{id}".
    std::string_view name;  // OpenAPI's operationId.
    std::string_view summary;
    bool needs_token = true;
    Shape parameters = "";  // The path and query parameters.
    Shape body = "";
    Shape reply = "";
    std::string_view reply_type = kJsonType;
    Reply (*handle)(const Call&);
};

/// Returns the OpenAPI 3.1 document for these routes.
Json openapi_of(std::span<const Route> routes);

/// Returns all routes (see docs/reference/http-api.md). Each handler runs on the thread of its
/// connection.
std::span<const Route> all_routes();

/// Returns an error response if the request is not allowed or matches no route. Does not read the
/// body of the request.
std::optional<Reply> rejection_of(const Request& request, const Access& access);

/// Calls the handler of the route and returns its response. Returns a 400 response if the request
/// is invalid.
/// Requires: rejection_of() returned std::nullopt for the request.
Reply respond(const Request& request, const ApiSession& api);

}  // namespace assize::scenarios::http
