#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/invariants/invariant_table.h"
#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers {

/// A violation of an invariant, with the events that show it.
struct InvariantViolation {
    Invariant invariant;
    std::string about;  // The partition or node.
    std::string expected;
    std::string observed;
    std::vector<sim::EventId> witnesses;  // In order; the last one shows the violation.
    sim::EventId seen_at;
    std::vector<WitnessStep> causes = {};  // Earlier events that led to it.
    std::string partition = {};            // The log that it is about, if there is one.
    std::int64_t producer_id = -1;         // The same.
};

/// Returns "logs_match of orders-0: <meaning>: expected ..., observed ... (events 3, 17)".
std::string to_string(const InvariantViolation& violation);

/// Collects violations, at most `kMaxEach` for each invariant and partition.
class Violations {
public:
    static constexpr std::size_t kMaxEach = 20;
    using Callback = std::function<void(const InvariantViolation&)>;

    explicit Violations(Callback on_violation = {}) : on_violation_(std::move(on_violation)) {}

    /// Sets the event that is being checked.
    void set_event(sim::EventId event) { event_ = event; }
    sim::EventId event() const { return event_; }

    /// A violation reported by a checker.
    struct Finding {
        std::string partition = {};
        std::string about;
        std::string expected;
        std::string observed;
        std::vector<sim::EventId> witnesses = {};  // Without the current event.
        std::vector<WitnessStep> causes = {};
        std::int64_t producer_id = -1;
    };
    void add(Invariant invariant, Finding finding);

    const std::vector<InvariantViolation>& all() const { return all_; }

private:
    Callback on_violation_;
    sim::EventId event_{0};
    std::vector<InvariantViolation> all_;
};

}  // namespace assize::checkers
