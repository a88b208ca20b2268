#include "scenarios/serve/ctl_command.h"

#include <fmt/format.h>
#include <toml++/toml.h>

#include <algorithm>
#include <cstdlib>
#include <sstream>

#include "reports/json/json_text.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_error.h"
#include "scenarios/plan/fault.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/serve/control_text.h"
#include "scenarios/serve/http/client.h"

namespace assize::scenarios {
namespace {

/// An HTTP request, and the function that formats its response as text.
struct CtlRequest {
    std::string method;
    std::string path;
    std::string (*text_of)(const http::Json&);
    http::Json body = http::Json::object();
};

/// Parses a value from the command line. A table, an array or a quoted string is parsed as JSON or
/// as TOML. Any other text becomes a plain string.
sim::Result<http::Json, std::string> ctl_value_of(const std::string& text) {
    if (text.find_first_of("{[\"") != 0) return http::Json(text);
    // Limit the nesting depth, because serializing a value is recursive. No valid request is
    // affected, because the server's own limit is lower.
    const auto is_shallow = [](int depth, auto, const auto&) { return depth < 32; };
    if (http::Json::accept(text)) return http::Json::parse(text, is_shallow);
    try {
        std::ostringstream json;
        json << toml::json_formatter(toml::parse("value = " + text));
        return http::Json::parse(json.str()).at("value");
    } catch (const toml::parse_error& error) {
        return sim::Failure(
            fmt::format("{} is not valid TOML or JSON: {}", text, error.description()));
    }
}

/// Expands the short form of a fault action, such as `slow_link broker-1 by=50ms`, to its full
/// table. A value without a key (here `broker-1`) is assigned to the first key that appears in
/// `kind.example`. A network fault applies between that value and all other hosts, unless `to` is
/// given.
sim::Result<http::Json, std::string> ctl_table_of(const FaultKind& kind, http::Json value,
                                                  const std::vector<std::string>& keys) {
    const std::size_t brace = kind.example.find("{ ");
    if (brace != kind.example.npos && !value.is_object()) {
        const std::string_view inside = kind.example.substr(brace + 2);
        const std::string first(inside.substr(0, inside.find(' ')));
        const http::Json others = {"nodes", "clients"};
        if (first == "groups" && value.is_string()) value = http::Json::array({value, others});
        value = http::Json{{first, value}};
        if (first == "from") value["to"] = others;
    }
    for (const std::string& each : keys) {
        const std::size_t equals = each.find('=');
        if (equals == each.npos || !value.is_object()) {
            return sim::Failure(
                fmt::format("{} takes no argument '{}'; expected {}, as in {}", kind.name, each,
                            value.is_object() ? "KEY=VALUE" : "one value", kind.example));
        }
        const std::string text = each.substr(equals + 1);
        const auto given = ctl_value_of(text);
        if (!given) return given;
        const bool is_number_or_flag = given->is_string() && http::Json::accept(text);
        value[each.substr(0, equals)] = is_number_or_flag ? http::Json::parse(text) : *given;
    }
    return value;
}

sim::Result<CtlRequest, std::string> ctl_action_of(CtlOptions options) {
    if (options.verb == "restart") {
        if (!options.value)
            return sim::Failure(std::string("restart needs a target, such as broker-1"));
        // `restart` is implemented as a shutdown fault, which lasts one second by default. If the
        // node needs longer to shut down, it still completes the shutdown before it starts again.
        options.verb = fault::ShutDown::kKind.name;
        if (!options.lasts) options.lasts = "1s";
    }
    const auto kind = std::ranges::find(fault_kinds(), options.verb, &FaultKind::name);
    if (kind == fault_kinds().end()) {
        std::vector<std::string> known{"status", "heal", "wait", "verdict", "restart"};
        for (const FaultKind& each : fault_kinds()) known.emplace_back(each.name);
        return sim::Failure(unknown_word("action", options.verb, known));
    }
    if (!options.value) {
        return sim::Failure(fmt::format("{} needs a value, as in {}", kind->name, kind->example));
    }
    const auto action = ctl_value_of(*options.value).and_then([&](const http::Json& value) {
        return ctl_table_of(*kind, value, options.keys);
    });
    if (!action) return sim::Failure(action.error());
    CtlRequest request{"POST", "/api/faults", fault_line, {{options.verb, *action}}};
    if (options.lasts) request.body["for"] = *options.lasts;
    if (!options.when) return request;
    return ctl_value_of(*options.when).map([&](const http::Json& when) {
        request.body["when"] = when.is_string() ? http::Json{{"event", when}} : when;
        return request;
    });
}

sim::Result<CtlRequest, std::string> ctl_request_of(const CtlOptions& options) {
    const std::string& verb = options.verb;
    if (options.timeout && verb != "wait")
        return sim::Failure(std::string("--timeout can be used only with wait"));
    for (const auto& [name, time] :
         {std::pair("--for", options.lasts), {"--timeout", options.timeout}}) {
        if (!time || format::read_duration(*time)) continue;
        return sim::Failure(
            fmt::format("{} is '{}'; expected a duration such as 5s or 250ms", name, *time));
    }
    // `reset` without a value resets the cluster. With a value, it is the fault that resets
    // connections.
    const bool is_reset = verb == "reset" && !options.value;
    if (!is_reset && verb != "status" && verb != "verdict" && verb != "heal" && verb != "wait")
        return ctl_action_of(options);
    if (options.lasts || options.when)
        return sim::Failure(fmt::format("{} takes neither --for nor --when", verb));
    if (!options.keys.empty())
        return sim::Failure(fmt::format("{} takes no argument '{}'", verb, options.keys.front()));
    if (is_reset) return CtlRequest{"POST", "/api/reset", reset_text};
    if (verb == "heal" && !options.value) return CtlRequest{"DELETE", "/api/faults", healing_text};
    if (verb == "heal") return CtlRequest{"DELETE", "/api/faults/" + *options.value, fault_line};
    if (verb == "wait") {
        return ctl_value_of(options.value.value_or("healthy")).map([&](const http::Json& until) {
            CtlRequest request{"POST", "/api/wait", nullptr, {{"until", until}}};
            if (options.timeout) request.body["timeout"] = *options.timeout;
            return request;
        });
    }
    if (options.value)
        return sim::Failure(fmt::format("{} takes no argument '{}'", verb, *options.value));
    if (verb == "status") return CtlRequest{"GET", "/api/cluster", cluster_text};
    return CtlRequest{"GET", "/api/verdict", verdict_so_far_text};
}

ExitCode print_rejection(int status, const http::Json& error) {
    const http::Json& field = error.at("field");
    const std::string why = (field.is_null() ? "" : field.get<std::string>() + ": ") +
                            error.at("error").get<std::string>();
    if (status == 401)
        return print_error(ExitCode::kUsage, "ASSIZE_TOKEN is not the token of this session");
    if (status == 403) return print_error(ExitCode::kUsage, why);
    if (status == 408 || status == 409) return print_error(ExitCode::kViolated, why);
    return print_error(status < 500 ? ExitCode::kBadInput : ExitCode::kInternal, why);
}

/// Some faults are admin requests, such as a reassignment. Waits until the cluster has responded to
/// such a request, and returns the updated fault. If the wait times out, returns the fault in its
/// current state. Does not wait if the cluster is paused, because a paused cluster never responds.
http::Json fault_with_response(const http::Json& fault, http::ApiClient& client) {
    if (fault.at("awaits_answer") == false) return fault;
    const auto clock = client.send("GET", "/api/clock");
    if (!clock || http::Json::parse(clock->body).value("paused", true)) return fault;
    const http::Json wait{{"until", {{"fault", fault.at("id")}}}};
    if (!client.send("POST", "/api/wait", wait.dump())) return fault;
    const auto now = client.send("GET", "/api/faults/" + fault.at("id").dump());
    return now && now->status == 200 ? http::Json::parse(now->body) : fault;
}

/// Prints a response. Throws an exception if the response does not have the route's format.
ExitCode print_reply(const CtlRequest& request, const http::Reply& reply, http::ApiClient& client,
                     const CommonOptions& common) {
    http::Json json = http::Json::parse(reply.body);
    const bool has_added =
        reply.status == 200 && request.method == "POST" && request.path == "/api/faults";
    if (has_added) json = fault_with_response(json, client);
    if (common.json) fmt::print("{}", reports::json_text(json, reports::JsonLayout::kDocument));
    if (reply.status != 200) return print_rejection(reply.status, json);
    if (!common.json && !common.quiet && request.text_of) {
        std::string text = request.text_of(json);
        if (request.path == "/api/cluster") {
            const auto faults = client.send("GET", "/api/faults");
            if (faults && faults->status == 200)
                text += fault_lines(http::Json::parse(faults->body));
        }
        fmt::print("{}", text);
    }
    if (has_added && !json.at("error").is_null())
        return print_error(ExitCode::kBadInput, "the cluster rejected the operator's request");
    if (request.path != "/api/verdict") return ExitCode::kHeld;
    return static_cast<ExitCode>(json.at("exit_code").get<int>());
}

}  // namespace

ExitCode run_ctl(const CtlOptions& options, const CommonOptions& common) {
    constexpr std::string_view kScheme = "http://";
    const auto request = ctl_request_of(options);
    if (!request) return print_error(ExitCode::kUsage, request.error());
    const char* const token = std::getenv("ASSIZE_TOKEN");
    if (options.url.empty() || !token) {
        return print_error(
            ExitCode::kUsage,
            "set ASSIZE_URL and ASSIZE_TOKEN to the values that assize serve prints");
    }
    const std::string url = options.url.substr(0, options.url.find('/', kScheme.size()));
    const std::size_t colon = url.find_last_not_of("0123456789");
    if (!url.starts_with(kScheme) || url[colon] != ':' || url.size() - colon > 6) {
        return print_error(ExitCode::kUsage,
                           fmt::format("the URL is '{}'; expected http://HOST:PORT", url));
    }
    survive_closed_output();
    http::ApiClient client(url, token);
    const bool has_body = request->method == "POST";
    const auto reply = client.send(request->method, request->path,
                                   has_body ? reports::json_text(request->body) : "");
    if (!reply) {
        return print_error(ExitCode::kUnavailable,
                           fmt::format("cannot reach assize serve at {}: {}", url, reply.error()));
    }
    try {
        return print_reply(*request, *reply, client, common);
    } catch (const http::Json::exception&) {
        return print_error(ExitCode::kUnavailable,
                           fmt::format("the server at {} is not assize serve", url));
    }
}

}  // namespace assize::scenarios
