#pragma once

#include "reports/drawing/picture.h"
#include "reports/story/story.h"

namespace assize::reports {

/// Returns the default timeline picture of a run. It shows the result, lanes drawn to scale, the
/// numbered steps, the relevant state, and the first piece of advice. The picture is 1,000 pixels
/// wide. It has its own background, so it is readable on any page. Texts never overlap.
Picture story_picture(const RunSummary& run, const EventLog& log);

}  // namespace assize::reports
