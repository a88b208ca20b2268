#pragma once

#include <map>
#include <optional>
#include <string>

#include "model/config/parse.h"
#include "model/config/ranges.h"
#include "model/config/unsupported.h"
#include "model/metadata/features.h"
#include "scenarios/plan/format/codecs.h"
#include "scenarios/plan/format/parse_context.h"
#include "scenarios/plan/format/value.h"

namespace assize::scenarios::format {

/// A table of Kafka settings in which nested tables have been flattened. As a result,
/// `"min.insync.replicas" = 2` and `min.insync.replicas = 2` mean the same. In the file, a value is
/// a number, a boolean, a string or an array of strings.
struct FlatSettings {
    model::config::Settings settings = {};
    std::map<std::string, SourceLocation, std::less<>> locations = {};
};
std::optional<FlatSettings> read_flat(ParseContext& context, const Value& value);

Value write_settings(const model::config::Settings& settings);
Table settings_schema(model::config::Scope scope);

/// Returns true if `key` is an unknown broker setting that should be ignored instead of rejected.
/// Two kinds of keys are ignored: keys of earlier Kafka releases, and unknown keys in a plan or in
/// the user's server.properties.
template <class C>
bool is_ignored_key(const ParseContext& context, const std::string& key, const FlatSettings& flat) {
    constexpr model::config::Scope kOf = model::config::kScope<C>;
    const auto location = flat.locations.find(key);
    if (kOf != model::config::Scope::kBroker || model::config::find_key(kOf, key)) return false;
    if (model::config::reason_retired(key)) return true;
    return location != flat.locations.end() && context.allows_unknown_key(location->second);
}

/// Returns the message for a configuration error. If the key is a librdkafka name, the message also
/// gives the name that the Java client uses.
std::string message_of(model::config::Scope scope, const model::config::ConfigError& error);

/// Reports unknown keys and invalid values. C is a configuration type that
/// model::config::parse_onto() accepts.
template <class C>
void validate_settings(ParseContext& context, const FlatSettings& flat) {
    model::config::Settings left = flat.settings;
    // reject_impossible_keys() checks these keys later, when the release is known.
    std::erase_if(left, [](const auto& each) {
        return model::config::range_depends_on_release(model::config::kScope<C>, each.first);
    });
    bool failed = false;
    while (true) {
        const auto parsed = model::config::parse_onto(C(), left);
        if (parsed) return;
        const model::config::ConfigError& error = parsed.error();
        const bool is_about_one =
            error.message.starts_with("Invalid value") || error.message.starts_with("Unknown");
        // Once an invalid key has been reported, report only errors about single keys, not
        // conflicts between several keys.
        if (failed && !is_about_one) return;
        const auto location = flat.locations.find(error.key);
        if (is_ignored_key<C>(context, error.key, flat)) {
            left.erase(error.key);
            continue;
        }
        const SourceLocation fallback =
            flat.locations.empty() ? SourceLocation{} : flat.locations.begin()->second;
        context.reject(location == flat.locations.end() ? fallback : location->second,
                       message_of(model::config::kScope<C>, error));
        failed = true;
        if (!is_about_one || left.erase(error.key) == 0) return;
    }
}

/// Rejects settings that are valid in Kafka, but that this simulation cannot use. These are
/// features of the other cluster mode (KRaft or ZooKeeper), too many partitions, and unsupported
/// client settings. Also rejects values that are outside the range of the cluster's release, and
/// records the locations of node settings in `context`.
void reject_impossible_keys(ParseContext& context, model::config::Scope scope,
                            const FlatSettings& flat);

/// The Kafka settings of a producer, a consumer, a topic or a node. Each setting is validated.
template <class C>
struct SettingsCodec {
    using type = model::config::Settings;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::size_t errors = context.error_count();
        auto flat = read_flat(context, value);
        if (flat) {
            validate_settings<C>(context, *flat);
            reject_impossible_keys(context, model::config::kScope<C>, *flat);
        }
        context.discount_errors_since(errors);
        if (!flat) return std::nullopt;
        return std::move(flat->settings);
    }
    static Value write(const type& settings) { return write_settings(settings); }
    static Table schema(Language) { return settings_schema(model::config::kScope<C>); }
};

/// A table of Kafka features and their levels, such as `eligible.leader.replicas.version = 0`. A
/// feature that has no effect in the simulation is rejected.
struct FeaturesCodec {
    using type = model::metadata::FeatureLevels;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& levels);
    static Table schema(Language language);
};

}  // namespace assize::scenarios::format
