#include "scenarios/format/settings_codec.h"

#include <charconv>
#include <utility>

#include "model/config/key_text.h"
#include "model/config/release.h"
#include "model/config/unsupported.h"
#include "scenarios/format/librdkafka_keys.h"
#include "scenarios/format/tables.h"
#include "scenarios/plan/cluster_mode.h"

namespace assize::scenarios::format {

namespace {

// No suggestions for longer keys, since the comparison with all keys would take too long.
constexpr std::size_t kKeyLettersMost = 200;

void flatten(ParseContext& context, const Table& table, const std::string& prefix,
             FlatSettings& flat) {
    for (const Entry& each : table.entries) {
        const std::string key = prefix + each.key;
        if (key.size() > kKeyLettersMost) {
            context.refuse(each.location, "Kafka has no key that long");
            continue;
        }
        if (const Table* below = each.value.table()) {
            flatten(context, *below, key + ".", flat);
            continue;
        }
        const auto text = setting_text(each.value);
        if (!text) {
            context.expect(each.value, "a text, a number, true or false, or an array of texts");
            continue;
        }
        context.limit_text(each.value.location, *text);  // An array has become one text.
        const auto before = flat.locations.find(key);
        // An option overrides the file, even with another spelling of the key.
        if (before != flat.locations.end() && before->second.option > each.location.option)
            continue;
        if (before != flat.locations.end() && before->second.option == each.location.option) {
            context.refuse(each.location, fmt::format("the key '{}' is listed twice", key));
            continue;
        }
        flat.settings[key] = *text;
        flat.locations[key] = each.location;
    }
}

std::string describe_key(model::config::Scope scope, const model::config::KeyFacts& key) {
    const auto reason = reason_without_effect(scope, key.name);
    std::string description =
        reason ? fmt::format("no effect here: {}", *reason) : std::string(key.documentation);
    if (const auto allowed = allowed_values(key); !allowed.empty()) description += "; " + allowed;
    if (key.default_text && !key.default_text->empty()) {
        description += fmt::format("; default: {}", *key.default_text);
    }
    return description;
}

Table key_schema(model::config::Scope scope, const model::config::KeyFacts& key) {
    using model::config::KeyType;
    Array types;
    types.push_back(Value::of("string"));
    switch (key.type) {
        case KeyType::kBoolean: types.push_back(Value::of("boolean")); break;
        case KeyType::kInt:
        case KeyType::kShort:
        case KeyType::kLong: types.push_back(Value::of("integer")); break;
        case KeyType::kDouble: types.push_back(Value::of("number")); break;
        case KeyType::kList: types.push_back(Value::of("array")); break;
        case KeyType::kPassword:
        case KeyType::kString:
        case KeyType::kClass: types.push_back(Value::of("integer")); break;  // acks = 1
    }
    Table schema;
    schema.add("description", Value::of(describe_key(scope, key)));
    schema.add("type", Value::of(std::move(types)));
    return schema;
}

void refuse_too_many_partitions(ParseContext& context, const FlatSettings& flat) {
    for (const char* key : {"num.partitions", "offsets.topic.num.partitions",
                            "transaction.state.log.num.partitions"}) {
        const auto found = flat.settings.find(key);
        if (found == flat.settings.end()) continue;
        const std::string& text = found->second;
        const std::size_t begin = text.find_first_not_of(" \t\r\n+");
        if (begin == std::string::npos) continue;
        std::int32_t count = 0;  // Stays 0 for a text that validate_settings() refuses.
        std::from_chars(text.data() + begin, text.data() + text.size(), count);
        if (count <= kPartitionsMost) continue;
        context.refuse(flat.locations.find(key)->second,
                       fmt::format("'{}' is {}; a simulated topic has at most {} partitions", key,
                                   count, kPartitionsMost));
    }
}

}  // namespace

std::optional<FlatSettings> read_flat(ParseContext& context, const Value& value) {
    const Table* table = value.table();
    if (!table) {
        context.expect(value, "a table of Kafka's keys");
        return std::nullopt;
    }
    FlatSettings flat;
    flatten(context, *table, "", flat);
    return flat;
}

std::string message_of(model::config::Scope scope, const model::config::ConfigError& error) {
    using model::config::Scope;
    const bool is_client = scope == Scope::kProducer || scope == Scope::kConsumer;
    const LibrdkafkaKey* key = is_client ? find_librdkafka_key(error.key) : nullptr;
    if (!key || find_key(scope, error.key) || !find_key(scope, key->java)) return error.message;
    return fmt::format(
        "{} is a key of librdkafka; scenarios have Java's: did you mean {}{}?", error.key,
        key->java, key->factor == 1 ? "" : fmt::format(", with {} times the value", key->factor));
}

Value write_settings(const model::config::Settings& settings) {
    Table table;
    for (const auto& [key, text] : settings) table.add(key, Value::of(text));
    return Value::of(std::move(table));
}

void note_node_keys(ParseContext& context, const FlatSettings& flat) {
    refuse_too_many_partitions(context, flat);
    for (const auto& [key, location] : flat.locations) {
        context.node_keys.push_back({.node = context.node, .key = key, .location = location});
    }
}

void refuse_unsupported_keys(ParseContext& context, const FlatSettings& flat) {
    for (const auto& [key, value] : flat.settings) {
        if (auto refusal = model::config::refusal_of(key)) {
            context.refuse(flat.locations.find(key)->second, std::move(*refusal));
        }
    }
}

void refuse_unavailable_keys(ParseContext& context, model::config::Scope scope,
                             const FlatSettings& flat) {
    for (const auto& setting : flat.settings) {
        const auto validate = [scope, setting](const Scenario& scenario) -> std::string {
            const auto& [key, value] = setting;
            const auto release = release_of(scenario.cluster.zookeepers);
            const auto why = model::config::why_unavailable(release, scope, key, value);
            // A key that has no effect with any value asks for no feature, and only gets a note.
            if (!why || model::config::why_unavailable(release, scope, key, "")) return "";
            return fmt::format("{}={} is not possible: {}", key, value, *why);
        };
        context.validate_later(flat.locations.find(setting.first)->second, validate);
    }
}

// TOML reads a dotted key without quotes as nested tables, so these are allowed as well.
Table settings_schema(model::config::Scope scope) {
    Table properties;
    for (const model::config::KeyFacts& each : model::config::facts_of(scope)) {
        properties.add(std::string(each.name), Value::of(key_schema(scope, each)));
    }
    Table schema = schema_of_type("object");
    schema.add("properties", Value::of(std::move(properties)));
    schema.add("additionalProperties", Value::of(schema_of_type("object")));
    return schema;
}

}  // namespace assize::scenarios::format
