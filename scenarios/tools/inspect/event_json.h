#pragma once

#include <cstddef>
#include <nlohmann/json.hpp>

#include "reports/trace/event_log.h"
#include "reports/words/describe.h"

namespace assize::scenarios {

/// Returns an event as in the trace file, with the text of reports in "who" and "line".
nlohmann::ordered_json event_json(const reports::EventLog& log, const reports::Describer& describer,
                                  std::size_t index);

/// Returns a text such as "2943.190  #38   broker-1    truncated orders-0 from @42 to @41".
std::string event_line(const reports::EventLog& log, const reports::Describer& describer,
                       std::size_t index);

}  // namespace assize::scenarios
