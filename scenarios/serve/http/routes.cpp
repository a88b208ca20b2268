#include "scenarios/serve/http/routes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <limits>
#include <mutex>
#include <sstream>

#include "model/config/key_text.h"
#include "reports/json/json_text.h"
#include "reports/live/live_page.h"
#include "scenarios/plan/format/fault_json.h"
#include "scenarios/run/monitor/metrics.h"
#include "scenarios/run/monitor/status_json.h"
#include "scenarios/serve/control/steering.h"
#include "scenarios/serve/http/event_stream.h"
#include "scenarios/serve/sockets/live_report.h"
#include "scenarios/serve/sockets/mailbox.h"
#include "sim/numbers.h"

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

using serve::Steering;

Reply reply_of(serve::SteeringResponse response) {
    return {std::move(response.body), response.status};
}

Reply reply_of(std::string body) {
    return {std::move(body)};
}

Reply dropped_reply(const Call& call) {
    return error_reply(503, call.api.mailbox.is_closed()
                                ? "the session has ended"
                                : "the connection was closed by the client, or for a newer one");
}

/// Calls `read` on the simulation thread. Then passes its result to `present` on the calling
/// thread.
template <class Read, class Present>
Reply reading(const Call& call, Read read, Present present) {
    std::optional<decltype(read(call.api.steering))> result;
    const auto job = [&] {
        result = read(call.api.steering);
        return true;
    };
    if (!call.api.mailbox.run(job, call.request.is_abandoned)) return dropped_reply(call);
    return {present(std::move(*result))};
}

template <class Read>
Reply reading(const Call& call, Read read) {
    return reading(call, read, [](auto response) { return reply_of(std::move(response)); });
}

/// Starts a task on the simulation thread, and waits for the task's response.
Reply steering(const Call& call, const std::function<Steering::Task(Steering&)>& start) {
    std::optional<serve::SteeringResponse> response;
    auto job = [&, task = Steering::Task()]() mutable {
        if (!task) task = start(call.api.steering);
        response = task();
        return response.has_value();
    };
    if (!call.api.mailbox.run(std::move(job), call.request.is_abandoned))
        return dropped_reply(call);
    return reply_of(std::move(*response));
}

std::int64_t id_in(const Call& call) {
    return call.parameters.at("id").get<std::int64_t>();
}

Reply get_cluster(const Call& call) {
    return reading(
        call, [](Steering& it) { return monitor::read_status(it.world()); },
        [](const monitor::ClusterStatus& status) { return to_json(status); });
}

Reply get_records(const Call& call) {
    const std::int64_t index = call.parameters.value("partition", std::int64_t{0});
    if (index > std::numeric_limits<std::int32_t>::max())
        return error_reply(400, "expected a partition below 2^31", "partition");
    const model::TopicPartition partition{call.parameters.at("topic").get<std::string>(),
                                          static_cast<std::int32_t>(index)};
    const std::size_t count = call.parameters.value("last", std::size_t{20});
    return reading(
        call,
        [&](Steering& it) { return monitor::read_last_records(it.world(), partition, count); },
        [](const auto& last) {
            return last ? Reply{to_json(*last)} : error_reply(404, last.error());
        });
}

Reply get_verdict(const Call& call) {
    const bool is_recent = call.parameters.value("recent", std::int64_t{0}) != 0;
    const auto freshness = is_recent ? serve::Freshness::kRecent : serve::Freshness::kExact;
    return reading(call, [&](Steering&) { return call.api.report.verdict(freshness); });
}

Reply post_reset(const Call& call) {
    using enum serve::ResetRequest::Loss;
    const std::string loss = call.parameters.value("loss", "");
    if (!loss.empty() && loss != "forbidden" && loss != "expected")
        return error_reply(400, "expected \"forbidden\" or \"expected\"", "loss");
    const serve::ResetRequest request{
        .wants_report = call.parameters.value("report", std::int64_t{0}) != 0,
        .loss = loss.empty()         ? kNotStated
                : loss == "expected" ? kExpected
                                     : kForbidden};
    return steering(call, [&](Steering& it) { return it.reset(request); });
}

Reply get_timeline(const Call& call) {
    const std::uint64_t after = call.parameters.value("after", std::uint64_t{0});
    return reading(call, [&](Steering&) { return call.api.report.timeline(after); });
}

Reply get_events(const Call& call) {
    EventStream stream(call.api, call.request.is_abandoned);
    return {.body = "", .next_part = [stream]() mutable { return stream.next(); }};
}

Reply get_metrics(const Call& call) {
    // This route needs no token, so anybody can call it. Allow only one scrape at a time, so that
    // scrapes cannot starve the simulation.
    static std::timed_mutex scraping;
    std::unique_lock lock(scraping, std::defer_lock);
    while (!lock.try_lock_for(std::chrono::milliseconds(100))) {
        if (call.request.is_abandoned()) return dropped_reply(call);
    }
    return reading(
        call, [](Steering& it) { return monitor::read_scrape(it.world(), it.counters()); },
        monitor::to_prometheus_text);
}

constexpr Shape kFaultShape =
    "id:integer what:string state:string reason:string? error:string? hits:integer "
    "awaits_answer:boolean began_ns:integer? ended_ns:integer? fault:object sides:array";
constexpr Shape kFaultsShape = "[id:integer what:string state:string hits:integer]";
constexpr Shape kClockShape = "speed:number paused:boolean now_ns:integer resets:integer";

