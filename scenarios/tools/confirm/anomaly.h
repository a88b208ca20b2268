#pragma once

#include <compare>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"
#include "sim/result.h"

namespace assize::scenarios::confirm {

/// One way in which a run violates one guarantee.
struct Symptom {
    std::string property;  // "delivery.at-most-once"
    std::string kind;      // As in PropertyVerdict::anomalies: "duplicate-write".
    checkers::Promise promise;
    auto operator<=>(const Symptom&) const = default;
};

/// A finding of a simulated run, as clients can see it.
struct Anomaly {
    /// Not empty. Either all are of liveness or none is: a slow machine can cause those, too.
    std::set<Symptom> symptoms;
    /// With symptoms of liveness: all such properties that the run violates. Otherwise empty.
    std::set<std::string> stalled = {};
    /// The reason why Kafka does not promise the guarantees. Empty if it promises one of them.
    std::string not_promised = {};
    /// The other violations of the run: a sentence for each reason to leave some out.
    std::vector<std::string> not_tried = {};
};

/// Returns the finding of a run: the violations that `caveat` causes; without one, those of
/// promises that have no known cause, else those of any promise, else all. `whole` is the ordinary
/// verdict, and `of_clients` that of the same run without RunOptions::sees_nodes.
/// Fails: with the reason, if the run has no such violation, or only nodes show it.
sim::Result<Anomaly, std::string> anomaly_of(const checkers::Verdict& whole,
                                             const checkers::Verdict& of_clients,
                                             std::string_view caveat);

/// Returns true if a verdict that was decided without nodes has one of the symptoms. A symptom of
/// liveness counts only if the run violates no liveness property besides Anomaly::stalled.
bool shows(const Anomaly& anomaly, const checkers::Verdict& verdict);

/// Returns "duplicate-write (delivery.at-most-once, delivery.exactly-once)".
std::string to_words(const Anomaly& anomaly);

}  // namespace assize::scenarios::confirm
