#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/values.h"
#include "scenarios/plan/format/file_error.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The contents of the user's server.properties file.
struct BrokerFile {
    struct Property {
        std::string key;
        std::string value;
        int line = 0;  // The line on which the property starts.
        bool operator==(const Property&) const = default;
    };

    std::string path = {};
    /// The properties in file order. Each key appears only once.
    std::vector<Property> properties = {};
};

/// Reads a file in Java's properties format. Comments start with # or !. A key ends at =, : or
/// whitespace. A trailing backslash continues a line. The escapes are \t \n \r \f and \uXXXX, and
/// the encoding is ISO 8859-1. If a key is repeated, its last value is used.
/// Source: java.util.Properties.load(InputStream), which Kafka uses.
/// Departs: A line without a key is an error, and so are more than 10,000 properties.
sim::Result<BrokerFile, FileError> read_properties(std::string_view text, std::string_view path);

/// Reads a file of the user with read_properties().
/// Fails: The file cannot be read, or has a line of another format.
sim::Result<BrokerFile, FileError> read_properties_file(const std::string& path);

/// Returns the text that java.util.Properties reads as exactly these settings.
std::string properties_text(const model::config::Settings& settings);

/// Like read_properties(), but also checks that the file is a broker configuration, because Java
/// accepts almost any text as properties.
/// Fails: The file contains a line of YAML, JSON, XML or TOML, has no broker keys, or has more
/// client keys than broker keys. Error messages never quote a line, because the line may contain a
/// secret.
sim::Result<BrokerFile, FileError> read_server_properties(std::string_view text,
                                                          std::string_view path);

// Java reads almost any text as properties. The next functions find lines that read_properties()
// accepts, but that are not effective settings. Lines are counted from 1.

/// Returns the first line that belongs to another format, such as YAML, JSON, XML, TOML, Terraform,
/// a template, a script or prose.
std::optional<int> line_of_other_format(std::string_view text);

/// Returns the lines whose key is repeated in a later line.
std::vector<int> overridden_lines(std::string_view text);

/// Returns true if an unknown key may really be a secret, and so must not be shown. Java reads a
/// secret as a key if the secret stands alone on a line. That happens, for example, when the
/// previous line is missing its trailing backslash.
bool may_be_secret(std::string_view key, std::string_view value);

}  // namespace assize::scenarios
