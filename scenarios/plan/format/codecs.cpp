#include "scenarios/plan/format/codecs.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <initializer_list>

#include "scenarios/plan/format/units.h"
#include "sim/numbers.h"

namespace assize::scenarios::format {

namespace {

Table pattern_schema(std::string_view pattern) {
    return schema_of_type("string").with("pattern", Value::of(pattern));
}

std::string bounds_text(std::int64_t least, std::int64_t most) {
    if (most == std::numeric_limits<std::int64_t>::max()) return fmt::format("at least {}", least);
    return fmt::format("from {} to {}", least, most);
}

}  // namespace

Table schema_of_type(std::string_view name) {
    return Table().with("type", Value::of(name));
}

Table either(Table a, Table b) {
    return Table().with("anyOf",
                        Value::of(Array{Value::of(std::move(a)), Value::of(std::move(b))}));
}

Table object_schema(Table properties, Value others) {
    return schema_of_type("object")
        .with("properties", Value::of(std::move(properties)))
        .with("additionalProperties", std::move(others));
}

std::optional<std::size_t> read_word(ParseContext& context, const Value& value,
                                     const WordList& words) {
    const std::string* text = value.text();
    const auto found = text ? std::ranges::find(words, *text) : words.end();
    if (found != words.end()) return static_cast<std::size_t>(found - words.begin());
    return context.expect(value, fmt::format("one of {}", fmt::join(words, ", ")),
                          text ? did_you_mean(*text, words) : "");
}

Table words_schema(const WordList& words) {
    return Table().with("enum", ListCodec<TextCodec>::write(words));
}

std::optional<std::string> TextCodec::read(ParseContext& context, const Value& value) {
    if (const std::string* text = value.text()) return *text;
    return context.expect(value, "a text in quotes");
}

std::optional<std::string> ScalarCodec::read(ParseContext& context, const Value& value) {
    if (const std::string* text = value.text()) return *text;
    if (value.number() || std::holds_alternative<bool>(value.is)) return describe(value);
    return context.expect(value, "a text, a number, true or false");
}

Table ScalarCodec::schema(Language) {
    return Table().with("type", ListCodec<TextCodec>::write({"string", "integer", "boolean"}));
}

std::optional<bool> FlagCodec::read(ParseContext& context, const Value& value) {
    if (const bool* flag = std::get_if<bool>(&value.is)) return *flag;
    return context.expect(value, "true or false");
}

std::optional<std::int64_t> read_number(ParseContext& context, const Value& value,
                                        std::int64_t least, std::int64_t most) {
    const std::int64_t* number = value.number();
    if (number && *number >= least && *number <= most) return *number;
    return context.expect(value, fmt::format("a whole number {}", bounds_text(least, most)));
}

Table number_schema(std::int64_t least, std::int64_t most) {
    Table schema = schema_of_type("integer");
    schema.add("minimum", Value::of(least));
    if (most != std::numeric_limits<std::int64_t>::max()) schema.add("maximum", Value::of(most));
    return schema;
}

std::optional<std::uint64_t> SeedCodec::read(ParseContext& context, const Value& value) {
    if (const std::int64_t* number = value.number(); number && *number >= 0) {
        return static_cast<std::uint64_t>(*number);
    }
    if (const std::string* text = value.text()) {
        const bool hex = text->starts_with("0x");
        const auto seed =
            sim::parse_number<std::uint64_t>(text->substr(hex ? 2 : 0), hex ? 16 : 10);
        if (seed) return seed;
    }
    return context.expect(value,
                          "a seed: a whole number from 0 to 2^64 - 1, such as 7 or \"0x5eed\"");
}

Value SeedCodec::write(std::uint64_t seed) {
    if (seed <= static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max())) {
        return Value::of(static_cast<std::int64_t>(seed));
    }
    return Value::of(fmt::format("{:#x}", seed));
}

Table SeedCodec::schema(Language) {
    return either(number_schema(0, std::numeric_limits<std::int64_t>::max()),
                  pattern_schema("^(0x[0-9a-fA-F]{1,16}|[0-9]{1,20})$"));
}

// --- Quantities.

