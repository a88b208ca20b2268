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

/// Returns true if parsing the text could overflow the stack or fill the memory. kLimitsOfJson is
/// the error message.
bool exceeds_limits(std::string_view json);
inline constexpr const char* kLimitsOfJson = "expected at most 100 levels and 4,000,000 values";

/// Returns equivalent JSON that contains no "<". This prevents a string in the JSON from closing
/// the script element of an HTML page.
std::string json_for_script(std::string_view json);

}  // namespace assize::reports
