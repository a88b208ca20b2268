#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "scenarios/hunt/outcome.h"
#include "scenarios/hunt/shrink/shrink.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns a plan file for people: a comment with the failure and the note, which can have several
/// lines; then the plan without default values.
std::string commented_plan(const Plan& plan, const Failure& failure, const std::string& note);

/// Returns a note about a shrunk plan: the faults that the failure needs, each with the times at
/// which it can begin, and how much was removed from the original plan.
std::string note_of(const Shrunk& shrunk, const Plan& original);

/// Returns the lines at the top of a file that begin with '#'.
std::string comment_at_top(std::string_view text);
/// Returns the failure that commented_plan() wrote into the comment, or none.
std::optional<Failure> read_failure(const std::string& comment);
/// Returns the rest of that comment: the note.
std::string note_in(const std::string& comment);

}  // namespace assize::scenarios
