#include "checkers/check.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checkers/caveats/catalogue.h"
#include "checkers/consistency.h"
#include "checkers/core/property_table.h"
#include "checkers/explain/accounts/commit_outages.h"
#include "checkers/explain/accounts/reader_accounts.h"
#include "checkers/explain/accounts/service_limits.h"
#include "checkers/explain/advice/candidates.h"
#include "checkers/explain/impact/impact_totals.h"
#include "checkers/explain/impact/transaction_errors.h"
#include "checkers/explain/sufficiency/sufficient_causes.h"
#include "checkers/invariants/invariant_table.h"
#include "checkers/properties/delivery/acked_survives.h"
#include "checkers/properties/delivery/at_most_once.h"
#include "checkers/properties/group/single_owner.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/liveness/cluster_recovers.h"
#include "checkers/properties/liveness/consumers_catch_up.h"
#include "checkers/properties/liveness/group_stabilises.h"
#include "checkers/properties/liveness/sends_end.h"
#include "checkers/properties/liveness/transactions_close.h"
#include "checkers/properties/order/key_order.h"
#include "checkers/properties/order/producer_sequence.h"
#include "checkers/properties/quota/quota_respected.h"
#include "checkers/properties/security/acls_survive.h"
#include "checkers/properties/security/authenticated.h"
#include "checkers/properties/security/authorized.h"
#include "checkers/without_nodes.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

/// A checker that receives no events. It finds violations by searching the state of the run.
class SearchedProperty final : public PropertyChecker {
public:
    using Search = std::function<Findings(const RunState&)>;

    SearchedProperty(Search search, Decides when) : search_(std::move(search)), decides_(when) {}
    Findings finish(const RunState& run) override { return search_(run); }
    Decides decides() const override { return decides_; }

private:
    Search search_;
    Decides decides_;
};

/// Adds an explanation to each stall. If the brokers still
/// deny access to the consumer, the explanation is the reason for that denial.
void name_rejections(Findings& findings, const RunState& run) {
    if (!run.healing().ended) return;
    for (Violation& stall : findings.stalls) {
        for (const ConsumerSetup& consumer : run.setup().consumers) {
            const std::string group = consumer.membership ? consumer.membership->group : "";
            const auto why = run.access_rejections().why_rejected(consumer.name, run.processes(),
                                                                  run.healing().ended_at);
            if (group != stall.scope.group || !why) continue;
            stall.append_to_summary("; " + *why);
            break;
        }
    }
}

CaveatPolicy policy_of(const Requirements& required) {
    CaveatPolicy policy = required.policy;
    for (const Expectation& each : required.expectations) {
        if (!each.caveat.empty()) policy.allowed.insert(each.caveat);
    }
    return policy;
}

/// Sorts the guarantees, marks the expectations that are met, and sets the result.
void settle(Verdict& verdict) {
    std::ranges::sort(verdict.properties, {}, &PropertyVerdict::name);
    for (Expectation& each : verdict.expectations) {
        const PropertyVerdict* property = verdict.find(each.property);
        each.met = each.caveat.empty()
                       ? property && property->status == each.expected
                       : std::ranges::count(verdict.caveats(), each.caveat, &CaveatInfo::id) > 0;
    }
    verdict.result = !objections_to(verdict).empty()  ? Result::kViolated
                     : why_undecided(verdict).empty() ? Result::kHeld
                                                      : Result::kUndecided;
}

/// Removes the results that only a complete run can show. Its violations still count.
void mark_incomplete(Verdict& verdict) {
    const auto is_violated = [&](const std::string& name) {
        const PropertyVerdict* property = verdict.find(name);
        return property && property->status == Status::kViolated;
    };
    std::erase_if(verdict.expectations, [&](const Expectation& each) {
        return !each.met && !is_violated(each.property);
    });
    // The run was stopped early, so a client or node may have had no time to recover. It counts as
    // stuck only if the corresponding guarantee is violated.
    std::erase_if(verdict.run_impact.impacts, [&](const ImpactTotal& each) {
        return each.impact == Impact::kStuck && !is_violated(each.property);
    });
    const std::string reason = "the run was stopped before its end";
    for (LimitVerdict& each : verdict.limits) each = {.limit = each.limit, .detail = reason};
    verdict.unknowns.push_back(reason);
}

