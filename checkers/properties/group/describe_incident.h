#pragma once

#include <string>
#include <vector>

#include "checkers/properties/group/incident.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Returns the cause of an incident as a sentence without a full stop. For example: "consumer-2
/// crashed after it had processed offsets 41 to 48 of orders-0 and before it committed".
std::string cause_in_words(const Incident& incident, const state::Ledger& ledger);

/// Returns up to seven events that show how the incident happened, in chronological order.
std::vector<WitnessStep> witness_of(const Incident& incident);

/// Describes an incident in a verdict: summary, expected, observed, witness and subjects.
void tell(PropertyVerdict& verdict, const state::Ledger& ledger, const Incident& incident);

}  // namespace assize::checkers
