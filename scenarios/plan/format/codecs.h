#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/plan/format/parse_context.h"
#include "scenarios/plan/format/value.h"
#include "scenarios/plan/suggest.h"
#include "sim/latency.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios::format {

// A codec defines how one type of value is read, how it is written, and how it is described in the
// JSON Schema. Every codec has this form:
//
//     struct Codec {
//         using type = ...;
//         // Returns std::nullopt after it has added an error to the context.
//         static std::optional<type> read(ParseContext&, const Value&);
//         static Value write(const type&);
//         static Table schema(Language);
//     };

/// Returns {"type": name}.
Table schema_of_type(std::string_view name);
/// Returns {"anyOf": [a, b]}.
Table either(Table a, Table b);
/// Returns the schema of a table that has the keys in `properties`. `others` is the schema for all
/// other keys, or false if no other keys are allowed.
Table object_schema(Table properties, Value others = Value::of(false));

struct TextCodec {
    using type = std::string;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& text) { return Value::of(text); }
    static Table schema(Language) { return schema_of_type("string"); }
};

/// Accepts a string, a number or a boolean, and returns the value as a string in TOML's notation.
struct ScalarCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Table schema(Language);
};

struct FlagCodec {
    using type = bool;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(type flag) { return Value::of(flag); }
    static Table schema(Language) { return schema_of_type("boolean"); }
};

std::optional<std::int64_t> read_number(ParseContext& context, const Value& value,
                                        std::int64_t least, std::int64_t most);
Table number_schema(std::int64_t least, std::int64_t most);

template <class T, std::int64_t least, std::int64_t most = std::numeric_limits<T>::max()>
struct NumberCodec {
    using type = T;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const auto number = read_number(context, value, least, most);
        if (!number) return std::nullopt;
        return static_cast<T>(*number);
    }
    static Value write(type number) { return Value::of(static_cast<std::int64_t>(number)); }
    static Table schema(Language) { return number_schema(least, most); }
};

/// A number from 0 to 2^64 - 1. Numbers from 2^63 upwards are written as strings, because they do
/// not fit into a TOML integer.
struct SeedCodec {
    using type = std::uint64_t;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(type seed);
    static Table schema(Language);
};

std::optional<sim::Duration> read_duration(ParseContext& context, const Value& value,
                                           sim::Duration least, sim::Duration most);
Value write_duration(sim::Duration duration);
Table duration_schema();

inline constexpr std::int64_t kHour = 3'600'000'000'000;
/// The longest duration in a file: 1,000 days. Sums and small multiples of this duration do not
/// overflow.
inline constexpr std::int64_t kLongestTime = 1000 * 24 * kHour;

/// A duration between `least` and `most` nanoseconds.
template <std::int64_t least, std::int64_t most = kLongestTime>
struct DurationCodec {
    using type = sim::Duration;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        return read_duration(context, value, sim::Duration::nanoseconds(least),
                             sim::Duration::nanoseconds(most));
    }
    static Value write(type duration) { return write_duration(duration); }
    static Table schema(Language) { return duration_schema(); }
};

std::optional<std::int64_t> read_bytes(ParseContext& context, const Value& value,
                                       std::int64_t least, std::int64_t most);
std::optional<std::int64_t> read_bandwidth(ParseContext& context, const Value& value,
                                           std::int64_t most);
Table bytes_schema();
Value write_bytes(std::int64_t bytes);
Value write_bandwidth(std::int64_t bytes_per_second);

template <std::int64_t least, std::int64_t most>
struct BytesCodec {
    using type = std::int64_t;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        return read_bytes(context, value, least, most);
    }
    static Value write(type bytes) { return write_bytes(bytes); }
    static Table schema(Language) { return bytes_schema(); }
};

/// A bandwidth in bytes per second.
template <std::int64_t most>
struct BandwidthCodec {
    using type = std::int64_t;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        return read_bandwidth(context, value, most);
    }
    static Value write(type bytes) { return write_bandwidth(bytes); }
    static Table schema(Language) { return bytes_schema(); }
};

/// A probability, written as a percentage: either a number or a string such as "0.5%".
struct ChanceCodec {
    using type = sim::Chance;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(type chance);
    static Table schema(Language);
};

