#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/tools/serve/http/access.h"
#include "scenarios/tools/serve/http/message.h"

namespace assize::scenarios::serve {
class LiveReport;
class Mailbox;
class Steering;
}  // namespace assize::scenarios::serve

namespace assize::scenarios::http {

/// The session behind the routes. Only jobs of the mailbox may use `steering` and `report`.
struct Api {
    serve::Mailbox& mailbox;
    serve::Steering& steering;
    serve::LiveReport& report;
};

/// A request that fits its route.
struct Call {
    const Api& api;
    const Request& request;
    Json parameters;  // Those of the path and the query, with the types of the route.
    Json body;        // An object.
};

/// The members of a JSON object, such as "id:integer reason:string?". The types are those of JSON
/// Schema, or "any"; `?` means that the member may be missing or null. "[...]" is an array of
/// such objects, and "Fault" is a [[fault]].
using Shape = std::string_view;

struct ShapeMember {
    std::string name;
    std::string type;
    bool is_optional;
};
std::vector<ShapeMember> members_of(Shape shape);

/// One row of the table from which the server and its OpenAPI document are made.
struct Route {
    std::string_view method;
    std::string_view path;  // May end in "{id}".
    std::string_view name;  // OpenAPI's operationId.
    std::string_view summary;
    bool needs_token = true;
    Shape parameters = "";  // Of the path and the query.
    Shape body = "";
    Shape reply = "";
    std::string_view reply_type = kJsonType;
    Reply (*handle)(const Call&);
};

/// Returns the document of OpenAPI 3.1 for these routes.
Json openapi_of(std::span<const Route> routes);

/// Returns the routes of docs/control.md. Their handlers run on the threads of connections.
std::span<const Route> all_routes();

/// Returns the reply to a request that is not admitted or has no route. Does not use its body.
std::optional<Reply> refusal_of(const Request& request, const Access& access);

/// Returns the reply of the route, or one with status 400. Requires: refusal_of() returned none.
Reply answer(const Request& request, const Api& api);

}  // namespace assize::scenarios::http
