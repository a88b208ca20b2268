#pragma once

#include <functional>
#include <memory>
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
#include "checkers/verdict_inputs.h"
#include "sim/trace.h"

namespace assize::checkers {

class SufficientCauses;
class TimeAccount;

struct CheckerSetOptions {
    /// Called once, at the first event that violates a promised guarantee. Violations with a known
    /// cause are ignored. So are violations that only the end of a run can show, such as a lost
    /// record. The callback may stop the run.
    std::function<void(Property)> on_violation = {};
};

/// Observes each event of a run, and reports at the end which guarantees held. A CheckerSet must
/// exist before the first event of the run. Its memory and time are linear in the number of events.
class CheckerSet final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    /// Subscribes to the trace.
    /// Requires: The trace must outlive this object.
    CheckerSet(RunConfig setup, sim::Trace& trace, CheckerSetOptions options = {});
    ~CheckerSet() override;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event& run) override { return is_run_of_sends(run); }

    /// Records that a replica that can still become the leader has a record in its files, so that
    /// the record is not lost. `place` is a text such as "still on broker-1, which is in the ISR".
    /// Requires: findings() must not have been called.
    void on_found_in_files(state::SendRef send, std::string place) {
        run_.found_in_files.emplace(send, std::move(place));
    }
    /// Returns the violations that the trace shows. The first call runs the checkers.
    /// Requires: The last event must have happened.
    const std::vector<Findings>& findings();
    /// Returns the verdict of the run, which has one entry for each guarantee.
    /// Requires: This function must be called only once, after the last event.
    Verdict finish(const Requirements& required, OutsideEvidence outside = {});

    /// Returns the verdict for the events so far, and changes no state. Some guarantees need a
    /// search of all records. If `earlier` is not null, their results are copied from `earlier`, so
    /// the cost of the call hardly depends on the number of records.
    /// Requires: The call must come between two events and before finish(). RunConfig::sees_nodes
    /// must be true.
    VerdictSoFar so_far(Requirements required, OutsideEvidence outside, const Verdict* earlier);

    /// Returns true if a liveness guarantee is not met yet, and would be violated if the run ended
    /// now.
    bool is_pending() const;

    /// Returns the configuration, so that the caller can add the clients and topics that appear
    /// during the run.
    RunConfig& setup() { return setup_; }
    const RunState& run_state() const { return run_; }
    const Contract& contract() const { return contract_; }
    const WhiteBox& white_box() const { return white_box_; }
    const Attribution& attribution() const { return attribution_; }

    /// See Verdict::time_zero.
    void set_time_zero(sim::Instant at) { run_.set_time_zero(at); }

private:
    void add_checkers();
    void on_logged(const sim::Event& event);
    /// Adds a checker that receives events during the run.
    template <class Checker>
    void add(std::unique_ptr<Checker> checker);
    void on_violation(Property property, const Violation& violation);
    void on_healing_ended(const EventOf<model::HealingEnded>& event);
    enum class Violations : std::uint8_t { kOfPromises, kAll };
    void observe_causes(const std::vector<Findings>& all,
                        Violations which = Violations::kOfPromises);
    std::vector<PropertyVerdict> decide(const std::vector<Findings>& all,
                                        const Decision& decision) const;
    IsIncidentGuaranteed is_incident_guaranteed(const Decision& decision) const;
    void count(Verdict& verdict, const Decision& decision, OutsideEvidence& outside) const;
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
    OffsetsSurvive offsets_survive_{setup_, trace_, ledger_, white_box_};
    OffsetsOfOperator offsets_of_operator_;
    Attribution attribution_;
    ImpactCollector impact_collector_{run_};
    WhiteBoxExposure exposure_{setup_};
    ViolationSubjects subjects_{trace_, white_box_};
    std::vector<std::unique_ptr<PropertyChecker>> checkers_;
    std::vector<Findings> findings_;
    bool is_broken_ = false;
    std::unique_ptr<SufficientCauses> sufficient_causes_;
    std::unique_ptr<TimeAccount> time_account_;  // Set by findings().
};

/// Builds a verdict from the results of the guarantees and from the expectations. Sorts the
/// guarantees by name, and marks the expectations that are met.
Verdict sum_up(std::vector<PropertyVerdict> properties, std::vector<Expectation> expectations);

}  // namespace assize::checkers
