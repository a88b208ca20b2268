
#include "scenarios/plan/format/read_scenario.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstring>
#include <utility>

#include "model/security/jaas.h"
#include "scenarios/plan/format/overrides.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/format/toml_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios {

namespace format {

namespace {

// Returns "leader_crash" for "scenarios/leader_crash.toml".
std::string name_of_file(std::string_view path) {
    const auto slash = path.rfind('/');
    std::string_view name = slash == std::string_view::npos ? path : path.substr(slash + 1);
    if (name.ends_with(".toml")) name.remove_suffix(5);
    return std::string(name);
}

// Checks that the file is of the expected type (scenario or plan). Returns true if the rest of the
// file can be checked.
bool validate_language(ParseContext& context, const Table& table) {
    const Entry* version = table.find("plan");
    if (table.entries.empty()) {
        context.reject({.line = 1, .column = 1},
                       context.is_plan() ? "the file is empty; expected a plan"
                                         : "the file says nothing; expected a scenario: [cluster], "
                                           "[[topic]], [[producer]], [[fault]] and so on");
        return false;
    }
    if (!context.is_plan()) {
        if (!version) return true;
        context.reject(version->location, "this is a plan, not a scenario");
        return false;
    }
    if (!version) {
        context.reject(
            {.line = 1, .column = 1},
            fmt::format("this is not a plan: the line 'plan = {}' is missing", kPlanVersion));
        return false;
    }
    const std::int64_t* number = version->value.number();
    if (number && *number == kPlanVersion) return true;
    context.reject(version->value.location,
                   fmt::format("this plan has version {}, but this program reads version {}; "
                               "generate it again from its scenario and seed",
                               describe(version->value), kPlanVersion));
    return false;
}

/// Returns the labels that error messages use for the lines of server.properties and for the --set
/// options.
std::vector<std::string> options_of(std::span<const std::string> settings,
                                    const BrokerFile& broker_file) {
    std::vector<std::string> options;
    for (const BrokerFile::Property& each : broker_file.properties) {
        options.push_back(fmt::format("{}:{}", broker_file.path, each.line));
    }
    Secrets secrets;
    for (const std::string& each : settings) {
        options.push_back("--set " + without_passwords(each, secrets));
    }
    return options;
}

/// Corrects the error messages about malformed JAAS lines. A malformed line may contain a password,
/// so the whole line is replaced by a stand-in such as "[hidden-1]" before validation. The error
/// message therefore describes the stand-in. This function substitutes a message that describes the
/// real line without quoting it.
void correct_jaas_errors(const std::string& path, const Value& value, const Secrets& secrets,
                         std::vector<FileError>& errors) {
    if (const Table* table = value.table()) {
        for (const Entry& each : table->entries) {
            correct_jaas_errors(path + "." + each.key, each.value, secrets, errors);
        }
    }
    const std::string* real = value.text() ? secrets.password_of(*value.text()) : nullptr;
    if (!real || !path.ends_with("sasl.jaas.config")) return;
    const auto line = model::security::Jaas::parse(*real);
    const std::string key = path.substr(path.find("config.") + std::strlen("config."));
    const std::string start = fmt::format("Invalid value for configuration {}: ", key);
    for (FileError& each : errors) {
        if (!line && each.message.starts_with(start)) each.message = start + line.error();
    }
}

/// Extends the default faults phase so that it includes every time that the scenario mentions.
void fit_faults_phase(Scenario& scenario) {
    // The time that is added after the last time in the scenario. With Kafka's default timeouts, it
    // is long enough for the cluster to notice a failed broker.
    constexpr sim::Duration kAfterLast = sim::Duration::seconds(10);
    const sim::Duration usual = scenario.phases.faults;
    const auto fit = [&](sim::Duration time) {
        if (time >= usual)
            scenario.phases.faults = std::max(scenario.phases.faults, time + kAfterLast);
    };
    for (const FaultPlan& each : scenario.faults) {
        sim::Duration lasts = each.lasts.value_or(sim::Duration::zero());
        if (const auto* roll = std::get_if<fault::RollingRestart>(&each.action)) {
            const ClusterScenario& cluster = scenario.cluster;
            lasts = roll->down + roll->pause + cluster.start_up + kAfterLast;
            if (cluster.logs) lasts += cluster.logs->close_time;
            lasts = lasts * std::ssize(format::names_of_nodes(scenario));
        }
        const auto* event = std::get_if<AtEvent>(&each.begins);
        if (!event) fit(std::get<AtTime>(each.begins).at + lasts);
        if (event) fit(event->since + event->then + lasts);
        // The event that triggers the fault may occur at the very end of the default faults phase.
        // Extend the phase so that the whole fault fits even in that case.
        if (event && each.lasts)
            scenario.phases.faults = std::max(scenario.phases.faults, usual + event->then + lasts);
    }
    std::ranges::for_each(scenario.phases.checks, fit);
    for (const RandomFaults& each : scenario.random_faults) fit(each.lasts.most);
    for (const ProducerScenario& each : scenario.producers) {
        if (each.starts) fit(*each.starts);
    }
    const auto fit_members = [&](const auto& each) {
        std::ranges::for_each(each.joins, fit);
        std::ranges::for_each(each.leaves, fit);
    };
    std::ranges::for_each(scenario.consumers, fit_members);
    std::ranges::for_each(scenario.pipelines, fit_members);
}

/// Returns the location of `key` in the table [hunt.vary]. Returns SourceLocation{} if the key
/// comes from a command-line option instead of the file.
SourceLocation location_of_varied(std::string_view key, std::string_view text,
                                  std::string_view path) {
    const auto whole = read_toml(text, path);
    const Table* table = whole ? &*whole : nullptr;
    const Entry* entry = nullptr;
    for (const std::string_view name : {std::string_view("hunt"), std::string_view("vary"), key}) {
        entry = table ? table->find(name) : nullptr;
        table = entry ? entry->value.table() : nullptr;
    }
    return entry ? entry->location : SourceLocation{};
}

bool sets_faults_phase(const Table& file) {
    const Entry* phases = file.find("phases");
    return phases && phases->value.has("faults");
}

/// Suggests full keys for an incomplete setting, such as producer.0.config.acks for "acks=1" or
/// "producer.acks=1". Each candidate is tested against the scenario in `text`, so all returned keys
/// are valid.
std::vector<std::string> full_keys_for(const std::string& setting, std::string_view text,
                                       std::string_view path) {
    const auto is_accepted = [&](const std::string& each) {
        return read_file(Language::kScenario, text, path, {&each, 1}, {}, nullptr).has_value();
    };
    std::vector<std::string> keys;
    // If the setting is valid by itself, its key is already complete, and there is nothing to
    // suggest. The error must then come from a conflict with another option.
    if (is_accepted(setting)) return keys;
    for (std::string table :
         {"cluster.", "topic.0.", "producer.0.", "consumer.0.", "pipeline.0.", "phases."}) {
        std::string rest = setting;
        if (const std::string name = table.substr(0, table.find('.') + 1); rest.starts_with(name)) {
            rest.erase(0, name.size());
            if (const std::size_t end = rest.find_first_not_of("0123456789");
                end > 0 && end != rest.npos) {
                table = name + rest.substr(0, end + 1);
                rest.erase(0, end + 1);
            }
        }
        for (const std::string& full : {table + rest, table + "config." + rest}) {
            if (is_accepted(full)) keys.push_back(full.substr(0, full.find('=')));
        }
    }
    return keys;
}

}  // namespace

sim::Result<Scenario, std::vector<FileError>> read_file(Language language, std::string_view text,
                                                        std::string_view path,
                                                        std::span<const std::string> settings,
                                                        const BrokerFile& broker_file,
                                                        Secrets* secrets) {
    auto table = read_toml(text, path);
    if (!table) return sim::Failure(std::vector{std::move(table.error())});
    const std::size_t lines = broker_file.properties.size();
    ParseContext context(language, std::string(path), options_of(settings, broker_file), lines);
    if (!validate_language(context, *table)) return sim::Failure(context.errors());

    Value all{.is = std::move(*table), .location = {.line = 1, .column = 1}};
    Secrets unused;
    if (!secrets) secrets = &unused;
    secrets->reserve(text);
    // Passwords are replaced by "[hidden-1]", "[hidden-2]" and so on, in the order in which they
    // are found. Hide the passwords in the files first, and then those in the options. If a user
    // repeats the command with "[hidden-N]" in its options, the numbers and the plan then stay the
    // same.
    apply_broker_file(broker_file, all);
    hide_passwords(all, *secrets);
    apply_settings(context, settings, lines, all);
    if (!settings.empty()) hide_passwords(all, *secrets);
    context.limit_texts(all);
    if (!confine_names(context, all)) return sim::Failure(context.errors());
    Scenario scenario{.name = name_of_file(path)};
    read_onto(context, all, scenario);
    add_implied_app(scenario);
    if (!context.is_plan() && !sets_faults_phase(*all.table())) fit_faults_phase(scenario);
    context.validate(scenario);
    if (context.names_are_certain()) {
        validate_cluster(context, all, scenario);
        validate_topic_configs(context, all, scenario);
    }
    if (!context.has_failed()) return scenario;
    std::vector<FileError> errors = context.errors();
    correct_jaas_errors("", all, *secrets, errors);
    return sim::Failure(std::move(errors));
}

}  // namespace format

