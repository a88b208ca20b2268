#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/config/key_definitions.h"

namespace assize::model::config {

/// Returns the text without leading and trailing blanks.
std::string_view trimmed(std::string_view text);

/// Returns the text with A to Z in lower case.
std::string lowered(std::string_view text);

/// Returns the value as Kafka describes it after reading it: "5" for " +5 ", "0.25" for ".25",
/// "compact,delete" for "compact, delete".
/// Returns none if the key does not allow the value.
std::optional<std::string> canonical_text(const KeyDefinition& key, std::string_view text);

/// Describes the allowed values in messages: "at least 1", "from 0 to 1", "one of "a", "b"".
std::string allowed_values(const KeyDefinition& key);

/// Java's text for "not a number", which Decimal does not represent.
inline constexpr std::string_view kNan = "NaN";

/// A decimal number without floating point: 0.digits * 10^exponent.
/// Source: Double.parseDouble and Double.toString of Java. Departs: no NaN, no infinity.
struct Decimal {
    bool negative = false;
    std::string digits = {};  // Without zeros at either end; empty for zero.
    std::int64_t exponent = 0;

    /// Returns none if the text is not a number.
    static std::optional<Decimal> read(std::string_view text);
    /// Returns a text like "0.5", "12.0" or "1.7976931348623157E308".
    std::string write() const;
    /// Returns the number in parts per million, rounded towards zero and limited to +-10^12.
    std::int64_t per_million() const;
};

}  // namespace assize::model::config
