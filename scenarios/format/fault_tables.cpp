#include "scenarios/format/fault_tables.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "scenarios/format/units.h"
#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/event_kinds.h"

namespace assize::scenarios::format {

// --- Disk faults.

namespace {

using sim::DiskError;
using sim::DiskOperation;
namespace effects = sim::disk_fault;

template <class E, E last>
auto words_of_enum() {
    constexpr auto kCount = static_cast<std::size_t>(last) + 1;
    std::array<std::pair<std::string_view, E>, kCount> words;
    for (std::size_t i = 0; i < kCount; ++i) {
        const auto value = static_cast<E>(i);
        words[i] = {to_string(value), value};
    }
    return words;
}

struct OperationWords {
    using type = DiskOperation;
    static auto all() { return words_of_enum<DiskOperation, DiskOperation::kSyncDirectory>(); }
};
struct DiskErrorWords {
    using type = DiskError;
    static auto all() { return words_of_enum<DiskError, DiskError::kDead>(); }
};
struct EffectWords {
    using type = std::string;
    static std::vector<std::pair<std::string_view, std::string>> all() {
        std::vector<std::pair<std::string_view, std::string>> words;
        for (const sim::DiskFaultEffect& each : std::initializer_list<sim::DiskFaultEffect>{
                 effects::Fails{}, effects::LosesPages{}, effects::Lies{},
                 effects::Slow{sim::Duration::zero()}, effects::Stuck{}, effects::RotsBit{},
                 effects::Misdirects{}}) {
            words.emplace_back(sim::name_of(each), sim::name_of(each));
        }
        return words;
    }
};

sim::DiskFaultEffect effect_of(const DiskTable& disk) {
    if (disk.effect == "loses_pages") return effects::LosesPages{};
    if (disk.effect == "lies") return effects::Lies{};
    if (disk.effect == "slow") return effects::Slow{disk.by.value_or(sim::Duration::zero())};
    if (disk.effect == "stuck") return effects::Stuck{};
    if (disk.effect == "rots_bit") return effects::RotsBit{};
    if (disk.effect == "misdirects") return effects::Misdirects{disk.onto.value_or("")};
    return effects::Fails{disk.error.value_or(DiskError::kIo)};
}

}  // namespace

template <>
const std::vector<Field<DiskTable>>& fields() {
    using D = DiskTable;
    static const std::vector<Field<D>> kFields{
        field<&D::target, TargetListCodec>("target", "the node with that disk",
                                           Presence::kRequired),
        field<&D::operation, WordCodec<OperationWords>>("operation", "the affected operation",
                                                        Presence::kRequired),
        field<&D::path, TextCodec>(
            "path", "the affected files; * matches any text, also slashes; default: *"),
        field<&D::effect, WordCodec<EffectWords>>("effect", "the effect; default: \"fails\""),
        field<&D::error, WordCodec<DiskErrorWords>>("error", "the returned error; default: \"io\""),
        field<&D::by, DurationCodec<1'000>>("by", "the additional time of a slow operation"),
        field<&D::onto, TextCodec>(
            "onto", "for misdirects: the files written instead; default: the same file"),
        field<&D::nth, NumberCodec<std::uint64_t, 1, 1'000'000'000>>(
            "nth", "only the nth operation since the fault began, from 1; default: all"),
        field<&D::chance, ChanceCodec>("chance",
                                       "the chance that an operation is affected; default: 100%"),
    };
    return kFields;
}

void StructValidator<DiskTable>::validate(ParseContext& context, const Value& value,
                                          DiskTable& disk) {
    const auto only_for = [&](bool given, std::string_view key, std::string_view effect) {
        if (!given || disk.effect == effect) return;
        context.refuse(location_of(value, key),
                       fmt::format("'{}' is only allowed with effect = \"{}\"", key, effect));
    };
    only_for(disk.error.has_value(), "error", "fails");
    only_for(disk.by.has_value(), "by", "slow");
    only_for(disk.onto.has_value(), "onto", "misdirects");
    if (disk.effect == "slow" && !disk.by) {
        context.refuse(value.location, "the key 'by' is missing: the additional time");
    }
    if (disk.nth && disk.chance) {
        context.refuse(location_of(value, "chance"), "'nth' and 'chance' contradict each other");
    }
    if (!suits(effect_of(disk), disk.operation)) {
        context.refuse(location_of(value, "effect"),
                       fmt::format("the effect '{}' is not possible for the operation '{}'",
                                   disk.effect, to_string(disk.operation)));
    }
}

std::optional<fault::Disk> DiskCodec::read(ParseContext& context, const Value& value) {
    const auto disk = StructCodec<DiskTable>::read(context, value);
    if (!disk) return std::nullopt;
    sim::FaultTiming when = sim::FaultTiming::always();
    if (disk->nth) when = sim::FaultTiming::nth(*disk->nth);
    if (disk->chance) when = sim::FaultTiming::by(*disk->chance);
    return fault::Disk{.target = disk->target,
                       .fault = {.path = disk->path,
                                 .operation = disk->operation,
                                 .when = when,
                                 .effect = effect_of(*disk)}};
}

