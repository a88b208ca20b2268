#include <algorithm>

#include "scenarios/format/tables.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

std::string validate_broker(std::int32_t id, const Scenario& scenario) {
    const auto nodes = cluster_of(scenario.cluster).nodes;
    const bool there = std::ranges::any_of(nodes, [id](const model::NodeConfig& node) {
        return node.is_broker() && node.id.value() == id;
    });
    if (there) return "";
    return fmt::format("there is no broker {}; there are {}", id,
                       fmt::join(names_of_brokers(scenario), ", "));
}

std::string validate_random_partition(const std::string& text, const Scenario& scenario) {
    constexpr std::string_view kOf = " of ";
    const std::string_view rest = std::string_view(text).substr(kRandomPartition.size());
    if (rest.empty()) return scenario.topics.empty() ? "a [[topic]] is missing" : "";
    if (rest.starts_with(kOf)) {
        Scenario closed = scenario;  // A draw needs the number of partitions.
        closed.real_clients.reset();
        return validate_topic(rest.substr(kOf.size()), closed);
    }
    return fmt::format("expected '{0}' or '{0} of TOPIC', found '{1}'", kRandomPartition, text);
}

}  // namespace

SourceLocation location_of(const Value& table, std::string_view key) {
    const Entry* entry = table.table() ? table.table()->find(key) : nullptr;
    return entry ? entry->value.location : table.location;
}

std::optional<Target> TargetCodec::read(ParseContext& context, const Value& value) {
    const std::string* text = value.text();
    if (!text) {
        context.expect(value, "a target in quotes, such as \"leader(orders-0)\"");
        return std::nullopt;
    }
    const auto target = parse_target(*text);
    if (context.is_plan() && target && target->is_random()) {
        context.refuse(value.location, fmt::format("'{}' is only allowed in scenarios", *text));
        return std::nullopt;
    }
    context.validate_later(value.location, [name = *text](const Scenario& scenario) {
        return validate_target(name, scenario);
    });
    return *text;
}

std::optional<std::vector<Target>> TargetsCodec::read(ParseContext& context, const Value& value) {
    if (value.array()) return ListCodec<TargetCodec, 1>::read(context, value);
    auto one = TargetCodec::read(context, value);
    if (!one) return std::nullopt;
    return std::vector<Target>{std::move(*one)};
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

Table TargetsCodec::schema(Language language) {
    return either(TargetCodec::schema(language), ListCodec<TargetCodec, 1>::schema(language));
}

std::optional<std::string> TopicCodec::read(ParseContext& context, const Value& value) {
    auto name = TextCodec::read(context, value);
    if (!name) return std::nullopt;
    context.validate_later(value.location, [name = *name](const Scenario& scenario) {
        return validate_topic(name, scenario);
    });
    return name;
}

std::optional<std::string> GroupCodec::read(ParseContext& context, const Value& value) {
    auto name = TextCodec::read(context, value);
    if (!name) return std::nullopt;
    context.validate_later(value.location, [name = *name](const Scenario& scenario) {
        return validate_group(name, scenario);
    });
    return name;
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

std::optional<std::int32_t> BrokerCodec::read(ParseContext& context, const Value& value) {
    const auto id = NumberCodec<std::int32_t, 0>::read(context, value);
    if (!id) return std::nullopt;
    context.validate_later(value.location, [id = *id](const Scenario& scenario) {
        return validate_broker(id, scenario);
    });
    return id;
}

}  // namespace assize::scenarios::format
