#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "sim/result.h"

namespace assize::scenarios::http {

using Json = nlohmann::ordered_json;

inline constexpr std::size_t kHeadBytesMax = 16 << 10;
inline constexpr std::size_t kBodyBytesMax = 64 << 10;
inline constexpr const char* kJsonType = "application/json";

struct Request {
    std::string method;
    std::string path;
    std::multimap<std::string, std::string> query;
    // The next three fields are headers. If a header is repeated, its values are joined by commas.
    std::string host;
    std::optional<std::string> origin;
    std::string authorization;

    std::string body;
    /// Returns true if the client has closed the connection, or if the server is closing it.
    std::function<bool()> is_abandoned;
};

struct Reply {
    std::string body;
    int status = 200;
    std::string type = kJsonType;
    /// If set, the response is streamed and `body` is ignored. Each call waits for the next part,
    /// which is never empty. std::nullopt ends the response.
    std::function<std::optional<std::string>()> next_part = nullptr;
};

/// Returns `{"error": text, "field": field}`. An empty `field` becomes null.
Reply error_reply(int status, std::string_view text, std::string_view field = "");

/// Parses a JSON object. An empty body counts as an empty object.
/// Fails: the result is a 400 response if the body is not valid JSON or UTF-8, is not an object, or
/// is nested too deeply.
sim::Result<Json, Reply> parse_body(std::string_view body);

}  // namespace assize::scenarios::http
