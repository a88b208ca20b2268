#include <algorithm>
#include <array>

#include "model/planted_bug.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/format/tables.h"
#include "scenarios/format/units.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/property_names.h"

namespace assize::scenarios::format {

namespace {

using checkers::Status;

struct StatusWords {
    using type = Status;
    static auto all() {
        const auto word = [](Status status) { return std::pair{to_string(status), status}; };
        return std::array{word(Status::kHeld), word(Status::kViolated), word(Status::kVacuous),
                          word(Status::kUndecided)};
    }
};

struct BugWords {
    using type = model::PlantedBug;
    static auto all() {
        std::vector<std::pair<std::string_view, type>> words;
        for (const type each : model::all_planted_bugs()) words.emplace_back(to_string(each), each);
        return words;
    }
};

struct RealClientsWords {
    using type = RealClientsRole;
    static auto all() {
        return std::array{std::pair{std::string_view("instead"), type::kInstead},
                          std::pair{std::string_view("beside"), type::kBeside}};
    }
};

// The keys of [expect] that are no properties.
constexpr const char* kCaveats = "caveats";
constexpr const char* kLimits = "limits";

struct PropertyRule {
    static void validate(ParseContext& context, const Entry& entry) {
        std::vector<std::string> known = property_names();
        if (std::ranges::find(known, entry.key) != known.end()) return;
        known.insert(known.end(), {kCaveats, kLimits});
        if (std::ranges::count(checkers::kMeasureNames, entry.key) > 0) {
            return context.refuse(entry.location,
                                  fmt::format("'{}' belongs in [expect.limits]", entry.key));
        }
        context.refuse(entry.location,
                       fmt::format("there is no property '{}'{}; assize list properties names all",
                                   entry.key, did_you_mean(entry.key, known)));
    }
    static Table schema(Table of) {
        Table properties;
        for (const std::string& name : property_names()) properties.add(name, Value::of(of));
        Table schema = schema_of_type("object");
        schema.add("properties", Value::of(std::move(properties)));
        schema.add("additionalProperties", Value::of(false));
        return schema;
    }
};

// Adds the entries of a table and its subtables. Their keys are complete paths with dots.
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

struct CaveatIdCodec : TextCodec {
    static std::optional<std::string> read(ParseContext& context, const Value& value) {
        auto id = TextCodec::read(context, value);
        if (const auto wrong = id ? check_caveat_id(*id) : std::nullopt) {
            context.refuse(value.location, *wrong);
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
            if (!share)
                return context.expect(value, "a number of sends, or a share such as \"1%\"");
            limits.push_back({measure, Unit::kPartsPerMillion, share->per_million()});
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
            if (std::ranges::count(names, each.key) == 0)
                context.refuse(each.location, field_detail::unknown_key(each.key, names));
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
        Table schema = schema_of_type("object");
        schema.add("properties", Value::of(std::move(keys)));
        schema.add("additionalProperties", Value::of(false));
        return schema;
    }
};

/// The table [expect]: results by property, a list of caveats, and limits. The quotes of
/// `durability.acked-survives` are optional: without them TOML and `--set` read it as nested
/// tables.
struct ExpectTable {
    using Results = MapCodec<WordCodec<StatusWords>, PropertyRule>;
    using Caveats = ListCodec<CaveatIdCodec>;

    static void read(ParseContext& context, const Value& value, Scenario& into) {
        const Table* table = value.table();
        if (!table) return context.expect(value, "a table");
        Table flat;
        add_flat(*table, "", flat);
        if (const Entry* caveats = flat.find(kCaveats)) {
            into.expected_caveats =
                Caveats::read(context, caveats->value).value_or(Caveats::type());
        }
        if (const Entry* limits = flat.find(kLimits))
            into.limits = LimitsCodec::read(context, limits->value);
        std::erase_if(flat.entries, [](const Entry& each) {
            return each.key == kCaveats || each.key == kLimits;
        });
        into.expect = *Results::read(context, {.is = std::move(flat), .location = value.location});
    }
    static std::optional<Value> write(const Scenario& from, const Scenario*) {
        if (from.expect.empty() && from.expected_caveats.empty() && from.limits.empty())
            return std::nullopt;
        Value value = Results::write(from.expect);
        if (!from.expected_caveats.empty()) {
            value.table()->add(kCaveats, Caveats::write(from.expected_caveats));
        }
        if (!from.limits.empty()) value.table()->add(kLimits, LimitsCodec::write(from.limits));
        return value;
    }
    static Table schema(Language language) {
        Table all = Results::schema(language);
        all.find("properties")->value.table()->add(kCaveats, Value::of(Caveats::schema(language)));
        all.find("properties")
            ->value.table()
            ->add(kLimits, Value::of(LimitsCodec::schema(language)));
        return all;
    }
};

// "all", "random core", or the nodes of the core.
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
        context.expect(value, context.is_plan() ? "\"all\" or an array of nodes"
                                                : "\"all\", \"random core\" or an array of nodes");
        return std::nullopt;
    }
    static Value write(const type& healing) {
        switch (healing.what) {
            case What::kEverything: return Value::of("all");
            case What::kCore: return ListCodec<TargetCodec>::write(healing.core);
            case What::kRandomCore: return Value::of("random core");
        }
        return Value::of("all");
    }
    static Table schema(Language language) {
        Array words;
        words.push_back(Value::of("all"));
        if (language == Language::kScenario) words.push_back(Value::of("random core"));
        Table word;
        word.add("enum", Value::of(std::move(words)));
        return either(std::move(word), ListCodec<TargetCodec, 1>::schema(language));
    }
};

Table version_schema(Language) {
    return number_schema(kPlanVersion, kPlanVersion);
}

// Marks a field that defines names to which other fields refer.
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

}  // namespace

