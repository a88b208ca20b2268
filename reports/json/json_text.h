#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

namespace assize::reports {

enum class JsonLayout : bool {
    kLine,      // No spaces and no line feed.
    kDocument,  // Indented, with a line feed at the end.
};

/// Serializes a value as JSON. Invalid UTF-8 bytes become U+FFFD. Such bytes can occur in names
/// that come from the user or from a Kafka client.
std::string json_text(const nlohmann::ordered_json& value, JsonLayout layout = JsonLayout::kLine);

/// Returns true if objects and arrays are nested so deeply that copying them could overflow the
/// stack. kTooDeep is the error message.
bool is_too_deep(std::string_view json);
inline constexpr const char* kTooDeep = "expected at most 100 levels of objects and arrays";

/// Returns equivalent JSON that contains no "<". This prevents a string in the JSON from closing
/// the script element of an HTML page.
std::string json_for_script(std::string_view json);

}  // namespace assize::reports
