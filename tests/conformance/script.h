#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/result.h"
#include "tests/conformance/json.h"

namespace assize::conformance {

/// The cluster that a script needs.
struct WantedCluster {
    struct Feature {
        std::string name;
        std::int16_t level;
    };
    struct Setting {
        std::string key;
        std::string value;
    };

    std::int32_t nodes = 1;
    bool has_zookeeper = false;  // Kafka 3.9 with one ZooKeeper server.
    std::vector<Setting> settings = {};
    std::vector<Feature> features = {};
};

/// One line of a script: a JSON object with the keys of README.md.
struct Step {
    std::size_t line;
    Json keys;

    bool has(const char* key) const { return keys.contains(key); }
    std::string text(const char* key, const char* otherwise = "") const;
    std::int64_t number(const char* key, std::int64_t otherwise) const;
};

/// A script with the answers of a real Kafka.
struct Script {
    WantedCluster cluster;
    std::vector<Step> steps;
};

/// An error in a script.
struct ScriptError {
    std::size_t line;
    std::string message;  // The error, and the expected value.
};

/// Whether the steps that wait for an answer must have that of a real Kafka.
enum class Responses : std::uint8_t { kRequired, kOptional };

sim::Result<Script, ScriptError> parse_script(std::string_view text,
                                              Responses responses = Responses::kRequired);

}  // namespace assize::conformance
