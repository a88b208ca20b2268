// This file defines the table [app], and validates the faults that target the application.

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "model/metadata/topic_name.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

constexpr std::array kUntilWords{"caught_up", "exit"};

constexpr std::array kGuaranteeWords{"exactly-once", "at-least-once", "at-most-once"};
constexpr std::array kOrderWords{"key", "partition"};

struct IdentityCodec : TextCodec {
    using type = IdentityPlan;
    /// The words for IdentityPlan::Part, in the order of the enum. If a word ends with a colon, a
    /// file must put a name after it, as in "json:order.id".
    static constexpr std::array<std::string_view, 4> kParts{"key", "value", "header:", "json:"};

    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string text = value.text() ? *value.text() : "";
        const std::string part = text.substr(0, std::min(text.find(':'), text.size()) + 1);
        const auto known = std::ranges::find(kParts, part);
        const type made{IdentityPlan::Part(known - kParts.begin()), text.substr(part.size())};
        const bool lacks_name = made.part == IdentityPlan::Part::kJson
                                    ? ("." + made.name + ".").find("..") != std::string::npos
                                    : part.ends_with(':') && made.name.empty();
        if (known != kParts.end() && !lacks_name) return made;
        return context.expect(value, R"("key", "value", "header:NAME" or "json:FIELD.FIELD")",
                              lacks_name ? "" : did_you_mean(part, {kParts.begin(), kParts.end()}));
    }
    static Value write(const type& identity) {
        return Value::of(std::string(kParts[static_cast<std::size_t>(identity.part)]) +
                         identity.name);
    }
};

/// Checks only that the topic name is valid and not internal. The topic needs no [[topic]] table,
/// because the application may create the topic itself.
void validate_app_topic(ParseContext& context, const Entry& entry) {
    if (model::metadata::is_valid_topic_name(entry.key) && !entry.key.starts_with("__")) return;
    context.reject(
        entry.location,
        fmt::format("expected the name of a topic that is not internal, found '{}'", entry.key));
}

void validate_start_offset(ParseContext& context, const Entry& entry) {
    context.validate_later(entry.location, [name = entry.key](const Scenario& scenario) {
        return parse_partition(name)
                   ? validate_partition(name, scenario)
                   : fmt::format("expected a partition such as orders-0, found '{}'", name);
    });
}

void validate_identity(ParseContext& context, SourceLocation location, const std::string& topic) {
    context.validate_later(location, [topic](const Scenario& scenario) -> std::string {
        if (scenario.app->identity.contains(topic)) return "";
        const std::vector<std::string> known = sim::keys_of(scenario.app->identity);
        return fmt::format(R"(the records of '{0}' have no identity{1}; add one to [app], such )"
                           R"(as identity = {{ "{0}" = "value" }})",
                           topic, did_you_mean(topic, known));
    });
}

bool is_app_target(const Target& target) {
    return std::ranges::any_of(parts_of(target), [](const Target& each) {
        return each == kAppTarget || each == kRandomApp || is_name_of_copy(each);
    });
}

bool names_app(FaultPlan fault) {
    const auto* event = std::get_if<AtEvent>(&fault.begins);
    const auto concerns_app = [](const EventPattern& each) {
        return each.concerns_app() || (each.by && is_app_target(*each.by));
    };
    if (event && (concerns_app(event->when) || (event->before && concerns_app(*event->before))))
        return true;
    return std::ranges::any_of(references_of(fault.action).all_targets(),
                               [](const Target* each) { return is_app_target(*each); });
}

void reject_with_app(ParseContext& context, SourceLocation location, std::string message) {
    // Report the error only if the scenario tests a user's application. Otherwise a name such as
    // "app-1" is not an application, but a worker of a [[pipeline]].
    context.validate_later(location, [message = std::move(message)](const Scenario& scenario) {
        return scenario.app ? message : "";
    });
}

}  // namespace

Fields<DeliveryPlan> fields_of(TableOf<DeliveryPlan>) {
    using D = DeliveryPlan;
    return {
        field<&D::from, TextCodec>(
            "from", "the topic of the inputs; default: the ids that it reports as accepted"),
        field<&D::to, OneOrListCodec<TextCodec>>(
            "to", "the topic of the outputs, or several topics of which any one counts"),
        field<&D::group, TextCodec>(
            "group", "instead of 'to': the group whose records it reports as processed"),
        field<&D::guarantee, WordCodec<DeliveryGuarantee, kGuaranteeWords>>(
            "guarantee", R"("exactly-once", "at-least-once" or "at-most-once")",
            Presence::kRequired),
        field<&D::order, WordCodec<DeliveryOrder, kOrderWords>>(
            "order",
            R"(inputs stay in order if they have the same "key", or the same "partition")"),
    };
}

