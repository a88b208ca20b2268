#include "checkers/explain/sufficiency/sufficient_causes.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/explain/accounts/wait_reasons.h"
#include "checkers/properties/loss_witness.h"

namespace assize::checkers {

namespace {

/// Returns the time at which the applications stopped holding up a reader. Before that time, no
/// subscriber of the topic was running, or a transaction was open that was older than the stall.
sim::Instant start_of_reading(const Wait& wait, const OutageEvidence& evidence) {
    const RunState& run = evidence.run;
    const TimeSpan span = wait.span;
    sim::Instant start = sim::Instant::never();
    for (const std::string& name : wait.of->processes) {
        if (!sim::contains(run.setup().consumer(name)->topics, wait.topic)) continue;
        const auto& starts = run.processes().find(name).starts;
        const auto next = std::ranges::lower_bound(starts, span.to);
        if (next != starts.begin() && evidence.times.death_of(name, *std::prev(next)) >= span.to)
            start = std::min(start, *std::prev(next));
    }
    for (const state::Transaction& each : run.ledger().transactions().all()) {
        if (wait.of->reads_committed && evidence.times.of(each.began) <= span.from)
            start = std::max(start, evidence.times.of(each.ended));
    }
    return std::clamp(start, span.from, span.to);
}

}  // namespace

Findings& findings_of(Property property, std::vector<Findings>& all) {
    return *std::ranges::find(all, property, &Findings::property);
}

void SufficientCauses::add_to(Router& router) {
    router.add(disturbances_);
    router.add(errors_);
    router.add(settings_);
}

void SufficientCauses::finish(const ClientErrors& errors, const TimeAccount& account,
                              std::vector<Findings>& all) const {
    const RunConfig& setup = evidence_.run.setup();
    if (!setup.is_timing_known || !setup.sees_nodes || setup.has_real_clients) return;
    if (errors_.has_unexplained()) errors_.finish(errors.summarize(evidence_), all);
    Findings& findings = findings_of(Property::kTimeoutsEnforced, all);
    settings_.finish(disturbances_, findings);
    std::map<std::string, Allowance> allowances;
    for (const Wait& wait : account.waits()) {
        const auto role =
            wait.activity == Activity::kRead ? Allowance::Role::kReader : Allowance::Role::kWriter;
        Wait part = wait;
        for (const TimeSpan span : wait.unanswered) {
            part.span = span;
            const auto entry =
                allowances.try_emplace(wait.client, disturbances_, setup, role, wait.of->processes);
            check(part, entry.first->second, findings);
        }
    }
}

void SufficientCauses::check(const Wait& wait, const Allowance& allowance,
                             Findings& findings) const {
    const bool reads = wait.activity == Activity::kRead;
    TimeSpan span = wait.span;
    const sim::Duration usual = allowance.time_for(0);
    if (allowance.longest_excess(span).length() <= usual) return;
    if (reads) span.from = start_of_reading(wait, evidence_);
    // Nobody can use a partition before the operator has created it.
    const sim::Instant created = last_absence(wait, evidence_.outages).to;
    if (created <= span.to && evidence_.faults.period_of(created) != FaultPeriod::kBefore)
        span.from = std::max(span.from, created);
    const TimeSpan excess = allowance.longest_excess(span);
    const sim::Duration busy =
        reads ? time_of_processing(wait.of->processes, excess, evidence_) : sim::Duration::zero();
    if (excess.length() <= usual + busy) return;

    const sim::EventId ended = evidence_.times.first_at(wait.span.to);
    PropertyVerdict description;
    description.witness = {{evidence_.times.first_at(wait.span.from), "the stall begins"},
                           {ended, "the stall ends"}};
    std::string cause = "no fault explains that";
    description.expected = fmt::format("a wait of at most {} ms", sim::whole_ms(usual + busy));
    const Allowance::Period* period = allowance.period_before(excess.to);
    if (period && period->span.to > wait.span.from) {
        const sim::Duration allowed = wait.length() - excess.length() + usual + busy;
        cause = fmt::format("{} and the timeouts in force, such as {}, explain at most {} ms",
                            period->cause->name, allowance.timeout_for(period->steps, allowed),
                            sim::whole_ms(allowed));
        description.expected = fmt::format("a wait of at most {} ms", sim::whole_ms(allowed));
    }
    if (period) description.witness.push_back({period->cause->event, "the last possible cause"});
    keep_few(description.witness);
    description.summary = fmt::format("{} could not {} {} for {} ms, but {}", wait.client,
                                      reads ? "read" : "write to", wait.partition,
                                      sim::whole_ms(wait.length()), cause);
    description.observed =
        fmt::format("no progress from {} to {}", in_ms(wait.span.from, evidence_.run),
                    in_ms(wait.span.to, evidence_.run));
    Scope scope{.partition = wait.partition, .client = wait.of->processes.front()};
    scope.group = reads ? wait.of->subject : "";
    findings.violations.push_back({reads ? Anomaly::kConsumerBehind : Anomaly::kLateSend,
                                   std::move(scope), ended, describe_as(std::move(description))});
}

}  // namespace assize::checkers
