#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/real/nodes/distribution.h"
#include "scenarios/tools/confirm/adaptation.h"
#include "scenarios/tools/confirm/trial.h"
#include "scenarios/tools/run/saved_run.h"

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
    /// In the order in which they ended. Only example() keeps its Trial::run.
    std::vector<Trial> attempts = {};
    std::optional<Trial> control = {};  // None until it has ended.

    void add_attempt(Trial attempt);
    /// Returns the attempt that tells a reader most; null if none has written a verdict.
    const Trial* example() const;
    std::ptrdiff_t count(Trial::Ending ending) const;
    /// Returns "confirmed", "not confirmed", or "undecided" if no attempt has a verdict.
    std::string_view result() const;
    bool is_control_affected() const { return control && control->ending == Trial::Ending::kShown; }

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

}  // namespace assize::scenarios::confirm