void validate_table(ParseContext& context, const Value& value, DeliveryPlan& delivery) {
    if (!delivery.to.empty() && delivery.group) {
        context.reject(location_of(value, "group"),
                       "'to' and 'group' contradict each other: a delivery has one output");
    } else if (delivery.to.empty() && !delivery.group) {
        context.reject(value.location, "a delivery needs 'to' (a topic) or 'group'");
    } else if (delivery.group && !delivery.from) {
        context.reject(value.location, "the key 'from' is missing: the topic that the group reads");
    } else if (delivery.from && std::ranges::count(delivery.to, *delivery.from) > 0) {
        context.reject(location_of(value, "to"), "expected another topic than 'from'");
    } else if (!delivery.group) {
        for (const std::string& topic : delivery.to) {
            validate_identity(context, location_of(value, "to"), topic);
            if (std::ranges::count(delivery.to, topic) > 1)
                return context.reject(location_of(value, "to"), "a topic is listed twice");
        }
        if (delivery.from) validate_identity(context, location_of(value, "from"), *delivery.from);
    }
    context.validate_later(value.location, [delivery](const Scenario& scenario) {
        const auto differs = [&](const DeliveryPlan& other) {
            return other.from == delivery.from && other.to == delivery.to &&
                   other.group == delivery.group && other.guarantee != delivery.guarantee;
        };
        return std::ranges::any_of(scenario.app->deliveries, differs)
                   ? "another delivery has the same input and output, and another guarantee"
                   : "";
    });
}

Fields<AppPlan> fields_of(TableOf<AppPlan>) {
    using A = AppPlan;
    using Offsets = MapCodec<NumberCodec<std::int64_t, 0, 1'000'000'000>, validate_start_offset>;
    return {
        field<&A::copies, NumberCodec<std::int32_t, 1, kMaxAppCopies>>(
            "copies", "the number of its processes: app-1, app-2 ...; default: 1"),
        field<&A::until, WordCodec<AppUntil, kUntilWords>>(
            "until",
            R"(the end of the session: "exit" of all copies, or also "caught_up" with the )"
            "producers, which is the default if there are any"),
        field<&A::timeout, DurationCodec<1'000'000'000>>(
            "timeout", "the longest time without progress while its brokers are up; default: 60s"),
        field<&A::identity, MapCodec<IdentityCodec, validate_app_topic>>(
            "identity",
            R"(by topic, the part that identifies a record: "key", "value", "header:NAME" or )"
            R"("json:FIELD.FIELD")"),
        field<&A::deliveries, ListCodec<ExplicitCodec<DeliveryPlan>>>(
            "delivery", "a promise of the application about its inputs and outputs"),
        field<&A::offsets, MapCodec<Offsets>>(
            "offsets", "by group and partition, the committed offsets that it finds at its start"),
    };
}

void validate_table(ParseContext& context, const Value& value, AppPlan& app) {
    context.validate_later(value.location, [](const Scenario& scenario) {
        return std::ranges::any_of(names_of_workers(scenario), is_name_of_copy)
                   ? "a [[pipeline]] has the name 'app', which is that of the application"
                   : "";
    });
    if (app.until != AppUntil::kCaughtUp) return;
    context.validate_later(location_of(value, "until"), [](const Scenario& scenario) {
        return scenario.producers.empty() ? "'caught_up' needs a [[producer]] to catch up with"
                                          : "";
    });
}

void add_implied_app(Scenario& scenario) {
    const auto draws_app = [](const RandomFaults& each) {
        return std::ranges::any_of(each.targets, is_app_target);
    };
    if (!scenario.app &&
        (std::ranges::any_of(scenario.faults, names_app) ||
         std::ranges::any_of(scenario.random_faults, draws_app)) &&
        std::ranges::none_of(names_of_workers(scenario), is_name_of_copy)) {
        scenario.app.emplace();
    }
    if (scenario.app && !scenario.real_clients) scenario.real_clients = RealClientsRole::kInstead;
}

void validate_for_app(ParseContext& context, SourceLocation location, FaultAction action) {
    if (kind_of(action).area == model::FaultArea::kNetwork) return;
    const std::string_view name = name_of(action);
    if (name == "crash" || name == "pause" || name == "shut_down") return;
    for (const Target* target : references_of(action).all_targets()) {
        if (!is_app_target(*target)) continue;
        reject_with_app(context, location,
                        fmt::format("'{}' cannot affect the application; crash, pause, shut_down "
                                    "and the faults of the network can",
                                    name));
    }
}

void validate_for_app(ParseContext& context, SourceLocation location, const RandomFaults& faults) {
    constexpr std::array<std::string_view, 8> kKinds{"crash",     "pause", "shut_down", "cut",
                                                     "slow_link", "stall", "reset",     "corrupt"};
    if (std::ranges::none_of(faults.targets, is_app_target)) return;
    for (const std::string& kind : faults.kinds) {
        if (std::ranges::count(kKinds, kind) > 0) continue;
        reject_with_app(context, location,
                        fmt::format("'{}' cannot be drawn for the application; these can: {}", kind,
                                    fmt::join(kKinds, ", ")));
    }
}

}  // namespace assize::scenarios::format