Value DiskCodec::write(const fault::Disk& from) {
    const sim::DiskFault& fault = from.fault;
    DiskTable disk{.target = from.target,
                   .path = fault.path,
                   .operation = fault.operation,
                   .effect = std::string(sim::name_of(fault.effect))};
    if (const auto* fails = std::get_if<effects::Fails>(&fault.effect)) disk.error = fails->error;
    if (const auto* slow = std::get_if<effects::Slow>(&fault.effect)) disk.by = slow->by;
    if (const auto* misdirects = std::get_if<effects::Misdirects>(&fault.effect)) {
        if (!misdirects->onto.empty()) disk.onto = misdirects->onto;
    }
    if (fault.when.only()) {
        disk.nth = fault.when.only();
    } else if (fault.when != sim::FaultTiming::always()) {
        disk.chance = fault.when.chance();
    }
    return Value::of(write_fields(disk));
}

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
    }
    require_mode(context, location_of(fault, name_of(action)), std::move(what), need_of(action));
}

struct EventNameCodec {
    using type = std::string;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        auto name = TextCodec::read(context, value);
        if (!name) return std::nullopt;
        if (find_event_kind(*name)) {
            require_mode(context, value.location, "the event " + *name, need_of_event(*name));
            return name;
        }
        const std::string meant = did_you_mean(*name, names_of_event_kinds());
        context.refuse(value.location,
                       fmt::format("there is no event '{}'{}", *name,
                                   meant.empty() ? "; assize list events names all" : meant));
        return std::nullopt;
    }
    static Value write(const type& name) { return Value::of(name); }
    static Table schema(Language) {
        Array all;
        for (const std::string& name : names_of_event_kinds()) all.push_back(Value::of(name));
        Table schema;
        schema.add("enum", Value::of(std::move(all)));
        return schema;
    }
};

struct KafkaApiWords {
    using type = std::string;
    static auto all() {
        std::vector<std::pair<std::string_view, type>> words;
        for (const std::string& name : fault::api_names()) {
            if (name == fault::kZooKeeperApi) break;  // Those of Kafka come first.
            words.emplace_back(name, name);
        }
        return words;
    }
};

/// Kafka has too many requests to list them in a message.
struct KafkaApiCodec : WordCodec<KafkaApiWords> {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && std::ranges::count(words(), *text) > 0) return *text;
        context.refuse(
            value.location,
            fmt::format("unknown request {}{}; expected one of Kafka's, such as Produce, "
                        "Fetch, OffsetCommit or EndTxn",
                        describe(value), text ? did_you_mean(*text, words()) : ""));
        return std::nullopt;
    }
};

void validate_message_of_app(ParseContext& context, const Value& value) {
    const auto has = [&](std::string_view key) { return value.table()->find(key) != nullptr; };
    const int subjects = has("event") + has("request") + has("response");
    if (subjects != 1) {
        return context.refuse(value.location,
                              subjects == 0
                                  ? "the key 'event' is missing, or 'request' or 'response'"
                                  : "'event', 'request' and 'response' contradict each other");
    }
    for (const std::string_view key : {"after", "partition", "offset", "fields"}) {
        if (!has(key) || has("event") == (key != "after")) continue;
        context.refuse(location_of(value, key),
                       fmt::format("'{}' is only allowed with {}", key,
                                   has("event") ? "'request' or 'response'" : "'event'"));
    }
    if (has("event")) return;
    context.validate_later(value.location, [](const Scenario& scenario) {
        return validate_target(kAppTarget, scenario);
    });
}

struct AnyKey {
    static void validate(ParseContext&, const Entry&) {}
    static Table schema(Table of) { return map_schema(std::move(of)); }
};

}  // namespace

template <>
const std::vector<Field<EventPattern>>& fields() {
    using E = EventPattern;
    static const std::vector<Field<E>> kFields{
        field<&E::event, EventNameCodec>("event", "the type of the event: see assize list events"),
        field<&E::request, KafkaApiCodec>(
            "request", "instead of 'event': a request of the application, before a broker gets it"),
        field<&E::response, KafkaApiCodec>(
            "response", "instead of 'event': a response to the application, before it gets it"),
        field<&E::after, KafkaApiCodec>(
            "after", "only the first such message after each request of this type by that copy"),
        field<&E::by, TargetCodec>("by", "the process of the event; default: any"),
        field<&E::partition, TextCodec>("partition", "a partition such as orders-0; default: any"),
        field<&E::offset, NumberCodec<std::int64_t, 0>>(
            "offset", "an offset in the event's range; default: any"),
        field<&E::fields, MapCodec<ScalarCodec, AnyKey>>(
            "fields", "the values of its fields: see assize list events"),
        field<&E::nth, NumberCodec<std::uint64_t, 1, 1'000'000'000>>(
            "nth", "the nth matching event, from 1; default: 1"),
    };
    return kFields;
}

