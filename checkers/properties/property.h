#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/violation.h"
#include "checkers/properties/run_state.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// The result of a checker. It does not depend on the contract or on caveats.
struct Findings {
    Property property;
    bool was_tested = false;  // Something in the run could have violated the property.
    std::map<std::string, std::int64_t> exposure = {};
    std::vector<Violation> violations = {};  // All of them. Of equal ones, the first is reported.
    /// Violations that the run neither shows nor rules out.
    std::vector<Violation> doubts = {};
    /// True if a doubt about a promise matters more than a violation of none.
    bool reports_doubts_first = false;
    /// The part of a cluster that the property is about, if the run has none: "an authorizer".
    std::string_view lacks = {};
};

/// Called at once when a property is violated, while the run goes on.
using Alarm = std::function<void(Property property, const Violation& violation)>;

/// Checks one property, and answers at the end of the run. A checker that checks facts while the
/// run goes on has a function `on_event` (router.h). When it is called, the RunState has seen the
/// event already. Memory and time are linear in the facts.
class PropertyChecker {
public:
    PropertyChecker() = default;
    virtual ~PropertyChecker() = default;
    PropertyChecker(const PropertyChecker&) = delete;
    PropertyChecker& operator=(const PropertyChecker&) = delete;

    /// Called once, after the last event.
    virtual Findings finish(const RunState& run) = 0;

    /// Returns true if the property needs something that may still happen: the run should go on.
    virtual bool is_pending(const RunState&) const { return false; }

    void set_alarm(Alarm alarm) { alarm_ = std::move(alarm); }

protected:
    /// Reports a violation before the end of the run. finish() must return it, too.
    void raise(Property property, const Violation& violation) const {
        if (alarm_) alarm_(property, violation);
    }

private:
    Alarm alarm_;
};

}  // namespace assize::checkers
