#pragma once

#include <fmt/format.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/explain/impact/run_times.h"
#include "sim/sentence.h"

namespace assize::checkers {

/// The fields have the same meaning as in Outage.
struct OutageCause {
    sim::Sentence text;
    std::string setting = {};
    std::vector<std::string> processes = {};
    std::vector<sim::EventId> events = {};
    std::optional<sim::Duration> timeout = {};

    OutageCause operator+(std::string_view more) const {
        return {text + std::string(more), setting, processes, events, timeout};
    }
    OutageCause fixed_by(std::string_view key) const {
        return {text, std::string(key), processes, events};
    }
    /// Appends a clause about a process to a list of such clauses.
    void name(const std::string& process, const std::string& clause) {
        text += (text.empty() ? "" : ", ") + clause;
        processes.push_back(process);
    }
};

inline OutageCause cause_by(const RunTimes::Absence& absence) {
    return {absence.text, "", {absence.process}};
}

/// Returns a cause whose text ends with the key and the value of the timeout that had to expire.
inline OutageCause until_timeout(const OutageCause& start, std::string_view key,
                                 sim::Duration value) {
    OutageCause cause = start.fixed_by(key) + fmt::format(" {}={}", key, sim::whole_ms(value));
    cause.timeout = value;
    return cause;
}

}  // namespace assize::checkers
