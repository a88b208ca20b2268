#include "scenarios/tools/serve/http/routes.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <mutex>

#include "reports/json/json_text.h"
#include "reports/live/live_page.h"
#include "scenarios/format/fault_json.h"
#include "scenarios/monitor/metrics.h"
#include "scenarios/monitor/status_json.h"
#include "scenarios/tools/serve/http/event_stream.h"
#include "scenarios/tools/serve/live/live_report.h"
#include "scenarios/tools/serve/live/mailbox.h"
#include "scenarios/tools/serve/steering/steering.h"

namespace assize::scenarios::http {

namespace {

using serve::Steering;

Reply reply_of(serve::SteeringAnswer answer) {
    return {std::move(answer.body), answer.status};
}

Reply reply_of(std::string body) {
    return {std::move(body)};
}

Reply dropped_reply(const Call& call) {
    return error_reply(503, call.api.mailbox.is_closed()
                                ? "the session has ended"
                                : "the connection was closed by the client, or for a newer one");
}

/// Calls `read` on the thread of the simulation, and `present` with its result on this one.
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
    return reading(call, read, [](auto answer) { return reply_of(std::move(answer)); });
}

/// Starts a task on the thread of the simulation, and waits for its answer.
Reply steering(const Call& call, const std::function<Steering::Task(Steering&)>& start) {
    std::optional<serve::SteeringAnswer> answer;
    auto job = [&, task = Steering::Task()]() mutable {
        if (!task) task = start(call.api.steering);
        answer = task();
        return answer.has_value();
    };
    if (!call.api.mailbox.run(std::move(job), call.request.is_abandoned))
        return dropped_reply(call);
    return reply_of(std::move(*answer));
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
    // Anybody may ask. One scrape at a time leaves the simulation its turns.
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

}  // namespace

std::span<const Route> all_routes() {
    return kRoutes;
}

}  // namespace assize::scenarios::http
