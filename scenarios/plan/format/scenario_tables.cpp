#include <algorithm>
#include <array>

#include "model/planted_bug.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/plan/property_names.h"

namespace assize::scenarios::format {

namespace {

using checkers::Status;

WordList bug_names() {
    WordList names;
    for (const model::PlantedBug each : model::all_planted_bugs())
        names.emplace_back(to_string(each));
    return names;
}

constexpr std::array kRealClientsWords{"instead", "beside"};

// The keys of [expect] that are not names of guarantees.
constexpr const char* kCaveats = "caveats";
constexpr const char* kLimits = "limits";
constexpr const char* kAllow = "allow";
constexpr const char* kDeny = "deny";

void validate_property(ParseContext& context, const Entry& entry) {
    std::vector<std::string> known = property_names();
    if (sim::contains(known, entry.key)) return;
    known.insert(known.end(), {kCaveats, kLimits, kAllow, kDeny});
    if (sim::contains(checkers::kMeasureNames, entry.key)) {
        return context.reject(entry.location,
                              fmt::format("'{}' belongs in [expect.limits]", entry.key));
    }
    context.reject(entry.location,
                   fmt::format("there is no guarantee '{}'{}; assize list guarantees names all",
                               entry.key, did_you_mean(entry.key, known)));
}

// Adds the entries of `table` and its nested tables to `flat`. Each key in `flat` is the full path,
// joined by dots.
void add_flat(const Table& table, const std::string& prefix, Table& flat) {
    for (const Entry& each : table.entries) {
        const std::string key = prefix + each.key;
        if (const Table* below = each.value.table(); below && key != kLimits) {
            add_flat(*below, key + ".", flat);
        } else {
            flat.entries.push_back({.key = key, .location = each.location, .value = each.value});
        }
    }
}

template <std::optional<std::string> (*kCheck)(std::string_view)>
struct CheckedNameCodec : TextCodec {
    static std::optional<std::string> read(ParseContext& context, const Value& value) {
        auto id = TextCodec::read(context, value);
        if (const auto wrong = id ? kCheck(*id) : std::nullopt) {
            context.reject(value.location, *wrong);
        }
        return id;
    }
};

/// The table [expect.limits].
struct LimitsCodec {
    using type = std::vector<checkers::ServiceLimit>;
    using Measure = checkers::Measure;
    using Unit = checkers::ServiceLimit::Unit;
    using Count = NumberCodec<std::int64_t, 0>;

    static bool is_time(Measure measure) {
        return measure != Measure::kFailedSends && measure != Measure::kRebalances;
    }
    static void add(ParseContext& context, Measure measure, const Value& value, type& limits) {
        if (is_time(measure)) {
            const auto time = DurationCodec<0>::read(context, value);
            if (time) limits.push_back({measure, Unit::kNanoseconds, time->nanoseconds()});
        } else if (measure == Measure::kFailedSends && !value.number()) {
            const auto share = value.text() ? read_percent(*value.text()) : std::nullopt;
            if (share) {
                limits.push_back({measure, Unit::kPartsPerMillion, share->per_million()});
            } else {
                context.expect(value, "a number of sends, or a share such as \"1%\"");
            }
        } else if (const auto count = Count::read(context, value)) {
            limits.push_back({measure, Unit::kCount, *count});
        }
    }
    static type read(ParseContext& context, const Value& value) {
        const std::vector<std::string> names(checkers::kMeasureNames.begin(),
                                             checkers::kMeasureNames.end());
        type limits;
        if (!value.table()) context.expect(value, "a table");
        if (!value.table()) return limits;
        for (const Entry& each : value.table()->entries) {
            if (!sim::contains(names, each.key))
                context.reject(each.location, field_detail::unknown_key(each.key, names));
        }
        for (std::size_t i = 0; i < names.size(); ++i) {
            if (const Entry* entry = value.table()->find(names[i]))
                add(context, static_cast<Measure>(i), entry->value, limits);
        }
        return limits;
    }
    static Value write(const type& limits) {
        Table table;
        for (const auto& [measure, unit, most] : limits) {
            table.add(std::string(to_string(measure)),
                      unit == Unit::kCount ? Value::of(most)
                      : unit == Unit::kNanoseconds
                          ? write_duration(sim::Duration::nanoseconds(most))
                          : Value::of(to_text(
                                sim::Chance::per_million(static_cast<std::uint32_t>(most)))));
        }
        return Value::of(std::move(table));
    }
    static Table schema(Language language) {
        Table keys;
        for (std::size_t i = 0; i < checkers::kMeasureNames.size(); ++i) {
            const auto measure = static_cast<Measure>(i);
            keys.add(std::string(to_string(measure)),
                     Value::of(is_time(measure) ? duration_schema()
                               : measure == Measure::kRebalances
                                   ? Count::schema(language)
                                   : either(Count::schema(language), schema_of_type("string"))));
        }
        return object_schema(std::move(keys));
    }
};

/// The table [expect]. It contains the expected result for each guarantee, lists of caveats and
/// effects, and limits. A name such as `durability.acked-survives` may be written without quotes.
/// TOML and `--set` then read the name as nested tables, so that form is accepted too.
struct ExpectTable {
    using Result = EnumNameCodec<Status::kUndecided>;
    using Results = MapCodec<Result, validate_property>;
    using Caveats = ListCodec<CheckedNameCodec<check_caveat_id>>;
    using Allowed = ListCodec<CheckedNameCodec<check_allowed_name>>;
    using Denied = ListCodec<CheckedNameCodec<check_denied_name>>;

