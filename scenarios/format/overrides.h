#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "scenarios/format/java_properties.h"
#include "scenarios/format/parse_context.h"
#include "scenarios/format/value.h"
#include "scenarios/plan/secrets.h"

namespace assize::scenarios::format {

/// Applies the settings of the command line to the tables of a file. Each setting is "key=value".
/// The key is a path of names and, for arrays, indexes from 0 (one beyond the last appends); the
/// value is TOML or plain text. Errors are added to `context`, with the positions of the options
/// after the first `before` ones.
void apply_settings(ParseContext& context, std::span<const std::string> settings,
                    std::size_t before, Value& file);

/// Copies the keys of the user's server.properties to [cluster.config]. Their positions are the
/// first options.
void apply_broker_file(const BrokerFile& broker_file, Value& file);

/// Replaces every password in the tables of a file by its stand-in: what a simulation never holds
/// cannot reach a report. Passwords are the values of `password`, of Kafka's type PASSWORD under
/// any prefix ("listener.name.x."), of configuration keys of plugins that end in ".password" or
/// ".secret", and of unknown keys that may be misspelt passwords. A valid JAAS line keeps its
/// module, the names of its options and its `username`.
void hide_passwords(Value& file, Secrets& secrets);

/// Does the same for the value of one of Kafka's keys. Returns it unchanged if it has no password.
std::string without_passwords(std::string_view key, const std::string& value, Secrets& secrets);

/// Does the same for a "key=value" of the command line.
std::string without_passwords(const std::string& setting, Secrets& secrets);

}  // namespace assize::scenarios::format
