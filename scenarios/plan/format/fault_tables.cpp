#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios::format {

// --- Times of faults.

namespace {

void require_mode(ParseContext& context, SourceLocation location, std::string what, ModeNeed need) {
    if (need == ModeNeed::kNone) return;
    context.validate_later(location, [what = std::move(what), need](const Scenario& scenario) {
        return validate_mode(what, need, scenario.cluster);
    });
}

void require_mode(ParseContext& context, const Value& fault, const FaultAction& action) {
    std::string what = fmt::format("the action '{}'", name_of(action));
    if (const auto* message = std::get_if<fault::Message>(&action)) {
        what = fmt::format("a message of {}", message->api);
    } else if (const auto* disk = std::get_if<fault::Disk>(&action)) {
        what = fmt::format("the path '{}'", disk->fault.path);
    } else if (const auto* delay = std::get_if<fault::Delay>(&action)) {
        what = fmt::format("the point '{}'", to_string(delay->point));
    } else if (std::holds_alternative<fault::AddPartitions>(action)) {
        what = "zookeeper = true";
    } else if (std::holds_alternative<fault::RestartWith>(action)) {
        what = "the key 'cluster_id'";
    }
    require_mode(context, location_of(fault, name_of(action)), std::move(what), need_of(action));
}

struct EventNameCodec : NameCodec<names_of_event_kinds> {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        auto name = TextCodec::read(context, value);
        if (!name) return std::nullopt;
        if (find_event_kind(*name)) {
            require_mode(context, value.location, "the event " + *name, need_of_event(*name));
            return name;
        }
        const std::string meant = did_you_mean(*name, names_of_event_kinds());
        context.reject(value.location,
                       fmt::format("there is no event '{}'{}", *name,
                                   meant.empty() ? "; assize list events names all" : meant));
        return std::nullopt;
    }
};

std::vector<std::string_view> action_names() {
    return sim::collect<std::string_view>(fault_kinds(), &FaultKind::name);
}

WordList kafka_api_names() {
    // This list has Kafka's APIs first, followed by the ZooKeeper protocols, which are cut off.
    const WordList& all = fault::api_names();
    return WordList(all.begin(), std::ranges::find(all, fault::kZooKeeperApi));
}

/// The name of a Kafka API. The error message gives only examples, because the full list is too
/// long.
struct KafkaApiCodec : NameCodec<kafka_api_names> {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && sim::contains(kafka_api_names(), *text)) return *text;
        context.reject(
            value.location,
            fmt::format("unknown request {}{}; expected one of Kafka's, such as Produce, "
                        "Fetch, OffsetCommit or EndTxn",
                        describe(value), text ? did_you_mean(*text, kafka_api_names()) : ""));
        return std::nullopt;
    }
};

struct AfterCodec : KafkaApiCodec {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        if (value.text() && is_previous_fault(*value.text())) return *value.text();
        return KafkaApiCodec::read(context, value);
    }
    static Table schema(Language) {
        WordList words = kafka_api_names();
        for (const auto each : {kAfterFault, kAfterEndOfFault}) words.emplace_back(each);
        return words_schema(words);
    }
};

/// A request of Kafka, or a command of a service. Only the whole table shows which is meant.
struct RequestCodec : TextCodec {
    static Table schema(Language language) {
        return either(KafkaApiCodec::schema(language), TextCodec::schema(language));
    }
};

void validate_message_of_service(ParseContext& context, const Value& value,
                                 const EventPattern& pattern) {
    const std::string& command = pattern.request.empty() ? pattern.response : pattern.request;
    validate_service_message(context, location_of(value, "service"), pattern.service, command);
    if (value.has("event"))
        context.reject(location_of(value, "event"), "'event' and 'service' contradict each other");
    if (!pattern.after.empty() && !is_previous_fault(pattern.after))
        context.reject(location_of(value, "after"),
                       R"(with 'service', expected "previous fault" or "end of previous fault")");
}