void StructValidator<EventPattern>::validate(ParseContext& context, const Value& value,
                                             EventPattern& pattern) {
    validate_message_of_app(context, value);
    if (const sim::LegendEntry* kind = find_event_kind(pattern.event)) {
        std::vector<std::string> known;
        for (const auto& field : kind->fields) known.emplace_back(field.name);
        const Entry* fields = value.table()->find("fields");
        for (const auto& [name, text] : pattern.fields) {
            if (std::ranges::find(known, name) != known.end()) continue;
            context.refuse(
                fields->value.table()->find(name)->location,
                fmt::format("the event {} has no field '{}'{}; its fields are {}", pattern.event,
                            name, did_you_mean(name, known), fmt::join(known, ", ")));
        }
    }
    // Only topics of the scenario are checked, not internal ones and other names.
    if (pattern.partition && !pattern.partition->starts_with("__")) {
        context.validate_later(location_of(value, "partition"),
                               [name = *pattern.partition](const Scenario& scenario) {
                                   return validate_partition(name, scenario);
                               });
    }
}

// --- Faults.

template <>
const std::vector<Field<FaultTable>>& fields() {
    using F = FaultTable;
    static const std::vector<Field<F>> kFields = [] {
        std::vector<Field<F>> made{
            field<&F::at, DurationCodec<0>>(
                "at", "the start time, from the beginning of the faults phase"),
            field<&F::when, StructCodec<EventPattern>>(
                "when", "instead of 'at': the event at which the fault begins"),
            field<&F::before, StructCodec<EventPattern>>(
                "before", "an event after which the fault does not begin any more"),
            field<&F::then, DurationCodec<0>>("then", "the delay after the event; default: 0s"),
            field<&F::since, DurationCodec<0>>(
                "since", "with 'when': earlier events do not count; default: 0s"),
        };
        std::ranges::copy(action_fields(), std::back_inserter(made));
        made.push_back(field<&F::lasts, DurationCodec<1'000>>(
            "for", "the duration; default: until the healing phase"));
        made.push_back(
            field<&F::drawn, FlagCodec>("drawn",
                                        "true for a fault of [[random_faults]], which is "
                                        "allowed to affect nothing; default: false",
                                        Presence::kOptional, In::kPlans));
        made.push_back(field<&F::optional, FlagCodec>(
            "optional", "true: a note, and no error, if it has no effect; default: false"));
        made.push_back(field<&F::note, TextCodec>("note", "a comment that the report shows"));
        return made;
    }();
    return kFields;
}

void StructValidator<FaultTable>::validate(ParseContext& context, const Value& value,
                                           FaultTable& fault) {
    if (!fault.action) {
        std::vector<std::string_view> names;
        for (const FaultKind& each : fault_kinds()) names.push_back(each.name);
        const bool misspelt = std::ranges::any_of(value.table()->entries, [](const Entry& entry) {
            return find_field<FaultTable>(entry.key) == nullptr;
        });
        if (!misspelt) {
            context.refuse(
                value.location,
                fmt::format("the fault has no action; expected one of {}", fmt::join(names, ", ")));
        }
    }
    const bool has_at = value.table()->find("at");
    const bool has_when = value.table()->find("when");
    if (has_at == has_when) {
        context.refuse(value.location,
                       has_at ? "'at' and 'when' contradict each other: a fault begins once"
                              : "a fault needs 'at' (a time) or 'when' (an event)");
    }
    for (const std::string_view key : {"before", "then", "since"}) {
        if (has_when || !value.table()->find(key)) continue;
        context.refuse(location_of(value, key),
                       fmt::format("'{}' is only allowed with 'when'", key));
    }
    if (fault.action && fault.lasts && kind_of(*fault.action).lasting == model::Lasting::kAtOnce) {
        context.refuse(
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
    FaultPlan fault{.action = std::move(*table->action),
                    .begins = AtTime{table->at.value_or(sim::Duration::zero())},
                    .lasts = table->lasts,
                    .drawn = table->drawn.value_or(false),
                    .optional = table->optional.value_or(false),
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
    Table schema = schema_of_fields<FaultTable>(language);
    const auto one_of = [](const std::vector<std::string_view>& names) {
        Array choices;
        for (const std::string_view name : names) {
            Array required;
            required.push_back(Value::of(name));
            Table choice;
            choice.add("required", Value::of(std::move(required)));
            choices.push_back(Value::of(std::move(choice)));
        }
        Table of;
        of.add("oneOf", Value::of(std::move(choices)));
        return of;
    };
    std::vector<std::string_view> names;
    for (const FaultKind& each : fault_kinds()) names.push_back(each.name);
    Array both;
    both.push_back(Value::of(one_of(names)));
    both.push_back(Value::of(one_of({"at", "when"})));
    schema.add("allOf", Value::of(std::move(both)));
    return schema;
}

}  // namespace assize::scenarios::format