    static void read(ParseContext& context, const Value& value, Scenario& into) {
        const Table* table = value.table();
        if (!table) {
            context.expect(value, "a table");
            return;
        }
        Table flat;
        add_flat(*table, "", flat);
        if (const Entry* caveats = flat.find(kCaveats)) {
            into.expected_caveats =
                Caveats::read(context, caveats->value).value_or(Caveats::type());
        }
        if (const Entry* allow = flat.find(kAllow)) {
            const auto names = Allowed::read(context, allow->value).value_or(Allowed::type());
            into.policy.allowed = {names.begin(), names.end()};
        }
        if (const Entry* deny = flat.find(kDeny)) {
            const auto names = Denied::read(context, deny->value).value_or(Denied::type());
            into.policy.denied = {names.begin(), names.end()};
        }
        if (const Entry* limits = flat.find(kLimits))
            into.limits = LimitsCodec::read(context, limits->value);
        std::erase_if(flat.entries, [](const Entry& each) {
            return each.key == kCaveats || each.key == kLimits || each.key == kAllow ||
                   each.key == kDeny;
        });
        into.expect = *Results::read(context, {.is = std::move(flat), .location = value.location});
    }
    static std::optional<Value> write(const Scenario& from, const Scenario*) {
        Value value = Results::write(from.expect);
        const auto add_names = [&](const char* key, const auto& names) {
            if (!names.empty())
                value.table()->add(key, Caveats::write({names.begin(), names.end()}));
        };
        add_names(kCaveats, from.expected_caveats);
        add_names(kAllow, from.policy.allowed);
        add_names(kDeny, from.policy.denied);
        if (!from.limits.empty()) value.table()->add(kLimits, LimitsCodec::write(from.limits));
        return value.table()->entries.empty() ? std::nullopt : std::optional(std::move(value));
    }
    static Table schema(Language language) {
        Table keys;
        for (const std::string& name : property_names())
            keys.add(name, Value::of(Result::schema(language)));
        keys.add(kCaveats, Value::of(Caveats::schema(language)));
        keys.add(kAllow, Value::of(Allowed::schema(language)));
        keys.add(kDeny, Value::of(Denied::schema(language)));
        keys.add(kLimits, Value::of(LimitsCodec::schema(language)));
        return object_schema(std::move(keys));
    }
};

// The nodes to heal: "all", "random core", or a list of nodes.
struct HealCodec {
    using type = HealingScenario;
    using What = HealingScenario::What;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        if (const std::string* text = value.text()) {
            if (*text == "all") return type{};
            if (*text == "random core" && !context.is_plan())
                return type{.what = What::kRandomCore};
        }
        if (value.array()) {
            auto core = ListCodec<TargetCodec, 1>::read(context, value);
            if (!core) return std::nullopt;
            return type{.what = What::kCore, .core = std::move(*core)};
        }
        return context.expect(value, context.is_plan()
                                         ? "\"all\" or an array of nodes"
                                         : "\"all\", \"random core\" or an array of nodes");
    }
    static Value write(const type& healing) {
        if (healing.what == What::kCore) return ListCodec<TargetCodec>::write(healing.core);
        return Value::of(healing.what == What::kRandomCore ? "random core" : "all");
    }
    static Table schema(Language language) {
        WordList words{"all"};
        if (language == Language::kScenario) words.emplace_back("random core");
        return either(words_schema(words), ListCodec<TargetCodec, 1>::schema(language));
    }
};

Table version_schema(Language) {
    return number_schema(kPlanVersion, kPlanVersion);
}

// Returns the field `made` with `read` as its read function. Tables that define names, such as
// [cluster], need their own read function, which calls mark_names_uncertain() after an error.
Field<Scenario> defining(Field<Scenario> made,
                         void (*read)(ParseContext&, const Value&, Scenario&)) {
    made.read = read;
    return made;
}

void read_cluster(ParseContext& context, const Value& value, Scenario& scenario) {
    const std::size_t before = context.grave_error_count();
    read_onto(context, value, scenario.cluster);
    if (context.grave_error_count() > before) context.mark_names_uncertain();
}

void read_topics(ParseContext& context, const Value& value, Scenario& scenario) {
    const std::size_t before = context.grave_error_count();
    auto topics = ListCodec<ExplicitCodec<TopicPlan>>::read(context, value);
    if (topics) scenario.topics = std::move(*topics);
    if (context.grave_error_count() > before) context.mark_names_uncertain();
}

Field<Scenario> expect_field() {
    return {.name = "expect",
            .documentation =
                "the expected results of guarantees, the caveats that must cause a violation, "
                "the effects and caveats to allow or deny, and limits on outages and latency; all "
                "other guarantees must hold",
            .read = ExpectTable::read,
            .write = ExpectTable::write,
            .schema = ExpectTable::schema};
}

}  // namespace

