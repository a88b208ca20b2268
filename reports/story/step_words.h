#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "reports/story/story_events.h"

namespace assize::reports {

/// The importance of an event for a story.
enum class StepRank : std::uint8_t {
    kNever,  // The event never becomes a step, because another step says the same thing.
    kMinor,  // The event is omitted if there are too many steps.
    /// The event is merged into the previous step, if the two are close in time.
    kContinues,
    kMajor,
};

struct EventSentence {
    std::string text;
    StepRank rank;
};

/// Returns the sentences for an event. `role` is the event's role in the witness, and is empty if
/// the event is not in the witness.
EventSentence event_sentence(const StoryEvents& events, std::size_t event, std::string_view role);

}  // namespace assize::reports
