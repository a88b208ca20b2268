#pragma once

#include "reports/story/story.h"
#include "reports/story/story_events.h"

namespace assize::reports {

/// Sets the steps of a story, which has its headline, and the remark about them. The steps are the
/// faults that are needed, the witness of the violation, and the events that end an outage. If
/// there are too many, minor steps are left out and close ones are joined. No fault is left out.
void find_steps(Story& story, const RunSummary& run, const StoryEvents& events);

}  // namespace assize::reports
