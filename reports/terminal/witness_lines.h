#pragma once

#include <cstdint>
#include <vector>

#include "checkers/verdict.h"
#include "reports/terminal/text_wrapper.h"
#include "reports/trace/event_log.h"

namespace assize::reports {

/// The number of lines that a step of a witness may take.
enum class StepLines : std::uint8_t { kAsItTakes, kOneEach };

/// Writes the steps of a witness, each with its number, time, event and process, and its role in a
/// column of its own. A step that is not in the log has its id only.
void write_witness_steps(TextWrapper& wrapper, const std::vector<checkers::WitnessStep>& witness,
                         const EventLog& log, StepLines lines);

}  // namespace assize::reports
