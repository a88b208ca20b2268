#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "reports/document/document.h"
#include "scenarios/kafka/nodes/distribution.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/search/batch/cold_runs.h"
#include "scenarios/search/confirm/adaptation.h"
#include "scenarios/search/confirm/kafka_run.h"
#include "sim/result.h"

namespace assize::scenarios::confirm {

inline constexpr const char* kControlPlanFile = "control.toml";

/// The results that `assize confirm` has collected so far.
struct Confirmation {
    std::string command = {};       // The command line that repeats this confirmation.
    std::string on = {};            // The value of --on, such as "kafka:4.4.0".
    std::string clients = "model";  // The value of --clients.
    std::optional<std::string> clients_version = {};  // Empty for the model's clients.
    /// A sentence that says why the Java clients were not used, unless the user chose that.
    std::string fallback = {};
    supervisor::Clock clock = supervisor::Clock::kVirtual;
    std::filesystem::path folder;
    Adaptation adaptation;
    real::Distribution kafka = {};
    SavedRun model = {};  // The simulated run of the adapted plan.
    /// The attempts, in the order of their seeds. Only the last one can show the anomaly. Only the
    /// attempt that example() returns keeps its KafkaRun::run.
    std::vector<KafkaRun> attempts = {};
    std::optional<KafkaRun> control = {};  // Empty until the control run has ended.
    /// Set if an attempt on warm JVMs shows an anomaly that Kafka's guarantees do not allow.
    std::optional<ColdRuns> cold_runs = {};
    std::vector<KafkaRun> cold_attempts = {};
    /// The result of conditions_of(). Empty unless both an attempt and the model show the anomaly.
    std::optional<std::vector<Condition>> conditions = {};

    void add_attempt(KafkaRun attempt);
    /// Returns the most informative attempt. Returns null if no attempt has written a verdict.
    const KafkaRun* example() const;
    /// Returns the attempt that shows the anomaly, or null if there is none.
    const KafkaRun* shown() const;
    std::ptrdiff_t count(KafkaRun::Ending ending) const;
    /// Returns "confirmed" or "not confirmed". Returns "undecided" if no attempt has a verdict.
    std::string_view result() const;
    bool is_control_affected() const {
        return control && control->ending == KafkaRun::Ending::kShown;
    }

    /// Returns a text such as "Kafka 4.4.0 shows the anomaly with seed 3". It names the seed only
    /// if the seed reproduces the run. If no attempt showed the anomaly, the text mentions the
    /// attempts that were inconclusive.
    std::string attempts_in_words() const;
    /// Returns the reason why the anomaly is not a Kafka bug. Returns an empty string if the
    /// anomaly violates a guarantee that Kafka gives.
    std::string guarantee_in_words() const;
    /// Returns the result of the control run, or the reason why there is no control run.
    std::string control_in_words() const;
    /// Returns the known cause (caveat) of the anomaly in the simulated run. Returns null if the
    /// cause is unknown, or if the caveat does not say where in Kafka the cause is
    /// (CaveatInfo::cause_in).
    const checkers::CaveatInfo* cause() const;
    /// Returns true if a part of the cause is in the Java client, but the clients were simulated.
    bool lacks_java_client() const {
        return !clients_version && cause() && !cause()->client_does.empty();
    }
    /// Says which clients ran, and what the attempts cannot confirm if the clients were simulated.
    std::string clients_in_words() const;
    /// Returns the text of confirm.json.
    std::string json() const;
};

inline constexpr std::string_view kReportFiles[] = {"confirm.json", "confirm.html", "README.md"};

/// Describes the result of a run on Kafka, such as "Anomaly shown: record 5 was written twice."
std::string result_in_words(const KafkaRun& real_run);

/// Returns the report of a confirmation. It is written for a reader who knows Kafka but not Assize.
/// `evidence` is the level of the sections with the setup and the log lines, which are too wide for
/// a terminal.
reports::Document confirm_document(const Confirmation& confirmation,
                                   reports::Document::Level evidence);

/// Writes the report as README.md and confirm.html, and then writes confirm.json.
/// Fails: a file cannot be written. The message has the file name and the system error.
sim::Result<void, std::string> write_report_files(const std::filesystem::path& folder,
                                                  const reports::Document& page,
                                                  const std::string& json);
sim::Result<void, std::string> write_report(const Confirmation& confirmation);

}  // namespace assize::scenarios::confirm
