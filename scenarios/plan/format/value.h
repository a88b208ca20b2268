#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace assize::scenarios::format {

/// The type of a file. A scenario can have random parts, whereas a plan specifies every detail.
enum class Language : std::uint8_t { kScenario, kPlan };

/// The origin of a value: either a position in the file, or a command-line option.
struct SourceLocation {
    int line = 0;
    int column = 0;
    /// The command-line option that gave the value, counted from 1. It is 0 for a value from the
    /// file.
    int option = 0;

    auto operator<=>(const SourceLocation&) const = default;
};

/// A number with a decimal point. It is stored as text, and is never used for arithmetic.
struct Fraction {
    std::string text;
    bool operator==(const Fraction&) const = default;
};
/// A date or time of day. TOML has these types, but no key uses them.
struct Moment {
    bool operator==(const Moment&) const = default;
};

struct Value;
struct Entry;
using Array = std::vector<Value>;

/// Keys and values in the order of the file.
struct Table {
    std::vector<Entry> entries;

    const Entry* find(std::string_view key) const;
    Entry* find(std::string_view key);
    /// Appends an entry.
    /// Requires: The table does not contain `key` yet.
    void add(std::string key, Value value);
    /// Returns this table with one more entry.
    /// Requires: The table does not contain `key` yet.
    Table with(std::string key, Value value) &&;
};

/// A value of any TOML type. A default-constructed Value is `false`.
/// This struct has no member initializers or function bodies, because clang 14 would then require
/// Entry to be a complete type.
struct Value {
    std::variant<bool, std::int64_t, Fraction, std::string, Moment, Array, Table> is;
    SourceLocation location;

    static Value of(bool flag);
    static Value of(std::int64_t number);
    static Value of(std::string text);
    static Value of(std::string_view text);
    static Value of(const char* text);
    static Value of(Array values);
    static Value of(Table table);

    const std::string* text() const;
    const std::int64_t* number() const;
    const Array* array() const;
    const Table* table() const;
    Table* table();
    /// Returns true if this is a table with that key.
    bool has(std::string_view key) const;
};

struct Entry {
    std::string key;
    SourceLocation location;  // The position of the key.
    Value value;
};

inline Value Value::of(bool flag) {
    return {.is = flag, .location = {}};
}
inline Value Value::of(std::int64_t number) {
    return {.is = number, .location = {}};
}
inline Value Value::of(std::string text) {
    return {.is = std::move(text), .location = {}};
}
inline Value Value::of(std::string_view text) {
    return of(std::string(text));
}
inline Value Value::of(const char* text) {
    return of(std::string(text));
}
inline Value Value::of(Array values) {
    return {.is = std::move(values), .location = {}};
}
inline Value Value::of(Table table) {
    return {.is = std::move(table), .location = {}};
}

inline const std::string* Value::text() const {
    return std::get_if<std::string>(&is);
}
inline const std::int64_t* Value::number() const {
    return std::get_if<std::int64_t>(&is);
}
inline const Array* Value::array() const {
    return std::get_if<Array>(&is);
}
inline const Table* Value::table() const {
    return std::get_if<Table>(&is);
}
inline Table* Value::table() {
    return std::get_if<Table>(&is);
}

/// Returns the value as it would be written in a Kafka properties file. Returns std::nullopt if the
/// value has no such form.
std::optional<std::string> setting_text(const Value& value);

/// Describes a value for an error message, for example as "'abc'", "an array" or "a table".
std::string describe(const Value& value);

}  // namespace assize::scenarios::format
