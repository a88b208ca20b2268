#include "scenarios/search/batch/results/case_results.h"

#include <algorithm>
#include <tuple>

namespace assize::scenarios {

bool CaseEffect::is_worse_than(const CaseEffect& other) const {
    const auto severity = [](const CaseEffect& each) {
        // The worst kind of impact has the lowest number.
        const int kind = each.impact ? -static_cast<int>(*each.impact) : 0;
        return std::tuple(each.state == CaseState::kFailed, each.impact.has_value(), kind,
                          each.state, each.records, each.reprocessed, each.failed_sends,
                          each.outage);
    };
    return severity(*this) > severity(other);
}

CaseEffect effect_of_case(const Outcome& outcome) {
    using enum CaseState;
    if (outcome.failures.empty() && !outcome.idle_faults.empty()) return {kNotStarted};
    CaseEffect effect{!outcome.failures.empty()                  ? kFailed
                      : !outcome.caveats.empty()                 ? kKnownCause
                      : outcome.ending == Outcome::Ending::kHeld ? kPassed
                                                                 : kUndecided};
    const checkers::RunImpact& impact = outcome.run_impact;
    for (const checkers::ImpactTotal& each : impact.impacts) {
        if (each.impact == checkers::Impact::kRepeated && impact.repeated == 0 &&
            effect.state != kFailed) {
            effect.reprocessed = std::max(effect.reprocessed, each.records);
        } else if (!effect.impact) {
            effect.impact = each.impact;
            effect.records = each.records;
        }
    }
    for (const checkers::FailedSends& each : impact.failed) effect.failed_sends += each.records;
    for (const auto* each : {&impact.longest_write_outage, &impact.longest_read_outage}) {
        if (*each) effect.outage = std::max(effect.outage, (*each)->span.length());
    }
    return effect;
}

std::int64_t CaseResults::count(CaseState state) const {
    return std::ranges::count(cases, state,
                              [](const CaseResult& each) { return each.effect.state; });
}

std::int64_t CaseResults::tried() const {
    return std::ranges::count_if(cases, &CaseEffect::is_tried, &CaseResult::effect);
}

void CaseResults::add(std::uint64_t index, const Outcome& outcome) {
    if (index < cases.size()) {
        cases[index].effect = effect_of_case(outcome);
    } else {
        ++random_runs;
    }
}

void CaseResults::merge(const CaseResults& part) {
    random_runs += part.random_runs;
    lacks_second_faults = lacks_second_faults && part.lacks_second_faults;
    // The shards of an application in real time may have seen slightly different steps.
    for (std::size_t i = 0; i < part.cases.size(); ++i) {
        if (i == cases.size()) cases.push_back(part.cases[i]);
        if (part.cases[i].effect.state > cases[i].effect.state) cases[i] = part.cases[i];
    }
}

}  // namespace assize::scenarios
