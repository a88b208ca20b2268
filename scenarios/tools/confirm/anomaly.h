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
    std::string property;  // The name of the guarantee, such as "delivery.at-most-once".
    std::string kind;      // An entry of PropertyVerdict::anomalies, such as "duplicate-write".
    checkers::Promise promise;
    auto operator<=>(const Symptom&) const = default;
};

/// The failure of a simulated run, described by the symptoms that clients can observe.
struct Anomaly {
    /// Never empty. Liveness symptoms are never mixed with other symptoms, because a slow machine
    /// can also cause liveness symptoms.
    std::set<Symptom> symptoms;
    /// All liveness guarantees that the run violates. Empty if `symptoms` are not about liveness.
    std::set<std::string> stalled = {};
    /// The reason why Kafka does not give the violated guarantees in this configuration. Empty if
    /// Kafka gives at least one of them.
    std::string not_promised = {};
    /// Describes the violations that are not part of this anomaly. There is one sentence for each
    /// reason why violations were left out.
    std::vector<std::string> not_tried = {};
};

/// Returns the anomaly of a run. If `caveat` is given, the anomaly consists of the violations that
/// this caveat causes. Otherwise, it consists of the first of these sets that is not empty:
/// 1. violations of Kafka's guarantees that have no known cause,
/// 2. all violations of Kafka's guarantees,
/// 3. all violations.
///
/// `whole` is the ordinary verdict. `of_clients` is the verdict of the same run without
/// RunOptions::sees_nodes.
/// Fails: the run has no such violation, or the violation is visible only inside the nodes.
sim::Result<Anomaly, std::string> anomaly_of(const checkers::Verdict& whole,
                                             const checkers::Verdict& of_clients,
                                             std::string_view caveat);

/// Returns true if `verdict` has one of the anomaly's symptoms. The verdict must have been decided
/// without the internal events of nodes. A liveness symptom does not count if the run also violates
/// a liveness guarantee outside Anomaly::stalled.
bool shows(const Anomaly& anomaly, const checkers::Verdict& verdict);

/// Returns a text such as "duplicate-write (delivery.at-most-once, delivery.exactly-once)".
std::string to_words(const Anomaly& anomaly);

}  // namespace assize::scenarios::confirm
