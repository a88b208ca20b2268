#pragma once

#include <string>

#include "reports/story/story_events.h"

namespace assize::reports {

/// Returns sentences that describe a fault and its duration. The fault can also be an action of the
/// simulated administrator, such as a reassignment. `remarks` are sentences about the moment of the
/// fault, which come before the sentence about a restart.
std::string fault_sentence(const StoryEvents& events, const StoryEvents::Fault& fault,
                           const std::string& remarks = "");

/// Returns a short name for the kind of a fault, such as "network partition". Pictures use it as a
/// lane name.
std::string fault_label(const StoryEvents& events, const StoryEvents::Fault& fault);

}  // namespace assize::reports
