#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/checker_assert.h"
#include "checkers/core/violation.h"
#include "checkers/properties/run_state.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Gets the violations of a search, one by one.
using ViolationSink = std::function<void(const Violation&)>;

/// The result of a checker. It does not depend on the contract or on caveats.
struct Findings {
    Property property;
    bool was_tested = false;  // Something in the run could have violated the property.
    std::map<std::string, std::int64_t> exposure = {};
    std::vector<Violation> violations = {};  // Of equal ones, the first is reported.
    /// Violations that the run neither shows nor rules out.
    std::vector<Violation> doubts = {};
    /// True if a doubt about a promise matters more than a violation of none.
    bool reports_doubts_first = false;
    /// The part of a cluster that the property is about, if the run has none: "an authorizer".
    std::string_view lacks = {};
    /// The searches that found more than the kKept violations that they added to `violations`.
    std::vector<std::function<void(const ViolationSink&)>> long_searches = {};

    static constexpr std::int64_t kKept = 1000;

    /// Calls search(sink), adds its violations and returns its result. A million lost records must
    /// not take a gigabyte, so the search is repeated for those that are not kept.
    /// Requires: it finds the same each time, and all that it refers to outlives this.
    template <class Search>
    auto add_search(Search search) {
        std::int64_t found = 0;
        return search(ViolationSink([&](const Violation& violation) {
            if (found < kKept) violations.push_back(violation);
            if (found++ == kKept) long_searches.emplace_back(search);
        }));
    }
    /// Visits all violations, also those that are not kept.
    void for_each_violation(const ViolationSink& visit) const {
        for (const Violation& each : violations) visit(each);
        for (const auto& search : long_searches) {
            std::int64_t found = 0;
            search([&](const Violation& each) {
                if (found++ >= kKept) visit(each);
            });
            CHECKER_ASSERT(found > kKept, "a search finds its violations again");
        }
    }
};

/// Called at once when a property is violated, while the run goes on.
using Alarm = std::function<void(Property property, const Violation& violation)>;

/// The earliest time at which a checker can answer without a false accusation.
enum class Answers : std::uint8_t {
    kAtOnce,        // Between any two events, in a time that does not grow with the records.
    kAfterSearch,   // Between any two events, after a search of all records.
    kOnlyAtTheEnd,  // It needs the healed cluster or the final read.
};

/// Checks one property, and answers at the end of the run. A checker that checks facts while the
/// run goes on has a function `on_event` (router.h). When it is called, the RunState has seen the
/// event already. Memory and time are linear in the facts.
class PropertyChecker {
public:
    PropertyChecker() = default;
    virtual ~PropertyChecker() = default;
    PropertyChecker(const PropertyChecker&) = delete;
    PropertyChecker& operator=(const PropertyChecker&) = delete;

    /// Called once after the last event, and before it as often as answers() permits. Those calls
    /// change nothing, and the ledger is provisional.
    virtual Findings finish(const RunState& run) = 0;
    virtual Answers answers() const { return Answers::kOnlyAtTheEnd; }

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
