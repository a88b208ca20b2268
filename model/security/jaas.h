#pragma once

#include <map>
#include <string>
#include <string_view>

#include "sim/result.h"

namespace assize::model::security {

inline constexpr std::string_view kPlainLoginModule =
    "org.apache.kafka.common.security.plain.PlainLoginModule";
inline constexpr std::string_view kScramLoginModule =
    "org.apache.kafka.common.security.scram.ScramLoginModule";

/// The value of `sasl.jaas.config`: `MODULE required username="a" password="b" user_c="d";`
/// Source: JaasConfig.
struct Jaas {
    std::string module;
    std::map<std::string, std::string, std::less<>> options = {};
    std::string flag = "required";

    /// Fails: with the position and the text that was expected there. The message never quotes
    /// the input, which holds passwords.
    static sim::Result<Jaas, std::string> parse(std::string_view text);
    /// Returns a text from which parse() returns an equal value.
    std::string text() const;

    bool operator==(const Jaas&) const = default;
};

}  // namespace assize::model::security
