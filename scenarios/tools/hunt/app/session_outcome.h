#pragma once

#include <set>
#include <string>
#include <vector>

#include "scenarios/batch/attempt.h"
#include "scenarios/tools/hunt/app/session_pool.h"

namespace assize::scenarios {

/// Sums up a session for a hunt. A signature is the property and a hash of the name and the title
/// of the scenario, so that the plans of several applications can share a corpus.
///
/// The session is undecided, and the application is not accused, if a known cause in Kafka has
/// broken a promise, or if it makes no progress after an error at which it may give up.
Outcome outcome_of(const HuntedSession& session, const AttemptLimits& limits);

/// Returns the kind_in_words() of each fault that began and hit something.
std::vector<std::string> fired_in(const HuntedSession& session);

/// Returns a sentence for each property of the application that the session could not check.
std::set<std::string> unchecked_in(const HuntedSession& session);

}  // namespace assize::scenarios
