#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/events/controller.h"
#include "scenarios/plan/generate/swarm/races.h"
#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/observers/probes/probe_state.h"
#include "sim/network/events.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// Records the races that a run reaches (see races.h). A race is reached if its change happens
/// while a fault holds its step open. It does not matter which fault does so, or why the change
/// happens. A partition changes at the moment when a controller decides so.
class RaceRecorder final : public sim::TraceSubscriber {
public:
    /// Subscribes to the trace.
    /// Requires: The arguments must outlive this object.
    RaceRecorder(sim::Trace& trace, const std::vector<FaultPlan>& faults);
    ~RaceRecorder() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }

    /// Returns the names of the races that were reached.
    const std::set<std::string>& reached() const { return reached_; }

private:
    struct OpenStep {
        const races::Step* step;
        std::string at;  // The names of the processes in Step::at and Step::peer.
        std::string peer;
        sim::Instant until;
        std::optional<sim::ConnectionId> connection = std::nullopt;
        std::set<std::int32_t> leaders = {};  // The leaders of the step's Log when it was opened.
        /// The brokers that have lost the leadership of a partition while the step was open.
        std::set<std::pair<std::string, std::int32_t>> deposed = {};
    };
    struct PartitionState {
        races::Log log = races::Log::kData;
        std::optional<std::int32_t> leader = std::nullopt;
        std::vector<std::int32_t> replicas = {};
        std::size_t isr_size = 0;
    };

    void track_steps(const sim::Event& event);
    void open(OpenStep candidate, const fault::Message* message, model::DelayPoint point);
    bool has_role(const std::string& process, races::Role role, races::Log log) const;
    void track_brokers(const sim::Event& event);
    void track_clients(const sim::Event& event);
    void on_partition(const model::PartitionChanged& event);
    /// Records the change for each open step. With `log`, it counts only for the steps of that Log.
    /// With `broker`, it does not count for steps that take place on other replicas.
    void note(races::RacingChange change, std::optional<races::Log> log = std::nullopt,
              std::optional<std::int32_t> broker = std::nullopt);
    /// Records one of two changes for each open step, depending on the role that `broker` had.
    void by_role(std::int32_t broker, races::RacingChange of_leader,
                 std::optional<races::RacingChange> of_follower);
    void record(const OpenStep& open_step, races::RacingChange change);
    /// Stores the newest epoch of a transactional id or a group. Returns true if it has risen.
    bool rises(const std::string& name, std::int64_t epoch);

    sim::Trace& trace_;
    const std::vector<FaultPlan>& faults_;
    sim::Instant now_ = sim::Instant::origin();
    const fault::Message* starting_ = nullptr;  // The last fault that began, if it is of this kind.
    std::map<sim::RuleId, const fault::Message*> rules_;
    probes::DenseMap<sim::HostId, std::string> processes_;  // The name of the process on each host.
    /// The hosts of the client and of the server.
    probes::DenseMap<sim::ConnectionId, std::optional<std::pair<sim::HostId, sim::HostId>>> ends_;
    std::map<std::string, PartitionState> partitions_;
    std::map<std::string, std::int64_t> epochs_;
    std::vector<OpenStep> open_;
    std::set<std::string> reached_;
};

}  // namespace assize::scenarios
