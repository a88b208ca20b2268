#pragma once

#include <functional>
#include <utility>

#include "checkers/contract/contract.h"
#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Called at once when a property breaks, while the run goes on.
using Alarm = std::function<void(Property property)>;

/// Checks one property, and answers at the end of the run. A checker that checks facts while the
/// run goes on has a function `on_event` (router.h). When it is called, the contract and its oracle
/// of losses have seen the event already. Memory and time are linear in the facts.
class PropertyChecker {
public:
    PropertyChecker() = default;
    virtual ~PropertyChecker() = default;
    PropertyChecker(const PropertyChecker&) = delete;
    PropertyChecker& operator=(const PropertyChecker&) = delete;

    /// Called once, after the last event: the contract knows what really happened.
    virtual PropertyVerdict finish(const Contract& contract) = 0;

    /// Returns true if the property needs something that may still happen: the run should go on.
    virtual bool is_pending(const Contract&) const { return false; }

    void set_alarm(Alarm alarm) { alarm_ = std::move(alarm); }

protected:
    /// To be called when a violation is certain. What the contract excuses must not be reported.
    void raise(Property property) const {
        if (alarm_) alarm_(property);
    }

private:
    Alarm alarm_;
};

}  // namespace assize::checkers
