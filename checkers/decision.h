#pragma once

#include <cstdint>
#include <functional>

#include "checkers/caveats/matching/attribution.h"
#include "checkers/contract/contract.h"
#include "checkers/core/caveat_info.h"
#include "checkers/properties/property.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Decides on a property, from the violations that its checker found, the contract, and their
/// causes.
class Decision {
public:
    /// Requires: all outlive this; the attribution has observed the anomalies that are promised.
    Decision(const Contract& contract, const Attribution& attribution, const CaveatPolicy& policy)
        : contract_(contract), attribution_(attribution), policy_(policy) {}

    /// Returns the verdict, which describes the most severe violation.
    PropertyVerdict verdict_on(const Findings& findings) const;
    /// Returns whether a violation breaks a promise, with its cause taken into account.
    Promise promise_broken_by(Property property, const Violation& violation) const;

private:
    /// From the mildest on.
    enum class Severity : std::uint8_t {
        kNotPromised,   // By the configuration.
        kWithinLimits,  // The cause is a limit, or outside the fault model.
        kAllowed,
        kOpen,
        kKafkaBug,
        kDenied,
        kUnexplained,
    };
    struct Judged {
        std::function<void(PropertyVerdict&)> describe;  // Only of the worst violation.
        Guarantee guarantee;
        const Occurrence* cause;
        Severity severity;
    };

    Judged judge(Property property, const Violation& violation) const;
    void report(const Judged& worst, PropertyVerdict& verdict) const;
    void report_doubts(const Findings& findings, PropertyVerdict& verdict) const;

    const Contract& contract_;
    const Attribution& attribution_;
    const CaveatPolicy& policy_;
};

}  // namespace assize::checkers
