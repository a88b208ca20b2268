#include "scenarios/plan/format/tables.h"

#include <fmt/format.h>

#include <algorithm>

#include "model/config/client_config.h"
#include "model/config/parse.h"
#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/units.h"

namespace assize::scenarios::format {

namespace {

std::string validate_random_partition(const std::string& text, const Scenario& scenario) {
    constexpr std::string_view kOf = " of ";
    const std::string_view rest = std::string_view(text).substr(kRandomPartition.size());
    if (rest.empty()) return scenario.topics.empty() ? "a [[topic]] is missing" : "";
    if (rest.starts_with(kOf)) {
        // Accept only a topic that the scenario defines, not one that a real client may create.
        // Choosing a random partition requires a known number of partitions.
        Scenario closed = scenario;
        closed.real_clients.reset();
        return validate_topic(rest.substr(kOf.size()), closed);
    }
    return fmt::format("expected '{0}' or '{0} of TOPIC', found '{1}'", kRandomPartition, text);
}

void validate_times(ParseContext& context, const Value& table, std::string_view key,
                    const std::vector<sim::Duration>& times, const ClientCount& clients) {
    if (times.empty()) return;
    if (times.size() > 1 && times.size() != static_cast<std::size_t>(clients.count)) {
        context.reject(location_of(table, key),
                       fmt::format("expected one time, or one for each of the {} {}s ('{}'), "
                                   "found {}",
                                   clients.count, clients.noun, clients.key, times.size()));
    }
    validate_time(context, location_of(table, key), std::ranges::max(times));
}

// Requires: Each array contains either a single time or one time for each client.
bool leaves_before_it_joins(const std::vector<sim::Duration>& joins,
                            const std::vector<sim::Duration>& leaves) {
    if (joins.empty() || leaves.empty()) return false;
    for (std::size_t i = 0; i < std::max(joins.size(), leaves.size()); ++i) {
        if (*time_of_client(leaves, i) <= *time_of_client(joins, i)) return true;
    }
    return false;
}

std::optional<model::config::ConfigError> error_of(const model::config::Settings& settings) {
    const auto config = model::config::parse<model::config::ProducerConfig>(settings);
    if (config) return std::nullopt;
    return config.error();
}

// Finds the setting that causes a configuration error, by removing one setting at a time until the
// rest is valid. Returns the location of that setting, or `otherwise` if no single removal helps.
SourceLocation location_of_config_error(const FlatSettings& flat,
                                        const model::config::Settings& settings,
                                        SourceLocation otherwise) {
    for (const auto& [key, location] : flat.locations) {
        model::config::Settings others = settings;
        others.erase(key);
        if (!error_of(others)) return location;
    }
    return otherwise;
}

}  // namespace

SourceLocation location_of(const Value& table, std::string_view key) {
    const Entry* entry = table.table() ? table.table()->find(key) : nullptr;
    return entry ? entry->value.location : table.location;
}

std::optional<Target> TargetCodec::read(ParseContext& context, const Value& value) {
    const std::string* text = value.text();
    if (!text) return context.expect(value, "a target in quotes, such as \"leader(orders-0)\"");
    const auto target = parse_target(*text);
    if (context.is_plan() && target && target->is_random()) {
        context.reject(value.location, fmt::format("'{}' is only allowed in scenarios", *text));
        return std::nullopt;
    }
    context.validate_later(value.location, validate_target, *text);
    return *text;
}

std::optional<Target> TargetListCodec::read(ParseContext& context, const Value& value) {
    const auto parts = TargetsCodec::read(context, value);
    if (!parts || parts->empty()) return std::nullopt;
    return list_of(*parts);
}

Value TargetListCodec::write(const Target& target) {
    const std::vector<Target> parts = parts_of(target);
    return parts.size() == 1 ? Value::of(target) : TargetsCodec::write(parts);
}

std::optional<std::string> PartitionCodec::read(ParseContext& context, const Value& value) {
    auto text = TextCodec::read(context, value);
    if (!text) return std::nullopt;
    const bool random = !context.is_plan() && text->starts_with(kRandomPartition);
    context.validate_later(value.location, [text = *text, random](const Scenario& scenario) {
        return random ? validate_random_partition(text, scenario)
                      : validate_partition(text, scenario);
    });
    return text;
}

void validate_time(ParseContext& context, SourceLocation location, sim::Duration time) {
    context.validate_later(location, [time](const Scenario& scenario) {
        if (time < scenario.phases.faults) return std::string();
        return fmt::format("the faults phase lasts {}: {} is after its end",
                           to_text(scenario.phases.faults), to_text(time));
    });
}

void validate_joins_and_leaves(ParseContext& context, const Value& table,
                               const std::vector<sim::Duration>& joins,
                               const std::vector<sim::Duration>& leaves,
                               const ClientCount& clients) {
    const std::size_t errors = context.error_count();
    validate_times(context, table, "joins", joins, clients);
    validate_times(context, table, "leaves", leaves, clients);
    if (context.error_count() == errors && leaves_before_it_joins(joins, leaves)) {
        context.reject(location_of(table, "leaves"),
                       fmt::format("a {} leaves after it has joined", clients.noun));
    }
}

void validate_idempotence(ParseContext& context, const Value& table, std::string_view config,
                          const model::config::Settings& settings) {
    model::config::Settings transactional = settings;
    transactional["transactional.id"] = "any";
    const auto error = error_of(transactional);
    // Report only an error that the transactional id causes. If the settings are invalid without
    // the id too, SettingsCodec reports that error.
    if (!error || error_of(settings)) return;
    const Entry* entry = table.table()->find(config);
    const auto flat = entry ? read_flat(context, entry->value) : std::nullopt;
    context.reject(
        flat ? location_of_config_error(*flat, transactional, table.location) : table.location,
        error->message);
}

}  // namespace assize::scenarios::format
