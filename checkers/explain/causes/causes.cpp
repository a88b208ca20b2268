#include "checkers/explain/causes/causes.h"

#include <algorithm>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "sim/stable_sort.h"

namespace assize::checkers {
namespace {

bool has_witness_of_breach(const PropertyVerdict& verdict) {
    return verdict.status == Status::kViolated && verdict.guaranteed == Guaranteed::kYes &&
           !verdict.caveat && !verdict.witness.empty();
}

bool is_about_controllers(const PropertyVerdict& verdict) {
    const PropertyRow* row = find_property(verdict.name);
    return row && row->category == PropertyCategory::kControl;
}

/// Returns the event at which the impact occurs. For a lost record, this is the loss itself and not
/// the later read that misses the record.
sim::EventId impact_of(const std::vector<WitnessStep>& witness) {
    const auto acknowledgement = std::ranges::find(witness, StepKind::kPromise, &WitnessStep::kind);
    const bool shows_loss = witness.end() - acknowledgement > 2;
    return witness[witness.size() - (shows_loss ? 2 : 1)].event;
}

/// Adds the causes to the witness. The last step of the witness keeps its role.
/// Requires: `causes` has at most kMaxCauses steps.
void add_causes(std::vector<WitnessStep>& witness, std::vector<WitnessStep> causes) {
    std::erase_if(causes,
                  [&](const WitnessStep& step) { return step.event >= witness.back().event; });
    std::erase_if(witness, [&](const WitnessStep& step) {
        return std::ranges::count(causes, step.event, &WitnessStep::event) > 0;
    });
    while (witness.size() + causes.size() > kMaxWitness) {
        const bool keeps_first = witness.size() > 2 && witness.front().kind == StepKind::kPromise;
        witness.erase(witness.begin() + (keeps_first ? 1 : 0));
    }
    witness.insert(witness.end(), causes.begin(), causes.end());
    keep_few(witness);
}

/// Returns the last steps of the violation `first`, to be shown as causes of a later violation.
std::vector<WitnessStep> as_causes(const PropertyVerdict& first) {
    std::vector<WitnessStep> steps = first.witness;
    std::erase_if(steps, [](const WitnessStep& step) {
        return step.kind == StepKind::kContradicted || step.kind == StepKind::kPromise;
    });
    if (steps.size() > kMaxCauses) steps.erase(steps.begin(), steps.end() - kMaxCauses);
    if (!steps.empty()) steps.back().role = "first violation: " + first.name;
    return steps;
}

}  // namespace

void Causes::add_to(Router& router) {
    router.add(replication_);
    router.add(metadata_);
    router.add(transactions_);
}

std::vector<WitnessStep> Causes::find_causes_of(const PropertyVerdict& verdict) const {
    const sim::EventId impact = impact_of(verdict.witness);
    if (is_about_controllers(verdict)) return causes_among(metadata_.all(), impact);
    auto causes = causes_among(transactions_.all(), impact);
    if (!causes.empty()) return causes;
    return causes_among(replication_.about(verdict.subjects, impact), impact);
}

void Causes::explain(std::vector<PropertyVerdict>& properties) const {
    std::vector<PropertyVerdict*> breaches;
    for (PropertyVerdict& each : properties) {
        if (has_witness_of_breach(each)) breaches.push_back(&each);
    }
    sim::stable_sort(breaches, {},
                     [](const PropertyVerdict* each) { return each->witness.back().event; });
    for (PropertyVerdict* each : breaches) {
        const PropertyVerdict& first = *breaches.front();
        auto causes = find_causes_of(*each);
        const bool is_later = first.witness.back().event < impact_of(each->witness);
        if (is_later && (causes.empty() || is_about_controllers(first))) causes = as_causes(first);
        add_causes(each->witness, std::move(causes));
    }
}

}  // namespace assize::checkers
