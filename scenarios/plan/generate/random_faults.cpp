#include "scenarios/plan/generate/random_faults.h"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/generate/draw.h"
#include "scenarios/plan/generate/random_kinds.h"
#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

using sim::Duration;

/// An event that shows that a protocol step (a RandomMoment), such as an election, is in progress.
struct MomentEvent {
    /// The type of process that emits the event. It tells whether the target of a fault can emit
    /// the event. kReplica means that a broker emits the event about a partition, such as
    /// "orders-0".
    enum class By : std::uint8_t { kBroker, kReplica, kController, kZooKeeper, kClient };

    std::string_view event;
    By by = By::kBroker;
};

/// A step of a protocol, such as an election, at which [[random_faults]] can start. Most bugs need
/// a fault in the middle of such a step, and faults at uniformly random times rarely hit a step.
struct RandomMoment {
    std::string_view name;
    std::vector<MomentEvent> events;
    ModeNeed mode = ModeNeed::kNone;
};

using By = MomentEvent::By;
using sim::Chance;

const std::vector<RandomMoment>& random_moments() {
    static const std::vector<RandomMoment> kMoments{
        {"election",
         {{"became_leader", By::kReplica},
          {"became_follower", By::kReplica},
          {"leader_epoch_assigned", By::kReplica}}},
        {"controller_election",
         {{"kraft_election_won", By::kController},
          {"kraft_leadership_claimed", By::kController},
          {"controller_activated", By::kController},
          {"controller_failover_completed", By::kController}}},
        {"isr_change",
         {{"isr_change_proposed", By::kReplica},
          {"isr_committed", By::kReplica},
          {"partition_changed", By::kController}}},
        {"append",
         {{"batch_appended", By::kReplica},
          {"high_watermark_moved", By::kReplica},
          {"producer_batch_sent", By::kClient}}},
        {"truncation", {{"log_truncated", By::kReplica}, {"log_restarted", By::kReplica}}},
        {"recovery",
         {{"log_loaded", By::kReplica}, {"broker_registered"}, {"broker_fencing_learned"}}},
        {"rebalance",
         {{"group_state_changed"},
          {"member_assigned"},
          {"consumer_rebalance_began", By::kClient},
          {"partition_assigned", By::kClient},
          {"partition_revoked", By::kClient}}},
        {"commit",
         {{"offset_committed"},
          {"offset_commit_began", By::kClient},
          {"offset_commit_ended", By::kClient}}},
        {"coordinator_change", {{"coordinator_loaded"}, {"transaction_coordinator_loaded"}}},
        {"transaction",
         {{"transaction_state_changed"},
          {"transaction_markers_sent"},
          {"txn_marker_appended", By::kReplica},
          {"transaction_end_began", By::kClient},
          {"producer_id_obtained", By::kClient}}},
        {"cleaning",
         {{"segment_rolled", By::kReplica},
          {"segment_deleted", By::kReplica},
          {"log_cleaned", By::kReplica},
          {"log_start_moved", By::kReplica}}},
        {"shutdown",
         {{"broker_state_changed"}, {"log_closed", By::kReplica}, {"clean_shutdown_marked"}}},
        {"checkpoint",
         {{"offsets_checkpointed"},
          {"recovery_point_moved", By::kReplica},
          {"kraft_snapshot_created", By::kController}}},
        {"disk_failure", {{"log_directory_failed"}}},
        {"session",
         {{"zk_session_expired", By::kZooKeeper},
          {"zk_client_state_changed"},
          {"watch_notified"},
          {"znode_write_sent"},
          {"broker_znode_created"},
          {"control_request_sent"}},
         ModeNeed::kZooKeeper},
        {"synchronization",
         {{"zab_state_changed", By::kZooKeeper},
          {"zab_epoch_stored", By::kZooKeeper},
          {"zab_sync_began", By::kZooKeeper},
          {"zab_proposed", By::kZooKeeper}},
         ModeNeed::kZooKeeper},
    };
    return kMoments;
}

By type_of_process(std::string_view name) {
    if (parse_zookeeper_name(name)) return By::kZooKeeper;
    const auto node = parse_node_name(name);
    return !node ? By::kClient : node->is_broker ? By::kBroker : By::kController;
}

// Restricts the pattern to events that concern `target`, if the target can emit this kind of event.
void relate(EventPattern& pattern, const MomentEvent& event, const Target& target) {
    const auto parsed = parse_target(target);
    if (!parsed) return;
    const bool has_partition = event.by == By::kReplica;
    if (has_partition && parsed->partition) {
        pattern.partition = to_string(*parsed->partition);
    }
    if (parsed->kind != TargetText::Kind::kName) return;
    if (type_of_process(parsed->name) == (has_partition ? By::kBroker : event.by))
        pattern.by = target;
}

