#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/caveat_list.h"
#include "checkers/caveats/matching/attribution.h"
#include "checkers/contract/contract.h"
#include "checkers/core/router.h"
#include "checkers/core/run_clock.h"
#include "checkers/core/run_config.h"
#include "checkers/core/send_value.h"
#include "checkers/decision.h"
#include "checkers/explain/causes/causes.h"
#include "checkers/explain/impact/impact_collector.h"
#include "checkers/invariants/log/retention_settings.h"
#include "checkers/invariants/white_box.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/group/offsets_seen.h"
#include "checkers/properties/group/offsets_survive.h"
#include "checkers/properties/property.h"
#include "checkers/properties/white_box_property.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers {

struct CheckerSetOptions {
    /// Called once, at the first event that breaks a promised property for no known cause: it may
    /// stop the run. Not called for violations that only the end of a run can show, such as a loss.
    std::function<void(Property)> on_violation = {};
};

/// Checks a run: sees each fact, and returns at the end which guarantees held.
/// It must see the run from its first fact on. Memory and time are linear in the facts.
class CheckerSet final : public sim::TraceSubscriber {
public:
    /// Subscribes. Requires: the trace outlives this.
    CheckerSet(RunConfig setup, sim::Trace& trace, CheckerSetOptions options = {});
    ~CheckerSet() override;
    CheckerSet(const CheckerSet&) = delete;
    CheckerSet& operator=(const CheckerSet&) = delete;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event& run) override { return is_run_of_sends(run); }

    /// The answer, with a property each. Requires: it is called once, after the last fact.
    /// An expectation of a property that there is not is never met.
    Verdict finish(const std::vector<Expectation>& expectations, CaveatPolicy policy = {});

    /// Returns the answer so far, and changes nothing. With `earlier`, the properties that need a
    /// search of all records keep its answers, and the time hardly grows with the records.
    /// Requires: it is called between two facts, before finish(); RunConfig::sees_nodes.
    VerdictSoFar so_far(std::vector<Expectation> expectations, CaveatPolicy policy,
                        const Verdict* earlier);

    /// Returns true if a liveness property is not met yet. A run that ends now violates it.
    bool is_pending() const;

    /// Returns the setup, to add the clients and topics that appear during a run.
    RunConfig& setup() { return setup_; }
    const RunState& run_state() const { return run_; }
    const Contract& contract() const { return contract_; }
    const WhiteBox& white_box() const { return white_box_; }
    const Attribution& attribution() const { return attribution_; }
    /// Returns the violations of all properties. Requires: finish() was called.
    const std::vector<Findings>& findings() const { return findings_; }

private:
    void add_checkers();
    /// Adds a checker that checks facts while the run goes on.
    template <class Checker>
    void add(std::unique_ptr<Checker> checker);
    void on_violation(Property property, const Violation& violation);
    void on_healing_ended(const EventOf<model::HealingEnded>& event);
    void observe_causes(const std::vector<Findings>& all);
    std::vector<PropertyVerdict> decide(const std::vector<Findings>& all,
                                        const Decision& decision) const;
    PromiseOfIncident promise_of_incident(const Decision& decision) const;
    void count_so_far(Verdict& verdict, const Decision& decision, const Verdict* earlier) const;

    RunConfig setup_;
    sim::Trace& trace_;
    RunClock clock_;
    Router router_;
    CheckerSetOptions options_;
    RetentionSettings retention_;
    WhiteBox white_box_;
    state::Ledger ledger_;
    RunState run_{setup_, trace_, clock_, white_box_, ledger_};
    Contract contract_{setup_, run_.healing()};
    Causes causes_{trace_, run_.processes(), run_.partition_history(), ledger_};
    GroupDelivery groups_{ledger_};
    OffsetsSurvive offsets_survive_{trace_, ledger_, white_box_};
    OffsetsOfOperator offsets_of_operator_;
    Attribution attribution_;
    ImpactCollector impact_collector_{run_, groups_};
    WhiteBoxExposure exposure_{setup_};
    ViolationSubjects subjects_{trace_, white_box_};
    std::vector<std::unique_ptr<PropertyChecker>> checkers_;
    std::vector<Findings> findings_;
    bool is_broken_ = false;
};

/// Returns the verdict that follows from properties and expectations. Sorts the properties and
/// fills in which expectations are met.
Verdict sum_up(std::vector<PropertyVerdict> properties, std::vector<Expectation> expectations);

}  // namespace assize::checkers