void validate_message_of_app(ParseContext& context, const Value& value) {
    for (const std::string_view key : {"request", "response"}) {
        if (value.has(key) && !value.has("service"))
            KafkaApiCodec::read(context, value.table()->find(key)->value);
    }
    const int subjects = value.has("event") + value.has("request") + value.has("response");
    if (subjects > 1 || (subjects == 0 && !value.has("service"))) {
        return context.reject(value.location,
                              subjects == 0
                                  ? "the key 'event' is missing, or 'request' or 'response'"
                                  : "'event', 'request' and 'response' contradict each other");
    }
    for (const std::string_view key : {"after", "partition", "offset", "fields"}) {
        if (!value.has(key) || value.has("event") == (key != "after")) continue;
        context.reject(location_of(value, key),
                       fmt::format("'{}' is only allowed with {}", key,
                                   value.has("event") ? "'request' or 'response'" : "'event'"));
    }
    if (value.has("event")) return;
    const bool has_sender = value.has("by");
    context.validate_later(value.location, [has_sender](const Scenario& scenario) -> std::string {
        if (!scenario.app || scenario.app->copies > 0)
            return validate_target(Target(kAppTarget), scenario);
        return has_sender ? "" : R"(without COMMAND, name the client, as in by = "connect")";
    });
}

}  // namespace

Fields<EventPattern> fields_of(TableOf<EventPattern>) {
    using E = EventPattern;
    return {
        field<&E::event, EventNameCodec>("event", "the type of the event: see assize list events"),
        field<&E::request, RequestCodec>(
            "request", "instead of 'event': a request of the application, before a broker gets it"),
        field<&E::response, RequestCodec>(
            "response", "instead of 'event': a response to the application, before it gets it"),
        field<&E::service, TextCodec>(
            "service",
            "a message to or from this [[app.service]]; 'request' or 'response' is then a "
            R"(command such as "COMMIT", or "any")"),
        field<&E::after, AfterCodec>(
            "after",
            "only the first such message after each request of this type by that copy; "
            R"(or "previous fault", or "end of previous fault")"),
        field<&E::by, TargetCodec>("by", "the process of the event; default: any"),
        field<&E::partition, TextCodec>("partition", "a partition such as orders-0; default: any"),
        field<&E::offset, NumberCodec<std::int64_t, 0>>(
            "offset", "an offset in the event's range; default: any"),
        field<&E::fields, MapCodec<ScalarCodec>>(
            "fields", "the values of its fields: see assize list events"),
        field<&E::nth, NumberCodec<std::uint64_t, 1, 1'000'000'000>>(
            "nth", "the nth matching event, from 1; default: 1"),
    };
}

void validate_table(ParseContext& context, const Value& value, EventPattern& pattern) {
    validate_message_of_app(context, value);
    if (value.has("service")) validate_message_of_service(context, value, pattern);
    if (const sim::LegendEntry* kind = find_event_kind(pattern.event)) {
        std::vector<std::string> known;
        for (const auto& field : kind->fields) known.emplace_back(field.name);
        const Entry* fields = value.table()->find("fields");
        for (const auto& [name, text] : pattern.fields) {
            if (sim::contains(known, name)) continue;
            context.reject(
                fields->value.table()->find(name)->location,
                fmt::format("the event {} has no field '{}'{}; its fields are {}", pattern.event,
                            name, did_you_mean(name, known), fmt::join(known, ", ")));
        }
    }
    // Internal topics are not checked, because the scenario does not define them.
    if (pattern.partition && !pattern.partition->starts_with("__")) {
        context.validate_later(location_of(value, "partition"), validate_partition,
                               *pattern.partition);
    }
}

// --- Faults.

Fields<FaultTable> fields_of(TableOf<FaultTable>) {
    using F = FaultTable;
    Fields<F> made{
        field<&F::at, DurationCodec<0>>("at",
                                        "the start time, from the beginning of the faults phase"),
        field<&F::when, StructCodec<EventPattern>>(
            "when", "instead of 'at': the event at which the fault begins"),
        field<&F::before, StructCodec<EventPattern>>(
            "before", "an event after which the fault does not begin any more"),
        field<&F::then, DurationCodec<0>>("then", "the delay after the event; default: 0s"),
        field<&F::since, DurationCodec<0>>("since",
                                           "with 'when': earlier events do not count; default: 0s"),
    };
    std::ranges::copy(action_fields(), std::back_inserter(made));
    made.push_back(field<&F::lasts, DurationCodec<1'000>>(
        "for", "the duration; default: until the healing phase"));
    made.push_back(field<&F::drawn, FlagCodec>("drawn",
                                               "true for a fault of [[random_faults]], which is "
                                               "allowed to affect nothing; default: false",
                                               In::kPlans));
    made.push_back(field<&F::optional, FlagCodec>(
        "optional", "true: a note, and no error, if it has no effect; default: false"));
    made.push_back(field<&F::saved, FlagCodec>(
        "saved", "true: the run is undecided if it has no effect; default: false"));
    made.push_back(
        field<&F::off, FlagCodec>("off", "true: the fault never begins; default: false"));
    made.push_back(field<&F::note, TextCodec>("note", "a comment that the report shows"));
    return made;
}

