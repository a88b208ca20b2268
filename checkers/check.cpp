#include "checkers/check.h"

#include <algorithm>
#include <utility>

#include "checkers/explain/advice/advise.h"
#include "checkers/explain/impact/transaction_errors.h"
#include "checkers/properties/delivery/acked_survives.h"
#include "checkers/properties/group/commit_monotonic.h"
#include "checkers/properties/group/offsets_survive.h"
#include "checkers/properties/group/single_owner.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/liveness/cluster_recovers.h"
#include "checkers/properties/liveness/consumers_catch_up.h"
#include "checkers/properties/liveness/group_stabilises.h"
#include "checkers/properties/liveness/sends_end.h"
#include "checkers/properties/liveness/transactions_close.h"
#include "checkers/properties/order/key_order.h"
#include "checkers/properties/order/producer_sequence.h"

namespace assize::checkers {

CheckerSet::CheckerSet(RunConfig setup, sim::Trace& trace, CheckerSetOptions options)
    : setup_(std::move(setup)),
      trace_(trace),
      options_(std::move(options)),
      retention_(setup_, trace),
      white_box_(trace,
                 [this](const Violation& violation) {
                     const Property property = property_of_invariant(violation.invariant);
                     on_broken(property, contract_.of_violation(violation, property));
                 }),
      contract_(setup_, trace, white_box_),
      ledger_(trace) {
    white_box_.set_unclean_rule(
        [this](std::string_view partition) { return contract_.may_elect_uncleanly(partition); });
    if (setup_.elr) white_box_.enable_elr();
    const auto may_compact = [this](std::string_view partition) {
        return contract_.may_compact(partition);
    };
    white_box_.set_compaction_rule(may_compact);
    white_box_.set_retention_rule(
        [this](std::string_view partition, std::int32_t broker, sim::Instant at) {
            return retention_.terms(partition, broker, at);
        });
    ledger_.set_compaction_rule(may_compact);
    ledger_.set_epoch_lookup(
        [this](std::string_view partition, std::int32_t epoch, std::int64_t offset) {
            return white_box_.shadows().log_of_leader(partition, epoch).epoch_at(offset);
        });
    // The white box sees each event first: it subscribed before.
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
    contract_.add_to(router_);
    causes_.add_to(router_);
    router_.add(ledger_);
    router_.add(impact_collector_);
    add(std::make_unique<AckedSurvives>(trace_, ledger_));
    add(std::make_unique<ProducerSequence>(trace_, white_box_));
    add(std::make_unique<ClusterRecovers>(trace_, contract_));
    add(std::make_unique<SendsEnd>(trace_, setup_, clock_));
    add(std::make_unique<TransactionsClose>(white_box_.transactions(), ledger_, clock_));
    add(std::make_unique<ConsumersCatchUp>(trace_, ledger_, groups_));
    add(std::make_unique<GroupStabilises>(trace_, setup_, clock_, white_box_.losses()));
    add(std::make_unique<SingleOwner>(trace_, white_box_, contract_));
    add(std::make_unique<OffsetsSurvive>(trace_, ledger_, white_box_));
    add(std::make_unique<KeyOrder>(ledger_));
    router_.add(exposure_);
    router_.add(subjects_);
    checkers_.push_back(std::make_unique<CommitMonotonic>(ledger_, white_box_));
    for (const Property property : white_box_properties()) {
        checkers_.push_back(
            std::make_unique<WhiteBoxProperty>(property, white_box_, exposure_, subjects_));
    }
    for (auto& property : ledger_properties(ledger_, groups_))
        checkers_.push_back(std::move(property));
    for (const auto& checker : checkers_) {
        checker->set_alarm([this](Property broken) { on_broken(broken, contract_.of(broken)); });
    }
}

void CheckerSet::on_event(const sim::Event& event) {
    router_.on_event(event);
}

void CheckerSet::on_broken(Property property, const Guarantee& guarantee) {
    if (is_broken_ || guarantee.promise == Promise::kNone) return;
    is_broken_ = true;
    if (options_.on_violation) options_.on_violation(property);
}

bool CheckerSet::is_pending() const {
    return std::ranges::any_of(checkers_,
                               [&](const auto& checker) { return checker->is_pending(contract_); });
}

Verdict CheckerSet::finish(const std::vector<Expectation>& expectations) {
    std::vector<PropertyVerdict> properties;
    for (const auto& checker : checkers_) properties.push_back(checker->finish(contract_));
    causes_.explain(properties);
    Verdict verdict = sum_up(std::move(properties), expectations);
    verdict.groups = groups_.summaries(contract_);
    verdict.pipelines = summaries_of_pipelines(groups_, ledger_, contract_);
    verdict.errors = errors_of(ledger_);
    verdict.run_impact = impact_collector_.add_up(verdict, contract_);
    if (!verdict.run_impact.impacts.empty()) {
        verdict.advice =
            advise(verdict, setup_, find_affected_sends(ledger_, groups_.parts(contract_)));
    }
    return verdict;
}

Verdict sum_up(std::vector<PropertyVerdict> properties, std::vector<Expectation> expectations) {
    Verdict verdict{.properties = std::move(properties), .expectations = std::move(expectations)};
    std::ranges::sort(verdict.properties, {}, &PropertyVerdict::name);
    bool violated = false;
    bool undecided = false;
    for (Expectation& expectation : verdict.expectations) {
        const PropertyVerdict* property = verdict.find(expectation.property);
        expectation.met = property && property->status == expectation.expected;
        violated = violated || !expectation.met;
    }
    for (const PropertyVerdict& property : verdict.properties) {
        if (property.promise == Promise::kNone) continue;
        const bool expected = std::ranges::any_of(verdict.expectations, [&](const auto& each) {
            return each.property == property.name && each.expected == property.status;
        });
        if (expected) continue;
        violated = violated || property.status == Status::kViolated;
        undecided = undecided || property.status == Status::kUndecided;
    }
    verdict.result = violated ? Result::kViolated : undecided ? Result::kUndecided : Result::kHeld;
    return verdict;
}

}  // namespace assize::checkers
