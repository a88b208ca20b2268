#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/config/key_definitions.h"
#include "model/config/key_text.h"
#include "model/config/values.h"
#include "model/types.h"
#include "sim/time.h"

namespace assize::model::config {

/// The properties of a key that determine how its values are written.
struct ValueFormat {
    const KeyDefinition& key;         // The ending of its name gives the unit of a duration.
    std::string_view none_text = {};  // Text for "none". Empty: the key is omitted.
};

/// Reads an integer like Java's parseInt: with a sign, but without blanks.
/// Returns none if the text is not an integer.
std::optional<std::int64_t> read_number(std::string_view text);
/// Returns the unit of a key's durations: milliseconds, unless its name ends in another unit.
sim::Duration unit_of(std::string_view key);

/// Converts between canonical_text() and a value, for each type of a config's members.
template <class T>
struct Value;

template <std::signed_integral Int>
struct Value<Int> {
    static std::optional<Int> read(std::string_view text, const ValueFormat&) {
        const auto number = read_number(text);
        if (!number || !std::in_range<Int>(*number)) return std::nullopt;
        return static_cast<Int>(*number);
    }
    static std::optional<std::string> write(Int value, const ValueFormat&) {
        return std::to_string(value);
    }
};

template <>
struct Value<BrokerId> {
    static std::optional<BrokerId> read(std::string_view text, const ValueFormat& format);
    static std::optional<std::string> write(BrokerId value, const ValueFormat&);
};

template <>
struct Value<sim::Duration> {
    static std::optional<sim::Duration> read(std::string_view text, const ValueFormat& format);
    static std::optional<std::string> write(sim::Duration value, const ValueFormat& format);
};

template <>
struct Value<Ratio> {
    static std::optional<Ratio> read(std::string_view text, const ValueFormat& format);
    static std::optional<std::string> write(Ratio value, const ValueFormat& format);
};

template <>
struct Value<bool> {
    static std::optional<bool> read(std::string_view text, const ValueFormat&) {
        return text == "true";
    }
    static std::optional<std::string> write(bool value, const ValueFormat&) {
        return value ? "true" : "false";
    }
};

template <>
struct Value<std::string> {
    static std::optional<std::string> read(std::string_view text, const ValueFormat&) {
        return std::string(text);
    }
    static std::optional<std::string> write(const std::string& value, const ValueFormat&) {
        return value;
    }
};

template <>
struct Value<std::vector<std::string>> {
    static std::optional<std::vector<std::string>> read(std::string_view text, const ValueFormat&);
    static std::optional<std::string> write(const std::vector<std::string>& value,
                                            const ValueFormat&);
};

template <class T>
struct Value<std::optional<T>> {
    static std::optional<std::optional<T>> read(std::string_view text, const ValueFormat& format) {
        // Kafka treats every negative size or time as unlimited.
        const bool is_negative = format.none_text == "-1" && text.starts_with('-');
        if (text == format.none_text || is_negative) return std::optional<T>();
        auto value = Value<T>::read(text, format);
        if (!value) return std::nullopt;
        return std::optional<T>(std::move(*value));
    }
    static std::optional<std::string> write(const std::optional<T>& value,
                                            const ValueFormat& format) {
        if (value) return Value<T>::write(*value, format);
        if (format.none_text.empty()) return std::nullopt;
        return std::string(format.none_text);
    }
};

template <class E>
struct EnumValue {
    static std::optional<E> read(std::string_view text, const ValueFormat& format) {
        for (const auto& [value, name] : spellings(E())) {
            if (name == text || (format.key.ignores_case() && lowered(name) == lowered(text))) {
                return value;
            }
        }
        return std::nullopt;
    }
    /// Returns the first name of the value that the key allows.
    static std::optional<std::string> write(E value, const ValueFormat& format) {
        for (const auto& [each, name] : spellings(E())) {
            if (each == value && canonical_text(format.key, name)) return std::string(name);
        }
        return std::string(to_string(value));
    }
};
template <SpelledEnum E>
struct Value<E> : EnumValue<E> {};
template <>
struct Value<AutoOffsetReset> {
    static std::optional<AutoOffsetReset> read(std::string_view text, const ValueFormat&);
    static std::optional<std::string> write(const AutoOffsetReset& value, const ValueFormat&);
};
/// Reads the names of Kafka's classes, and those of the assignors in the group protocol.
template <>
struct Value<std::vector<Assignor>> {
    static std::optional<std::vector<Assignor>> read(std::string_view text,
                                                     const ValueFormat& format);
    static std::optional<std::string> write(const std::vector<Assignor>& value, const ValueFormat&);
};
template <>
struct Value<CleanupPolicy> : EnumValue<CleanupPolicy> {
    /// Accepts the policies in any order, and repeated ones.
    static std::optional<CleanupPolicy> read(std::string_view text, const ValueFormat&);
};

}  // namespace assize::model::config
