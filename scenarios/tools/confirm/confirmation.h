#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "reports/document/document.h"
#include "scenarios/real/nodes/distribution.h"
#include "scenarios/tools/confirm/adaptation.h"
#include "scenarios/tools/confirm/kafka_run.h"
#include "scenarios/tools/run/saved_run.h"
#include "sim/result.h"

namespace assize::scenarios::confirm {

inline constexpr const char* kControlPlanFile = "control.toml";

/// All that `assize confirm` has found so far.
struct Confirmation {
    std::string command;  // As the user can repeat it.
    std::string on;       // "kafka:4.4.0"
    std::filesystem::path folder;
    Adaptation adaptation;
    real::Distribution kafka;
    SavedRun model = {};  // The simulated run of the adapted plan.
    /// In the order in which they ended. Only example() keeps its KafkaRun::run.
    std::vector<KafkaRun> attempts = {};
    std::optional<KafkaRun> control = {};  // None until it has ended.

    void add_attempt(KafkaRun attempt);
    /// Returns the attempt that tells a reader most; null if none has written a verdict.
    const KafkaRun* example() const;
    std::ptrdiff_t count(KafkaRun::Ending ending) const;
    /// Returns "confirmed", "not confirmed", or "undecided" if no attempt has a verdict.
    std::string_view result() const;
    bool is_control_affected() const {
        return control && control->ending == KafkaRun::Ending::kShown;
    }

    /// Returns "Kafka 4.4.0 showed the anomaly in 3 of 5 attempts", and the attempts that say
    /// nothing.
    std::string attempts_in_words() const;
    /// Returns the reason why the anomaly is no bug of Kafka; empty if it breaks a promise.
    std::string promise_in_words() const;
    /// Returns the result of the control run, or why there is none.
    std::string control_in_words() const;
    /// Returns the caveat that causes the anomaly on the model, or null unless it has `cause_in`.
    const checkers::CaveatInfo* cause() const;
    bool needs_java_client() const { return cause() && !cause()->client_does.empty(); }
    /// Returns the part of the cause for which real nodes with modelled clients are no evidence.
    std::string clients_in_words() const;
    /// Returns the text of confirm.json.
    std::string json() const;
};

inline constexpr const char* kModelPicture = "model.svg";
inline constexpr const char* kKafkaPicture = "kafka.svg";
inline constexpr const char* kReportFiles[] = {"confirm.json", "confirm.html", "README.md",
                                               kModelPicture, kKafkaPicture};

/// Returns the result of a run on Kafka for a reader: "Anomaly shown: record 5 was written twice."
std::string result_in_words(const KafkaRun& real_run);

/// Returns the result of a confirmation, for a reader who knows Kafka but not Assize.
reports::Document confirm_document(const Confirmation& confirmation);

/// Writes the document as README.md and confirm.html, its two pictures, and last confirm.json.
/// Fails: with the file and the error of the system.
sim::Result<void, std::string> write_report(const Confirmation& confirmation);

}  // namespace assize::scenarios::confirm
