#include "reports/json/json_text.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace assize::reports {

std::string json_text(const nlohmann::ordered_json& value, JsonLayout layout) {
    const bool is_line = layout == JsonLayout::kLine;
    std::string text =
        value.dump(is_line ? -1 : 2, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
    if (!is_line) text += '\n';
    return text;
}

bool exceeds_limits(std::string_view json) {
    constexpr int kMaxDepth = 100;
    constexpr int kMaxValues = 4'000'000;
    int depth = 0;
    bool is_in_string = false;
    for (std::size_t at = 0; at < json.size() && depth <= kMaxDepth; ++at) {
        const char each = json[at];
        if (each == '\\') ++at;
        if (each == '"') is_in_string = !is_in_string;
        if (!is_in_string)
            depth += each == '[' || each == '{' ? 1 : each == ']' || each == '}' ? -1 : 0;
    }
    return depth > kMaxDepth || std::ranges::count(json, ',') > kMaxValues;
}

std::string json_for_script(std::string_view json) {
    std::string safe;
    for (std::size_t at; (at = json.find('<')) != json.npos; json.remove_prefix(at + 1)) {
        safe.append(json.substr(0, at)).append("\\u003c");
    }
    return safe.append(json);
}

}  // namespace assize::reports
