// The rule that decides whether a run fails, is undecided or passes. Every command, fixture and
// result file uses it. Source: docs/reference/verdict.md#when-assize-fails.

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/verdict.h"

namespace assize::checkers {

namespace {

/// Returns true if the user has accepted a guarantee that reports lost or unchecked records.
bool accepts_unchecked_records(const Verdict& verdict) {
    const auto is_accepted = [&](Property property, Status status) {
        const PropertyVerdict* found = verdict.find(property);
        return found && found->status == status && verdict.is_accepted(*found);
    };
    return is_accepted(Property::kAckedSurvives, Status::kUndecided) ||
           is_accepted(Property::kAckedSurvives, Status::kViolated) ||
           is_accepted(Property::kAtLeastOnce, Status::kUndecided);
}

/// Returns true if the user accepts all violations of the guarantee, together with their effects.
/// With --strict, a violation that the scenario only expects does not count.
bool accepts_effects_of(const PropertyVerdict& property, const Verdict& verdict) {
    const Expectation* expectation = expectation_of(verdict, property);
    if (expectation && expectation->met && expectation->expected != Status::kHeld)
        return !verdict.is_strict;
    const auto is_expected = [&](const CaveatInfo* caveat) {
        return sim::find_by(verdict.expectations, caveat->id, &Expectation::caveat) != nullptr;
    };
    return property.has_only_allowed_causes &&
           !(verdict.is_strict && std::ranges::any_of(property.caveats, is_expected));
}

/// Returns the guarantees whose violation includes the impact. The impact itself names at most one,
/// and none if the verdict of that guarantee describes another group.
std::vector<Property> guarantees_against(const ImpactTotal& impact) {
    using enum Property;
    if (impact.impact == Impact::kStuck) return {kClusterRecovers};
    if (impact.impact == Impact::kLost) return {kAckedSurvives, kAtLeastOnce, kExactlyOnce};
    if (impact.impact == Impact::kSkipped && !(impact.group + impact.property).empty())
        return {kAtLeastOnce, kExactlyOnce, kShareFinishes, kAppAtLeastOnce};
    return {};
}

bool is_accepted_impact(const ImpactTotal& impact, const Verdict& verdict) {
    const PropertyVerdict* own = verdict.find(impact.property);
    if (own && accepts_effects_of(*own, verdict)) return true;
    return std::ranges::any_of(guarantees_against(impact), [&](Property property) {
        const PropertyVerdict* found = verdict.find(property);
        return found && found->has_violation() && accepts_effects_of(*found, verdict);
    });
}

/// Returns an objection for each effect of the run, whether or not the effect fails the run.
std::vector<Objection> effects_in(const Verdict& verdict) {
    std::vector<Objection> all;
    const auto add = [&](std::string_view effect, const ImpactTotal* impact) {
        all.push_back({.kind = Objection::Kind::kEffect,
                       .property = impact ? verdict.find(impact->property) : nullptr,
                       .impact = impact,
                       .effect = effect});
    };
    for (const ImpactTotal& each : verdict.run_impact.impacts) {
        if (const std::string_view effect = effect_of(each); !effect.empty()) add(effect, &each);
    }
    if (!verdict.run_impact.failed.empty() || verdict.has_acknowledged_nothing)
        add(effect::kFailedSends, nullptr);
    // Wrong results that only follow from repeated inputs have no impact of their own.
    const auto has_wrong_results = [](const PipelineSummary& each) { return each.wrong_folds > 0; };
    if (verdict.policy.denied.contains(effect::kWrong) &&
        std::ranges::any_of(verdict.pipelines, has_wrong_results))
        add(effect::kWrong, nullptr);
    const ClientOutage* outage = longest_outage(verdict.run_impact);
    const auto& commits = verdict.run_impact.longest_commit_outage;
    if ((outage && outage->length() > kOrdinaryFailover) ||
        (commits && commits->length() > kOrdinaryFailover))
        add(effect::kOutage, nullptr);
    return all;
}

bool fails_run(const Objection& found, const Verdict& verdict) {
    if (verdict.policy.denied.contains(found.effect)) return true;
    if (verdict.policy.allowed.contains(found.effect)) return false;
    if (!found.impact)
        return found.effect == effect::kFailedSends && verdict.has_acknowledged_nothing;
    const bool is_unsafe = verdict.is_strict ? sim::contains(kStrictEffects, found.effect)
                                             : sim::contains(kUnsafeEffects, found.effect);
    return is_unsafe && !is_accepted_impact(*found.impact, verdict);
}

}  // namespace

std::string_view effect_of(const ImpactTotal& impact) {
    switch (impact.impact) {
        case Impact::kLost: return effect::kLost;
        case Impact::kTorn: return effect::kTorn;
        case Impact::kSkipped: return effect::kSkipped;
        case Impact::kRepeated: return effect::kDuplicated;
        case Impact::kWrong: return effect::kWrong;
        case Impact::kReordered:
            return impact.property == to_string(Property::kOffsetStable) ? effect::kWrong
                                                                         : effect::kReordered;
        case Impact::kStuck: return effect::kStuck;
        default: return {};
    }
}

std::vector<std::string> effects_of(const Verdict& verdict) {
    const std::vector<Objection> found = effects_in(verdict);
    std::vector<std::string> names;
    for (const std::string_view each : kEffectNames) {
        if (sim::find_by(found, each, &Objection::effect)) names.emplace_back(each);
    }
    return names;
}

std::vector<Objection> objections_to(const Verdict& verdict) {
    using enum Objection::Kind;
    std::vector<Objection> all;
    for (const PropertyVerdict& each : verdict.properties) {
        if (each.status != Status::kViolated || verdict.is_accepted(each)) continue;
        const Expectation* expectation = expectation_of(verdict, each);
        if (expectation || each.guaranteed == Guaranteed::kYes)
            all.push_back({kViolated, &each, expectation});
    }
    for (const Expectation& each : verdict.expectations) {
        const PropertyVerdict* property = verdict.find(each.property);
        const bool is_reported_otherwise =
            property && (property->status == Status::kViolated || is_open(verdict, *property));
        if (!each.met && !is_reported_otherwise) all.push_back({kNotAsExpected, property, &each});
    }
    for (const LimitVerdict& each : verdict.limits) {
        if (each.is_exceeded()) all.push_back({.kind = kOverLimit, .limit = &each});
    }
    for (const Objection& each : effects_in(verdict)) {
        if (fails_run(each, verdict)) all.push_back(each);
    }
    // The exit code of a command that was stopped in an undecided session says nothing.
    const std::optional<CommandFailure>& failure = verdict.command_failure;
    if (failure && failure->exit_status != 0 &&
        (!failure->was_stopped || why_undecided(verdict).empty()))
        all.push_back({kCommand});
    return all;
}

bool is_open(const Verdict& verdict, const PropertyVerdict& property) {
    if (property.status != Status::kUndecided || verdict.is_accepted(property)) return false;
    return property.guaranteed == Guaranteed::kYes || expectation_of(verdict, property) ||
           property.name == to_string(Property::kAckedSurvives);
}

std::string undecided_check(const Verdict& verdict) {
    if (!verdict.unknowns.empty()) return {};
    for (const PropertyVerdict& each : verdict.properties) {
        if (is_open(verdict, each)) return each.name;
    }
    for (const LimitVerdict& each : verdict.limits) {
        if (!each.observed) return std::string(to_string(each.limit.measure));
    }
    return {};
}

std::string why_undecided(const Verdict& verdict) {
    if (!verdict.unknowns.empty()) return verdict.unknowns.front();
    for (const PropertyVerdict& each : verdict.properties) {
        if (is_open(verdict, each)) return each.name + ": " + each.summary;
    }
    for (const ReaderAccount& each : verdict.readers) {
        if (each[RecordClass::kUnchecked] == 0 || accepts_unchecked_records(verdict)) continue;
        return "the run does not show whether " + name_of_reader(each) +
               " will get all records of " + each.topic;
    }
    for (const LimitVerdict& each : verdict.limits) {
        if (each.observed) continue;
        return std::string(to_string(each.limit.measure)) + " was not measured: " + each.detail;
    }
    return {};
}

}  // namespace assize::checkers