/// See Requirements::expects_loss.
void add_expectation_of_loss(Verdict& verdict) {
    const auto* loss =
        sim::find_by(verdict.run_impact.impacts, Impact::kLost, &ImpactTotal::impact);
    const PropertyVerdict* about = loss ? verdict.find(loss->property) : nullptr;
    if (!about) about = verdict.find(Property::kAckedSurvives);
    std::erase_if(verdict.expectations, [&](auto& each) { return each.property == about->name; });
    verdict.expectations.push_back({about->name, Status::kViolated});
}

/// A producer can fail before its first send, for example in initTransactions().
bool has_tried_to_send(const RunImpact& impact) {
    // A refused login says nothing about what its client would have sent.
    const auto is_refused_producer = [&](const ImpactTotal& each) {
        return each.impact == Impact::kRefused && each.unit != ImpactUnit::kConsumers &&
               impact.rejections.empty();
    };
    return impact.sent > 0 || std::ranges::any_of(impact.impacts, is_refused_producer) ||
           std::ranges::any_of(impact.client_errors, [](const auto& each) {
               return each.call != "poll" && each.call != "commit";
           });
}

void require_declaration(Verdict& verdict) {
    const CaveatPolicy::Ids& allowed = verdict.policy.allowed;
    if (verdict.is_app_unchecked && !allowed.contains(kNothingToCheck) &&
        !allowed.contains(kNothingDeclared))
        verdict.unknowns.emplace_back(
            "[app] has no delivery, result or check, so the results of the application were not "
            "checked. --allow unchecked accepts this");
}

/// Like require_records(), for a run in which a send may still be acknowledged.
void require_records_so_far(Verdict& verdict) {
    const RunImpact& impact = verdict.run_impact;
    if (impact.acknowledged > 0) return;
    verdict.has_acknowledged_nothing =
        sim::find_by(impact.impacts, Impact::kRefused, &ImpactTotal::impact) != nullptr;
    if (!verdict.policy.allowed.contains(kNothingToCheck))
        verdict.unknowns.emplace_back("no record has been acknowledged so far");
}

/// Marks a complete run that has not tested what it describes, because it had no records to check.
void require_records(const Requirements& required, Verdict& verdict) {
    const RunImpact& impact = verdict.run_impact;
    verdict.has_acknowledged_nothing = impact.acknowledged == 0 && has_tried_to_send(impact);
    if (required.policy.allowed.contains(kNothingToCheck) ||
        std::ranges::any_of(verdict.properties, &PropertyVerdict::has_violation))
        return;
    if (!has_tried_to_send(impact)) verdict.unknowns.emplace_back("no record was sent");
    const bool is_all_late = !impact.latency.empty() && impact.failed.empty() &&
                             impact.latency.front().period == FaultPeriod::kAfter &&
                             !longest_outage(impact);
    if (required.needs_records_in_faults && is_all_late)
        verdict.unknowns.emplace_back("the faults had ended before the first record was sent");
}

}  // namespace

