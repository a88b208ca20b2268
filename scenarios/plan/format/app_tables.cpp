// This file defines the table [app], and validates the faults that target the application.

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "model/metadata/topic_name.h"
#include "scenarios/plan/format/shell_command_codec.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

constexpr std::array kUntilWords{"caught_up", "exit"};

constexpr std::array kGuaranteeWords{"exactly-once", "at-least-once", "at-most-once"};
constexpr std::array kOrderWords{"key", "partition"};
constexpr std::array kComparisonWords{"records", "distinct-records", "last-value-per-key"};

constexpr std::string_view kTopicOrCommand =
    R"(expected the name of a topic, or a command such as { command = "psql ..." })";

/// The table { command = "..." }, which takes the place of a topic.
struct ListingTable {
    std::string command = {};
};

Fields<ListingTable> fields_of(TableOf<ListingTable>) {
    return {field<&ListingTable::command, ShellCommandCodec>(
        "command", "a command that prints one record on each line", Presence::kRequired)};
}

struct ListingCodec {
    using type = std::string;
    using Listing = StructCodec<ListingTable>;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        return Listing::read(context, value).transform([](const ListingTable& table) {
            return table.command;
        });
    }
    static Value write(const type& command) { return Listing::write({command}); }
    static Table schema(Language language) { return Listing::schema(language); }
};

/// Returns a field that is read into `topics`, or into `command` if it is a ListingTable.
template <auto topics, class Codec, auto command>
auto topic_or_command(std::string_view name, std::string_view documentation,
                      Presence presence = Presence::kOptional) {
    using S = decltype(field_detail::struct_of(command));
    Field<S> made = field<topics, Codec>(name, documentation, presence);
    made.read = [](ParseContext& context, const Value& value, S& into) {
        if (!value.table()) return field<topics, Codec>("", "").read(context, value, into);
        into.*command = ListingCodec::read(context, value);
    };
    made.write = [](const S& from, const S* base) -> std::optional<Value> {
        if (from.*command) return ListingCodec::write(*(from.*command));
        return field<topics, Codec>("", "").write(from, base);
    };
    made.schema = [](Language language) {
        return either(Codec::schema(language), ListingCodec::schema(language));
    };
    return made;
}

/// Rejects a fault that names a service, but cannot affect one.
void reject_for_services(ParseContext& context, SourceLocation location, std::string_view fault,
                         const std::vector<Target*>& targets) {
    std::vector<Target> named;
    for (const Target* each : targets) std::ranges::copy(parts_of(*each), back_inserter(named));
    context.validate_later(location, [fault = std::string(fault), named](const Scenario& scenario) {
        const auto is_service = [&](const Target& each) {
            return find_service(scenario.app, each);
        };
        if (std::ranges::none_of(named, is_service)) return std::string();
        return fmt::format(
            "'{}' cannot affect a service; crash, pause, shut_down, cut, reset, "
            "slow_link and message can",
            fault);
    });
}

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
        if (!model::metadata::is_valid_topic_name(topic)) return std::string(kTopicOrCommand);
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
        topic_or_command<&D::from, TextCodec, &D::from_command>(
            "from",
            "the topic of the inputs, or a command that prints their identities; default: the ids "
            "that it reports as accepted"),
        topic_or_command<&D::to, OneOrListCodec<TextCodec>, &D::to_command>(
            "to",
            "the topic of the outputs, several topics of which any one counts, or a command that "
            "prints their identities"),
        field<&D::group, TextCodec>(
            "group", "instead of 'to': the group whose records it reports as processed"),
        field<&D::guarantee, WordCodec<DeliveryGuarantee, kGuaranteeWords>>(
            "guarantee", R"("exactly-once", "at-least-once" or "at-most-once")",
            Presence::kRequired),
        field<&D::order, WordCodec<DeliveryOrder, kOrderWords>>(
            "order",
            R"(inputs stay in order if they have the same "key", or the same "partition")"),
        field<&D::within, DurationCodec<1'000'000>>(
            "within",
            "how long a missing or a repeated output is waited for; default: at least 6m in "
            "virtual time"),
        field<&D::ignores_deletes, FlagCodec>(
            "ignore_deletes",
            "tombstones and the delete events of change data capture do not count; default: false"),
        field<&D::keeps_duplicates, FlagCodec>(
            "keep_duplicates",
            "if a producer has written an input twice, it may have two outputs; default: false"),
    };
}

