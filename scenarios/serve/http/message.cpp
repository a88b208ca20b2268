#include "scenarios/serve/http/message.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <vector>

#include "scenarios/serve/control/steering.h"

namespace assize::scenarios::http {

Reply error_reply(int status, std::string_view text, std::string_view field) {
    FieldError error{std::string(text)};
    if (!field.empty()) error.field = field;
    return {serve::SteeringResponse::rejection(status, error).body, status};
}

sim::Result<Json, Reply> parse_body(std::string_view body) {
    constexpr int kDepthMax = 16;  // Limited because values are read recursively.
    if (body.empty()) return Json::object();
    // The path to the value that is being parsed, for error messages. It has one key for each
    // nesting level. An array has an empty string as its key.
    std::vector<std::string> keys;
    const auto rejection = [&](std::string_view text) {
        std::erase(keys, "");
        return sim::Failure(error_reply(400, text, fmt::to_string(fmt::join(keys, "."))));
    };
    bool exceeds_limits = false;
    const auto follow = [&](int depth, Json::parse_event_t event, const Json& parsed) {
        exceeds_limits = exceeds_limits || depth > kDepthMax;
        if (exceeds_limits) return false;
        keys.resize(static_cast<std::size_t>(depth));
        if (event == Json::parse_event_t::key) keys.back() = parsed.get<std::string>();
        return true;
    };
    try {
        Json value = Json::parse(body, follow);
        if (!exceeds_limits && value.is_object()) return value;
        if (!exceeds_limits)
            return rejection(fmt::format("expected a JSON object, not this {}", value.type_name()));
    } catch (const Json::exception& error) {
        constexpr std::size_t kShownBytesMax = 300;
        // The message starts with a prefix such as "[json.exception.parse_error.101] ", which is
        // removed below.
        const std::string_view what = error.what();
        if (!exceeds_limits)
            return rejection(
                fmt::format("no JSON: {}", what.substr(what.find(' ') + 1, kShownBytesMax)));
    }
    return rejection(fmt::format("expected at most {} levels of objects and arrays", kDepthMax));
}

}  // namespace assize::scenarios::http