Fields<PhaseScenario> fields_of(TableOf<PhaseScenario>) {
    using P = PhaseScenario;
    return {
        field<&P::warm_up, DurationCodec<0>>("warm_up",
                                             "the time before the first fault; default: 2s"),
        field<&P::faults, DurationCodec<1'000'000>>(
            "faults",
            "the time in which faults occur and clients send; default: 20s, or longer if the "
            "faults of the file need that"),
        field<&P::heal, HealCodec>(
            "heal",
            "what is healed then: \"all\" (the default), an array of the nodes that are to live, "
            "or \"random core\": just enough for the guarantees, drawn by the seed"),
        field<&P::within, DurationCodec<1'000'000>>(
            "within", "the maximum time until the cluster has recovered; default: 120s"),
        field<&P::heal_all_if_needed, FlagCodec>(
            "heal_all_if_needed",
            "start all nodes if the healed ones cannot serve a partition; default: false"),
        field<&P::after_recovery, DurationCodec<0>>(
            "after_recovery",
            "end the faults phase early, this long after all faults have ended and the cluster has "
            "recovered; default: never"),
        field<&P::checks, TimesCodec>(
            "checks",
            "the times at which the cluster must recover within 20 s and have all records; a check "
            "that fails ends the faults; default: none"),
    };
}

void validate_table(ParseContext& context, const Value& value, PhaseScenario& phases) {
    if (phases.checks.empty()) return;
    std::ranges::sort(phases.checks);
    const SourceLocation location = location_of(value, "checks");
    validate_time(context, location, phases.checks.back());
    context.validate_later(location, [](const Scenario& scenario) -> std::string {
        if (scenario.app) return "'checks' needs simulated clients, and not [app]";
        std::map<std::string, bool> has_member;
        const auto add = [&](const std::string& group, const std::vector<sim::Duration>& joins) {
            has_member[group] |=
                joins.empty() || std::ranges::min(joins) < scenario.phases.checks[0];
        };
        for (const ConsumerScenario& each : scenario.consumers)
            add(each.group.value_or(""), each.joins);
        for (const PipelinePlan& each : scenario.pipelines) add(each.group, each.joins);
        for (const auto& [group, has] : has_member) {
            if (!has)
                return "the first check comes before any member joins the group '" + group + "'";
        }
        return "";
    });
}

