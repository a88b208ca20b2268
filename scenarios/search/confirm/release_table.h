#pragma once

// The result of `assize confirm` for several releases.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "reports/document/document.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/search/confirm/kafka_run.h"

namespace assize::scenarios::confirm {

/// The attempts on one release.
struct ReleaseRuns {
    std::string release;  // For example "4.4.0".
    std::string folder;   // Relative to the folder of the table.
    std::vector<KafkaRun> attempts = {};
    std::string obstacle = {};  // The reason why there are no attempts.
};

class ReleaseTable {
public:
    enum class Result : std::uint8_t { kShown, kOtherViolation, kHeld, kNotReached, kNoVerdict };
    struct Row {
        std::string release;
        Result result;
        std::string detail;
        std::optional<std::uint64_t> seed = {};  // Of the attempt that `detail` describes.
        std::string folder = {};                 // That attempt's run folder.
    };

    /// A guarantee counts as held only if an attempt has reached the states of a run that shows the
    /// anomaly. That is the first such attempt, or else the run that had the states `of_origin`.
    ReleaseTable(const Anomaly& anomaly, const std::vector<ReleaseRuns>& releases,
                 const ReachedStates& of_origin, std::string command);

    const std::vector<Row>& rows() const { return rows_; }
    /// Returns kUndecided if a release has no verdict, and otherwise kHeld if one shows the
    /// anomaly.
    ExitCode exit_code() const;
    reports::Document document(bool is_plan_of_model) const;
    std::string json() const;

private:
    std::vector<std::string> releases_with(Result result) const;
    std::string_view outcome() const;

    std::string anomaly_;
    std::string not_guaranteed_;
    std::string command_;
    std::vector<Row> rows_;
};

}  // namespace assize::scenarios::confirm
