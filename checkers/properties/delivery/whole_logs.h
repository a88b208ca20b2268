#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/run/run_state.h"

namespace assize::checkers {

/// A partition as a reader has found it in the middle of a run.
struct ReadLog {
    struct Record {
        state::SendRef send;
        std::optional<std::string> key;
    };
    sim::EventId began;  // The last event before the read.
    std::int64_t start;
    std::map<std::int64_t, Record> records = {};  // By offset.
};

struct ComparedLogs {
    std::int64_t accounted = 0;  // The acknowledged records that are there or were due to go.
    std::string problem = {};    // Describes the first record that is wrong, if there is one.
};

/// Compares the logs, by the names of their partitions, with the records that had been acknowledged
/// before they were read. A compacted log must have the latest value of each key. This decides no
/// guarantee: it finds a reason to check the run now, before a later deletion hides the gap.
ComparedLogs compare_with_sends(const std::map<std::string, ReadLog>& logs, const RunState& run);

/// Returns the number of a producer's records that were acknowledged, and committed if they are in
/// a transaction.
std::int64_t written_by(std::string_view producer, const RunState& run);

}  // namespace assize::checkers