// clang-format off
constexpr Route kRoutes[] = {
    {.method = "GET", .path = "/api/cluster", .name = "getCluster",
     .summary = "Nodes, topics, partitions with leader and ISR, groups with lag, transactions",
     .reply = "now_ns:integer metadata_from:string? nodes:array clients:array blocked_links:array "
              "topics:array groups:array transactions:array",
     .handle = get_cluster},
    {.method = "GET", .path = "/api/records", .name = "getRecords",
     .summary = "The last records of a partition",
     .parameters = "topic:string partition:integer? last:integer?",
     .reply = "broker:integer high_watermark:integer stopped:string? records:array",
     .handle = get_records},
    {.method = "GET", .path = "/api/actions", .name = "listActions",
     .summary = "All faults and operator actions, with their keys",
     .reply = "[name:string meaning:string example:string area:string at_once:boolean "
              "schema:object]",
     .handle = [](const Call&) { return Reply{reports::json_text(actions_json())}; }},
    {.method = "POST", .path = "/api/faults", .name = "addFault",
     .summary = "Begins a fault, now or at its event",
     .body = "Fault", .reply = kFaultShape,
     .handle = [](const Call& call) {
         return steering(call, [&](Steering& it) { return it.add_fault(call.body); });
     }},
    {.method = "GET", .path = "/api/faults", .name = "listFaults",
     .summary = "All faults of this cluster",
     .reply = kFaultsShape,
     .handle = [](const Call& call) { return reading(call, std::mem_fn(&Steering::faults)); }},
    {.method = "DELETE", .path = "/api/faults", .name = "heal",
     .summary = "Ends all faults",
     .reply = kFaultsShape,
     .handle = [](const Call& call) { return steering(call, &Steering::heal); }},
    {.method = "GET", .path = "/api/faults/{id}", .name = "getFault",
     .summary = "The state and the hits of a fault",
     .parameters = "id:integer", .reply = kFaultShape,
     .handle = [](const Call& call) {
         return reading(call, [&](Steering& it) { return it.fault(id_in(call)); });
     }},
    {.method = "DELETE", .path = "/api/faults/{id}", .name = "endFault",
     .summary = "Ends a fault",
     .parameters = "id:integer", .reply = kFaultShape,
     .handle = [](const Call& call) {
         return steering(call, [&](Steering& it) { return it.end_fault(id_in(call)); });
     }},
    {.method = "POST", .path = "/api/wait", .name = "wait",
     .summary = "Waits for a state or an event; 408 after the timeout",
     .body = "until:any timeout:string?",
     .handle = [](const Call& call) {
         return steering(call, [&](Steering& it) { return it.wait(call.body); });
     }},
    {.method = "GET", .path = "/api/verdict", .name = "getVerdict",
     .summary = "verdict.json so far",
     .parameters = "recent:integer?",
     .reply = "result:string properties:array stats:object provisional:boolean "
              "exit_code:integer report:object",
     .handle = get_verdict},
    {.method = "GET", .path = "/api/timeline", .name = "getTimeline",
     .summary = "Key events, spans and plots",
     .parameters = "after:integer?",
     .reply = "next:integer now_ns:integer events:array spans:array plots:object",
     .handle = get_timeline},
    {.method = "POST", .path = "/api/reset", .name = "reset",
     .summary = "Replaces the cluster by a new one on the same ports",
     .parameters = "report:integer? loss:string?",
     .handle = post_reset},
    {.method = "GET", .path = "/api/clock", .name = "getClock",
     .summary = "The virtual time and its speed",
     .reply = kClockShape,
     .handle = [](const Call& call) { return reading(call, std::mem_fn(&Steering::clock)); }},
    {.method = "POST", .path = "/api/clock", .name = "setClock",
     .summary = "Pauses virtual time, or changes its speed",
     .body = "speed:number? paused:boolean?", .reply = kClockShape,
     .handle = [](const Call& call) {
         return reading(call, [&](Steering& it) { return it.set_clock(call.body); });
     }},
    {.method = "GET", .path = "/api/scenario", .name = "getScenario",
     .summary = "The session so far as a scenario",
     .reply_type = "application/toml",
     .handle = [](const Call& call) { return reading(call, std::mem_fn(&Steering::scenario)); }},
    {.method = "GET", .path = "/api/events", .name = "getEvents",
     .summary = "Server-sent events",
     .reply_type = "text/event-stream",
     .handle = get_events},
    {.method = "GET", .path = "/api/openapi.json", .name = "getOpenApi",
     .summary = "This document",
     .reply = "openapi:string paths:object",
     .handle = [](const Call&) { return Reply{reports::json_text(openapi_of(all_routes()))}; }},
    {.method = "GET", .path = "/metrics", .name = "getMetrics",
     .summary = "Metrics for Prometheus",
     .needs_token = false, .reply_type = monitor::kMetricsContentType,
     .handle = get_metrics},
    {.method = "GET", .path = "/", .name = "getPage",
     .summary = "The live page",
     .needs_token = false, .reply_type = "text/html; charset=utf-8",
     .handle = [](const Call&) { return Reply{reports::live_page()}; }},
};
// clang-format on

/// Matches `path` against the route, and returns the text that takes the place of "{id}". The text
/// is empty if the route has no "{id}". Returns std::nullopt if the path does not match.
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

std::span<const Route> all_routes() {
    return kRoutes;
}

std::optional<Reply> rejection_of(const Request& request, const Access& access) {
    if (auto rejection = access.rejection_of_site(request)) return rejection;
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

Reply respond(const Request& request, const ApiSession& api) {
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
