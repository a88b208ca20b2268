#include "scenarios/serve/http/event_stream.h"

#include <fmt/format.h>

#include <utility>
#include <vector>

#include "reports/json/json_text.h"
#include "scenarios/run/target/world.h"
#include "scenarios/serve/control/steering.h"
#include "scenarios/serve/http/message.h"
#include "scenarios/serve/sockets/live_report.h"
#include "scenarios/serve/sockets/mailbox.h"

namespace assize::scenarios::http {

namespace {

constexpr std::int64_t kVerdictIntervalNs = 500'000'000;
constexpr std::int64_t kKeepAliveNs = 5'000'000'000;

std::string event_text(std::string_view name, std::string_view data) {
    return fmt::format("event: {}\ndata: {}\n\n", name, data);
}

/// Returns the overall result and the violated guarantees of a verdict, as JSON. The other parts of
/// the verdict are left out, because they change with each record.
std::string outcome_of(const Json& verdict) {
    Json violated = Json::array();
    for (const Json& each : verdict.at("properties")) {
        if (each.at("status") == "violated") violated.push_back(each.at("name"));
    }
    return reports::json_text({{"result", verdict.at("result")}, {"violated", violated}});
}

}  // namespace

EventStream::EventStream(const ApiSession& api, std::function<bool()> is_abandoned)
    : api_(api), is_abandoned_(std::move(is_abandoned)) {
    const auto find_position = [this] {
        resets_ = api_.steering.resets();
        last_event_ = api_.steering.world().simulation().trace().size();
        return true;
    };
    api_.mailbox.run(find_position, is_abandoned_);
}

std::optional<std::string> EventStream::next() {
    for (const os::Stopwatch silence; silence.elapsed_ns() < kKeepAliveNs;) {
        if (has_ended_) return std::nullopt;
        if (std::string text = collect(); !text.empty()) return text;
    }
    return ": keep-alive\n\n";
}

std::string EventStream::collect() {
    bool was_reset = false;
    std::vector<reports::LiveEvent> events;
    std::string verdict;
    const auto look = [&] {
        was_reset = std::exchange(resets_, api_.steering.resets()) != api_.steering.resets();
        if (was_reset) last_event_ = 0;
        events = api_.report.events_after(last_event_);
        if (!since_verdict_ || since_verdict_->elapsed_ns() >= kVerdictIntervalNs) {
            verdict = api_.report.verdict(serve::Freshness::kRecent);
            since_verdict_.emplace();
        }
        return was_reset || !events.empty() || !verdict.empty();
    };
    has_ended_ = !api_.mailbox.run(look, is_abandoned_);
    // The stream also ends if the reader has lost its connection. Do not send "end" in that case,
    // because the session continues and the reader may reconnect.
    if (has_ended_) return api_.mailbox.is_closed() ? event_text("end", "{}") : "";

    std::string text =
        was_reset ? event_text("reset", reports::json_text({{"resets", resets_}})) : "";
    for (const reports::LiveEvent& event : events) {
        text += event_text(event.kind, event.json);
        last_event_ = event.id;
    }
    if (verdict.empty()) return text;
    const std::string outcome = outcome_of(Json::parse(verdict));
    if (std::exchange(verdict_, outcome) != outcome) text += event_text("verdict", outcome);
    return text;
}

}  // namespace assize::scenarios::http
