#pragma once

// The values that each release allows for a key. keys.tsv has the ranges of Kafka 4.4.

#include <string_view>

#include "model/config/parse.h"

namespace assize::model::config {

/// Returns the key with the range that it has in a release.
KeyDefinition in_release(Release release, KeyDefinition key);

/// Returns true if the scope has this key, and the releases allow different values for it.
bool range_depends_on_release(Scope scope, std::string_view name);

/// Returns the settings without the keys whose range depends on the release. Code that does not
/// know the release can validate these settings.
Settings with_common_ranges(Settings settings);

/// Like canonical_settings() in parse.h, which uses the ranges of Kafka 4.4.
///
/// parse_onto() uses the ranges of a config's release. A TopicConfig has no release, and takes the
/// values that any release allows. New settings of a topic must therefore pass this function too.
sim::Result<Settings, ConfigError> canonical_settings(Release release, Scope scope,
                                                      const Settings& settings,
                                                      UnknownKeys unknown = UnknownKeys::kRefused);

}  // namespace assize::model::config
