#include "scenarios/plan/format/settings_codec.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "model/config/key_text.h"
#include "model/config/release.h"
#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/format/librdkafka_keys.h"
#include "sim/numbers.h"

namespace assize::scenarios::format {

namespace {

// Longer keys are rejected without a suggestion, because comparing them with all known keys would
// take too long.
constexpr std::size_t kMaxKeyLetters = 200;

void flatten(ParseContext& context, const Table& table, const std::string& prefix,
             FlatSettings& flat) {
    for (const Entry& each : table.entries) {
        const std::string key = prefix + each.key;
        if (key.size() > kMaxKeyLetters) {
            context.reject(each.location, "Kafka has no key that long");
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
        // Check the length again, because an array has now been joined into one string.
        context.limit_text(each.value.location, *text);
        const auto* before = sim::lookup(flat.locations, key);
        // A key can appear twice, once quoted ("a.b") and once as nested tables (a.b). In that case
        // a command-line option overrides the file, and a later option overrides an earlier one.
        if (before && before->option > each.location.option) continue;
        if (before && before->option == each.location.option) {
            context.reject(each.location, fmt::format("the key '{}' is listed twice", key));
            continue;
        }
        flat.settings[key] = *text;
        flat.locations[key] = each.location;
    }
}

std::string describe_key(model::config::Scope scope, const model::config::KeyDefinition& key) {
    const auto reason = reason_without_effect(scope, key.name);
    std::string description =
        reason ? fmt::format("no effect here: {}", *reason) : std::string(key.documentation);
    if (const auto allowed = allowed_values(key); !allowed.empty()) description += "; " + allowed;
    if (key.default_text && !key.default_text->empty()) {
        description += fmt::format("; default: {}", *key.default_text);
    }
    return description;
}

Table key_schema(model::config::Scope scope, const model::config::KeyDefinition& key) {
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
        // A string setting may also be written as a number, as in acks = 1.
        case KeyType::kClass: types.push_back(Value::of("integer")); break;
    }
    Table schema;
    schema.add("description", Value::of(describe_key(scope, key)));
    schema.add("type", Value::of(std::move(types)));
    return schema;
}

void reject_too_many_partitions(ParseContext& context, const FlatSettings& flat) {
    for (const char* key : {"num.partitions", "offsets.topic.num.partitions",
                            "transaction.state.log.num.partitions"}) {
        const auto found = flat.settings.find(key);
        if (found == flat.settings.end()) continue;
        const std::string& text = found->second;
        const std::size_t begin = text.find_first_not_of(" \t\r\n+");
        if (begin == std::string::npos) continue;
        // The count stays 0 if the text is not a number. validate_settings() reports that error.
        std::int32_t count = 0;
        std::from_chars(text.data() + begin, text.data() + text.size(), count);
        if (count <= kMaxPartitions) continue;
        context.reject(flat.locations.find(key)->second,
                       fmt::format("'{}' is {}; a simulated topic has at most {} partitions", key,
                                   count, kMaxPartitions));
    }
}

using model::metadata::Feature;

/// The features that a scenario can set. Only these features have an effect in the model.
constexpr std::array kChoices = {model::metadata::kEligibleLeaderReplicasVersion,
                                 model::metadata::kTransactionVersion};

/// Parses the level of a feature.
/// Fails: The feature cannot be set, or does not support that level.
sim::Result<std::int16_t, std::string> read_level(const std::string& name,
                                                  const std::string& text) {
    if (!model::metadata::find_feature(name)) {
        return sim::Failure(fmt::format("Kafka has no feature '{}'; a scenario can set {}", name,
                                        fmt::join(kChoices, ", ")));
    }
    if (!sim::contains(kChoices, name)) {
        return sim::Failure(fmt::format(
            "'{}' cannot be set, since it has no effect in the simulation; a scenario can set {}",
            name, fmt::join(kChoices, ", ")));
    }
    const auto level = sim::parse_number<std::int16_t>(text);
    if (!level)
        return sim::Failure(fmt::format("expected a level of '{}', found '{}'", name, text));
    TRY(model::metadata::check_feature_level(name, *level));
    return *level;
}

void reject_if_unavailable(ParseContext& context, SourceLocation location, const std::string& name,
                           std::int16_t level) {
    context.validate_later(location, [name, level](const Scenario& scenario) -> std::string {
        const auto release = release_of(scenario.cluster.zookeepers);
        const auto why = model::config::why_feature_unavailable(release, name, level);
        return why ? fmt::format("{}={} is not possible: {}", name, level, *why) : "";
    });
}

}  // namespace

std::optional<FlatSettings> read_flat(ParseContext& context, const Value& value) {
    const Table* table = value.table();
    if (!table) return context.expect(value, "a table of Kafka's keys");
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

void reject_impossible_keys(ParseContext& context, model::config::Scope scope,
                            const FlatSettings& flat) {
    for (const auto& setting : flat.settings) {
        const auto validate = [scope, setting](const Scenario& scenario) -> std::string {
            const auto& [key, value] = setting;
            const auto release = release_of(scenario.cluster.zookeepers);
            if (model::config::range_depends_on_release(scope, key)) {
                const auto valid = canonical_settings(release, scope, {setting});
                if (!valid) return valid.error().message;
            }
            const auto why = model::config::why_unavailable(release, scope, key, value);
            // Reject the setting only if its value is the problem, because the value turns on a
            // feature that this Kafka release does not have. If even an empty value is unavailable,
            // the key itself is the problem. Such a key causes only a note, not an error.
            if (!why || model::config::why_unavailable(release, scope, key, "")) return "";
            return fmt::format("{}={} is not possible: {}", key, value, *why);
        };
        context.validate_later(flat.locations.find(setting.first)->second, validate);
    }
    if (scope == model::config::Scope::kBroker) reject_too_many_partitions(context, flat);
    for (const auto& [key, location] : flat.locations) {
        if (scope == model::config::Scope::kBroker) {
            context.node_keys.push_back({.node = context.node, .key = key, .location = location});
        } else if (auto rejection = model::config::rejection_of(key)) {
            context.reject(location, std::move(*rejection));
        }
    }
}

// The schema also allows nested tables, because TOML reads an unquoted dotted key that way.
Table settings_schema(model::config::Scope scope) {
    Table properties;
    for (const model::config::KeyDefinition& each : model::config::definitions_of(scope)) {
        properties.add(std::string(each.name), Value::of(key_schema(scope, each)));
    }
    return object_schema(std::move(properties), Value::of(schema_of_type("object")));
}

std::optional<FeaturesCodec::type> FeaturesCodec::read(ParseContext& context, const Value& value) {
    const auto flat = read_flat(context, value);
    if (!flat) return std::nullopt;
    type levels;
    for (const auto& [name, text] : flat->settings) {
        const auto level = read_level(name, text);
        if (level) {
            levels.emplace(name, *level);
            reject_if_unavailable(context, flat->locations.find(name)->second, name, *level);
        } else {
            context.reject(flat->locations.find(name)->second, level.error());
        }
    }
    return levels;
}

Value FeaturesCodec::write(const type& levels) {
    Table table;
    for (const auto& [name, level] : levels) table.add(name, Value::of(std::int64_t(level)));
    return Value::of(std::move(table));
}

// The schema also allows nested tables, because TOML reads an unquoted dotted name that way.
Table FeaturesCodec::schema(Language) {
    Table properties;
    for (const std::string_view name : kChoices) {
        const Feature& feature = *model::metadata::find_feature(name);
        Table level = number_schema(feature.min_supported, feature.max_supported);
        level.add("default", Value::of(std::int64_t(*feature.initial_level)));
        properties.add(std::string(name), Value::of(std::move(level)));
    }
    return object_schema(std::move(properties), Value::of(schema_of_type("object")));
}

}  // namespace assize::scenarios::format
