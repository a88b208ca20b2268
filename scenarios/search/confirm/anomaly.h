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
struct ViolationKind {
    std::string property;  // The name of the guarantee, such as "delivery.at-most-once".
    /// The kind of violation, such as "duplicate-write". It comes from PropertyVerdict::anomalies.
    std::string kind;
    checkers::Guaranteed guaranteed;
    auto operator<=>(const ViolationKind&) const = default;
};

/// The failure of a simulated run, described by the symptoms that clients can observe.
struct Anomaly {
    /// The set is never empty. It contains either only liveness symptoms or no liveness symptoms.
    /// The two kinds are kept apart, because slow nodes alone can cause liveness symptoms.
    std::set<ViolationKind> symptoms;
    /// If `symptoms` are liveness symptoms, this set holds all liveness guarantees that the run
    /// violates. Otherwise the set is empty.
    std::set<std::string> stalled = {};
    /// The reason why Kafka does not give the violated guarantees in this configuration. The string
    /// is empty if Kafka does give at least one of these guarantees.
    std::string not_guaranteed = {};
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

/// Returns true if `verdict` has one of the anomaly's symptoms. For a liveness anomaly, returns
/// false if the run also violates a liveness guarantee that the original run kept (see
/// Anomaly::stalled). `verdict` must be based only on what clients see, and not on the internal
/// events of nodes.
bool shows(const Anomaly& anomaly, const checkers::Verdict& verdict);

/// Returns a text such as "duplicate-write (delivery.at-most-once, delivery.exactly-once)".
std::string to_words(const Anomaly& anomaly);

}  // namespace assize::scenarios::confirm