void validate_table(ParseContext& context, const Value& value, DeliveryPlan& delivery) {
    const bool has_to = !delivery.to.empty() || delivery.to_command;
    if (has_to && delivery.group) {
        context.reject(location_of(value, "group"),
                       "'to' and 'group' contradict each other: a delivery has one output");
    } else if (!has_to && !delivery.group) {
        context.reject(value.location, "a delivery needs 'to' (a topic or a command) or 'group'");
    } else if (delivery.order && delivery.to_command && !delivery.from &&
               (!delivery.from_command || delivery.order == DeliveryOrder::kKey)) {
        context.reject(location_of(value, "order"),
                       delivery.from_command
                           ? R"(lines have no keys; order = "partition" compares all of them)"
                           : "'order' needs 'from' if the output is a command");
    } else if (delivery.ignores_deletes &&
               (delivery.group || (!delivery.from && delivery.to.empty()))) {
        context.reject(location_of(value, "ignore_deletes"),
                       "'ignore_deletes' needs a topic in 'from' or 'to', and no 'group'");
    } else if (delivery.to_command && delivery.to_command == delivery.from_command) {
        context.reject(location_of(value, "to"), "expected another command than 'from'");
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
                   other.from_command == delivery.from_command &&
                   other.to_command == delivery.to_command && other.group == delivery.group &&
                   other.guarantee != delivery.guarantee;
        };
        return std::ranges::any_of(scenario.app->deliveries, differs)
                   ? "another delivery has the same input and output, and another guarantee"
                   : "";
    });
}

Fields<ResultPlan> fields_of(TableOf<ResultPlan>) {
    using R = ResultPlan;
    return {
        topic_or_command<&R::topic, TextCodec, &R::command>(
            "of", "the topic that has the result, or a command that prints it",
            Presence::kRequired),
        field<&R::compare, WordCodec<ResultComparison, kComparisonWords>>(
            "compare",
            R"("records" in any order (the default), "distinct-records" or "last-value-per-key")"),
        field<&R::within, DurationCodec<1'000'000>>(
            "within", "how long a further result is waited for; default: as for a delivery"),
    };
}

Fields<AgreementPlan> fields_of(TableOf<AgreementPlan>) {
    using A = AgreementPlan;
    return {
        field<&A::command, ListingCodec>("of", "a command that prints the rows of a table",
                                         Presence::kRequired),
        topic_or_command<&A::topic, TextCodec, &A::other_command>(
            "with",
            "a topic that has these rows as the last records of their keys, or a command that "
            "prints them",
            Presence::kRequired),
        field<&A::columns, OneOrListCodec<IdentityCodec>>(
            "columns", "with a topic: the part of a record for each column, as in 'identity'"),
        field<&A::within, DurationCodec<1'000'000>>(
            "within", "how long a change is waited for; default: as for a delivery"),
    };
}

void validate_table(ParseContext& context, const Value& value, AgreementPlan& agreement) {
    if (agreement.topic && !model::metadata::is_valid_topic_name(*agreement.topic)) {
        context.reject(location_of(value, "with"), std::string(kTopicOrCommand));
    } else if (agreement.topic && !value.has("columns")) {
        context.reject(value.location, R"(the key 'columns' is missing, such as )"
                                       R"(["json:after.id", "json:after.status"])");
    } else if (agreement.other_command && value.has("columns")) {
        context.reject(location_of(value, "columns"), "'columns' is only allowed with a topic");
    } else if (agreement.other_command == agreement.command) {
        context.reject(location_of(value, "with"), "expected another command than 'of'");
    }
}

