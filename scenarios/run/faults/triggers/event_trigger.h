#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include "scenarios/plan/plan.h"
#include "scenarios/run/target/world.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// Finds the nth event that matches an EventPattern. If the pattern waits for the previous fault,
/// the caller must withhold the events that do not follow that fault.
class PatternWatch {
public:
    /// Requires: the arguments outlive this object.
    PatternWatch(const EventPattern& pattern, const World& world)
        : pattern_(pattern), world_(world) {}

    /// Processes the next event. Returns true if the event is the nth match.
    bool is_it(const sim::Event& event);
    /// Returns the number of matches so far.
    std::uint64_t matches() const { return matches_; }
    /// Returns the process of a service that had such a message, if the pattern lacks `by`.
    const std::string& overlooked() const { return overlooked_; }

private:
    bool matches(const sim::Event& event);
    bool is_wanted_message(const sim::Event& event) const;
    bool follows_request(const sim::Event& event);
    bool is_service_message(const sim::Event& event) const;
    bool is_by(const sim::Event& event) const;
    bool has_subject(const sim::Event& event) const;
    bool has_fields(const sim::Event& event) const;

    const EventPattern& pattern_;
    const World& world_;
    std::uint64_t matches_ = 0;
    std::string overlooked_;
    /// The instances of the user's application whose next message may match. An instance is added
    /// when it sends a request of the API in EventPattern::after. It is removed when one of its
    /// messages matches.
    std::set<std::pair<sim::ProcessId, sim::IncarnationId>> prepared_;
};

/// Returns the process that has emitted the event. For the response of a service, returns the
/// process that gets the response.
/// Requires: The event has an emitter.
std::string_view client_of(const sim::Event& event, const sim::Trace& trace);

/// Describes a pattern, for example "batch_appended of orders-0@12 by broker-1".
std::string to_words(const EventPattern& pattern);

}  // namespace assize::scenarios
