#pragma once

#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::scenarios::confirm {

/// Compares a simulated run and a real run of the same plan, from the start of the faults. Two
/// kinds of sequences are compared: the leaders of each partition, and the errors of each client in
/// the order of their first occurrence. Leader sequences count as equal if renaming the brokers
/// makes them equal.
///
/// Returns one sentence for each sequence that differs, at most four, with the earliest difference
/// first. If nothing differs, returns one sentence that says so.
std::vector<std::string> differences(const reports::EventLog& model, const reports::EventLog& real);

}  // namespace assize::scenarios::confirm
