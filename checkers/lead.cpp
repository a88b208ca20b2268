// The table that orders the results of a run. Source: docs/reference/verdict.md#labels.

#include <algorithm>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/verdict.h"

namespace assize::checkers {

namespace {

namespace leads {

using Found = std::optional<Lead>;
using enum Lead::Kind;

Found only_if(bool applies, Lead lead) {
    return applies ? Found(std::move(lead)) : std::nullopt;
}

Lead about(Lead::Kind kind, const PropertyVerdict& property, const Verdict& verdict) {
    return {kind, &property,
            sim::find_by(verdict.run_impact.impacts, property.name, &ImpactTotal::property),
            expectation_of(verdict, property)};
}

/// Returns the worst impact whose lead satisfies the predicate.
Found worst_impact(const Verdict& verdict, auto is_wanted) {
    for (const ImpactTotal& each : verdict.run_impact.impacts) {
        const PropertyVerdict* property = verdict.find(each.property);
        const Lead lead{each.impact <= Impact::kReordered ? kRecords : kImpact, property, &each,
                        property ? expectation_of(verdict, *property) : nullptr};
        if (is_wanted(lead)) return lead;
    }
    return std::nullopt;
}

/// Among the guarantees that satisfy the predicate, returns the one with the worst impact.
Found worst_guarantee(const Verdict& verdict, auto is_wanted) {
    const auto has_it = [&](const Lead& lead) {
        return lead.property && is_wanted(*lead.property);
    };
    if (Found lead = worst_impact(verdict, has_it)) return lead;
    const PropertyVerdict* found = sim::find_where(verdict.properties, is_wanted);
    return found ? Found(about(kExpected, *found, verdict)) : std::nullopt;
}

template <bool kHasKnownCause>
Found broken_guarantee(const Verdict& verdict) {
    Found lead = worst_guarantee(verdict, [&](const PropertyVerdict& each) {
        return each.status == Status::kViolated && each.guaranteed == Guaranteed::kYes &&
               !verdict.is_accepted(each) && (each.caveat != nullptr) == kHasKnownCause;
    });
    if (lead) lead->kind = kBroken;
    return lead;
}

Found unmet_requirement(const Verdict& verdict) {
    for (const Objection& each : objections_to(verdict)) {
        if (each.limit) return Lead{.kind = kOverLimit, .limit = each.limit};
        if (!each.expectation) continue;
        if (each.property) return about(kNotAsExpected, *each.property, verdict);
        return Lead{.kind = kNotAsExpected, .expectation = each.expectation};
    }
    return std::nullopt;
}

template <bool kWasStopped>
Found command(const Verdict& verdict) {
    const auto& failure = verdict.command_failure;
    return only_if(failure && failure->was_stopped == kWasStopped, {kCommand});
}

template <Impact kLeast>
Found impact_down_to(const Verdict& verdict) {
    return worst_impact(verdict, [](const Lead& lead) { return lead.impact->impact <= kLeast; });
}

/// A violation that the user expects or allows ranks high, because the scenario was written to show
/// it. Unless it has affected records, it must not hide that the run is undecided.
Found accepted_violation(const Verdict& verdict) {
    const Found lead = worst_guarantee(verdict, [&](const PropertyVerdict& each) {
        return each.has_violation() && verdict.is_accepted(each);
    });
    return lead && (lead->kind == kRecords || verdict.result != Result::kUndecided) ? lead
                                                                                    : Found();
}

Found undecided(const Verdict& verdict) {
    const auto* open = sim::find_where(verdict.properties,
                                       [&](const auto& each) { return is_open(verdict, each); });
    return only_if(verdict.result == Result::kUndecided,
                   open ? about(kUndecided, *open, verdict) : Lead{kUndecided});
}

/// A consumer that is rejected, or is stuck for a known cause, outranks its usual symptoms: its
/// group repeats records, or a guarantee about delivery is undecided. So does a cluster that leaves
/// a consumer behind, because it does not recover for a known cause.
Found blocked_consumer(const Verdict& verdict) {
    const Found records = impact_down_to<Impact::kReordered>(verdict);
    const Found symptom = records ? records : undecided(verdict);
    if (!symptom || !symptom->property || symptom->property->caveat) return std::nullopt;
    if (records &&
        (records->impact->impact != Impact::kRepeated || records->property->group.empty()))
        return std::nullopt;
    const bool is_behind = std::ranges::any_of(
        verdict.readers, [](const ReaderAccount& each) { return each[RecordClass::kPending] > 0; });
    return worst_impact(verdict, [&](const Lead& lead) {
        const auto is_about = [&](Property property) {
            return lead.property && lead.property == verdict.find(property);
        };
        if (is_about(Property::kConsumersCatchUp) ||
            (is_behind && !records && is_about(Property::kClusterRecovers)))
            return lead.property->caveat && !lead.property->caveat->is_open();
        return is_behind && lead.impact->impact == Impact::kRefused &&
               lead.impact->unit == ImpactUnit::kConsumers;
    });
}

/// A long outage is worse than the duplicates or the reordering that Kafka allows after it.
Found standstill(const Verdict& verdict) {
    constexpr sim::Duration kStandstill = sim::Duration::seconds(30);
    const ClientOutage* outage = longest_outage(verdict.run_impact);
    Found lead = impact_down_to<Impact::kReordered>(verdict);
    if (!lead || !outage || outage->length() < kStandstill) return std::nullopt;
    lead->kind = kOutage;
    const bool has_known_cause = lead->property && lead->property->caveat;
    return only_if(lead->impact->impact != Impact::kWrong && !has_known_cause, *lead);
}

Found restart_loop(const Verdict& verdict) {
    const RunImpact& all = verdict.run_impact;
    return only_if(!all.restarting_nodes.empty() || !all.restarting_consumers.empty(),
                   {kRestartLoop});
}

Found stopped_client(const Verdict& verdict) {
    return only_if(!verdict.run_impact.stopped_clients.empty(), {kStoppedClient});
}

Found failed_sends(const Verdict& verdict) {
    return only_if(!verdict.run_impact.failed.empty(), {kFailedSends});
}

template <Lead::Kind kKind, auto kOutageOfKind>
Found long_wait(const Verdict& verdict) {
    const std::optional<ClientOutage>& outage = verdict.run_impact.*kOutageOfKind;
    return only_if(outage && outage->length() > kOrdinaryFailover, {kKind});
}

/// A group that cannot read has nothing to commit either, so that time does not count.
Found commit_outage(const Verdict& verdict) {
    const auto& commits = verdict.run_impact.longest_commit_outage;
    const auto& reads = verdict.run_impact.longest_read_outage;
    if (!commits) return std::nullopt;
    const sim::Duration shared =
        reads ? overlap(reads->span, commits->span) : sim::Duration::zero();
    return only_if(commits->length() - std::max(shared, sim::Duration::zero()) > kOrdinaryFailover,
                   {kCommitOutage});
}

/// Finds the reader that was furthest behind. A reader counts if it never caught up, or if its
/// longest delay exceeds the longest read outage by more than an ordinary failover.
Found lag(const Verdict& verdict) {
    const auto& outage = verdict.run_impact.longest_read_outage;
    std::pair<std::int64_t, sim::Duration> most{0, kOrdinaryFailover};
    if (outage) most.second += outage->length();
    Found found;
    for (const ReaderAccount& each : sum_over_topics(verdict.readers)) {
        // A real client may end whenever it likes, so its pending records are no lag.
        const std::pair behind{each.is_real ? 0 : each[RecordClass::kPending], each.longest_delay};
        if (behind <= most) continue;
        most = behind;
        found = {.kind = kLag, .reader = each};
    }
    return found;
}

Found idle_reader(const Verdict& verdict) {
    using enum RecordClass;
    for (const ReaderAccount& each : sum_over_topics(verdict.readers)) {
        const bool had_work = each[kProcessed] + each[kPending] + each[kAborted] > 0;
        if (!had_work && !each.is_real && verdict.run_impact.acknowledged > 0)
            return Lead{.kind = kIdleReader, .reader = each};
    }
    return std::nullopt;
}

Found lost_state(const Verdict& verdict) {
    for (const ReaderAccount& each : sum_over_topics(verdict.readers)) {
        if (each.gone_at_restart > 0) return Lead{.kind = kLostState, .reader = each};
    }
    return std::nullopt;
}

/// The worst result comes first.
constexpr Found (*kTable[])(const Verdict&) = {
    broken_guarantee<false>,
    broken_guarantee<true>,
    unmet_requirement,
    command<false>,
    impact_down_to<Impact::kLost>,
    accepted_violation,
    impact_down_to<Impact::kSkipped>,
    blocked_consumer,
    standstill,
    impact_down_to<Impact::kReordered>,
    undecided,
    impact_down_to<Impact::kStale>,
    command<true>,
    restart_loop,
    stopped_client,
    failed_sends,
    long_wait<kWriteOutage, &RunImpact::longest_write_outage>,
    long_wait<kReadOutage, &RunImpact::longest_read_outage>,
    commit_outage,
    lag,
    idle_reader,
    lost_state,
};

}  // namespace leads

}  // namespace

std::vector<Lead> leads_of(const Verdict& verdict) {
    std::vector<Lead> all;
    for (const auto find : leads::kTable) {
        if (auto lead = find(verdict)) all.push_back(std::move(*lead));
    }
    return all;
}

Lead lead_of(const Verdict& verdict) {
    for (const auto find : leads::kTable) {
        if (auto lead = find(verdict)) return std::move(*lead);
    }
    return {};
}

const ClientOutage* longest_outage(const RunImpact& run_impact) {
    const auto& write = run_impact.longest_write_outage;
    const auto& read = run_impact.longest_read_outage;
    if (write && (!read || write->length() >= read->length())) return &*write;
    return read ? &*read : nullptr;
}

}  // namespace assize::checkers