template <>
const std::vector<Field<PhaseScenario>>& fields() {
    using P = PhaseScenario;
    static const std::vector<Field<P>> kFields{
        field<&P::warm_up, DurationCodec<0>>("warm_up",
                                             "the time before the first fault; default: 2s"),
        field<&P::faults, DurationCodec<1'000'000>>(
            "faults",
            "the time in which faults occur and clients send; default: 20s, or longer if the "
            "faults of the file need that"),
        field<&P::heal, HealCodec>(
            "heal",
            "what is healed then: \"all\" (the default), an array of the nodes that are to live, "
            "or \"random core\": just enough for the promises, drawn by the seed"),
        field<&P::within, DurationCodec<1'000'000>>(
            "within", "the maximum time until the cluster has recovered; default: 120s"),
    };
    return kFields;
}

template <>
const std::vector<Field<ReseedPlan>>& fields() {
    using R = ReseedPlan;
    static const std::vector<Field<R>> kFields{
        field<&R::at, DurationCodec<0>>("at", "the time since the start of the run",
                                        Presence::kRequired),
        field<&R::seed, SeedCodec>("seed", "the seed of all random numbers after that time",
                                   Presence::kRequired),
    };
    return kFields;
}

template <>
const std::vector<Field<Scenario>>& fields() {
    using S = Scenario;
    static const std::vector<Field<S>> kFields{
        Field<S>{.name = "plan",
                 .documentation = "the version of the plan format",
                 .presence = Presence::kRequired,
                 .in = In::kPlans,
                 .read = [](ParseContext&, const Value&, S&) {},  // Checked before all other keys.
                 .write = [](const S&, const S*) -> std::optional<Value> {
                     return Value::of(std::int64_t{kPlanVersion});
                 },
                 .schema = version_schema},
        field<&S::name, TextCodec>("scenario", "the scenario that the plan was generated from",
                                   Presence::kRequired, In::kPlans),
        field<&S::title, TextCodec>("title", "the title, one line"),
        field<&S::seed, SeedCodec>(
            "seed", "the seed of all random numbers; --seed overrides it; default: 1"),
        field<&S::reseed, ExplicitCodec<ReseedPlan>>(
            "reseed", "other random numbers from a time on: the events before it stay the same",
            Presence::kOptional, In::kPlans),
        field<&S::bug, WordCodec<BugWords>>(
            "variant",
            "the bug that is planted in the cluster, unless --bug says another: assize list "
            "variants"),
        field<&S::real_clients, WordCodec<RealClientsWords>>(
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
        field<&S::app, ExplicitCodec<AppPlan>>(
            "app", "the COMMAND of assize serve or assize hunt as a part of the scenario"),
        field<&S::faults, ListCodec<FaultCodec>>("fault", "a fault and its time"),
        field<&S::random_faults, ListCodec<StructCodec<RandomFaults>>>(
            "random_faults", "random faults, drawn by the seed", Presence::kOptional,
            In::kScenarios),
        field<&S::schedule, StructCodec<SchedulePlan>>(
            "schedule", "the order of the fibers that are ready at the same instant"),
        field<&S::hunt, StructCodec<HuntScenario>>(
            "hunt", "the random parts that a hunt adds to the scenario", Presence::kOptional,
            In::kScenarios),
        Field<S>{.name = "expect",
                 .documentation =
                     "the expected results of properties, the caveats that must cause a violation, "
                     "and limits on outages and latency; all other promises must hold",
                 .read = ExpectTable::read,
                 .write = ExpectTable::write,
                 .schema = ExpectTable::schema},
    };
    return kFields;
}

}  // namespace assize::scenarios::format
