#pragma once

#include <string_view>

#include "model/config/key_definitions.h"

namespace assize::scenarios {

/// Returns true for a broker key that is never passed from a plan to a real node. Such a key names
/// an address, a file or a class, or does not exist in Kafka. The model also ignores these keys,
/// except for listeners, security and log directories.
bool is_withheld_from_nodes(std::string_view key);
/// Returns true for a withheld key that real brokers still get if they have tiered storage.
bool tunes_tiered_storage(std::string_view key);

/// Returns true for a key of Kafka that takes a text, unless the text is known to be harmless. Such
/// a key may name a class, a file or a login module, so a plan never passes it to a JVM.
bool may_name_code(model::config::Scope scope, std::string_view key);

/// Returns true if --allow-setting names the key. A JVM then gets it despite the rules above.
bool is_allowed_setting(std::string_view key);
/// Returns true if the setting asks a JVM to load a class or a file, and is not allowed. Such a
/// plan is rejected, because a run without the setting would not test what the plan describes.
bool needs_permission(model::config::Scope scope, std::string_view key, std::string_view value);

/// Returns true if the key matches one of the patterns, which are separated by spaces.
bool matches_any_key(std::string_view patterns, std::string_view key);

}  // namespace assize::scenarios
