#pragma once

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

}  // namespace assize::scenarios