CheckerSet::CheckerSet(RunConfig setup, sim::Trace& trace, CheckerSetOptions options)
    : setup_(std::move(setup)),
      trace_(trace),
      options_(std::move(options)),
      retention_(setup_, trace),
      white_box_(trace,
                 [this](const InvariantViolation& violation) {
                     on_violation(row_of(violation.invariant).property,
                                  violation_of(violation, white_box_));
                 }),
      ledger_(trace, white_box_.history()),
      attribution_(caveat_catalogue(), run_, groups_, offsets_survive_) {
    white_box_.set_unclean_rule(
        [this](std::string_view partition) { return run_.may_elect_uncleanly(partition); });
    if (setup_.has_zookeeper()) {
        white_box_.use_zookeeper(setup_, std::bind_front(&Router::on_event, &router_));
    }
    if (setup_.elr) white_box_.enable_elr();
    white_box_.set_config(setup_);
    const auto may_compact = [this](std::string_view partition) {
        return run_.may_compact(partition);
    };
    white_box_.set_compaction_rule(may_compact);
    white_box_.set_retention_rule(
        [this](std::string_view partition, std::int32_t broker, sim::Instant at) {
            return retention_.terms(partition, broker, at);
        });
    white_box_.set_clock_error([this] { return retention_.largest_clock_error_ms(clock_.now()); });
    ledger_.set_compaction_rule(may_compact);
    ledger_.set_tombstone_rule([this](std::string_view partition, sim::Instant sent) {
        return clock_.now() - sent >= run_.delete_retention(partition);
    });
    if (!setup_.sees_nodes) {
        trace_.unsubscribe(white_box_);
        white_box_.history().keep_all_requests();
        white_box_.history().add_to(router_);
        router_.add<&WhiteBox::on_view>(white_box_);
        ledger_.decide_from_clients(std::bind_front(&DueDeletions::log_start, &run_.deletions()));
    }
    ledger_.set_epoch_lookup(
        [this](std::string_view partition, std::int32_t epoch, std::int64_t offset) {
            const PartitionHistory& history = run_.partition_history();
            return history.log_of_leader(partition, model::LeaderEpoch(epoch)).epoch_at(offset);
        });
    // The WhiteBox, which tracks the internal state of the nodes, has already subscribed to the
    // trace. It therefore sees each event before this CheckerSet does.
    trace_.subscribe(*this);
    add_checkers();
}

CheckerSet::~CheckerSet() {
    trace_.unsubscribe(*this);
}

template <class Checker>
void CheckerSet::add(std::unique_ptr<Checker> checker) {
    router_.add(*checker);
    checkers_.push_back(std::move(checker));
}

void CheckerSet::add_checkers() {
    router_.add(clock_);
    router_.add(retention_);
    run_.add_to(router_);
    router_.add<&CheckerSet::on_healing_ended>(*this);
    causes_.add_to(router_);
    router_.add(ledger_);
    router_.add(impact_collector_);
    sufficient_causes_ = std::make_unique<SufficientCauses>(impact_collector_.evidence(run_));
    sufficient_causes_->add_to(router_);
    add(std::make_unique<AckedSurvives>(trace_, ledger_, run_.partition_history()));
    add(std::make_unique<ProducerSequence>(trace_, white_box_));
    add(std::make_unique<ClusterRecovers>(run_));
    add(std::make_unique<SendsEnd>(trace_, setup_, clock_, run_.processes()));
    add(std::make_unique<TransactionsClose>(white_box_.transactions(), ledger_, clock_));
    add(std::make_unique<ConsumersCatchUp>(trace_, ledger_, groups_));
    add(std::make_unique<GroupStabilises>(trace_, setup_, clock_, white_box_.losses()));
    auto single_owner = std::make_unique<SingleOwner>(trace_, setup_, white_box_);
    if (!setup_.sees_nodes) {
        router_.add<&SingleOwner::on_view>(*single_owner);
        router_.add(offsets_of_operator_);
    }
    add(std::move(single_owner));
    router_.add(offsets_survive_);
    add(std::make_unique<KeyOrder>());
    add(std::make_unique<QuotaRespected>());
    add(std::make_unique<Authenticated>(run_));
    add(std::make_unique<Authorized>(run_));
    add(std::make_unique<AclsSurvive>(run_));
    router_.add(exposure_);
    router_.add(subjects_);
    const auto add_search = [this](SearchedProperty::Search search, Decides decides) {
        checkers_.push_back(std::make_unique<SearchedProperty>(std::move(search), decides));
    };
    add_search(check_commit_monotonic, Decides::kAfterSearch);
    for (const Property property : white_box_properties()) {
        checkers_.push_back(
            std::make_unique<WhiteBoxProperty>(property, white_box_, exposure_, subjects_));
    }
    const auto with_groups = [this](auto check) {
        return [this, check](const RunState& run) { return check(run, groups_); };
    };
    add_search(with_groups(check_at_least_once), Decides::kOnlyAtTheEnd);
    add_search(with_groups(check_at_most_once), Decides::kAfterSearch);
    add_search(with_groups(check_exactly_once), Decides::kOnlyAtTheEnd);
    add_search(with_groups(check_orderly_handover), Decides::kAfterSearch);
    add_search(check_atomicity, Decides::kOnlyAtTheEnd);
    add_search(check_read_committed, Decides::kAfterSearch);
    add_search(check_no_phantom, Decides::kAfterSearch);
    add_search(check_no_skip, Decides::kAfterSearch);
    add_search(check_offset_stable, Decides::kAfterSearch);
    add_search(check_partition_order, Decides::kAfterSearch);
    add_search(check_producer_order, Decides::kAfterSearch);
    for (const auto& checker : checkers_) {
        checker->set_alarm(std::bind_front(&CheckerSet::on_violation, this));
    }
}

