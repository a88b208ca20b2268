#include "reports/timeline/lane_states.h"

#include <optional>

#include "model/facts.h"
#include "reports/timeline/lane_names.h"
#include "reports/timeline/lanes.h"
#include "sim/facts.h"

namespace assize::reports {

namespace {

/// The state of one process.
struct LaneStatus {
    bool down = true;
    bool paused = false;
    bool leads = false;
    bool is_replica = false;
    bool in_sync = false;
    bool is_active = false;
    bool owns = false;        // True for a consumer that owns the partition.
    bool rebalances = false;  // True for a group that is rebalancing.
    /// The broker that currently serves a transaction lane or a partition lane.
    std::string_view served_by = {};

    Timeline::LaneStateKind state() const {
        using State = Timeline::LaneStateKind;
        if (down) return State::kDown;
        if (paused) return State::kPaused;
        if (leads) return State::kLeader;
        if (is_active) return State::kActive;
        if (owns) return State::kOwner;
        if (rebalances) return State::kRebalance;
        if (is_replica) return in_sync ? State::kInSync : State::kOutOfSync;
        return State::kUp;
    }
};

class Walk {
public:
    Walk(const TimelineSources& sources, const std::vector<Timeline::Lane>& lanes)
        : log_(sources.log), describer_(sources.describer), groups_(sources.groups), lanes_(lanes) {
        if (!sources.focus.partitions().empty()) partition_ = sources.focus.partitions().front();
        statuses_.resize(lanes.size());
        // Set the initial state of each lane. A process is initially down if the log contains its
        // start event. Otherwise the process started before the log began, and is up. A group's
        // lane is always initially down, because the log always contains the group's start.
        for (std::size_t lane = 0; lane < lanes.size(); ++lane) {
            statuses_[lane].down = lanes[lane].role == Timeline::Role::kGroup ||
                                   is_started_in_log(lanes[lane].process);
        }
    }

    const LaneStatus& operator[](std::size_t lane) const { return statuses_[lane]; }

    void on_event(std::size_t index) {
        const std::string_view kind = log_.kind_of(index);
        on_groups(index);
        on_served(index, kind);
        if (kind == model::PartitionChanged::kName) return on_decision(index);
        LaneStatus* status = of(log_.process_of(index));
        if (!status) return;
        if (kind.starts_with("process_")) on_process(*status, kind.substr(8));
        if (kind == sim::ProcessDied::kName &&
            describer_.zookeeper().servers().contains(log_.process_of(index))) {
            status->in_sync = false;
        }
        if (kind == model::ZabStateChanged::kName) on_zab(*status, index);
        // In ZooKeeper mode, the controller is also a broker, and the lane's state shows the
        // broker's role. The controller role is drawn separately, as a Timeline::Period.
        if (kind == model::ControllerActivated::kName)
            status->is_active = describer_.zookeeper().servers().empty();
        if (kind == model::ControllerResigned::kName) status->is_active = false;
        if (kind == model::BecameLeader::kName || kind == model::BecameFollower::kName ||
            kind == model::ReplicaStopped::kName) {
            if (is_ours(index)) status->leads = kind == model::BecameLeader::kName;
        }
        if (kind == model::PartitionAssigned::kName || kind == model::PartitionRevoked::kName) {
            if (is_ours(index)) status->owns = kind == model::PartitionAssigned::kName;
        }
    }

private:
    void on_process(LaneStatus& status, std::string_view what) {
        if (what == "started") status.down = false;
        if (what == "paused") status.paused = true;
        if (what == "resumed") status.paused = false;
        if (what != "died") return;
        status.down = true;
        status.paused = status.leads = status.is_active = status.owns = false;
    }

    void on_zab(LaneStatus& status, std::size_t index) {
        status.is_replica = true;
        status.in_sync = log_.text(index, &model::ZabStateChanged::phase) == "broadcast";
        status.leads =
            status.in_sync && log_.text(index, &model::ZabStateChanged::state) == "leading";
    }

    void on_groups(std::size_t index) {
        using Phase = GroupHistory::Phase;
        const auto& periods = groups_.periods();
        for (; next_ < periods.size() && periods[next_].from <= index; ++next_) {
            LaneStatus* status = of(LaneNames::of_group(periods[next_].group));
            if (!status) continue;
            status->down = periods[next_].phase == Phase::kNoCoordinator;
            status->rebalances = periods[next_].phase == Phase::kRebalance;
        }
    }

