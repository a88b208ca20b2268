#include "scenarios/tools/serve/http/route.h"

#include <sstream>

#include "model/config/key_text.h"
#include "scenarios/format/fault_json.h"

namespace assize::scenarios::http {

namespace {

Json schema_of_shape(Shape shape) {
    if (shape == "Fault") return {{"$ref", "#/components/schemas/Fault"}};
    if (shape.starts_with('['))
        return {{"type", "array"}, {"items", schema_of_shape(shape.substr(1, shape.size() - 2))}};
    Json schema{{"type", "object"}, {"properties", Json::object()}, {"required", Json::array()}};
    for (const ShapeMember& member : members_of(shape)) {
        Json& property = schema["properties"][member.name] = Json::object();
        if (!member.is_optional) schema["required"].push_back(member.name);
        if (member.type == "any") continue;
        property["type"] =
            member.is_optional ? Json::array({member.type, "null"}) : Json(member.type);
    }
    return schema;
}

Json content_of(Shape shape, std::string_view type = kJsonType) {
    const Json schema = type == kJsonType ? schema_of_shape(shape) : Json{{"type", "string"}};
    return {{std::string(type), {{"schema", schema}}}};
}

Json operation_of(const Route& route) {
    Json operation{{"operationId", route.name}, {"summary", route.summary}};
    if (!route.needs_token) operation["security"] = Json::array();
    for (const ShapeMember& member : members_of(route.parameters)) {
        const bool is_in_path = route.path.ends_with("{" + member.name + "}");
        operation["parameters"].push_back({{"name", member.name},
                                           {"in", is_in_path ? "path" : "query"},
                                           {"required", !member.is_optional},
                                           {"schema", {{"type", member.type}}}});
    }
    if (!route.body.empty())
        operation["requestBody"] = {{"required", true}, {"content", content_of(route.body)}};
    operation["responses"]["200"] = {{"description", "Success"},
                                     {"content", content_of(route.reply, route.reply_type)}};
    operation["responses"]["default"] = {{"description", "An error, and the field that caused it"},
                                         {"content", content_of("error:string field:string?")}};
    return operation;
}

}  // namespace

std::vector<ShapeMember> members_of(Shape shape) {
    std::vector<ShapeMember> members;
    std::istringstream words{std::string(shape)};
    for (std::string word; words >> word;) {
        const bool is_optional = word.ends_with('?');
        if (is_optional) word.pop_back();
        const std::size_t colon = word.find(':');
        members.push_back({word.substr(0, colon), word.substr(colon + 1), is_optional});
    }
    return members;
}

Json openapi_of(std::span<const Route> routes) {
    Json document{{"openapi", "3.1.0"}, {"info", {{"title", "assize serve"}, {"version", "1"}}}};
    document["security"][0]["token"] = Json::array();
    for (const Route& route : routes) {
        document["paths"][std::string(route.path)][model::config::lowered(route.method)] =
            operation_of(route);
    }
    document["components"]["securitySchemes"]["token"] = {{"type", "http"}, {"scheme", "bearer"}};
    document["components"]["schemas"]["Fault"] = fault_schema();
    return document;
}

}  // namespace assize::scenarios::http
