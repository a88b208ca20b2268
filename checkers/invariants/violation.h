#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers {

/// A violation of an invariant, with the events that show it.
struct Violation {
    std::string invariant;  // Such as "R6".
    std::string statement;  // The rule that must hold.
    std::string about;      // The partition or node.
    std::string expected;
    std::string observed;
    std::vector<sim::EventId> witnesses;  // In order; the last one shows the violation.
    sim::EventId seen_at;
    std::vector<WitnessStep> causes = {};  // Earlier events that led to it.
    std::string partition = {};            // The log that it is about, if there is one.
};

/// Returns one line: "R6 of orders-0: <statement>: expected ..., observed ... (events 3, 17)".
std::string to_string(const Violation& violation);

/// Returns the invariant as a sentence. Empty for an unknown id.
std::string_view statement_of(std::string_view invariant);
/// Returns the ids of all invariants.
std::vector<std::string_view> all_invariants();

/// Collects violations, at most `kMaxEach` for each invariant.
class Violations {
public:
    static constexpr std::size_t kMaxEach = 20;
    using Callback = std::function<void(const Violation&)>;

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
    };
    void add(std::string_view invariant, Finding finding);

    const std::vector<Violation>& all() const { return all_; }

private:
    Callback on_violation_;
    sim::EventId event_{0};
    std::vector<Violation> all_;
};

}  // namespace assize::checkers
