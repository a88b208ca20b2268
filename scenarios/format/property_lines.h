#pragma once

#include <optional>
#include <string_view>
#include <vector>

namespace assize::scenarios {

// Java reads almost any text as properties. These functions find the lines that read_properties()
// accepts, but that are not settings. Lines count from 1.

/// Returns the first line that belongs to another format, such as YAML, JSON, XML, TOML, Terraform,
/// a template, a script or prose.
std::optional<int> line_of_other_format(std::string_view text);

/// Returns the lines whose key is repeated in a later line.
std::vector<int> overridden_lines(std::string_view text);

/// Returns true if a key that Kafka does not know must not be shown. A secret that stands alone on
/// a line, for example after a missing backslash, is read as a key.
bool may_be_secret(std::string_view key, std::string_view value);

}  // namespace assize::scenarios
