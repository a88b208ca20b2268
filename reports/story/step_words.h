#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "reports/story/story_events.h"

namespace assize::reports {

/// The importance of an event for a story.
enum class StepRank : std::uint8_t {
    kNever,      // Another step says the same.
    kMinor,      // It is left out if there are too many steps.
    kContinues,  // It joins the step before it, if that step is only moments earlier.
    kMajor,
};

struct EventSentence {
    std::string text;
    StepRank rank;
};

/// Returns the sentences for an event. `role` is its role in a witness, or empty.
EventSentence event_sentence(const StoryEvents& events, std::size_t event, std::string_view role);

}  // namespace assize::reports
