#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "scenarios/plan/format/java_properties.h"
#include "scenarios/plan/format/parse_context.h"
#include "scenarios/plan/format/value.h"
#include "scenarios/plan/secrets.h"

namespace assize::scenarios::format {

/// Applies the "key=value" settings of the command line to the parsed file. The key is a path of
/// names and array indexes. Indexes start at 0, and the index after the last element appends an
/// element. The value is TOML or plain text.
///
/// Errors are added to `context`. They identify a setting by its number in SourceLocation::option.
/// The first setting has the number `before` + 1.
void apply_settings(ParseContext& context, std::span<const std::string> settings,
                    std::size_t before, Value& file);

/// Copies the settings of the user's server.properties into [cluster.config]. For error messages,
/// these settings are numbered like command-line options, from 1 (see SourceLocation::option).
void apply_broker_file(const BrokerFile& broker_file, Value& file);

/// Replaces every password in the parsed file by a stand-in such as "[hidden-1]". The simulation
/// never sees the real passwords, so they cannot appear in a report. The values of these keys count
/// as passwords:
/// - the key `password`;
/// - Kafka keys of type PASSWORD, with any prefix such as "listener.name.x.";
/// - plugin keys that end in ".password" or ".secret";
/// - unknown keys that may be misspelt password keys.
/// A valid JAAS line keeps its module, the names of its options and its `username`.
void hide_passwords(Value& file, Secrets& secrets);

/// Returns the value of a Kafka setting with each password replaced by a stand-in such as
/// "[hidden-1]". A value without passwords is returned unchanged.
std::string without_passwords(std::string_view key, const std::string& value, Secrets& secrets);

/// Returns a "key=value" setting of the command line with its passwords replaced by stand-ins.
std::string without_passwords(const std::string& setting, Secrets& secrets);

/// Adds an error for each file and each folder of jars that `file` names without permission (see
/// plan/permissions.h). Returns true if there is no such name. Must be called before the tables are
/// read, because that opens the files. A new key that names a path needs a rule in this function.
/// Requires: `file` is a table.
bool confine_names(ParseContext& context, Value& file);

}  // namespace assize::scenarios::format
