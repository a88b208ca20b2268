#pragma once

#include "reports/document/document.h"
#include "reports/story/story.h"

namespace assize::reports {

/// Adds the numbered steps of a story to the current section.
void add_steps(Document& document, const Story& story);

/// Returns the result of a run, what happened, what clients saw, and how to prevent it.
Document story_document(const Story& story);

/// Returns the output of `assize run`. It contains the story, the notes, and the details for -v. It
/// ends with the path of the report and the command that reproduces the run.
Document run_document(const RunSummary& run, const EventLog& log);

}  // namespace assize::reports