void CheckerSet::on_event(const sim::Event& event) {
    if (!setup_.sees_nodes && is_inside_node(event, run_)) return on_logged(event);
    if (!setup_.sees_nodes || !white_box_.is_superseded(event)) router_.on_event(event);
}

/// Takes the events that a real node writes to its log. They explain a violation or a wait, but no
/// checker gets them, because a log is incomplete.
void CheckerSet::on_logged(const sim::Event& event) {
    clock_.on_event(event);
    if (!is_logged_by_nodes(event)) return;
    const auto* removed = event.as<model::GroupMemberRemoved>();
    const auto* changed = event.as<model::TransactionStateChanged>();
    white_box_.history().on_logged(event);
    if (event.as<model::BecameLeader>() ||
        (removed && removed->reason == model::MemberRemoval::kSessionExpired) ||
        (changed && changed->reason == model::kTransactionTimeoutReason))
        impact_collector_.on_event(event);
}

void CheckerSet::on_violation(Property property, const Violation& violation) {
    if (is_broken_ || !options_.on_violation || !contract_.of(property, violation).is_guaranteed())
        return;
    if (!attribution_.cause_of(violation)) attribution_.observe({violation.anomaly});
    is_broken_ = !attribution_.cause_of(violation);
    if (is_broken_) options_.on_violation(property);
}

void CheckerSet::on_healing_ended(const EventOf<model::HealingEnded>&) {
    if (run_.healing().has_failed()) attribution_.observe({Anomaly::kNoRecovery});
}

bool CheckerSet::is_pending() const {
    return std::ranges::any_of(checkers_,
                               [&](const auto& checker) { return checker->is_pending(run_); });
}

/// Searches for the known causes of violations. Most runs violate no promised guarantee, so they
/// skip the search.
void CheckerSet::observe_causes(const std::vector<Findings>& all, Violations which) {
    Anomalies wanted;
    for (const Findings& findings : all) {
        findings.for_each_violation([&](const Violation& each) {
            if (!wanted.contains(each.anomaly) &&
                (which == Violations::kAll ||
                 contract_.of(findings.property, each).is_guaranteed()))
                wanted = wanted | Anomalies{each.anomaly};
        });
    }
    attribution_.observe(wanted);
}

std::vector<PropertyVerdict> CheckerSet::decide(const std::vector<Findings>& all,
                                                const Decision& decision) const {
    std::vector<PropertyVerdict> properties;
    for (const Findings& each : all) properties.push_back(decision.verdict_on(each));
    causes_.explain(properties);
    return properties;
}

