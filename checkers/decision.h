#pragma once

#include <cstdint>
#include <functional>

#include "checkers/caveats/matching/attribution.h"
#include "checkers/contract/contract.h"
#include "checkers/core/caveat_info.h"
#include "checkers/properties/property.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Decides the verdict for a guarantee. The decision combines the violations that the checker
/// found, the guarantees that Kafka gives (Contract), and the known causes of the violations
/// (Attribution).
class Decision {
public:
    /// Requires: The arguments must outlive this object. Attribution::observe() must have been
    /// called for the anomalies that violate a promised guarantee.
    Decision(const Contract& contract, const Attribution& attribution, const CaveatPolicy& policy)
        : contract_(contract), attribution_(attribution), policy_(policy) {}

    /// Returns the verdict for one guarantee. The verdict describes the most severe violation.
    PropertyVerdict verdict_on(const Findings& findings) const;
    /// Returns whether Kafka promises that this violation does not happen. The result depends on
    /// the configuration and on the cause of the violation.
    Guaranteed guarantee_broken_by(Property property, const Violation& violation) const;

private:
    /// The least severe value comes first.
    enum class Severity : std::uint8_t {
        kNotGuaranteed,  // Kafka does not give the guarantee with this configuration.
        /// The cause is a limit of Kafka, or a fault that Kafka does not claim to tolerate.
        kWithinLimits,
        kAllowed,
        kOpen,
        kKafkaBug,
        kDenied,
        kUnexplained,
    };
    struct Judged {
        std::function<void(PropertyVerdict&)> describe;  // Set only for the worst violation.
        Guarantee guarantee;
        const Occurrence* cause;
        Severity severity;
    };

    Judged judge(Property property, const Violation& violation) const;
    bool has_allowed_cause(const Violation& violation) const;
    void report(const Judged& worst, PropertyVerdict& verdict) const;
    /// Returns the doubts, and the stalls without a known cause.
    std::vector<Violation> doubts_in(const Findings& findings) const;
    void report_doubts(Property property, const std::vector<Violation>& doubts,
                       PropertyVerdict& verdict) const;

    const Contract& contract_;
    const Attribution& attribution_;
    const CaveatPolicy& policy_;
};

}  // namespace assize::checkers
