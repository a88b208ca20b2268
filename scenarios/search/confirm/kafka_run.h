#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/launch/saved_run.h"
#include "scenarios/search/confirm/anomaly.h"
#include "scenarios/search/confirm/reached_states.h"

namespace assize::scenarios::confirm {

/// One run on real Kafka. It is either an attempt or the control run.
struct KafkaRun {
    /// How the run ended. The values are ordered from the most informative to the least
    /// informative.
    enum class Ending : std::uint8_t {
        kShown,  // The run showed the anomaly.
        /// The run did not show the anomaly, although its faults took effect as they do in the
        /// model.
        kMissed,
        kIdle,  // The run did not show the anomaly, but one of its faults had no effect.
        /// The run has no verdict, or did not decide the guarantees that the anomaly violates.
        kNoVerdict,
    };
    std::string name;  // The name of the run's folder, such as "attempt-1".
    std::uint64_t seed = 0;
    Ending ending = Ending::kNoVerdict;
    /// The first occurrence of the anomaly, or the reason why the anomaly did not occur.
    std::string summary = {};
    std::vector<std::string> hints = {};  // The differences between this run and the simulated run.
    std::string folder = {};  // The run's folder, relative to the folder of the confirmation.
    /// The results that were read from the run's folder, or std::nullopt if the run wrote no
    /// verdict.
    std::optional<SavedRun> run = {};
    ReachedStates states = {};
    /// These members say whether any guarantee of the anomaly is violated, in whatever way, and
    /// whether any is undecided.
    bool is_violated = false;
    bool is_undecided = false;

    /// Returns "shown", "missed", "idle" or "no-verdict". For a control run, "missed" is replaced
    /// by "held", or by "other-violation" if the run violated another guarantee.
    std::string_view outcome() const;
    /// Returns true if another run with the same seed has the same events.
    bool is_replayable() const { return run && run->summary.is_replayable(); }
};

inline constexpr const char* kControlName = "control";

/// The file in each run's folder that contains the output of the run.
inline constexpr const char* kOutputFile = "output.txt";

/// Returns the verdict reduced to the guarantees of the anomaly. If the verdict violates none of
/// these guarantees, returns the verdict unchanged.
checkers::Verdict narrowed(checkers::Verdict verdict, const Anomaly& anomaly);

/// Returns the violated guarantee that a report should show first, or null if none is violated.
const checkers::PropertyVerdict* first_violation(const checkers::Verdict& verdict);

/// Returns `head` followed by the list of violations, such as "other violations: order.key (...)".
/// Returns "no guarantee is violated" if there are no violations.
std::string violations_in_words(const checkers::Verdict& verdict,
                                std::string_view head = "other violations");

/// Reads the folder of a finished run, and classifies the result. `model` is the simulated run of
/// the same plan, which is used to produce hints. Pass null for the control run.
KafkaRun judge_kafka_run(const std::filesystem::path& out, std::uint64_t seed, int status,
                         const Anomaly& anomaly, const SavedRun* model);

}  // namespace assize::scenarios::confirm
