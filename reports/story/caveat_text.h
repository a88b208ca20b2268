#pragma once

#include <string>
#include <vector>

#include "checkers/verdict.h"

namespace assize::reports {

/// Returns "known Kafka bug ID", "not promised: ID" or "undecided: ID".
std::string caveat_label(const checkers::CaveatInfo& caveat);

/// Returns a sentence that names a known cause, such as "The cause is the known Kafka bug ID."
std::string caveat_sentence(const checkers::CaveatInfo& caveat);

/// Orders caveats by urgency. Kafka's bugs come first, then undecided causes, then Kafka's limits,
/// and then faults outside Kafka's fault model.
bool is_more_urgent(const checkers::CaveatInfo* a, const checkers::CaveatInfo* b);

/// One labelled line in the description of a caveat.
struct CaveatLine {
    std::string name;  // The label, such as "Workaround".
    std::string text;
};

/// Returns lines that give the cause of a violation, the evidence, and what the user can do. The
/// list is empty if the violation has no caveat.
std::vector<CaveatLine> caveat_lines(const checkers::PropertyVerdict& property);

}  // namespace assize::reports
