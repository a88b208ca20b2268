#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "scenarios/plan/format/codecs.h"
#include "scenarios/plan/format/parse_context.h"
#include "scenarios/plan/format/value.h"

namespace assize::scenarios::format {

/// The types of file in which a key is allowed.
enum class In : std::uint8_t { kBoth, kScenarios, kPlans };
enum class Presence : std::uint8_t { kOptional, kRequired };

/// One key of a table that is read into the struct S. This is the only definition of the key's
/// name, type and documentation. The reader, the writer, the schema and the docs all use it.
template <class S>
struct Field {
    std::string_view name;
    std::string_view documentation;
    Presence presence = Presence::kOptional;
    In in = In::kBoth;
    void (*read)(ParseContext& context, const Value& value, S& into);
    /// Returns the value to write, or std::nullopt if the key should be omitted. The key is omitted
    /// if the member is empty, or if the member has the same value in `base`. `base` may be null.
    std::optional<Value> (*write)(const S& from, const S* base);
    Table (*schema)(Language language);
    /// True for a switch of our own tests. It is read, but is not offered for scenarios.
    bool is_hidden = false;
};

template <class S>
using Fields = std::vector<Field<S>>;

/// A tag type. It selects the overload `Fields<S> fields_of(TableOf<S>)`, which defines the keys of
/// the struct S.
template <class S>
struct TableOf {};

/// Returns the fields of a struct, in the order in which they are read and written.
template <class S>
const Fields<S>& fields() {
    static const Fields<S> kFields = fields_of(TableOf<S>());
    return kFields;
}

/// Validates a struct as a whole after its fields have been read. This default does nothing. A
/// struct that needs validation must have its own overload of this function. Declare the overload
/// in tables.h if another source file reads the struct.
template <class S>
void validate_table(ParseContext&, const Value&, S&) {}

namespace field_detail {

template <class T>
struct IsOptional : std::false_type {};
template <class T>
struct IsOptional<std::optional<T>> : std::true_type {};

template <class S, class T>
S struct_of(T S::*);
template <class S, class T>
T type_of(T S::*);

template <class T>
bool is_empty(const T& value) {
    if constexpr (IsOptional<T>::value) {
        return !value.has_value();
    } else if constexpr (requires { value.empty(); }) {
        return value.empty();
    } else {
        return false;
    }
}

bool is_allowed_in(In in, Language language);
/// Returns a message such as "unknown key 'brokrs'; did you mean 'brokers'?".
std::string unknown_key(std::string_view key, const std::vector<std::string>& known);
std::string wrong_language(std::string_view key, In in);

}  // namespace field_detail

template <auto member, class Codec>
constexpr auto field(std::string_view name, std::string_view documentation,
                     Presence presence = Presence::kOptional, In in = In::kBoth) {
    using S = decltype(field_detail::struct_of(member));
    using T = decltype(field_detail::type_of(member));
    return Field<S>{
        .name = name,
        .documentation = documentation,
        .presence = presence,
        .in = in,
        .read =
            [](ParseContext& context, const Value& value, S& into) {
                if (auto read = Codec::read(context, value)) into.*member = std::move(*read);
            },
        .write = [](const S& from, const S* base) -> std::optional<Value> {
            const T& mine = from.*member;
            if (field_detail::is_empty(mine)) return std::nullopt;
            if (base && mine == base->*member) return std::nullopt;
            if constexpr (field_detail::IsOptional<T>::value) {
                return Codec::write(*mine);
            } else {
                return Codec::write(mine);
            }
        },
        .schema = [](Language language) { return Codec::schema(language); },
    };
}

/// Returns an optional field that is allowed only in scenarios or only in plans.
template <auto member, class Codec>
constexpr auto field(std::string_view name, std::string_view documentation, In in) {
    return field<member, Codec>(name, documentation, Presence::kOptional, in);
}

template <class S>
Field<S> hidden_field(Field<S> field) {
    field.is_hidden = true;
    return field;
}

/// Returns true if the schema and the error messages list the key.
template <class S>
bool is_offered(const Field<S>& field, Language language) {
    return field_detail::is_allowed_in(field.in, language) &&
           (!field.is_hidden || language == Language::kPlan);
}

template <class S>
std::vector<std::string> names_of_fields(Language language) {
    std::vector<std::string> names;
    for (const Field<S>& each : fields<S>()) {
        if (is_offered(each, language)) names.emplace_back(each.name);
    }
    return names;
}

template <class S>
const Field<S>* find_field(std::string_view name) {
    return sim::find_by(fields<S>(), name, &Field<S>::name);
}

/// Reads a table into `into`. If a key is missing, the corresponding member keeps its value.
template <class S>
void read_onto(ParseContext& context, const Value& value, S& into) {
    const Table* table = value.table();
    if (!table) {
        context.expect(value, "a table");
        return;
    }
    for (const Entry& each : table->entries) {
        const Field<S>* known = find_field<S>(each.key);
        if (!known) {
            context.reject(each.location, field_detail::unknown_key(
                                              each.key, names_of_fields<S>(context.language())));
        } else if (!field_detail::is_allowed_in(known->in, context.language())) {
            context.reject(each.location, field_detail::wrong_language(each.key, known->in));
        }
    }
    for (const Field<S>& each : fields<S>()) {
        if (!field_detail::is_allowed_in(each.in, context.language())) continue;
        if (const Entry* entry = table->find(each.name)) {
            each.read(context, entry->value, into);
        } else if (each.presence == Presence::kRequired) {
            context.reject(value.location, fmt::format("the key '{}' is missing: {}", each.name,
                                                       each.documentation));
        }
    }
    validate_table(context, value, into);
}

/// Writes the fields that differ from `base`, or all fields if `base` is null. Keys that only
/// scenario files may have are left out, because Assize writes only plan files.
template <class S>
Table write_fields(const S& from, const S* base = nullptr) {
    Table table;
    for (const Field<S>& each : fields<S>()) {
        if (!field_detail::is_allowed_in(each.in, Language::kPlan)) continue;
        // Required keys are always written.
        const bool must = each.presence == Presence::kRequired;
        if (auto value = each.write(from, must ? nullptr : base)) {
            table.add(std::string(each.name), std::move(*value));
        }
    }
    return table;
}

template <class S>
Table schema_of_fields(Language language) {
    Table properties;
    Array required;
    for (const Field<S>& each : fields<S>()) {
        if (!is_offered(each, language)) continue;
        Table schema;
        schema.add("description", Value::of(each.documentation));
        for (Entry& entry : each.schema(language).entries) schema.entries.push_back(entry);
        properties.add(std::string(each.name), Value::of(std::move(schema)));
        if (each.presence == Presence::kRequired) required.push_back(Value::of(each.name));
    }
    Table schema = schema_of_type("object");
    schema.add("properties", Value::of(std::move(properties)));
    if (!required.empty()) schema.add("required", Value::of(std::move(required)));
    schema.add("additionalProperties", Value::of(false));
    return schema;
}

/// Returns a field for a member that is itself a struct. When the field is read, the inner members
/// whose keys are missing keep their values. When the field is written, the inner members that
/// equal those of the base are omitted (see write_fields()).
template <auto member>
constexpr auto field_onto(std::string_view name, std::string_view documentation) {
    using S = decltype(field_detail::struct_of(member));
    using T = decltype(field_detail::type_of(member));
    return Field<S>{
        .name = name,
        .documentation = documentation,
        .read = [](ParseContext& context, const Value& value,
                   S& into) { read_onto(context, value, into.*member); },
        .write = [](const S& from, const S* base) -> std::optional<Value> {
            Table table = write_fields(from.*member, base ? &(base->*member) : nullptr);
            if (table.entries.empty()) return std::nullopt;
            return Value::of(std::move(table));
        },
        .schema = [](Language language) { return schema_of_fields<T>(language); },
    };
}

/// A table that represents the struct S. Missing keys get their default values from S{}, and
/// members with default values are not written.
template <class S>
struct StructCodec {
    using type = S;
    static std::optional<S> read(ParseContext& context, const Value& value) {
        S read{};
        read_onto(context, value, read);
        return read;
    }
    static Value write(const S& from) {
        const S base{};
        return Value::of(write_fields(from, &base));
    }
    static Table schema(Language language) { return schema_of_fields<S>(language); }
};

/// Like StructCodec, but all members are written.
template <class S>
struct ExplicitCodec : StructCodec<S> {
    static Value write(const S& from) { return Value::of(write_fields(from)); }
};

/// Like StructCodec, but a file may also give just the value of the first field instead of a table.
/// An example is `crash = "broker-1"`. All other fields then have their default values.
template <class S>
struct ShortCodec {
    using type = S;
    static std::optional<S> read(ParseContext& context, const Value& value) {
        if (value.table()) return StructCodec<S>::read(context, value);
        for (std::size_t i = 1; i < fields<S>().size(); ++i) {
            const Field<S>& each = fields<S>()[i];
            if (each.presence != Presence::kRequired) continue;
            context.reject(value.location,
                           fmt::format("expected a table with '{}' and '{}', found {}",
                                       fields<S>().front().name, each.name, describe(value)));
            return std::nullopt;
        }
        S read{};
        fields<S>().front().read(context, value, read);
        validate_table(context, value, read);
        return read;
    }
    static Value write(const S& from) {
        Value table = StructCodec<S>::write(from);
        const std::vector<Entry>& entries = table.table()->entries;
        if (entries.size() == 1 && entries[0].key == fields<S>().front().name) {
            return entries[0].value;
        }
        return table;
    }
    static Table schema(Language language) {
        Table whole = schema_of_fields<S>(language);
        for (std::size_t i = 1; i < fields<S>().size(); ++i) {
            if (fields<S>()[i].presence == Presence::kRequired) return whole;
        }
        return either(fields<S>().front().schema(language), std::move(whole));
    }
};

}  // namespace assize::scenarios::format