IsIncidentGuaranteed CheckerSet::is_incident_guaranteed(const Decision& decision) const {
    return [this, &decision](const Incident& incident) {
        const Property property =
            setup_.pipeline(ledger_.group_name(incident.group)) ? Property::kExactlyOnce
            : incident.anomaly == GroupAnomaly::kRepeated       ? Property::kAtMostOnce
                                                                : Property::kAtLeastOnce;
        return decision.guarantee_broken_by(property, violation_of(incident, run_));
    };
}

const std::vector<Findings>& CheckerSet::findings() {
    if (time_account_) return findings_;
    for (const auto& checker : checkers_) findings_.push_back(checker->finish(run_));
    findings_.push_back(offsets_survive_.finish(run_));
    offsets_of_operator_.add_stale(findings_.back(), run_);
    const OutageEvidence evidence = impact_collector_.evidence(run_);
    time_account_ = std::make_unique<TimeAccount>(
        evidence, impact_collector_.client_errors().summarize(evidence));
    sufficient_causes_->finish(impact_collector_.client_errors(), *time_account_, findings_);
    const WithoutNodes without_nodes(run_, contract_, attribution_);
    for (Findings& each : findings_) {
        if (!setup_.sees_nodes) {
            without_nodes.discard_unfounded(each);
            without_nodes.question_final_read(each);
        }
        name_rejections(each, run_);
    }
    if (!setup_.sees_nodes)
        std::erase_if(findings_, [](const Findings& each) { return needs_nodes(each.property); });
    observe_causes(findings_);
    if (!setup_.sees_nodes) without_nodes.doubt_replaced_logs(findings_);
    return findings_;
}

Verdict CheckerSet::finish(const Requirements& required, OutsideEvidence outside) {
    findings();
    for (const Property each : outside.unproven) {
        Findings& unproven = findings_of(each, findings_);
        if (unproven.was_tested) unproven.cannot_tell = "it also depends on the real application";
    }
    if (!outside.findings.empty()) observe_causes(outside.findings);
    const CaveatPolicy policy = policy_of(required);
    // --allow CAUSE also accepts effects that violate no guarantee, so find their causes too.
    if (std::ranges::any_of(policy.allowed, find_caveat))
        observe_causes(findings_, Violations::kAll);
    const Decision decision(contract_, attribution_, policy);
    std::vector<PropertyVerdict> properties = decide(findings_, decision);
    for (Findings& each : outside.findings)
        properties.push_back(decision.verdict_on(findings_.emplace_back(std::move(each))));
    for (PropertyVerdict& each : properties) {
        if (outside.party_for && each.status == Status::kViolated)
            each.responsible = outside.party_for(each);
    }
    WithoutNodes without_nodes(run_, contract_, attribution_);
    Verdict verdict =
        sum_up(std::move(properties),
               setup_.sees_nodes ? required.expectations
                                 : without_nodes.decidable(required.expectations, findings_));
    verdict.is_strict = required.is_strict;
    verdict.policy = required.policy;
    verdict.time_zero = run_.time_zero();
    verdict.unknowns = std::move(outside.unknowns);
    verdict.deliveries = std::move(outside.deliveries);
    verdict.results = std::move(outside.results);
    verdict.is_app_unchecked = outside.is_app_unchecked;
    require_declaration(verdict);
    verdict.clients = std::move(outside.clients);
    verdict.command_failure = std::move(outside.command_failure);
    const std::size_t impacts_of_app = outside.impacts.size();
    count(verdict, decision, outside);
    if (!outside.suspected_loss.empty() &&
        !sim::find_by(verdict.run_impact.impacts, Impact::kLost, &ImpactTotal::impact))
        verdict.unknowns.push_back(std::move(outside.suspected_loss));
    const bool is_harmed_by_app =
        impacts_of_app > 0 && impacts_of_app == verdict.run_impact.impacts.size();
    if (required.has_limits) verdict.limits = check_limits(run_, impact_collector_, *time_account_);
    if (!setup_.sees_nodes) without_nodes.complete(verdict);
    std::ranges::move(outside.missing_checks, std::back_inserter(verdict.missing_checks));
    if (!outside.is_complete) mark_incomplete(verdict);
    if (outside.is_complete) require_records(required, verdict);
    if (required.expects_loss) add_expectation_of_loss(verdict);
    settle(verdict);
    // No setting of Kafka corrects an application.
    if (!is_harmed_by_app) add_candidates(verdict, run_);
    std::ranges::move(outside.advice, std::back_inserter(verdict.advice));
    assert_consistent(verdict, sim::EventId(trace_.size()));
    return verdict;
}

