#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/scenario.h"
#include "scenarios/plan/topic_plan.h"
#include "scenarios/run/fault_driver.h"
#include "scenarios/run/monitor/cluster_status.h"
#include "scenarios/run/target/external_clients.h"
#include "scenarios/serve/app/app_evidence.h"
#include "scenarios/serve/app/application.h"
#include "scenarios/serve/gateway/input_source.h"

namespace assize::scenarios::serve {

/// The state of the cluster at one point of the trace.
struct ClusterObservation {
    monitor::ClusterStatus status;
    bool is_whole;  // See RecoveryCheck::is_whole().
    sim::EventId event;
};

/// Brings real clients and the user's commands into one run, either live or from a recording. See
/// RunOptions::external_clients.
/// Requires: the plan of the run comes from with_listeners(). This object outlives the run.
class RealClients final : public ExternalClients, private sim::TraceSubscriber {
public:
    RealClients(const SessionHeader& header, InputSource& source, SendList list = SendList::kNone)
        : header_(header), source_(source), list_(list) {}

    sim::Duration date_shift() const override { return header_.date_shift; }
    void open(World& world, checkers::RunConfig& setup) override;
    void begin(FaultDriver& faults) override;
    void run_beside(const Workloads& workloads) override { workloads_ = &workloads; }
    std::int64_t requests() const override { return gateway_->requests(); }
    bool is_open() const override { return gateway_ && !gateway_->has_ended(); }
    void run_until(sim::Instant limit) override;
    void close() override;
    model::wire::Record labelled(const model::TopicPartition& partition,
                                 const model::wire::Record& record) const override {
        return recorder_->names().labelled(partition, record);
    }
    void on_final_read(const std::string& topic, std::string_view send,
                       const model::wire::Record& record) const override {
        evidence_->on_final_read(topic, send, record);
    }
    std::optional<std::string> address_of(const std::string& node) const override;
    void on_consume(const model::TopicPartition& partition,
                    std::vector<model::wire::Record>& records) const override;
    std::string_view state_topic_of(std::string_view name) const override;
    const TopicPlan* topic_as_created(const std::string& name) const override;
    std::vector<std::shared_ptr<const StatusRule>>& status_rules() const override {
        return gateway_->services().status_rules();
    }
    void check_requests(checkers::OutsideEvidence& outside) const override;
    void check(checkers::CheckerSet& checked, checkers::OutsideEvidence& outside) const override;
    void report(RunResult& result) const override;

    // --- These methods may be called only while is_open() is true.

    World& world() const { return *world_; }
    const FaultDriver& fault_driver() const { return *faults_; }
    /// Returns the current state of the cluster. All callers at the same point of the trace share
    /// one observation.
    /// Requires: the caller is not a fiber.
    const ClusterObservation& observation() const;
    /// Returns true once the plan's producers and its load have nothing more to send.
    bool has_fed_all() const;
    /// Returns the time since the last fault, the last input and the last start of the application.
    sim::Duration calm_for() const { return calm_for_; }
    sim::Duration usual_within() const { return header_.usual_within; }
    /// Returns a scenario with the topics and other names that a new fault may currently refer to.
    Scenario scenario_for_faults() const;

    // --- These methods may be called while is_open() is true, or after a run that has a verdict.

    const Recorder& recorder() const { return *recorder_; }
    const checkers::app::RejectedRequests& rejected() const { return gateway_->rejected(); }
    const AppEvidence& evidence() const { return *evidence_; }
    /// Returns null if the plan has no application.
    const Application* application() const { return application_.get(); }
    /// Returns the topics that existed during the session, with their initial settings and
    /// replicas.
    const std::map<std::string, TopicPlan>& topics() const { return topics_; }
    sim::Instant began() const { return began_; }
    /// Returns the time at which the session ended, or the current time if it is still open.
    sim::Instant ended() const { return is_open() ? gateway_->simulation().now() : ended_; }
    /// Returns the status of all faults at the time ended().
    std::vector<FaultStatus> faults() const;

private:
    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }
    void obey(const Input& command);
    void observe_activity();
    void note_calm(sim::Instant now);
    void note_topics();
    void note_polled_settings();
    void add_unreached_app(checkers::OutsideEvidence& outside) const;
    void add_bypassed_services(checkers::OutsideEvidence& outside) const;
    void add_activity(checkers::OutsideEvidence& outside) const;

    SessionHeader header_;
    InputSource& source_;
    SendList list_;
    World* world_ = nullptr;
    checkers::RunConfig* setup_ = nullptr;
    FaultDriver* faults_ = nullptr;  // Null after the session.
    std::vector<FaultStatus> last_faults_;
    std::map<std::string, std::string_view, std::less<>> state_topics_;
    /// The first commands that each service has received. They help to correct an idle fault.
    std::map<std::string, std::set<std::string>> service_commands_;
    std::unique_ptr<AppEvidence> evidence_;
    std::unique_ptr<Recorder> recorder_;
    std::unique_ptr<Gateway> gateway_;
    std::unique_ptr<Application> application_;
    const Workloads* workloads_ = nullptr;
    std::map<std::string, TopicPlan> topics_;
    /// The end offset of the metadata when topics_ was last updated.
    model::Offset metadata_end_{0};
    mutable std::optional<ClusterObservation> observation_;
    /// The time of the last call of ClientActivity::observe().
    sim::Instant observed_at_ = sim::Instant::origin();
    bool is_only_watching_ = false;  // See Input::Kind::kOnlyWatching.
    std::int64_t disturbances_ = 0;  // The number of faults and inputs so far.
    sim::Instant disturbed_at_ = sim::Instant::origin();
    sim::Duration calm_for_ = sim::Duration::zero();
    sim::Instant began_ = sim::Instant::origin();
    sim::Instant ended_ = sim::Instant::origin();
};

}  // namespace assize::scenarios::serve
