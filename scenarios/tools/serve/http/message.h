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
    // Headers. The values of a repeated one are joined by commas.
    std::string host;
    std::optional<std::string> origin;
    std::string authorization;

    std::string body;
    /// Returns true if the client has closed the connection, or the server is ending it.
    std::function<bool()> is_abandoned;
};

struct Reply {
    std::string body;
    int status = 200;
    std::string type = kJsonType;
    /// Replaces `body`: waits for the next part, which is not empty. None ends the reply.
    std::function<std::optional<std::string>()> next_part = nullptr;
};

/// Returns `{"error": text, "field": field}`. An empty `field` becomes null.
Reply error_reply(int status, std::string_view text, std::string_view field = "");

/// Parses a JSON object. An empty body is an empty object.
/// Fails: with status 400 if it is no JSON, no UTF-8, no object, or nested too deeply.
sim::Result<Json, Reply> parse_body(std::string_view body);

}  // namespace assize::scenarios::http
