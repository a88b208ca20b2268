#include "scenarios/format/features_codec.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "model/config/release.h"
#include "scenarios/format/settings_codec.h"
#include "scenarios/plan/cluster_mode.h"

namespace assize::scenarios::format {

namespace {

using model::metadata::Feature;

/// Features that have an effect in the model.
constexpr std::array kChoices = {model::metadata::kEligibleLeaderReplicasVersion,
                                 model::metadata::kTransactionVersion};

/// Fails: if the feature cannot be set or does not have that level.
sim::Result<std::int16_t, std::string> read_level(const std::string& name,
                                                  const std::string& text) {
    if (!model::metadata::find_feature(name)) {
        return sim::Failure(fmt::format("Kafka has no feature '{}'; a scenario can set {}", name,
                                        fmt::join(kChoices, ", ")));
    }
    if (std::ranges::find(kChoices, name) == kChoices.end()) {
        return sim::Failure(fmt::format(
            "'{}' cannot be set, since it has no effect in the simulation; a scenario can set {}",
            name, fmt::join(kChoices, ", ")));
    }
    std::int16_t level = 0;
    const char* end = text.data() + text.size();
    const auto [parsed, error] = std::from_chars(text.data(), end, level);
    if (error != std::errc() || parsed != end) {
        return sim::Failure(fmt::format("expected a level of '{}', found '{}'", name, text));
    }
    TRY(model::metadata::check_feature_level(name, level));
    return level;
}

void refuse_if_unavailable(ParseContext& context, SourceLocation location, const std::string& name,
                           std::int16_t level) {
    context.validate_later(location, [name, level](const Scenario& scenario) -> std::string {
        const auto release = release_of(scenario.cluster.zookeepers);
        const auto why = model::config::why_feature_unavailable(release, name, level);
        return why ? fmt::format("{}={} is not possible: {}", name, level, *why) : "";
    });
}

}  // namespace

std::optional<FeaturesCodec::type> FeaturesCodec::read(ParseContext& context, const Value& value) {
    const auto flat = read_flat(context, value);
    if (!flat) return std::nullopt;
    type levels;
    for (const auto& [name, text] : flat->settings) {
        const auto level = read_level(name, text);
        if (level) {
            levels.emplace(name, *level);
            refuse_if_unavailable(context, flat->locations.find(name)->second, name, *level);
        } else {
            context.refuse(flat->locations.find(name)->second, level.error());
        }
    }
    return levels;
}

Value FeaturesCodec::write(const type& levels) {
    Table table;
    for (const auto& [name, level] : levels) table.add(name, Value::of(std::int64_t(level)));
    return Value::of(std::move(table));
}

// TOML reads a dotted name without quotes as nested tables, so these are allowed as well.
Table FeaturesCodec::schema(Language) {
    Table properties;
    for (const std::string_view name : kChoices) {
        const Feature& feature = *model::metadata::find_feature(name);
        Table level = schema_of_type("integer");
        level.add("minimum", Value::of(std::int64_t(feature.min_supported)));
        level.add("maximum", Value::of(std::int64_t(feature.max_supported)));
        level.add("default", Value::of(std::int64_t(*feature.initial_level)));
        properties.add(std::string(name), Value::of(std::move(level)));
    }
    Table schema = schema_of_type("object");
    schema.add("properties", Value::of(std::move(properties)));
    schema.add("additionalProperties", Value::of(schema_of_type("object")));
    return schema;
}

}  // namespace assize::scenarios::format
