#pragma once

#include <string_view>

#include "model/events.h"

namespace assize::reports {

/// The words for one form of fault. In the templates, $1, $2 and so on are the fault's arguments.
struct FaultWords {
    model::FaultForm form;
    std::string_view line;   // The template for the event log.
    std::string_view label;  // The name of the fault's lane in a picture.
    /// The template for a story. In a verb such as "lose(s)", the ending is kept only if the fault
    /// has a single target. "(for)" is replaced by the fault's duration.
    std::string_view sentence;
};

/// Returns the words for the form with this name in the trace. An unknown name counts as kOther.
const FaultWords& words_of_form(std::string_view name);

}  // namespace assize::reports
