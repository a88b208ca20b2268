#include <algorithm>
#include <array>

#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/generate/random_faults.h"

namespace assize::scenarios::format {

namespace {

// Either a single duration such as "3s", or a range such as ["1s", "4s"].
struct DurationRangeCodec {
    using type = DurationRange;
    using One = DurationCodec<1'000'000>;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        if (!value.array()) {
            const auto one = One::read(context, value);
            if (!one) return std::nullopt;
            return type{*one, *one};
        }
        const auto both = ListCodec<One, 2>::read(context, value);
        if (!both || both->size() < 2) return std::nullopt;
        if (both->size() > 2 || (*both)[0] > (*both)[1]) {
            context.reject(value.location, "expected [minimum, maximum]");
            return std::nullopt;
        }
        return type{(*both)[0], (*both)[1]};
    }
    static Value write(const type& range) {
        return ListCodec<One>::write({range.least, range.most});
    }
    static Table schema(Language language) {
        return either(One::schema(language), ListCodec<One, 2>::schema(language));
    }
};

using RandomKindCodec = NameCodec<random_fault_kinds>;
using RandomMomentCodec = NameCodec<random_moment_names>;

constexpr std::array kReadyOrderWords{"fifo", "random", "priority"};

struct RandomTargetsCodec : TargetsCodec {
    using Choices = ListCodec<TargetListCodec, 1>;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        return value.array() ? Choices::read(context, value) : TargetsCodec::read(context, value);
    }
    static Table schema(Language language) {
        return either(TargetCodec::schema(language), Choices::schema(language));
    }
};

void validate_random_kinds(ParseContext& context, SourceLocation location,
                           const std::vector<std::string>& kinds) {
    context.validate_later(location, [kinds](const Scenario& scenario) -> std::string {
        return scenario.topics.empty() && need_a_topic(kinds)
                   ? "some of these kinds need a [[topic]]"
                   : validate_mode_of(kinds, scenario.cluster);
    });
}

}  // namespace

Fields<RandomFaults> fields_of(TableOf<RandomFaults>) {
    using R = RandomFaults;
    return {
        field<&R::every, DurationCodec<10'000'000>>(
            "every",
            "the mean interval between two faults; intervals are random (exponential); default: "
            "5s"),
        field<&R::kinds, ListCodec<RandomKindCodec, 1>>(
            "kinds", "the types of faults, one of which is drawn each time", Presence::kRequired),
        field<&R::targets, RandomTargetsCodec>("targets",
                                               "the targets, or arrays of them, one of which is "
                                               "drawn each time; default: [\"random broker\"]"),
        field<&R::lasts, DurationRangeCodec>(
            "for", "the duration: [minimum, maximum]; default: [\"1s\", \"4s\"]"),
        field<&R::at_once, NumberCodec<std::int32_t, 1, 100>>(
            "at_once", "the maximum number of simultaneous faults; default: 1"),
        field<&R::moments, ListCodec<RandomMomentCodec, 1>>(
            "moments",
            "each fault begins shortly after one of these moments; default: at random times"),
    };
}

void validate_table(ParseContext& context, const Value& value, RandomFaults& faults) {
    context.validate_later(location_of(value, "every"),
                           [every = faults.every](const Scenario& scenario) -> std::string {
                               const std::int64_t count = scenario.phases.faults / every;
                               if (count <= kMaxRandomFaults) return "";
                               return fmt::format("these would be {} faults; a run has at most {}",
                                                  count, kMaxRandomFaults);
                           });
    validate_random_kinds(context, location_of(value, "kinds"), faults.kinds);
    validate_for_app(context, location_of(value, "kinds"), faults);
    context.validate_later(location_of(value, "moments"),
                           [moments = faults.moments](const Scenario& scenario) {
                               return validate_mode_of(moments, scenario.cluster);
                           });
}

Fields<SchedulePlan> fields_of(TableOf<SchedulePlan>) {
    using S = SchedulePlan;
    return {
        field<&S::order, WordCodec<sim::kernel::ReadyOrder, kReadyOrderWords>>(
            "order",
            "\"fifo\" (the default), \"random\", or \"priority\": the fiber with the highest "
            "random priority runs first"),
        field<&S::changes, ListCodec<NumberCodec<std::uint64_t, 0, 1'000'000'000'000>>>(
            "changes",
            "for \"priority\": the steps of the scheduler at which the next fiber gets the lowest "
            "priority"),
    };
}

void validate_table(ParseContext& context, const Value& value, SchedulePlan& schedule) {
    if (!schedule.changes.empty() && schedule.order != sim::kernel::ReadyOrder::kPriority) {
        context.reject(location_of(value, "changes"),
                       "'changes' is only allowed with order = \"priority\"");
    }
    if (!std::ranges::is_sorted(schedule.changes)) {
        context.reject(location_of(value, "changes"), "the steps are not in ascending order");
    }
}

Fields<HuntScenario> fields_of(TableOf<HuntScenario>) {
    using H = HuntScenario;
    return {
        field<&H::faults, ListCodec<RandomKindCodec>>(
            "faults",
            "types of random faults that a hunt adds, as in [[random_faults]]; each run has some "
            "of them; default: none"),
        field<&H::vary, MapCodec<ListCodec<ScalarCodec, 1>>>(
            "vary", "keys as for --set, each with a list of values, one of which is drawn"),
        field<&H::schedule, FlagCodec>(
            "schedule", "false: the order of ready fibers is not drawn; default: true"),
        field<&H::in_runs, FlagCodec>(
            "in_runs", "true: assize run also adds the drawn faults and order; default: false"),
    };
}

void validate_table(ParseContext& context, const Value& value, HuntScenario& hunt) {
    validate_random_kinds(context, location_of(value, "faults"), hunt.faults);
}

}  // namespace assize::scenarios::format
