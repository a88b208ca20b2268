#include "checkers/verdict.h"

#include <algorithm>

#include "checkers/core/property_table.h"

namespace assize::checkers {

const PropertyVerdict* Verdict::find(std::string_view name) const {
    return sim::find_by(properties, name, &PropertyVerdict::name);
}

bool Verdict::is_accepted(const PropertyVerdict& property) const {
    if (property.choice == CaveatChoice::kDenied) return false;
    const Expectation* expectation = expectation_of(*this, property);
    return expectation ? expectation->met : property.choice == CaveatChoice::kAllowed;
}

std::vector<const CaveatInfo*> Verdict::caveats() const {
    std::vector<const CaveatInfo*> all;
    for (const PropertyVerdict& each : properties) {
        all.insert(all.end(), each.caveats.begin(), each.caveats.end());
    }
    std::ranges::sort(all, {}, &CaveatInfo::id);
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
}

const PropertyVerdict* Verdict::find(Property property) const {
    return find(to_string(property));
}

const PropertyVerdict* Verdict::leading() const {
    return lead_of(*this).property;
}

// --- The result of a run.

namespace {

/// Returns true if a guarantee reports records that are missing or could not be checked. The rules
/// for that guarantee then decide, so that a scenario can expect such a result.
bool reports_unchecked_records(const Verdict& verdict) {
    const auto has_status = [&](Property property, Status status) {
        return verdict.find(property) && verdict.find(property)->status == status;
    };
    return has_status(Property::kAckedSurvives, Status::kUndecided) ||
           has_status(Property::kAckedSurvives, Status::kViolated) ||
           has_status(Property::kAtLeastOnce, Status::kUndecided);
}

}  // namespace

std::vector<Objection> objections_to(const Verdict& verdict) {
    using enum Objection::Kind;
    std::vector<Objection> all;
    for (const PropertyVerdict& each : verdict.properties) {
        if (each.status != Status::kViolated || verdict.is_accepted(each)) continue;
        const Expectation* expectation = expectation_of(verdict, each);
        if (expectation || each.promise == Promise::kPromised)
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
    for (const ImpactTotal& each : verdict.run_impact.impacts) {
        if (!verdict.is_strict || each.impact > Impact::kStuck) continue;
        const PropertyVerdict* property = verdict.find(each.property);
        // An impact does not fail the run if the user allowed its known cause (caveat) with
        // --allow. If the scenario expects the caveat, `choice` is also kAllowed, but the impact
        // still fails a strict run.
        if (property && property->choice == CaveatChoice::kAllowed &&
            !std::ranges::count(verdict.expectations, property->caveat->id, &Expectation::caveat))
            continue;
        all.push_back({.kind = kImpact, .property = property, .impact = &each});
    }
    return all;
}

bool is_open(const Verdict& verdict, const PropertyVerdict& property) {
    if (property.status != Status::kUndecided || verdict.is_accepted(property)) return false;
    return property.promise == Promise::kPromised || expectation_of(verdict, property) ||
           property.name == to_string(Property::kAckedSurvives);
}

std::string why_undecided(const Verdict& verdict) {
    if (!verdict.unknowns.empty()) return verdict.unknowns.front();
    for (const PropertyVerdict& each : verdict.properties) {
        if (is_open(verdict, each)) return each.name + ": " + each.summary;
    }
    for (const ReaderAccount& each : verdict.readers) {
        if (each[RecordClass::kUnchecked] == 0 || reports_unchecked_records(verdict)) continue;
        return "the run does not show whether " + name_of_reader(each) +
               " will get all records of " + each.topic;
    }
    for (const LimitVerdict& each : verdict.limits) {
        if (each.observed) continue;
        return std::string(to_string(each.limit.measure)) + " was not measured: " + each.detail;
    }
    return {};
}

void settle(Verdict& verdict) {
    std::ranges::sort(verdict.properties, {}, &PropertyVerdict::name);
    for (Expectation& each : verdict.expectations) {
        const PropertyVerdict* property = verdict.find(each.property);
        each.met = each.caveat.empty()
                       ? property && property->status == each.expected
                       : std::ranges::count(verdict.caveats(), each.caveat, &CaveatInfo::id) > 0;
    }
    verdict.result = !objections_to(verdict).empty()  ? Result::kViolated
                     : why_undecided(verdict).empty() ? Result::kHeld
                                                      : Result::kUndecided;
}

// --- The lead: the result that a report shows first.

namespace {

bool is_about_records(const ImpactTotal& impact) {
    return impact.impact <= Impact::kReordered;
}

/// Finds the result that a report shows first. Tries each Lead::Kind, starting with the most
/// urgent.
class LeadSearch {
public:
    explicit LeadSearch(const Verdict& verdict) : verdict_(verdict) {}

    Lead search() const {
        if (const auto lead = broken(Caveats::kNone)) return *lead;
        if (const auto lead = broken(Caveats::kAny)) return *lead;
        if (const auto lead = against_scenario()) return *lead;
        const Lead impact = this->impact();
        if (impact.kind == Lead::Kind::kRecords) return cause_of(impact);
        if (const auto lead = undecided()) return cause_of(*lead);
        return impact;
    }

private:
    enum class Caveats : bool { kNone, kAny };

    Lead about(Lead::Kind kind, const PropertyVerdict& property) const {
        const auto impact =
            std::ranges::find(verdict_.run_impact.impacts, property.name, &ImpactTotal::property);
        return {.kind = kind,
                .property = &property,
                .impact = impact == verdict_.run_impact.impacts.end() ? nullptr : &*impact,
                .expectation = expectation_of(verdict_, property)};
    }

    bool is_broken(const PropertyVerdict& property, Caveats caveats) const {
        return property.status == Status::kViolated && property.promise == Promise::kPromised &&
               !verdict_.is_accepted(property) && (caveats == Caveats::kAny || !property.caveat);
    }

    /// Among the promised guarantees that were violated, returns the guarantee with the worst
    /// impact.
    std::optional<Lead> broken(Caveats caveats) const {
        for (const ImpactTotal& impact : verdict_.run_impact.impacts) {
            const PropertyVerdict* property = verdict_.find(impact.property);
            if (property && is_broken(*property, caveats))
                return about(Lead::Kind::kBroken, *property);
        }
        for (const PropertyVerdict& each : verdict_.properties) {
            if (is_broken(each, caveats)) return about(Lead::Kind::kBroken, each);
        }
        return std::nullopt;
    }

    /// Returns the first unmet expectation. If all expectations are met, returns the first exceeded
    /// limit.
    std::optional<Lead> against_scenario() const {
        for (const Objection& each : objections_to(verdict_)) {
            if (each.limit) return Lead{.kind = Lead::Kind::kOverLimit, .limit = each.limit};
            if (!each.expectation) continue;
            if (each.property) return about(Lead::Kind::kNotAsExpected, *each.property);
            return Lead{.kind = Lead::Kind::kNotAsExpected, .expectation = each.expectation};
        }
        return std::nullopt;
    }

    std::optional<Lead> undecided() const {
        if (verdict_.result != Result::kUndecided) return std::nullopt;
        for (const PropertyVerdict& each : verdict_.properties) {
            if (is_open(verdict_, each)) return about(Lead::Kind::kUndecided, each);
        }
        return Lead{.kind = Lead::Kind::kUndecided};
    }

    /// If `lead`, the result to show first, is only a symptom, returns its cause instead. The cause
    /// is a consumer that is stuck for a known reason or whose requests are rejected. The usual
    /// symptoms are that the consumer's group repeats records (which Kafka allows), or that a
    /// guarantee about delivery is undecided.
    Lead cause_of(const Lead& lead) const {
        const PropertyVerdict* symptom = lead.property;
        if (!symptom || symptom->caveat) return lead;
        const bool is_repeated = lead.impact && lead.impact->impact == Impact::kRepeated &&
                                 !symptom->group.empty() && !lead.expectation;
        if (!is_repeated && lead.kind != Lead::Kind::kUndecided) return lead;
        for (const ImpactTotal& each : verdict_.run_impact.impacts) {
            const PropertyVerdict* property = verdict_.find(each.property);
            const bool is_explained = each.property == to_string(Property::kConsumersCatchUp) &&
                                      property && property->caveat && !property->caveat->is_open();
            if (is_explained || (each.impact == Impact::kRefused && each.what == "consumers"))
                return by_impact(each);
        }
        return lead;
    }

    /// Returns the impact to show first. Lost records always come first. Next come the violations
    /// that the scenario expects or allows, because the scenario was written to show them.
    Lead impact() const {
        const auto& impacts = verdict_.run_impact.impacts;
        if (!impacts.empty() && impacts.front().impact == Impact::kLost)
            return by_impact(impacts.front());
        for (const ImpactTotal& each : impacts) {
            const PropertyVerdict* property = verdict_.find(each.property);
            if (property && property->has_violation() && verdict_.is_accepted(*property)) {
                return by_impact(each);
            }
        }
        for (const PropertyVerdict& each : verdict_.properties) {
            if (each.has_violation() && verdict_.is_accepted(each)) {
                return about(Lead::Kind::kExpected, each);
            }
        }
        return impacts.empty() ? Lead() : by_impact(impacts.front());
    }

    Lead by_impact(const ImpactTotal& impact) const {
        const PropertyVerdict* property = verdict_.find(impact.property);
        return {.kind = is_about_records(impact) ? Lead::Kind::kRecords : Lead::Kind::kImpact,
                .property = property,
                .impact = &impact,
                .expectation = property ? expectation_of(verdict_, *property) : nullptr};
    }

    const Verdict& verdict_;
};

}  // namespace

Lead lead_of(const Verdict& verdict) {
    return LeadSearch(verdict).search();
}

const Expectation* expectation_of(const Verdict& verdict, const PropertyVerdict& property) {
    return sim::find_by(verdict.expectations, property.name, &Expectation::property);
}

void mark_incomplete(Verdict& verdict) {
    const auto is_violated = [&](const std::string& name) {
        const PropertyVerdict* property = verdict.find(name);
        return property && property->status == Status::kViolated;
    };
    std::erase_if(verdict.expectations, [&](const Expectation& each) {
        return !each.met && !is_violated(each.property);
    });
    // The run was stopped early, so a client or node may have had no time to recover. It counts as
    // stuck only if the corresponding guarantee is violated.
    std::erase_if(verdict.run_impact.impacts, [&](const ImpactTotal& each) {
        return each.impact == Impact::kStuck && !is_violated(each.property);
    });
    const std::string reason = "the run was stopped before its end";
    for (LimitVerdict& each : verdict.limits) each = {.limit = each.limit, .detail = reason};
    verdict.unknowns.push_back(reason);
    settle(verdict);
}

bool has_impact_beyond_refusals(const RunImpact& run_impact) {
    return std::ranges::any_of(
        run_impact.impacts, [](const ImpactTotal& each) { return each.impact <= Impact::kStuck; });
}

}  // namespace assize::checkers
