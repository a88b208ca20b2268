#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/file_error.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The user's server.properties.
struct BrokerFile {
    struct Property {
        std::string key;
        std::string value;
        int line = 0;  // The number of its first line.
        bool operator==(const Property&) const = default;
    };

    std::string path = {};
    std::vector<Property> properties = {};  // In the order of the file, without duplicate keys.
};

/// Reads Java's properties format: comments with # or !, keys that end at =, : or a blank,
/// continuation lines after a backslash, \t \n \r \f \uXXXX, and bytes in ISO 8859-1. If a key is
/// repeated, its last value counts.
/// Source: java.util.Properties.load(InputStream), which Kafka uses.
/// Departs: a line without a key is an error.
sim::Result<BrokerFile, FileError> read_properties(std::string_view text, std::string_view path);

/// The same for a file that is given to brokers. Java reads almost any text as properties, so this
/// also fails for a line of YAML, JSON, XML or TOML, and for a file with no keys of brokers, or
/// with more of clients. No error quotes a line, which may have a secret.
sim::Result<BrokerFile, FileError> read_server_properties(std::string_view text,
                                                          std::string_view path);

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
