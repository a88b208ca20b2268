#pragma once

#include <string>
#include <vector>

#include "checkers/verdict.h"

namespace assize::reports {

/// Returns "known Kafka bug ID", "not promised: ID" or "undecided: ID".
std::string caveat_label(const checkers::CaveatInfo& caveat);

/// Returns a sentence that names a known cause, such as "The cause is the known Kafka bug ID."
std::string caveat_sentence(const checkers::CaveatInfo& caveat);

/// Orders caveats for a reader: Kafka's bugs, open ones, limits, faults outside the fault model.
bool is_more_urgent(const checkers::CaveatInfo* a, const checkers::CaveatInfo* b);

/// A line about a caveat.
struct CaveatLine {
    std::string name;  // "Workaround"
    std::string text;
};

/// Returns the cause of a violation, its evidence, and what a user can do. Empty without a caveat.
std::vector<CaveatLine> caveat_lines(const checkers::PropertyVerdict& property);

}  // namespace assize::reports