/// A latency distribution. A file can give a constant ("200us"), a range (["100us", "300us"]), a
/// table with `least` and `mean_excess`, or a table with `quantiles`.
struct LatencyCodec {
    using type = sim::LatencyDistribution;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& law);
    static Table schema(Language);
};

using WordList = std::vector<std::string>;

/// Reads a value that must be one of `words`, and returns its index in `words`.
std::optional<std::size_t> read_word(ParseContext& context, const Value& value,
                                     const WordList& words);
Table words_schema(const WordList& words);

/// One of the names that the function `names` returns.
template <auto names>
struct NameCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        if (!read_word(context, value, names())) return std::nullopt;
        return *value.text();
    }
    static Table schema(Language) { return words_schema(names()); }
};

/// An enum value. The function `names` returns the word for each enumerator, in the order of the
/// enum.
template <class Enum, auto names>
struct EnumCodec : NameCodec<names> {
    using type = Enum;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const auto index = read_word(context, value, names());
        if (!index) return std::nullopt;
        return static_cast<Enum>(*index);
    }
    static Value write(type meant) {
        return Value::of(names().at(static_cast<std::size_t>(meant)));
    }
};

template <const auto& words>
WordList listed_words() {
    return WordList(words.begin(), words.end());
}

template <auto last>
WordList enumerator_names() {
    WordList names;
    for (int i = 0; i <= static_cast<int>(last); ++i) {
        names.emplace_back(to_string(static_cast<decltype(last)>(i)));
    }
    return names;
}

/// An enum value. The array `words` contains the word for each enumerator.
template <class Enum, const auto& words>
using WordCodec = EnumCodec<Enum, &listed_words<words>>;

/// An enum value that is written as to_string() returns it. `last` is the highest allowed value.
template <auto last>
using EnumNameCodec = EnumCodec<decltype(last), &enumerator_names<last>>;

Table list_schema(Table of, std::size_t least);

/// An array with at least `least` elements.
template <class Codec, std::size_t least = 0>
struct ListCodec {
    using type = std::vector<typename Codec::type>;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const Array* array = value.array();
        if (!array) {
            return context.expect(
                value, value.table() ? "an array of tables: [[...]], not [...]" : "an array");
        }
        if (array->size() < least) {
            context.reject(value.location, fmt::format("expected an array of at least {}, found {}",
                                                       least, array->size()));
            return std::nullopt;
        }
        type list;
        list.reserve(array->size());
        for (const Value& each : *array) {
            if (auto read = Codec::read(context, each)) list.push_back(std::move(*read));
        }
        return list;
    }
    static Value write(const type& list) {
        Array array;
        array.reserve(list.size());
        for (const auto& each : list) array.push_back(Codec::write(each));
        return Value::of(std::move(array));
    }
    static Table schema(Language language) { return list_schema(Codec::schema(language), least); }
};

/// Either a single value or an array of values.
template <class Codec>
struct OneOrListCodec {
    using List = ListCodec<Codec, 1>;
    using type = typename List::type;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        if (value.array()) return List::read(context, value);
        auto one = Codec::read(context, value);
        if (!one) return std::nullopt;
        return type{std::move(*one)};
    }
    static Value write(const type& all) {
        return all.size() == 1 ? Codec::write(all.front()) : List::write(all);
    }
    static Table schema(Language language) {
        return either(Codec::schema(language), List::schema(language));
    }
};

Table map_schema(Table of);

inline void accept_any_key(ParseContext&, const Entry&) {}

/// A table whose keys the user chooses. The function `validate_key` checks each key.
template <class Codec, void (*validate_key)(ParseContext&, const Entry&) = accept_any_key>
struct MapCodec {
    using type = std::map<std::string, typename Codec::type>;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const Table* table = value.table();
        if (!table) return context.expect(value, "a table");
        type map;
        for (const Entry& each : table->entries) {
            validate_key(context, each);
            if (auto read = Codec::read(context, each.value)) {
                map.insert_or_assign(each.key, std::move(*read));
            }
        }
        return map;
    }
    static Value write(const type& map) {
        Table table;
        for (const auto& [key, value] : map) table.add(key, Codec::write(value));
        return Value::of(std::move(table));
    }
    static Table schema(Language language) { return map_schema(Codec::schema(language)); }
};

}  // namespace assize::scenarios::format