Fields<ReseedPlan> fields_of(TableOf<ReseedPlan>) {
    using R = ReseedPlan;
    return {
        field<&R::at, DurationCodec<0>>("at", "the time since the start of the run",
                                        Presence::kRequired),
        field<&R::seed, SeedCodec>("seed", "the seed of all random numbers after that time",
                                   Presence::kRequired),
    };
}

Fields<Scenario> fields_of(TableOf<Scenario>) {
    using S = Scenario;
    return {
        Field<S>{.name = "plan",
                 .documentation = "the version of the plan format",
                 .presence = Presence::kRequired,
                 .in = In::kPlans,
                 // The read function is empty, because the version has already been checked before
                 // any other key is read.
                 .read = [](ParseContext&, const Value&, S&) {},
                 .write = [](const S&, const S*) -> std::optional<Value> {
                     return Value::of(std::int64_t{kPlanVersion});
                 },
                 .schema = version_schema},
        field<&S::name, TextCodec>("scenario", "the scenario that the plan was generated from",
                                   Presence::kRequired, In::kPlans),
        field<&S::title, TextCodec>("title", "the title, one line"),
        field<&S::on, TextCodec>(
            "on", "the real Kafka that runs the plan, such as kafka:4.4.0; --on overrides it",
            In::kPlans),
        field<&S::clients, TextCodec>(
            "clients",
            "the real clients that run the plan, such as java:4.4.0; --clients overrides it",
            In::kPlans),
        field<&S::seed, SeedCodec>(
            "seed", "the seed of all random numbers; --seed overrides it; default: 1"),
        field<&S::reseed, ExplicitCodec<ReseedPlan>>(
            "reseed", "other random numbers from a time on: the events before it stay the same",
            In::kPlans),
        hidden_field(field<&S::bug, EnumCodec<model::PlantedBug, bug_names>>(
            "variant",
            "the bug that is planted in the cluster, unless --bug says another: assize list "
            "variants")),
        field<&S::real_clients, WordCodec<RealClientsRole, kRealClientsWords>>(
            "real_clients",
            "set by assize serve: real clients run instead of those of the file, or beside them; "
            "faults may name the topics, groups and transactional ids that they make"),
        defining(field_onto<&S::cluster>("cluster", "the cluster"), read_cluster),
        field<&S::security, StructCodec<SecurityPlan>>("security",
                                                       "encryption, logins, ACLs and quotas"),
        field<&S::phases, ExplicitCodec<PhaseScenario>>(
            "phases", "the phases of the run and their durations"),
        defining(field<&S::topics, ListCodec<ExplicitCodec<TopicPlan>>>(
                     "topic", "a topic that exists from the start"),
                 read_topics),
        field<&S::producers, ListCodec<ExplicitCodec<ProducerScenario>>>(
            "producer", "clients with the same settings"),
        field<&S::consumers, ListCodec<ExplicitCodec<ConsumerScenario>>>(
            "consumer", "clients with the same settings"),
        field<&S::pipelines, ListCodec<ExplicitCodec<PipelinePlan>>>(
            "pipeline", "an application that reads, transforms and writes records"),
        field<&S::share_consumers, ListCodec<StructCodec<ShareConsumerPlan>>>(
            "share_consumer", "members of a share group; real Kafka only"),
        field_onto<&S::kafka>("kafka", "the parts of the cluster that only real Kafka has"),
        field<&S::app, ExplicitCodec<AppPlan>>(
            "app", "the COMMAND of assize serve or assize hunt as a part of the scenario"),
        field<&S::faults, ListCodec<FaultCodec>>("fault", "a fault and its time"),
        field<&S::random_faults, ListCodec<StructCodec<RandomFaults>>>(
            "random_faults", "random faults, drawn by the seed", In::kScenarios),
        field<&S::schedule, StructCodec<SchedulePlan>>(
            "schedule", "the order of the fibers that are ready at the same instant"),
        field<&S::hunt, StructCodec<HuntScenario>>(
            "hunt", "the random parts that a hunt adds to the scenario", In::kScenarios),
        expect_field(),
    };
}

}  // namespace assize::scenarios::format
