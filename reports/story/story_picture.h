#pragma once

#include "reports/drawing/picture.h"
#include "reports/story/story.h"

namespace assize::reports {

/// Returns the default timeline of a run: its result, lanes in true time, the numbered steps, the
/// state that matters, and the first advice. The picture is 1,000 pixels wide. It has its own
/// background, so it is readable on any page. No text overlaps other text.
Picture story_picture(const RunSummary& run, const EventLog& log);

}  // namespace assize::reports
