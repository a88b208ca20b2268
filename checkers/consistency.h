#pragma once

#include "checkers/verdict.h"

namespace assize::checkers {

/// Asserts that the parts of a finished verdict agree with each other, and that the verdict refers
/// to no event after `last`.
void assert_consistent(const Verdict& verdict, sim::EventId last);

}  // namespace assize::checkers
