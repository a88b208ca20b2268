#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "reports/terminal/text_wrapper.h"
#include "reports/trace/event_log.h"

namespace assize::reports {

/// The number of lines that a step of a witness may take.
enum class StepLines : std::uint8_t { kAsItTakes, kOneEach };

/// Writes the heading above the steps of a witness. It has the command that shows the first step
/// of the run in `folder`, and is never clipped, so that the command can be pasted into a shell.
/// `events` is the number of all events of the run.
void write_witness_heading(TextWrapper& wrapper, const std::vector<checkers::WitnessStep>& witness,
                           std::int64_t events, const std::string& folder);

/// Writes the steps of a witness, each with its number, time, event and process, and its role in a
/// column of its own. A step that is not in the log has its id only.
void write_witness_steps(TextWrapper& wrapper, const std::vector<checkers::WitnessStep>& witness,
                         const EventLog& log, StepLines lines);

}  // namespace assize::reports
