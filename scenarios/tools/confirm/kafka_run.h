#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/tools/confirm/anomaly.h"
#include "scenarios/tools/run/saved_run.h"

namespace assize::scenarios::confirm {

/// One run on a real Kafka: an attempt, or the control run.
struct KafkaRun {
    /// The run that tells a reader most comes first.
    enum class Ending : std::uint8_t {
        kShown,      // It has the anomaly.
        kMissed,     // It does not, although each fault had an effect that has one on the model.
        kIdle,       // It does not, but a fault hit nothing.
        kNoVerdict,  // It has no verdict, or none on the guarantees that the anomaly violates.
    };
    std::string name;  // Of its folder: "attempt-1".
    Ending ending = Ending::kNoVerdict;
    std::string summary = {};             // The first case of the anomaly, or why it is missing.
    std::vector<std::string> hints = {};  // The ways in which it differs from the model's run.
    std::string folder = {};              // Of the run, from the folder of the confirmation.
    std::optional<SavedRun> run = {};     // None if it wrote no verdict.

    /// Returns "shown", "missed", "idle" or "no-verdict". A control run that missed has "held", or
    /// "other-violation" if it breaks another promise.
    std::string_view outcome() const;
};

inline constexpr const char* kControlName = "control";

/// The file in the folder of each run with all that the run printed.
inline constexpr const char* kOutputFile = "output.txt";

/// Returns the verdict with only the guarantees of the anomaly, if it violates one; else all of it.
checkers::Verdict narrowed(checkers::Verdict verdict, const Anomaly& anomaly);

/// Returns the violated property that a reader has to see first; null if there is none.
const checkers::PropertyVerdict* first_violation(const checkers::Verdict& verdict);

/// Returns "no guarantee is violated", or `head` and ": order.key (...)".
std::string violations_in_words(const checkers::Verdict& verdict,
                                std::string_view head = "other violations");

/// Reads the folder of a run that has ended. `model` is the simulated run of the same plan,
/// for hints; null for the control run.
KafkaRun judge_kafka_run(const std::filesystem::path& out, int status, const Anomaly& anomaly,
                         const SavedRun* model);

}  // namespace assize::scenarios::confirm
