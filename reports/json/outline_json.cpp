#include "reports/json/outline_json.h"

#include <nlohmann/json.hpp>

#include "reports/json/json_text.h"

namespace assize::reports {

namespace {

template <class AnyOutline, class Visitor>
void each_member_of_outline(AnyOutline& outline, Visitor&& member) {
    member("events", outline.events);
    member("last_ns", outline.last_ns);
    member("key_events", outline.key_events);
    member("cut_kinds", outline.cut_kinds);
    member("sends", outline.sends);
    member("lost_messages", outline.lost_messages);
    member("step_ns", outline.step_ns);
    member("plots", outline.plots);
}

}  // namespace

std::string to_outline_json(const RunOutline& outline) {
    nlohmann::ordered_json json;
    each_member_of_outline(outline, [&](const char* key, const auto& value) { json[key] = value; });
    return json_text(json) + "\n";
}

tl::expected<RunOutline, std::string> read_outline_json(std::string_view text) {
    RunOutline outline;
    if (exceeds_limits(text)) return tl::unexpected(kLimitsOfJson);
    std::string place;
    try {
        const auto json = nlohmann::ordered_json::parse(text);
        each_member_of_outline(outline, [&](const char* key, auto& value) {
            place = std::string(key) + ": ";
            json.at(key).get_to(value);
        });
    } catch (const nlohmann::ordered_json::exception& error) {
        return tl::unexpected(place + error.what());
    }
    return outline;
}

}  // namespace assize::reports