std::optional<sim::Duration> read_duration(ParseContext& context, const Value& value,
                                           sim::Duration least, sim::Duration most) {
    const std::string* text = value.text();
    const auto duration = text ? read_duration(*text) : std::nullopt;
    if (!duration) {
        return context.expect(
            value, "a duration in quotes with a unit (ns us ms s m h d), such as \"250ms\"");
    }
    if (*duration < least || *duration > most) {
        return context.expect(
            value, fmt::format("a duration from {} to {}", to_text(least), to_text(most)));
    }
    return duration;
}

Value write_duration(sim::Duration duration) {
    return Value::of(to_text(duration));
}

Table duration_schema() {
    return pattern_schema("^-?[0-9]+(\\.[0-9]+)? *(ns|us|ms|s|m|h|d)$");
}

std::optional<std::int64_t> read_bytes(ParseContext& context, const Value& value,
                                       std::int64_t least, std::int64_t most) {
    std::optional<std::int64_t> bytes;
    if (const std::int64_t* number = value.number()) bytes = *number;
    if (const std::string* text = value.text()) bytes = read_bytes(*text);
    if (!bytes) {
        return context.expect(value,
                              "a size: a number of bytes, or with a unit such as \"256KiB\"");
    }
    if (*bytes < least || *bytes > most) {
        return context.expect(
            value, fmt::format("a size from {} to {}", bytes_to_text(least), bytes_to_text(most)));
    }
    return bytes;
}

std::optional<std::int64_t> read_bandwidth(ParseContext& context, const Value& value,
                                           std::int64_t most) {
    constexpr std::string_view kPerSecond = "/s";
    std::optional<std::int64_t> bytes;
    if (const std::int64_t* number = value.number()) bytes = *number;
    if (const std::string* text = value.text(); text && text->ends_with(kPerSecond)) {
        bytes = read_bytes(std::string_view(*text).substr(0, text->size() - kPerSecond.size()));
    }
    if (bytes && *bytes >= 1 && *bytes <= most) return bytes;
    return context.expect(value, fmt::format("a bandwidth such as \"100MB/s\", from 1B/s to {}/s",
                                             decimal_bytes_to_text(most)));
}

Value write_bytes(std::int64_t bytes) {
    return Value::of(bytes_to_text(bytes));
}

Value write_bandwidth(std::int64_t bytes_per_second) {
    return Value::of(decimal_bytes_to_text(bytes_per_second) + "/s");
}

Table bytes_schema() {
    return either(number_schema(0, std::numeric_limits<std::int64_t>::max()),
                  pattern_schema("^[0-9]+(\\.[0-9]+)? *([kKMGT]?B|[KMGT]iB)?(/s)?$"));
}

std::optional<sim::Chance> ChanceCodec::read(ParseContext& context, const Value& value) {
    std::optional<sim::Chance> chance;
    if (const std::int64_t* number = value.number()) {
        chance = format::read_percent(fmt::format("{}%", *number));
    } else if (const auto* fraction = std::get_if<Fraction>(&value.is)) {
        chance = format::read_percent(fraction->text + "%");
    } else if (const std::string* text = value.text()) {
        chance = format::read_percent(*text);
    }
    if (!chance)
        context.expect(value, "a chance in per cent, from 0 to 100, such as 15 or \"0.5%\"");
    return chance;
}

Value ChanceCodec::write(sim::Chance chance) {
    return Value::of(to_text(chance));
}

Table ChanceCodec::schema(Language) {
    Table number = schema_of_type("number");
    number.add("minimum", Value::of(std::int64_t{0}));
    number.add("maximum", Value::of(std::int64_t{100}));
    return either(number, pattern_schema("^[0-9]+(\\.[0-9]+)?%$"));
}

Table list_schema(Table of, std::size_t least) {
    Table schema = schema_of_type("array");
    schema.add("items", Value::of(std::move(of)));
    if (least > 0) schema.add("minItems", Value::of(static_cast<std::int64_t>(least)));
    return schema;
}

Table map_schema(Table of) {
    return schema_of_type("object").with("additionalProperties", Value::of(std::move(of)));
}

}  // namespace assize::scenarios::format
