#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/app/app_history.h"
#include "checkers/app/traffic.h"
#include "checkers/core/router.h"
#include "model/wire/record_batch_view.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"
#include "scenarios/tools/serve/gateway/session_inputs.h"
#include "scenarios/tools/serve/recorder/record_names.h"
#include "sim/process.h"

namespace assize::scenarios::serve {

/// Turns the content of records and the lines of the report into facts, and has them checked at the
/// end (checkers/app/). Emits nothing in a session without identities and without a report.
class AppEvidence final : public sim::TraceSubscriber {
public:
    /// Lines of the report are facts of `process`. Requires: `setup` has no real client yet; this
    /// object outlives the simulation, and the plan its verdict.
    AppEvidence(const Plan& plan, const checkers::RunConfig& setup, sim::Process& process);

    /// Called for a batch of a real producer, which the cluster may lose or delete later.
    void on_sent(const ObservedBatch& batch, const model::wire::RecordBatchView& view);
    /// Called for each record of the final read, with the name of its send.
    void on_final_read(const std::string& topic, std::string_view send,
                       const model::wire::Record& record);
    /// Requires: its kind is kReport.
    void on_report(const Input& input);

    void on_event(const sim::Event& event) override { router_.on_event(event); }
    bool takes_run(const sim::Event&) override { return true; }

    /// Returns the number of different results that were sent or reported so far.
    std::int64_t results_of(const DeliveryPlan& delivery) const;
    std::int64_t accepted() const { return std::ssize(history_.accepted()); }

    /// Adds the deliveries to the verdict, and decides its result anew.
    void judge(const checkers::RunState& run, checkers::Verdict& verdict) const;
    /// Returns the first damaged lines of the report.
    const std::vector<RunError>& errors() const { return errors_; }

private:
    /// Returns the expected text if the line is damaged.
    std::optional<std::string_view> on_line(std::string_view line);
    void on_damaged(std::int64_t line, const std::string& why);
    const IdentityPlan* identity_plan_of(const std::string& topic) const;
    void note_result(const std::string& target, std::string_view result);
    void identify(std::string_view send, std::optional<std::string> identity);

    const std::optional<AppPlan>& plan_;
    const std::vector<ProducerPlan>& feed_;
    sim::Process& process_;
    checkers::app::AppSetup setup_;
    std::set<std::string, std::less<>> simulated_producers_;
    checkers::app::AppHistory history_;
    checkers::Router router_;
    std::vector<RunError> errors_;
    /// Identities by topic, and lines by "GROUP TOPIC"; only those of deliveries.
    std::map<std::string, checkers::state::Names> results_;
};

}  // namespace assize::scenarios::serve