// Draws the delay between a triggering event and the start of its fault. Most delays are shorter
// than a round trip, so that the fault hits while the protocol step is still in progress.
Duration draw_delay(sim::Random& random) {
    switch (random.below(4)) {
        case 0: return Duration::zero();
        case 1: return Duration::microseconds(random.between(1, 1'000));
        case 2: return Duration::microseconds(random.between(1'000, 20'000));
        default: return Duration::milliseconds(random.between(20, 500));
    }
}

/// Draws a start condition for a fault. It picks one of the protocol steps in `moments`, and one
/// event of that step. The fault starts shortly after this event, but events before `since` are
/// ignored. Often the event must also concern `target`, which is a process or a role such as
/// "leader(orders-0)".
/// Requires: `moments` is not empty, and contains only names from random_moments() that apply to
/// the cluster.
AtEvent draw_moment(std::span<const std::string> moments, Duration since, const Target& target,
                    const ClusterScenario& cluster, sim::Random& random) {
    const std::string& name = moments[random.below(moments.size())];
    std::vector<MomentEvent> events;
    for (MomentEvent each :
         std::ranges::find(random_moments(), name, &RandomMoment::name)->events) {
        if (each.by == By::kController && cluster.has_zookeeper()) each.by = By::kBroker;
        if (is_met(need_of_event(each.event), cluster)) events.push_back(each);
    }
    const MomentEvent& event = events[random.below(events.size())];
    AtEvent begins{.when = {.event = std::string(event.event)}, .since = since};
    if (random.happens(Chance::percent(60))) relate(begins.when, event, target);
    if (random.happens(Chance::percent(30))) begins.when.nth = 2 + random.below(6);
    begins.then = draw_delay(random);
    return begins;
}

const RandomKind& random_kind_of(std::string_view name) {
    return *std::ranges::find(random_kinds(), name, &RandomKind::name);
}

// Draws one specific target, so that all parts of the action use the same target.
Target draw_target(const RandomFaults& process, const Scenario& scenario, sim::Random& random) {
    FaultPlan any{.action = fault::Crash{process.targets[random.below(process.targets.size())]},
                  .begins = AtTime{Duration::zero()}};
    draw_targets(any, scenario, random);
    return std::get<fault::Crash>(any.action).target;
}

}  // namespace

const std::vector<std::string>& random_fault_kinds() {
    static const std::vector<std::string> kNames = [] {
        return sim::collect<std::string>(random_kinds(), &RandomKind::name);
    }();
    return kNames;
}

const std::vector<std::string>& random_moment_names() {
    static const std::vector<std::string> kNames = [] {
        return sim::collect<std::string>(random_moments(), &RandomMoment::name);
    }();
    return kNames;
}

bool need_a_topic(const std::vector<std::string>& kinds) {
    return std::ranges::any_of(kinds,
                               [](const auto& name) { return random_kind_of(name).needs_topic; });
}

std::string validate_mode_of(const std::vector<std::string>& names,
                             const ClusterScenario& cluster) {
    for (const std::string& name : names) {
        const auto* moment = sim::find_by(random_moments(), name, &RandomMoment::name);
        const ModeNeed need = moment ? moment->mode : random_kind_of(name).mode;
        if (!is_met(need, cluster)) return validate_mode("'" + name + "'", need, cluster);
    }
    return "";
}

std::vector<FaultPlan> draw_faults(const RandomFaults& process, const Scenario& scenario,
                                   sim::Random& random) {
    sim::Random times = random.split("times");
    std::vector<FaultPlan> faults;
    // The end times of the faults that may still be active, in ascending order.
    std::vector<Duration> ends;
    Duration at = Duration::zero();
    while (true) {
        at += times.exponential(process.every);
        std::erase_if(ends, [&](Duration end) { return end <= at; });
        if (std::ssize(ends) >= process.at_once) {
            at = ends[ends.size() - static_cast<std::size_t>(process.at_once)];
        }
        at = Duration::microseconds(at / Duration::microseconds(1));
        if (at >= scenario.phases.faults) return faults;
        sim::Random own = random.split("fault", faults.size());
        const RandomKind& drawn = random_kind_of(process.kinds[own.below(process.kinds.size())]);
        RandomScene scene{
            .scenario = scenario, .random = own, .target = draw_target(process, scenario, own)};
        const Duration lasts = Duration::microseconds(
            own.between(process.lasts.least, process.lasts.most) / Duration::microseconds(1));
        FaultPlan fault{.action = drawn.draw(scene), .begins = AtTime{at}, .drawn = true};
        if (!process.moments.empty()) {
            sim::Random moment = own.split("moment");
            fault.begins = draw_moment(process.moments, at, scene.target, scenario.cluster, moment);
        }
        if (kind_of(fault.action).lasting == model::Lasting::kUntilEnd) {
            fault.lasts = lasts;
            ends.push_back(at + lasts);
            std::ranges::sort(ends);
        }
        faults.push_back(std::move(fault));
    }
}

}  // namespace assize::scenarios::format
