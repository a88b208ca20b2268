#pragma once

#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::scenarios::confirm {

/// Compares a simulated run and a real run of the same plan, from the start of the faults. For each
/// partition, compares the sequence of its leaders. Two such sequences count as equal if they
/// differ only in the broker ids. For each client, compares its errors in the order of their first
/// occurrence.
///
/// Returns one sentence for each sequence that differs, with the earliest difference first. There
/// are at most four sentences. If nothing differs, returns one sentence that says so.
std::vector<std::string> differences(const reports::EventLog& model, const reports::EventLog& real);

}  // namespace assize::scenarios::confirm
