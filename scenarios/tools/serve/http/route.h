#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/tools/serve/http/api.h"
#include "scenarios/tools/serve/http/message.h"

namespace assize::scenarios::http {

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

}  // namespace assize::scenarios::http
