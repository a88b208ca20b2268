#include "scenarios/tools/inspect/fault_list.h"

namespace assize::scenarios {

std::vector<FaultList> faults_in(const reports::EventLog& log) {
    std::vector<FaultList> faults;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log.kind_of(i) != "fault_began") continue;
        faults.push_back({.fault = static_cast<std::size_t>(log.number(i, "fault").value_or(0)),
                          .at = log[i].at,
                          .what = std::string(log.text(i, "what").value_or(""))});
    }
    return faults;
}

std::optional<sim::Instant> start_of_faults(const reports::EventLog& log) {
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log.kind_of(i) == "phase_began" && log.text(i, "phase") == "faults") return log[i].at;
    }
    return std::nullopt;
}

}  // namespace assize::scenarios