void validate_table(ParseContext& context, const Value& value, FaultTable& fault) {
    const auto is_misspelt = [](const Entry& entry) { return !find_field<FaultTable>(entry.key); };
    if (!fault.action && std::ranges::none_of(value.table()->entries, is_misspelt)) {
        context.reject(value.location, fmt::format("the fault has no action; expected one of {}",
                                                   fmt::join(action_names(), ", ")));
    }
    const bool has_at = value.has("at");
    const bool has_when = value.has("when");
    if (has_at == has_when) {
        context.reject(value.location,
                       has_at ? "'at' and 'when' contradict each other: a fault begins once"
                              : "a fault needs 'at' (a time) or 'when' (an event)");
    }
    for (const std::string_view key : {"before", "then", "since"}) {
        if (has_when || !value.has(key)) continue;
        context.reject(location_of(value, key),
                       fmt::format("'{}' is only allowed with 'when'", key));
    }
    if (fault.action && fault.lasts && kind_of(*fault.action).lasting == model::Lasting::kAtOnce) {
        context.reject(
            location_of(value, "for"),
            fmt::format("'{}' ends at once: 'for' is not allowed", name_of(*fault.action)));
    }
    for (const std::string_view key : {"at", "since"}) {
        const auto time = key == "at" ? fault.at : fault.since;
        if (!time) continue;
        context.validate_later(location_of(value, key), [at = *time](const Scenario& scenario) {
            if (at < scenario.phases.faults) return std::string();
            return fmt::format("the faults phase lasts {}: a fault at {} would never begin",
                               to_text(scenario.phases.faults), to_text(at));
        });
    }
}

std::optional<FaultPlan> FaultCodec::read(ParseContext& context, const Value& value) {
    context.is_in_fault = true;
    auto table = StructCodec<FaultTable>::read(context, value);
    context.is_in_fault = false;
    if (!table || !table->action) return std::nullopt;
    require_mode(context, value, *table->action);
    validate_for_app(context, location_of(value, name_of(*table->action)), *table->action);
    if (const Entry* message = value.table()->find(fault::Message::kKind.name);
        message && message->value.table() && !message->value.has("api") &&
        !message->value.has("service")) {
        context.reject(message->value.location,
                       "the key 'api' is missing: Kafka's name for the request; or 'service'");
    }
    FaultPlan fault{.action = std::move(*table->action),
                    .begins = AtTime{table->at.value_or(sim::Duration::zero())},
                    .lasts = table->lasts,
                    .drawn = table->drawn.value_or(false),
                    .optional = table->optional.value_or(false),
                    .saved = table->saved.value_or(false),
                    .is_off = table->off.value_or(false),
                    .note = std::move(table->note),
                    .line = value.location.line};
    if (table->when) {
        fault.begins = AtEvent{.when = std::move(*table->when),
                               .before = std::move(table->before),
                               .then = table->then.value_or(sim::Duration::zero()),
                               .since = table->since.value_or(sim::Duration::zero())};
    }
    return fault;
}

Value FaultCodec::write(const FaultPlan& fault) {
    FaultTable table{.action = fault.action, .lasts = fault.lasts, .note = fault.note};
    if (fault.drawn) table.drawn = true;
    if (fault.optional) table.optional = true;
    if (fault.saved) table.saved = true;
    if (fault.is_off) table.off = true;
    if (const auto* at = std::get_if<AtTime>(&fault.begins)) {
        table.at = at->at;
    } else {
        const auto& event = std::get<AtEvent>(fault.begins);
        table.when = event.when;
        table.before = event.before;
        if (event.then != sim::Duration::zero()) table.then = event.then;
        if (event.since != sim::Duration::zero()) table.since = event.since;
    }
    return Value::of(write_fields(table));
}

Table FaultCodec::schema(Language language) {
    const auto one_of = [](const std::vector<std::string_view>& names) {
        Array choices;
        for (const std::string_view name : names) {
            choices.push_back(
                Value::of(Table().with("required", Value::of(Array{Value::of(name)}))));
        }
        return Value::of(Table().with("oneOf", Value::of(std::move(choices))));
    };
    return schema_of_fields<FaultTable>(language).with(
        "allOf", Value::of(Array{one_of(action_names()), one_of({"at", "when"})}));
}

}  // namespace assize::scenarios::format