/// Adds the accounts and the impact to a verdict that has all its guarantees.
void CheckerSet::count(Verdict& verdict, const Decision& decision, OutsideEvidence& outside) const {
    verdict.has_unscoped_caveat =
        std::ranges::count(attribution_.occurrences(), Scope(), &Occurrence::scope) > 0;
    const IsIncidentGuaranteed guaranteed_for = is_incident_guaranteed(decision);
    verdict.groups = groups_.summaries(run_, guaranteed_for);
    verdict.pipelines = summaries_of_pipelines(groups_, run_, guaranteed_for);
    Harms harms;
    verdict.readers = reader_accounts(
        impact_collector_.evidence(run_), groups_,
        verdict.clients ? verdict.clients->groups : std::vector<RealGroup>(), harms);
    std::ranges::move(outside.readers, std::back_inserter(verdict.readers));
    for (PropertyVerdict& each : verdict.properties) {
        if (!each.witness.empty())
            each.began = impact_collector_.evidence(run_).times.of(each.witness.front().event);
    }
    verdict.waits = time_account_->longest_of_each_client();
    verdict.fault_names = impact_collector_.evidence(run_).faults.names();
    verdict.errors = errors_of(ledger_);
    for (ErrorSummary& each : verdict.errors) {
        // Only the events of a coordinator show whether it wrote an offset.
        if (!setup_.sees_nodes && each.request == "commit_offset")
            each.undecided += std::exchange(each.not_applied, 0);
    }
    RunImpact& impact = verdict.run_impact;
    impact = impact_collector_.add_up(verdict, run_);
    impact.cluster_outages = longest_outages(time_account_->outage_times());
    impact.longest_write_outage = time_account_->longest_reported(Activity::kWrite);
    impact.longest_read_outage = time_account_->longest_reported(Activity::kRead);
    impact.topics = topic_impacts(run_, groups_.parts(run_), findings_, verdict.readers);
    impact.harms.merge(harms);
    for (ClientOutage& each : find_commit_outages(impact_collector_.evidence(run_))) {
        auto& longest = impact.longest_commit_outage;
        if (!longest || each.length() > longest->length()) longest = each;
        verdict.waits.push_back(std::move(each));
    }
    sim::stable_sort(verdict.waits, std::greater(), &ClientOutage::length);
    std::ranges::move(outside.impacts, std::back_inserter(impact.impacts));
    sort_worst_first(impact.impacts);
}

