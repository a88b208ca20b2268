#pragma once

#include <string>
#include <vector>

#include "checkers/properties/group/incident.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Returns the cause of an incident in a sentence without a full stop: "consumer-2 crashed after it
/// had processed orders-0@41..48 and before it committed".
std::string cause_in_words(const Incident& incident, const state::Ledger& ledger);

/// Returns the events that prove it, at most seven, in order of time.
std::vector<WitnessStep> witness_of(const Incident& incident);

/// Describes an incident in a verdict: summary, expected, observed, witness and subjects.
void tell(PropertyVerdict& verdict, const state::Ledger& ledger, const Incident& incident);

}  // namespace assize::checkers
