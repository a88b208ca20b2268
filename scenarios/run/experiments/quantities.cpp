#include "scenarios/run/experiments/quantities.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "checkers/core/field.h"
#include "checkers/explain/advice/fixes.h"
#include "checkers/run/obstacles.h"
#include "model/config/key_definitions.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/plan/topology.h"
#include "sim/numbers.h"

namespace assize::scenarios {

namespace {

using checkers::Advice;

constexpr std::int64_t kFactor = 4;
constexpr std::string_view kConfig = "config.";

/// Values by their keys of --set.
using Leaves = std::map<std::string, std::string>;

void add_leaves(const std::string& path, const format::Value& value, Leaves& leaves) {
    if (const format::Table* table = value.table()) {
        for (const format::Entry& each : table->entries) {
            if (!checkers::names_in("sends when before rule").contains(each.key))
                add_leaves(path + "." + each.key, each.value, leaves);
        }
    } else if (const format::Array* array = value.array(); array && !path.contains(kConfig)) {
        for (std::size_t i = 0; i < array->size(); ++i) {
            if ((*array)[i].table()) add_leaves(fmt::format("{}.{}", path, i), (*array)[i], leaves);
        }
    } else if (const auto text = setting_text(value)) {
        leaves[path] = *text;
    }
}

Leaves leaves_of(std::string_view tables, const ChangeablePlan& source) {
    Leaves leaves;
    for (const std::string& name : checkers::names_in(tables)) {
        const format::Entry* entry = source.file.table()->find(name);
        if (entry) add_leaves(name, entry->value, leaves);
    }
    return leaves;
}

/// A quarter of a time that outlasts the run would change nothing, so the run's length counts then.
sim::Duration shortened(sim::Duration time, sim::Duration run) {
    const sim::Duration second = sim::Duration::seconds(1);
    const bool outlasts = time > run * 2 || time < -run * 2;
    const sim::Duration part =
        outlasts ? std::clamp(time, -run, run) / (kFactor * 2) : time / kFactor;
    const sim::Duration length = std::max(part, -part);
    const sim::Duration unit = length > second * 5 ? second : second / 10;
    return length > second ? unit * (part / unit) : part;
}

/// Returns a value that is easier on the cluster by kFactor, or "" if the key has no such value.
std::string easier_value(std::string_view key, const std::string& value, sim::Duration run) {
    const auto is_among = [&](std::string_view keys) {
        return checkers::names_in(keys).contains(key);
    };
    if (is_among("at then since starts joins leaves")) return "";
    if (key == "wait") return value == "in_sync" ? "" : "in_sync";
    if (key == "capacity") {
        const auto bytes = format::read_bytes(value);
        const bool is_limited = bytes && *bytes < std::int64_t{1} << 50;
        return is_limited ? fmt::format("{}KiB", (*bytes * kFactor + 1023) / 1024) : "";
    }
    if (const auto number = sim::parse_number<std::int64_t>(value)) {
        if (key == "partitions") return std::to_string(*number * kFactor);
        const bool is_amount = is_among(
            "rate value_bytes records_per_transaction bandwidth_divisor per_mille "
            "parts_per_million");
        return is_amount && *number / kFactor != 0 ? std::to_string(*number / kFactor) : "";
    }
    if (const auto time = format::read_duration(value); time && *time != sim::Duration::zero())
        return format::to_text(is_among("every after lifetime") ? *time * kFactor
                                                                : shortened(*time, run));
    if (value.ends_with("/s")) {
        const auto bytes = format::read_bytes(std::string_view(value).substr(0, value.size() - 2));
        if (bytes && *bytes < std::int64_t{1} << 50)
            return checkers::rate_in_words(*bytes * kFactor);
    }
    const auto percent = value.ends_with('%')
                             ? sim::parse_number<std::int64_t>(value.substr(0, value.size() - 1))
                             : std::nullopt;
    return percent > 0 ? fmt::format("{:g}%", static_cast<double>(*percent) / kFactor) : "";
}

std::vector<Advice> easier_values(const Leaves& leaves, std::string_view prefix,
                                  const ChangeablePlan& source) {
    std::vector<Advice> all;
    for (const auto& [path, value] : leaves) {
        if (!path.starts_with(prefix) || path.contains(kConfig)) continue;
        const std::string key = path.substr(path.rfind('.') + 1),
                          easier = easier_value(key, value, source.scenario.phases.faults);
        if (!easier.empty())
            all.push_back({"",
                           "",
                           prefix.empty() ? path : key,
                           value,
                           easier,
                           "",
                           {fmt::format("{}={}", path, easier)}});
    }
    return all;
}

model::config::Scope scope_of(std::string_view table) {
    using enum model::config::Scope;
    if (table.starts_with("cluster.")) return kBroker;
    if (table.starts_with("topic.")) return kTopic;
    return table.starts_with("producer.") || table.ends_with("producer_") ? kProducer : kConsumer;
}

/// Returns Advice::where for a table such as "producer.1.".
std::string owner_of(const std::string& table, const Scenario& scenario) {
    const std::size_t start = table.find('.') + 1;
    const auto index =
        sim::parse_number<std::size_t>(table.substr(start, table.find('.', start) - start));
    if (!index) {
        constexpr std::string_view kNodes = "cluster.nodes.";
        return table.starts_with(kNodes)
                   ? table.substr(kNodes.size(), table.size() - kNodes.size() - 1)
                   : "brokers";
    }
    const auto first_of = [&](const auto& tables, const std::vector<std::string>& names) {
        std::size_t first = 0;
        for (std::size_t i = 0; i < *index; ++i)
            first += static_cast<std::size_t>(tables.at(i).count);
        return first < names.size() ? names[first] : "";
    };
    if (table.starts_with("topic.")) return "topic " + scenario.topics.at(*index).name;
    if (table.starts_with("pipeline.")) return "pipeline " + scenario.pipelines.at(*index).name;
    return table.starts_with("producer.")
               ? first_of(scenario.producers, format::names_of_producers(scenario))
               : first_of(scenario.consumers, format::names_of_consumers(scenario));
}

/// Returns true for numbers, flags and choices, as opposed to names, paths and secrets.
bool is_worth_trying(const model::config::KeyDefinition& key) {
    using enum model::config::KeyType;
    if (!key.default_text || key.type == kPassword || key.name.starts_with("ssl.") ||
        key.name.starts_with("sasl.") || key.name.starts_with("security."))
        return false;
    // Another number of internal partitions only moves a coordinator to another broker.
    if (key.name.ends_with(".num.partitions")) return false;
    const bool is_text = key.type == kString || key.type == kList || key.type == kClass;
    return !is_text || !key.allowed.empty() || key.name == "partition.assignment.strategy";
}

}  // namespace

std::vector<Advice> weaker_forms_of(std::size_t fault, const Plan& plan,
                                    const ChangeablePlan& source) {
    if (fault >= source.scenario.faults.size()) return {};
    const std::string prefix = fmt::format("fault.{}.", fault);
    Leaves leaves = leaves_of("fault", source);
    const FaultPlan& own = plan.faults[fault];
    const auto* start = std::get_if<AtTime>(&own.begins);
    const bool lasts = kind_of(own.action).lasting == model::Lasting::kUntilEnd;
    if (const auto* roll = std::get_if<fault::RollingRestart>(&own.action)) {
        leaves.erase(prefix + "for");
        leaves[prefix + "rolling_restart.wait"] =
            fault::RollingRestart::kWaitWords.at(std::to_underlying(roll->wait));
    } else if (lasts && start && !own.lasts) {
        leaves[prefix + "for"] = format::to_text(plan.phases.faults - start->at);
    }
    return easier_values(leaves, prefix, source);
}

std::vector<Advice> defaults_of_settings(const ChangeablePlan& source) {
    std::vector<Advice> all;
    for (const auto& [path, value] :
         leaves_of("cluster topic producer consumer pipeline", source)) {
        const std::size_t config = path.find(kConfig);
        if (config == path.npos) continue;
        const std::string table = path.substr(0, config),
                          name = path.substr(config + kConfig.size());
        const auto* key = find_key(scope_of(table), name);
        if (!key || !is_worth_trying(*key) || *key->default_text == value) continue;
        const std::string usual(*key->default_text);
        Advice change{"", owner_of(table, source.scenario),   name, value, usual,
                      "", {fmt::format("{}={}", path, usual)}};
        // A rarer check would only move the effect beyond the end of the run.
        if (checkers::is_interval(name) && is_raised(change)) continue;
        if (!checkers::protects_records(name) ||
            (name.contains("retention.m") && is_raised(change)))
            change.cost = checkers::cost_of_change(name, is_raised(change));
        all.push_back(std::move(change));
    }
    return all;
}

std::vector<Advice> easier_conditions(const ChangeablePlan& source) {
    Leaves leaves = leaves_of("cluster topic producer consumer pipeline", source);
    for (const auto& each : leaves_of("security", source)) {
        if (each.first.starts_with("security.certificate.")) leaves.insert(each);
    }
    return easier_values(leaves, "", source);
}

}  // namespace assize::scenarios
