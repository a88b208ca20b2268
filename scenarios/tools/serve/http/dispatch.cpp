#include "scenarios/tools/serve/http/dispatch.h"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/tools/serve/http/routes.h"
#include "sim/numbers.h"

namespace assize::scenarios::http {

namespace {

/// Returns the text in place of the route's "{id}", empty if it has none; none for another path.
std::optional<std::string> id_text_in(const std::string& path, const Route& route) {
    const std::size_t brace = route.path.find('{');
    if (brace == route.path.npos) return path == route.path ? std::optional("") : std::nullopt;
    if (!path.starts_with(route.path.substr(0, brace))) return std::nullopt;
    return path.substr(brace);
}

const Route* route_of(const Request& request) {
    for (const Route& route : all_routes()) {
        if (route.method == request.method && id_text_in(request.path, route)) return &route;
    }
    return nullptr;
}

sim::Result<Json, Reply> parameters_of(const Request& request, const Route& route) {
    std::map<std::string, std::string> given(request.query.begin(), request.query.end());
    if (route.path.ends_with("{id}")) given["id"] = *id_text_in(request.path, route);
    Json parameters = Json::object();
    for (const ShapeMember& member : members_of(route.parameters)) {
        const auto found = given.extract(member.name);
        if (!found && member.is_optional) continue;
        if (!found) return sim::Failure(error_reply(400, "the parameter is missing", member.name));
        const std::string& text = found.mapped();
        parameters[member.name] = text;
        if (member.type != "integer") continue;
        const auto number = sim::parse_number<std::int64_t>(text).value_or(-1);
        if (number < 0)
            return sim::Failure(error_reply(400, "expected a whole number from 0", member.name));
        parameters[member.name] = number;
    }
    if (given.empty() || !route.needs_token) return parameters;
    return sim::Failure(error_reply(400, "the route has no such parameter", given.begin()->first));
}

}  // namespace

std::optional<Reply> refusal_of(const Request& request, const Access& access) {
    if (auto refusal = access.refusal_of_site(request)) return refusal;
    const Route* const route = route_of(request);
    if ((!route || route->needs_token) && !access.has_token(request))
        return error_reply(401, "expected 'Bearer ' and the token of this session",
                           "Authorization");
    if (route) return std::nullopt;
    std::vector<std::string_view> methods;
    for (const Route& each : all_routes()) {
        if (id_text_in(request.path, each)) methods.push_back(each.method);
    }
    if (methods.empty()) return error_reply(404, "no such route; /api/openapi.json lists all");
    return error_reply(405, fmt::format("expected the method {}", fmt::join(methods, " or ")));
}

Reply answer(const Request& request, const Api& api) {
    const Route& route = *route_of(request);
    auto parameters = parameters_of(request, route);
    if (!parameters) return parameters.error();
    auto body = parse_body(request.body);
    if (!body) return body.error();
    Reply reply = route.handle({api, request, std::move(*parameters), std::move(*body)});
    if (reply.status == 200) reply.type = route.reply_type;
    return reply;
}

}  // namespace assize::scenarios::http
