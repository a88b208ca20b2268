#include "model/config/key_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>
#include <vector>

#include "model/config/value.h"
#include "model/config/words.h"

namespace assize::model::config {

namespace {

/// Returns true if the key allows the number. `read` converts the numbers in
/// KeyDefinition::allowed.
template <class Read>
bool is_allowed(const KeyDefinition& key, std::int64_t number, Read read) {
    for (const std::string_view each : Words(key.allowed, '|')) {
        const auto dots = each.find("..");
        if (dots == std::string_view::npos) {
            if (number == read(each)) return true;
            continue;
        }
        const std::string_view most = each.substr(dots + 2);
        if (number < read(each.substr(0, dots))) continue;
        if (most.empty() || number <= read(most)) return true;
    }
    return key.allowed.empty();
}

/// Parts per million are precise enough for every range of a double that Kafka has.
std::int64_t read_per_million(std::string_view text) {
    return Decimal::read(text)->per_million();
}

/// Returns true for a partition and the broker of its replica, like "0:1".
bool is_replica(std::string_view text) {
    const auto colon = text.find(':');
    const auto is_number = [](std::string_view part) {
        return !part.empty() &&
               std::ranges::all_of(part, [](char c) { return c >= '0' && c <= '9'; });
    };
    return colon != std::string_view::npos && is_number(text.substr(0, colon)) &&
           is_number(text.substr(colon + 1));
}

bool is_allowed(const KeyDefinition& key, std::string_view word) {
    if (key.allowed.empty()) return true;
    if (key.allowed == "nonempty") return !word.empty();
    if (key.allowed == "replicas") return is_replica(word);
    const bool any_case = key.ignores_case();
    for (const std::string_view each : Words(key.allowed.substr(any_case ? 1 : 0), '|')) {
        if (each == word || (any_case && lowered(each) == lowered(word))) return true;
        if (each.ends_with('*') && word.starts_with(each.substr(0, each.size() - 1))) return true;
    }
    return false;
}

std::optional<std::string> integer(const KeyDefinition& key, std::string_view text,
                                   std::int64_t most) {
    const auto number = read_number(text);
    if (!number || *number > most || *number < -most - 1) return std::nullopt;
    if (!is_allowed(key, *number, read_number)) return std::nullopt;
    return std::to_string(*number);
}

std::optional<std::string> list(const KeyDefinition& key, std::string_view text) {
    if (key.allowed == "replicas" && text == "*") return std::string(text);
    std::vector<std::string_view> parts;
    for (const std::string_view each : Words(text, ',')) {
        parts.push_back(trimmed(each));
        if (!is_allowed(key, parts.back())) return std::nullopt;
    }
    return fmt::format("{}", fmt::join(parts, ","));
}

constexpr std::int64_t kMaxExponent = 400;  // Beyond what a double can hold.

std::optional<std::int64_t> read_exponent(std::string_view text) {
    const auto exponent = read_number(text);
    if (!exponent || *exponent < -kMaxExponent || *exponent > kMaxExponent) return std::nullopt;
    return exponent;
}

bool is_digits(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

}  // namespace

std::string lowered(std::string_view text) {
    std::string lower(text);
    for (char& c : lower) {
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    }
    return lower;
}

std::string_view trimmed(std::string_view text) {
    constexpr std::string_view kBlanks = " \t\r\n\f";
    const auto begin = text.find_first_not_of(kBlanks);
    if (begin == std::string_view::npos) return {};
    return text.substr(begin, text.find_last_not_of(kBlanks) + 1 - begin);
}

std::optional<std::string> canonical_text(const KeyDefinition& key, std::string_view text) {
    text = trimmed(text);
    switch (key.type) {
        case KeyType::kBoolean: {
            std::string word = lowered(text);
            if (word != "true" && word != "false") return std::nullopt;
            return word;
        }
        case KeyType::kInt: return integer(key, text, std::numeric_limits<std::int32_t>::max());
        case KeyType::kShort: return integer(key, text, std::numeric_limits<std::int16_t>::max());
        case KeyType::kLong: return integer(key, text, std::numeric_limits<std::int64_t>::max());
        case KeyType::kDouble: {
            if (text == kNan) return std::string(kNan);  // As in Kafka, it is within all limits.
            const auto number = Decimal::read(text);
            if (!number || !is_allowed(key, number->per_million(), read_per_million)) {
                return std::nullopt;
            }
            return number->write();
        }
        case KeyType::kList: return list(key, text);
        case KeyType::kString:
        case KeyType::kClass:
        case KeyType::kPassword: break;
    }
    if (!is_allowed(key, text)) return std::nullopt;
    return std::string(text);
}

std::string allowed_values(const KeyDefinition& key) {
    if (key.type == KeyType::kBoolean) return "true or false";
    if (key.allowed == "nonempty") return "a text that is not empty";
    if (key.allowed == "replicas") return "* or a list of partition:broker";
    std::string ranges;
    std::string words;
    const std::string_view allowed = key.allowed.substr(key.ignores_case() ? 1 : 0);
    for (const std::string_view each : Words(allowed, '|')) {
        const auto dots = each.find("..");
        if (dots == std::string_view::npos) {
            words += fmt::format("{}\"{}\"", words.empty() ? "" : ", ", each);
        } else if (dots + 2 == each.size()) {
            ranges = fmt::format("at least {}", each.substr(0, dots));
        } else {
            ranges = fmt::format("from {} to {}", each.substr(0, dots), each.substr(dots + 2));
        }
    }
    if (!ranges.empty()) return words.empty() ? ranges : fmt::format("{}, or {}", ranges, words);
    if (!words.empty()) {
        return fmt::format("{}{}", key.type == KeyType::kList ? "a list of " : "one of ", words);
    }
    switch (key.type) {
        case KeyType::kInt:
        case KeyType::kShort:
        case KeyType::kLong: return "a whole number";
        case KeyType::kDouble: return "a number";
        default: return {};
    }
}

std::optional<Decimal> Decimal::read(std::string_view text) {
    Decimal number;
    if (text.starts_with('-') || text.starts_with('+')) {
        number.negative = text[0] == '-';
        text.remove_prefix(1);
    }
    if (const auto e = text.find_first_of("eE"); e != std::string_view::npos) {
        const auto exponent = read_exponent(text.substr(e + 1));
        if (!exponent) return std::nullopt;
        number.exponent = *exponent;
        text = text.substr(0, e);
    }
    const auto point = std::min(text.find('.'), text.size());
    const std::string_view whole = text.substr(0, point);
    const std::string_view fraction = text.substr(std::min(point + 1, text.size()));
    if (!is_digits(whole) || !is_digits(fraction)) return std::nullopt;
    if (whole.empty() && fraction.empty()) return std::nullopt;
    number.digits = fmt::format("{}{}", whole, fraction);
    number.exponent += static_cast<std::int64_t>(whole.size());
    const auto first = std::min(number.digits.find_first_not_of('0'), number.digits.size());
    number.digits.erase(0, first);
    number.exponent =
        number.digits.empty() ? 0 : number.exponent - static_cast<std::int64_t>(first);
    while (number.digits.ends_with('0')) number.digits.pop_back();
    return number;
}

// Numbers from 10^-3 to below 10^7 have no exponent.
std::string Decimal::write() const {
    const std::string_view sign = negative ? "-" : "";
    if (digits.empty()) return fmt::format("{}0.0", sign);
    const auto size = static_cast<std::int64_t>(digits.size());
    if (exponent < -2 || exponent > 7) {
        return fmt::format("{}{}.{}E{}", sign, digits[0], size > 1 ? digits.substr(1) : "0",
                           exponent - 1);
    }
    if (exponent <= 0) {
        return fmt::format("{}0.{}{}", sign, std::string(static_cast<std::size_t>(-exponent), '0'),
                           digits);
    }
    if (size <= exponent) {
        return fmt::format("{}{}{}.0", sign, digits,
                           std::string(static_cast<std::size_t>(exponent - size), '0'));
    }
    const auto point = static_cast<std::size_t>(exponent);
    return fmt::format("{}{}.{}", sign, digits.substr(0, point), digits.substr(point));
}

std::int64_t Decimal::per_million() const {
    constexpr std::int64_t kMax = 1'000'000'000'000;
    std::int64_t number = 0;
    for (std::int64_t i = 0; i < exponent + 6; ++i) {
        const auto at = static_cast<std::size_t>(i);
        number = number * 10 + (at < digits.size() ? digits[at] - '0' : 0);
        if (digits.empty() || number > kMax) break;
    }
    number = std::min(number, kMax);
    return negative ? -number : number;
}

}  // namespace assize::model::config