Fields<AppPlan> fields_of(TableOf<AppPlan>) {
    using A = AppPlan;
    using Offsets = MapCodec<NumberCodec<std::int64_t, 0, 1'000'000'000>, validate_start_offset>;
    return {
        field<&A::copies, NumberCodec<std::int32_t, 0, kMaxAppCopies>>(
            "copies",
            "the number of its processes: app-1, app-2 ...; default: 1, or 0 without COMMAND"),
        field<&A::until, WordCodec<AppUntil, kUntilWords>>(
            "until",
            R"(the end of the session: "exit" of all copies, or also "caught_up" with the )"
            "producers or the load, which is the default if there are any"),
        field<&A::timeout, DurationCodec<1'000'000'000>>(
            "timeout", "the longest time without progress while its brokers are up; default: 60s"),
        field<&A::identity, MapCodec<IdentityCodec, validate_app_topic>>(
            "identity",
            R"(by topic, the part that identifies a record: "key", "value", "header:NAME" or )"
            R"("json:FIELD.FIELD")"),
        field<&A::deliveries, ListCodec<ExplicitCodec<DeliveryPlan>>>(
            "delivery", "a guarantee of the application about its inputs and outputs"),
        field<&A::offsets, MapCodec<Offsets>>(
            "offsets", "by group and partition, the committed offsets that it finds at its start"),
        field<&A::services, ListCodec<StructCodec<ServicePlan>>>(
            "service", "a program that starts before the application, such as its database"),
        field<&A::setup, ShellCommandCodec>(
            "setup", "a command that runs once, after the services are ready"),
        field<&A::ready, StructCodec<ReadyPlan>>(
            "ready", "the signs that the application is ready, for which 'load' waits"),
        field<&A::stop_within, DurationCodec<1'000'000>>(
            "stop_within",
            "the time after SIGTERM at which it is killed, without failing the session"),
        field<&A::load, ShellCommandCodec>("load",
                                           "a command that produces the input; no fault hits it"),
        field<&A::check, ShellCommandCodec>("check",
                                            "a command that runs at the end, and must exit with 0"),
        field<&A::results, ListCodec<ExplicitCodec<ResultPlan>>>(
            "result", "a result that must be the same as in a run without faults"),
        field<&A::agreements, ListCodec<ExplicitCodec<AgreementPlan>>>(
            "agreement", "a table that must have the same rows as a topic or another table"),
        field<&A::folder, TextCodec>("folder", "the working folder of the commands", In::kPlans),
    };
}

void validate_table(ParseContext& context, const Value& value, AppPlan& app) {
    context.validate_later(value.location, [](const Scenario& scenario) {
        return std::ranges::any_of(names_of_workers(scenario), is_name_of_copy)
                   ? "a [[pipeline]] has the name 'app', which is that of the application"
                   : "";
    });
    if (!context.is_plan() && !commands_of(app).empty())
        app.folder = std::filesystem::path(context.path()).parent_path();
    if (const Entry* services = value.table()->find("service"))
        validate_services(context, services->value, app);
    if (app.copies == 0 && !has_program(app)) {
        context.reject(location_of(value, "copies"),
                       "without copies, the application needs a service that is no database");
    }
    if (app.copies == 0 && app.until == AppUntil::kExit)
        context.reject(location_of(value, "until"), "without COMMAND, nothing can exit");
    if (app.ready && !value.has("load"))
        context.reject(location_of(value, "ready"), "'ready' is only allowed with 'load'");
    if (app.until != AppUntil::kCaughtUp || app.load) return;
    context.validate_later(location_of(value, "until"), [](const Scenario& scenario) {
        return scenario.producers.empty()
                   ? "'caught_up' needs a [[producer]] or a 'load' to catch up with"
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
    const std::string_view name = name_of(action);
    if (const auto* message = std::get_if<fault::Message>(&action); message && message->service)
        validate_service_message(context, location, *message->service,
                                 message->command.value_or(""));
    if (name == "crash" || name == "pause" || name == "shut_down") return;
    const bool is_in_network = kind_of(action).area == model::FaultArea::kNetwork;
    // The simulated network carries only the names of a service's messages, and not their bytes.
    if (!is_in_network || name == "corrupt")
        reject_for_services(context, location, name, references_of(action).all_targets());
    if (is_in_network) return;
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
