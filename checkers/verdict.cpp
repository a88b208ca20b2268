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

}  // namespace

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

const Expectation* expectation_of(const Verdict& verdict, const PropertyVerdict& property) {
    return sim::find_by(verdict.expectations, property.name, &Expectation::property);
}

bool has_impact_beyond_rejections(const RunImpact& run_impact) {
    return std::ranges::any_of(
        run_impact.impacts, [](const ImpactTotal& each) { return each.impact <= Impact::kStuck; });
}

}  // namespace assize::checkers
