#pragma once

#include <string>

#include "reports/story/story_events.h"

namespace assize::reports {

/// Returns the sentences about a fault or an action of an operator, with its duration.
std::string fault_sentence(const StoryEvents& events, const StoryEvents::Fault& fault);

/// Returns the kind of a fault in a few words, for the lane of a picture: "network partition".
std::string fault_label(const StoryEvents& events, const StoryEvents::Fault& fault);

}  // namespace assize::reports
