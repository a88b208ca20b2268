#include "scenarios/search/hunt/app/first_session.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "reports/words/sentences.h"
#include "scenarios/search/hunt/app/observed_requests.h"
#include "scenarios/search/hunt/app/sessions.h"

namespace assize::scenarios {

std::optional<NoHunt> rejection_of_first_session(const Outcome& outcome) {
    using enum ExitCode;
    const ProgramRun& first = *outcome.program;
    if (first.was_cut_off && outcome.failures.empty()) {
        return NoHunt{
            "the first session, which has no added faults, did not end in time. COMMAND must exit, "
            "or catch up with a [[producer]]. If it only needs more time, raise --budget",
            static_cast<int>(kUndecided)};
    }
    const auto reject = [&](std::string why, ExitCode code) {
        const int own = first.exit_status.value_or(0);
        return NoHunt{std::move(why), own == 0 ? static_cast<int>(code) : own,
                      end_of_output(first)};
    };
    const auto seen = first.summary ? first.summary->verdict.clients : std::nullopt;
    if (!seen || seen->requests.empty())
        return reject("COMMAND sent no request in the first session", kNothingRan);
    if (!outcome.failures.empty()) {
        if (outcome.failures.front().property != kCommandProperty) return std::nullopt;
        return reject("COMMAND failed in the first session, which has no added faults", kViolated);
    }
    if (outcome.ending != Outcome::Ending::kHeld) {
        return reject("the first session, which has no added faults, is undecided: " + outcome.why,
                      kUndecided);
    }
    if (seen->written.empty() && seen->read.empty())
        return reject("nothing can be checked: COMMAND neither wrote nor read records", kUndecided);
    return std::nullopt;
}

std::string note_untried_services(const ProgramRun& first, bool has_virtual_time,
                                  CaseResults& results) {
    const auto connections = connections_in(first.run);
    std::string gap;
    for (const ServicePlan& service : first.plan.app->services) {
        const bool has_steps = std::ranges::any_of(connections, [&](const auto& each) {
            return each.first == service.process() || each.second == service.process();
        });
        if (has_steps) continue;
        results.untried.push_back("the service " + service.name);
        // In real time, a program can connect to a service's own port, where no fault reaches it.
        if (!has_virtual_time && service.has_port()) {
            gap = fmt::format("the application never connected to the service {} at the port in {}",
                              service.name, variable_of(service, "PORT"));
        }
    }
    if (gap.empty() && results.is_required && !results.untried.empty())
        gap = "the hunt saw no message to or from " + reports::listed(results.untried);
    return first.summary->verdict.policy.allowed.contains(checkers::kNothingToCheck) ? "" : gap;
}

}  // namespace assize::scenarios
