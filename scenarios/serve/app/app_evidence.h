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
#include "checkers/check.h"
#include "checkers/core/router.h"
#include "model/wire/record_batch_view.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"
#include "scenarios/serve/app/table_evidence.h"
#include "scenarios/serve/connect/connect_status.h"
#include "scenarios/serve/gateway/session_inputs.h"
#include "scenarios/serve/recorder/record_names.h"
#include "sim/process.h"

namespace assize::scenarios::serve {

/// Collects the evidence about a user's application. It turns the content of records and the lines
/// of the application's report file into events, which checkers/app/ checks at the end. It emits
/// nothing if the session has neither record identities nor a report.
class AppEvidence final : public sim::TraceSubscriber {
public:
    /// The events for lines of the report are emitted by `process`.
    /// Requires: `setup` has no real client yet. This object outlives the simulation, and `plan`
    /// outlives the run's verdict.
    AppEvidence(const Plan& plan, const checkers::RunConfig& setup, sim::Process& process);

    /// Called when a real producer sends a batch. The cluster may lose or delete the batch later.
    void on_sent(const ObservedBatch& batch, const model::wire::RecordBatchView& view);
    /// Called when the batch has become an output of the application. See Recorder::on_written().
    void on_written(const ObservedBatch& batch);
    /// Called for each record that Assize reads back from the cluster at the end of the run. `send`
    /// is the name of the send that wrote the record.
    void on_final_read(const std::string& topic, std::string_view send,
                       const model::wire::Record& record);
    /// Handles a change of the report file.
    /// Requires: `input.kind` is kReport.
    void on_report(const Input& input);

    void on_command_ended(const CommandOutcome& outcome);
    /// Takes the result of run_references().
    void on_references(std::string_view json);

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }

    /// Returns the number of distinct results that the application has produced so far for
    /// `delivery`. A result is a record in an output topic, or a line in the application's report
    /// file.
    std::int64_t results_of(const DeliveryPlan& delivery) const;
    /// Returns true if one of these results has the identity in a line of a listing.
    bool has_result(const DeliveryPlan& delivery, std::string_view line) const;
    std::int64_t accepted() const { return std::ssize(history_.accepted()); }
    /// Returns a number that grows with each input that real programs accept or write.
    std::int64_t inputs() const { return accepted() + input_batches_; }
    /// Returns the number of distinct identities that real producers have sent to a topic, or
    /// std::nullopt if the topic has no identity.
    std::optional<std::int64_t> identities_sent_to(const std::string& topic) const;
    /// Returns true if a record of the runs without faults may still be missing from the result
    /// with this index. `lines` is the latest output of the result's command, if it has one.
    bool may_lack_result(std::size_t index, const std::vector<std::string_view>& lines) const;
    /// Returns true if the plan has a load that has not ended.
    bool awaits_load() const {
        return plan_ && plan_->load && !history_.end_of(model::AppCommand::kLoad);
    }
    /// Returns true if neither the table [app] nor the report says so far what is to be checked.
    bool declares_nothing() const {
        return plan_ && !has_expected_outputs(*plan_) && !plan_->check &&
               history_.accepted().empty() && history_.processed().empty();
    }
    /// Follows the topics of Kafka Connect. See Recorder::on_unchecked_batch().
    void on_unchecked(std::string_view topic, const model::wire::RecordBatchView& view,
                      std::int32_t copy);
    const TableEvidence& tables() const { return tables_; }
    const ConnectStatus& connect() const { return connect_; }
    checkers::app::ProtocolHistory& protocol() { return history_.protocol; }

    /// Checks the delivery guarantees of the application. See AppSetup for the two times.
    void check(checkers::CheckerSet& checked, checkers::OutsideEvidence& outside,
               sim::Duration usual_within, std::optional<sim::Duration> calm_for) const;
    /// Returns errors for the first few malformed lines of the report.
    const std::vector<RunError>& errors() const { return errors_; }

private:
    /// The identities and the records of a batch. They become outputs when the batch is written.
    struct Outputs {
        std::vector<std::string> identities;
        std::vector<checkers::ResultRecord> records;
    };
    /// The records of a result so far.
    struct ResultSoFar {
        std::map<checkers::ResultRecord, std::int64_t> counts;
        std::map<std::string, std::string> last_values;

        void add(const checkers::ResultRecord& record) {
            counts[record] += 1;
            last_values[record.key] = record.value;
        }
    };

    std::string printable_line(std::int32_t listing, std::string_view line) const;
    /// Handles one line of the report. If the line is malformed, returns the expected format.
    std::optional<std::string_view> on_line(std::string_view line);
    void on_damaged(std::int64_t line, const std::string& why);
    const IdentityPlan* identity_plan_of(const std::string& topic) const;
    /// Returns true if the record is a deletion, and a delivery of its topic ignores these.
    bool note_deletion(const std::string& topic, std::string_view send,
                       const model::wire::Record& record);
    void note_result(const std::string& target, std::string_view result);
    void identify(std::string_view send, std::optional<std::string> identity);

    const std::optional<AppPlan>& plan_;
    const std::vector<ProducerPlan>& feed_;
    sim::Process& process_;
    checkers::app::AppSetup setup_;
    std::set<std::string, std::less<>> simulated_producers_;
    checkers::app::AppHistory history_;
    TableEvidence tables_;
    ConnectStatus connect_;
    checkers::Router router_;
    std::vector<RunError> errors_;
    std::int64_t input_batches_ = 0;
    std::set<std::uint64_t> input_contents_;  // Hashes, for AppSetup::equal_sends.
    /// The distinct results that the application has produced, for each delivery guarantee. If the
    /// results are records in an output topic, the key is Delivery::to, and the value holds the
    /// records' identities. If the results are lines of the report, the key is "GROUP TOPIC".
    std::map<std::string, checkers::state::Names> results_;
    std::map<std::string, checkers::state::Names> sent_identities_;  // By topic.
    std::map<std::string, ResultSoFar> written_records_;  // For the topics of AppPlan::results.
    std::map<std::uint64_t, Outputs> unwritten_;          // By ObservedBatch::first_record.
};

}  // namespace assize::scenarios::serve