VerdictSoFar CheckerSet::so_far(Requirements required, OutsideEvidence outside,
                                const Verdict* earlier) {
    const std::size_t occurrences = attribution_.occurrences().size();
    ledger_.begin_provisional();
    std::vector<Findings> findings{offsets_survive_.finish(run_)};
    for (const auto& checker : checkers_) {
        if (checker->decides() <= (earlier ? Decides::kAtOnce : Decides::kAfterSearch))
            findings.push_back(checker->finish(run_));
    }
    observe_causes(findings);
    const CaveatPolicy policy = policy_of(required);
    const Decision decision(contract_, attribution_, policy);

    Verdict known{.properties = decide(findings, decision)};
    for (const Findings& each : outside.findings)
        known.properties.push_back(decision.verdict_on(each));
    VerdictSoFar response;
    for (const PropertyRow& row : all_properties()) {
        if (known.find(row.name) || row.category == PropertyCategory::kShare) continue;
        if (row.category == PropertyCategory::kApp && !setup_.has_real_clients) continue;
        if (const PropertyVerdict* kept = earlier ? earlier->find(row.name) : nullptr) {
            known.properties.push_back(*kept);
            continue;
        }
        response.awaiting_end.push_back(decision.verdict_on({.property = row.property}));
        response.awaiting_end.back().status = Status::kUndecided;
        response.awaiting_end.back().summary = "it is decided at the end of the run";
    }
    // Until the plan has ended, an expected violation may still occur, and a limit may still get
    // something to measure.
    std::erase_if(required.expectations, [&](const Expectation& each) {
        const PropertyVerdict* property = known.find(each.property);
        return !property || (!outside.is_complete && property->status != Status::kViolated);
    });
    Verdict& verdict = response.verdict;
    verdict = sum_up(std::move(known.properties), std::move(required.expectations));
    verdict.is_strict = required.is_strict;
    verdict.policy = required.policy;
    verdict.time_zero = run_.time_zero();
    verdict.unknowns = std::move(outside.unknowns);
    verdict.clients = std::move(outside.clients);
    verdict.is_app_unchecked = outside.is_app_unchecked;
    require_declaration(verdict);
    verdict.run_impact.impacts = std::move(outside.impacts);
    count_so_far(verdict, decision, earlier);
    if (verdict.clients) require_records_so_far(verdict);
    if (earlier) verdict.limits = earlier->limits;
    if (!earlier && !setup_.limits.empty())
        verdict.limits =
            check_limits(run_, impact_collector_, TimeAccount(impact_collector_.evidence(run_)));
    if (!outside.is_complete)
        std::erase_if(verdict.limits, [](const auto& each) { return !each.observed; });
    settle(verdict);

    attribution_.keep_first(occurrences);
    groups_.forget();
    ledger_.end_provisional();
    return response;
}

void CheckerSet::count_so_far(Verdict& verdict, const Decision& decision,
                              const Verdict* earlier) const {
    RunImpact& impact = verdict.run_impact;
    for (std::uint32_t producer = 0; producer < ledger_.sends().producers(); ++producer)
        impact.sent += std::ssize(ledger_.sends().of(producer));
    const auto& exposure = verdict.find(Property::kAckedSurvives)->exposure;
    impact.acknowledged = exposure.at("acknowledged") + exposure.at("without_offset");
    if (earlier) {
        verdict.groups = earlier->groups;
        impact.repeated = earlier->run_impact.repeated;
        impact.failed = earlier->run_impact.failed;
    } else {
        impact.failed = failed_sends_in(errors_of(ledger_));
        verdict.groups = groups_.summaries(run_, is_incident_guaranteed(decision));
        for (const Duplicate& each : find_duplicates(ledger_))
            impact.repeated += each.is_first && !each.read_span ? 1 : 0;
    }
    count_by_verdict(impact, verdict);
    std::ranges::move(impacts_of(impact, verdict), std::back_inserter(impact.impacts));
    sort_worst_first(impact.impacts);
}

Verdict sum_up(std::vector<PropertyVerdict> properties, std::vector<Expectation> expectations) {
    Verdict verdict{.properties = std::move(properties), .expectations = std::move(expectations)};
    settle(verdict);
    return verdict;
}

std::vector<const CaveatInfo*> list_caveats() {
    std::vector<const CaveatInfo*> all;
    for (const Caveat* caveat : caveat_catalogue()) all.push_back(&caveat->info);
    return all;
}

const CaveatInfo* find_caveat(std::string_view id) {
    for (const Caveat* caveat : caveat_catalogue()) {
        if (caveat->info.id == id) return &caveat->info;
    }
    return nullptr;
}

}  // namespace assize::checkers
