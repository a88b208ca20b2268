#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/parse.h"
#include "scenarios/format/codecs.h"
#include "scenarios/format/parse_context.h"
#include "scenarios/format/value.h"
#include "sim/time.h"

namespace assize::scenarios::format {

// Codecs and rules shared by [[consumer]], [[producer]] and [[pipeline]].

/// A non-empty text. `What::kName` is its name in messages.
template <class What>
struct FilledCodec {
    using type = std::string;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && !text->empty()) return *text;
        context.expect(value, fmt::format("{} in quotes", What::kName));
        return std::nullopt;
    }
    static Value write(const type& text) { return Value::of(text); }
    static Table schema(Language) { return schema_of_type("string"); }
};
struct GroupName {
    static constexpr std::string_view kName = "the name of a group";
};
using GroupNameCodec = FilledCodec<GroupName>;
struct TransactionalId {
    static constexpr std::string_view kName = "a transactional id";
};
using TransactionalIdCodec = FilledCodec<TransactionalId>;

/// One time, or an array of them.
struct TimesCodec {
    using type = std::vector<sim::Duration>;
    using One = DurationCodec<0>;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& times);
    static Table schema(Language language);
};

/// Rejects a time, relative to the start of the faults phase, that is after the end of that phase.
void validate_time(ParseContext& context, SourceLocation location, sim::Duration time);

/// The clients that a table defines.
struct ClientCount {
    std::int32_t count;
    std::string_view noun;  // Such as "consumer".
    std::string_view key;   // The key with their number.
};
/// Rejects the keys `joins` and `leaves` unless they are one time or one for each client, within
/// the faults phase, and no client leaves before it joins.
void validate_joins_and_leaves(ParseContext& context, const Value& table,
                               const std::vector<sim::Duration>& joins,
                               const std::vector<sim::Duration>& leaves,
                               const ClientCount& clients);

/// Rejects a transactional producer that cannot be idempotent, at the setting that prevents it.
/// `config`: the key with Kafka's settings.
void validate_idempotence(ParseContext& context, const Value& table, std::string_view config,
                          const model::config::Settings& settings);

}  // namespace assize::scenarios::format