    // Updates the lanes that represent a transaction coordinator or a partition leader. Such a lane
    // is shown as down when the broker that currently has this role dies.
    void on_served(std::size_t index, std::string_view kind) {
        const std::string_view process = log_.process_of(index);
        if (kind == sim::ProcessDied::kName) {
            for (LaneStatus& each : statuses_) {
                if (each.served_by == process) each.down = true;
            }
        }
        std::string lane;
        if (kind == model::BecameLeader::kName)
            lane = LaneNames::of_partition(describer_.partition_of(index));
        if (kind == model::TransactionStateChanged::kName) {
            lane = LaneNames::of_transaction(
                log_.text(index, &model::TransactionStateChanged::transactional_id).value_or(""));
        }
        LaneStatus* status = of(lane);
        if (!status) return;
        status->served_by = process;
        status->down = false;
    }

    void on_decision(std::size_t index) {
        if (!is_ours(index)) return;
        const auto replicas = log_.numbers(index, &model::PartitionChanged::replicas);
        const auto isr = log_.numbers(index, &model::PartitionChanged::isr);
        if (!replicas || !isr) return;
        // In a run on real Kafka, this event can come from polling the cluster's metadata. No
        // broker then reports that it became the leader, so we take the leader from this event.
        const bool is_polled = log_.text(index, &model::PartitionChanged::reason) == "polled";
        const std::string leader =
            describer_.node_name(log_.number(index, &model::PartitionChanged::leader).value_or(-1));
        for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
            if (lanes_[lane].role == Timeline::Role::kZooKeeper) continue;
            statuses_[lane].is_replica = statuses_[lane].in_sync = false;
            if (is_polled) statuses_[lane].leads = lanes_[lane].process == leader;
        }
        for (const std::int64_t id : *replicas) {
            if (LaneStatus* status = of(describer_.node_name(id))) status->is_replica = true;
        }
        for (const std::int64_t id : *isr) {
            if (LaneStatus* status = of(describer_.node_name(id))) status->in_sync = true;
        }
    }

    bool is_ours(std::size_t index) const {
        return !partition_.empty() && describer_.partition_of(index) == partition_;
    }
    bool is_started_in_log(std::string_view process) const {
        for (std::size_t i = 0; i < log_.size(); ++i) {
            if (log_.is<sim::ProcessStarted>(i) && log_.process_of(i) == process) return true;
        }
        return false;
    }
    LaneStatus* of(std::string_view process) {
        const auto lane = find_lane(lanes_, process);
        return lane ? &statuses_[*lane] : nullptr;
    }

    const EventLog& log_;
    const Describer& describer_;
    const GroupHistory& groups_;
    const std::vector<Timeline::Lane>& lanes_;
    std::string_view partition_;
    std::vector<LaneStatus> statuses_;
    std::size_t next_ = 0;  // The index of the next group period to process.
};

}  // namespace

std::vector<Timeline::LaneState> lane_states(const TimelineSources& sources,
                                             const std::vector<Timeline::Lane>& lanes,
                                             const std::vector<std::size_t>& last_of_row) {
    const std::size_t rows = last_of_row.size();
    Walk walk(sources, lanes);
    // The states of each lane. A state lasts until the last row, unless a later state ends it.
    std::vector<std::vector<Timeline::LaneState>> by_lane(lanes.size());
    for (std::size_t lane = 0; lane < lanes.size(); ++lane)
        by_lane[lane].push_back({lane, 0, rows, walk[lane].state()});
    for (std::size_t index = 0; rows > 0 && index <= last_of_row.back(); ++index) {
        walk.on_event(index);
        for (std::size_t lane = 0; lane < lanes.size(); ++lane) {
            if (by_lane[lane].back().state == walk[lane].state()) continue;
            const std::size_t row = row_of(last_of_row, index);
            by_lane[lane].back().to = row;
            by_lane[lane].push_back({lane, row, rows, walk[lane].state(), sources.log[index].id});
        }
    }
    std::vector<Timeline::LaneState> states;
    for (const auto& each : by_lane) states.insert(states.end(), each.begin(), each.end());
    std::erase_if(states, [](const Timeline::LaneState& state) { return state.from == state.to; });
    return states;
}

}  // namespace assize::reports
