#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/violation.h"
#include "checkers/verdict.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

enum class Invariant : std::uint8_t;  // The enumerators are in invariant_table.h.

/// A violation of an invariant, with the events that show it.
struct InvariantViolation {
    Invariant invariant;
    std::string about;  // The partition or node that the violation is about.
    std::string expected;
    std::string observed;
    /// The events that show the violation, oldest first. The violation occurred at the last event.
    std::vector<sim::EventId> witnesses;
    sim::EventId seen_at;
    std::vector<WitnessStep> causes = {};  // Earlier events that led to the violation.
    std::string partition = {};            // The affected partition, if there is one.
    std::int64_t producer_id = -1;         // The affected producer id, or -1.
    std::string group = {};                // See ViolationAbout::group.
};

/// Formats a violation, for example:
/// "logs_match of orders-0: <meaning>: expected ..., observed ... (events 3, 17)".
std::string to_string(const InvariantViolation& violation);

/// The part of the cluster that a violation is about.
struct ViolationAbout {
    std::string text;            // For example, "group billing".
    std::string partition = {};  // The affected partition, if there is one.
    std::int64_t producer_id = -1;
    /// Set only if a known cause in this group can explain the violation.
    std::string group = {};
};
ViolationAbout about_partition(std::string_view partition);
ViolationAbout about_replica(const std::string& partition, model::BrokerId broker);

/// Collects violations. Keeps at most `kMaxEach` violations for each invariant and partition.
class Violations {
public:
    static constexpr std::size_t kMaxEach = 20;
    using Callback = std::function<void(const InvariantViolation&)>;

    explicit Violations(Callback on_violation = {}) : on_violation_(std::move(on_violation)) {}

    /// Sets the event that is being checked.
    void set_event(sim::EventId event) { event_ = event; }
    sim::EventId event() const { return event_; }

    /// Adds a violation at the current event. `witnesses` lists the earlier events that show the
    /// violation. The current event is added to that list automatically.
    void add(Invariant invariant, ViolationAbout about, std::string expected, std::string observed,
             std::vector<sim::EventId> witnesses = {}, std::vector<WitnessStep> causes = {});

    const std::vector<InvariantViolation>& all() const { return all_; }

private:
    Callback on_violation_;
    sim::EventId event_{0};
    std::vector<InvariantViolation> all_;
};

}  // namespace assize::checkers