sim::Result<Scenario, std::vector<FileError>> read_scenario(std::string_view text,
                                                            std::string_view path,
                                                            std::span<const std::string> settings,
                                                            const BrokerFile& broker_file,
                                                            Secrets* secrets) {
    auto read =
        format::read_file(format::Language::kScenario, text, path, settings, broker_file, secrets);
    if (read) return read;
    const std::vector<std::string> options = format::options_of(settings, {});
    for (std::size_t i = 0; i < settings.size(); ++i) {
        const auto error = std::ranges::find(read.error(), options[i], &FileError::path);
        if (error == read.error().end()) continue;
        const auto keys = format::full_keys_for(settings[i], text, path);
        if (!keys.empty())
            error->message =
                fmt::format("the key is incomplete; did you mean {}?", fmt::join(keys, " or "));
    }
    return read;
}

std::vector<FileError> check_varied_values(const HuntScenario& hunt, std::string_view text,
                                           std::string_view path,
                                           const std::vector<std::string>& settings,
                                           const BrokerFile& broker_file) {
    // Pairs of a key and one "key=value" setting for that key.
    std::vector<std::pair<std::string, std::string>> all;
    for (const auto& [key, values] : hunt.vary) {
        for (const std::string& value : values) all.emplace_back(key, key + "=" + value);
    }
    const auto read_with = [&](std::vector<std::string> more) {
        more.insert(more.begin(), settings.begin(), settings.end());
        return read_scenario(text, path, more, broker_file);
    };
    std::vector<FileError> errors;
    for (const auto& each : all) {
        const auto alone = read_with({each.second});
        const auto makes_it_valid = [&](const auto& other) {
            return other.first != each.first && read_with({each.second, other.second});
        };
        if (alone || std::ranges::any_of(all, makes_it_valid)) continue;
        const format::SourceLocation location = format::location_of_varied(each.first, text, path);
        errors.push_back(
            {.path = std::string(path),
             .line = location.line,
             .column = location.column,
             .message = fmt::format("{}: {}", each.second, alone.error().front().message)});
    }
    return errors;
}

}  // namespace assize::scenarios
