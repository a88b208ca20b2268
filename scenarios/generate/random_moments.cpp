#include "scenarios/generate/random_moments.h"

#include <algorithm>
#include <array>
#include <vector>

#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

using By = MomentEvent::By;
using sim::Chance;
using sim::Duration;

constexpr std::array kElectionEvents{
    MomentEvent{.event = "became_leader", .has_partition = true},
    MomentEvent{.event = "became_follower", .has_partition = true},
    MomentEvent{.event = "leader_epoch_assigned", .has_partition = true},
};
constexpr std::array kControllerElectionEvents{
    MomentEvent{.event = "kraft_election_won", .by = By::kController},
    MomentEvent{.event = "kraft_leadership_claimed", .by = By::kController},
    MomentEvent{.event = "controller_activated", .by = By::kController},
    MomentEvent{.event = "controller_failover_completed", .by = By::kController},
};
constexpr std::array kIsrChangeEvents{
    MomentEvent{.event = "isr_change_proposed", .has_partition = true},
    MomentEvent{.event = "isr_committed", .has_partition = true},
    MomentEvent{.event = "partition_changed", .by = By::kController},
};
constexpr std::array kAppendEvents{
    MomentEvent{.event = "batch_appended", .has_partition = true},
    MomentEvent{.event = "high_watermark_moved", .has_partition = true},
    MomentEvent{.event = "producer_batch_sent", .by = By::kClient},
};
constexpr std::array kTruncationEvents{
    MomentEvent{.event = "log_truncated", .has_partition = true},
    MomentEvent{.event = "log_restarted", .has_partition = true},
};
constexpr std::array kRecoveryEvents{
    MomentEvent{.event = "log_loaded", .has_partition = true},
    MomentEvent{.event = "broker_registered"},
    MomentEvent{.event = "broker_fencing_learned"},
};
constexpr std::array kRebalanceEvents{
    MomentEvent{.event = "group_state_changed"},
    MomentEvent{.event = "member_assigned"},
    MomentEvent{.event = "consumer_rebalance_began", .by = By::kClient},
    MomentEvent{.event = "partition_assigned", .by = By::kClient},
    MomentEvent{.event = "partition_revoked", .by = By::kClient},
};
constexpr std::array kCommitEvents{
    MomentEvent{.event = "offset_committed"},
    MomentEvent{.event = "offset_commit_began", .by = By::kClient},
    MomentEvent{.event = "offset_commit_ended", .by = By::kClient},
};
constexpr std::array kCoordinatorChangeEvents{
    MomentEvent{.event = "coordinator_loaded"},
    MomentEvent{.event = "transaction_coordinator_loaded"},
};
constexpr std::array kTransactionEvents{
    MomentEvent{.event = "transaction_state_changed"},
    MomentEvent{.event = "transaction_markers_sent"},
    MomentEvent{.event = "txn_marker_appended", .has_partition = true},
    MomentEvent{.event = "transaction_end_began", .by = By::kClient},
    MomentEvent{.event = "producer_id_obtained", .by = By::kClient},
};
constexpr std::array kCleaningEvents{
    MomentEvent{.event = "segment_rolled", .has_partition = true},
    MomentEvent{.event = "segment_deleted", .has_partition = true},
    MomentEvent{.event = "log_cleaned", .has_partition = true},
    MomentEvent{.event = "log_start_moved", .has_partition = true},
};
constexpr std::array kShutdownEvents{
    MomentEvent{.event = "broker_state_changed"},
    MomentEvent{.event = "log_closed", .has_partition = true},
    MomentEvent{.event = "clean_shutdown_marked"},
};
constexpr std::array kCheckpointEvents{
    MomentEvent{.event = "offsets_checkpointed"},
    MomentEvent{.event = "recovery_point_moved", .has_partition = true},
    MomentEvent{.event = "kraft_snapshot_created", .by = By::kController},
};
constexpr std::array kDiskFailureEvents{MomentEvent{.event = "log_directory_failed"}};
constexpr std::array kSessionEvents{
    MomentEvent{.event = "zk_session_expired", .by = By::kZooKeeper},
    MomentEvent{.event = "zk_client_state_changed"},
    MomentEvent{.event = "watch_notified"},
    MomentEvent{.event = "znode_write_sent"},
    MomentEvent{.event = "broker_znode_created"},
    MomentEvent{.event = "control_request_sent"},
};
constexpr std::array kSynchronizationEvents{
    MomentEvent{.event = "zab_state_changed", .by = By::kZooKeeper},
    MomentEvent{.event = "zab_epoch_stored", .by = By::kZooKeeper},
    MomentEvent{.event = "zab_sync_began", .by = By::kZooKeeper},
    MomentEvent{.event = "zab_proposed", .by = By::kZooKeeper},
};

constexpr std::array kMoments{
    RandomMoment{"election", kElectionEvents},
    RandomMoment{"controller_election", kControllerElectionEvents},
    RandomMoment{"isr_change", kIsrChangeEvents},
    RandomMoment{"append", kAppendEvents},
    RandomMoment{"truncation", kTruncationEvents},
    RandomMoment{"recovery", kRecoveryEvents},
    RandomMoment{"rebalance", kRebalanceEvents},
    RandomMoment{"commit", kCommitEvents},
    RandomMoment{"coordinator_change", kCoordinatorChangeEvents},
    RandomMoment{"transaction", kTransactionEvents},
    RandomMoment{"cleaning", kCleaningEvents},
    RandomMoment{"shutdown", kShutdownEvents},
    RandomMoment{"checkpoint", kCheckpointEvents},
    RandomMoment{"disk_failure", kDiskFailureEvents},
    RandomMoment{"session", kSessionEvents, ModeNeed::kZooKeeper},
    RandomMoment{"synchronization", kSynchronizationEvents, ModeNeed::kZooKeeper},
};

By type_of_process(std::string_view name) {
    if (parse_zookeeper_name(name)) return By::kZooKeeper;
    const auto node = parse_node_name(name);
    return !node ? By::kClient : node->is_broker ? By::kBroker : By::kController;
}

// Restricts the pattern to events of the target, if it can emit them.
void relate(EventPattern& pattern, const MomentEvent& event, const Target& target) {
    const auto parsed = parse_target(target);
    if (!parsed) return;
    if (event.has_partition && parsed->partition) {
        pattern.partition = to_string(*parsed->partition);
    }
    if (parsed->kind != TargetText::Kind::kName) return;
    if (type_of_process(parsed->name) == event.by) pattern.by = target;
}

// Most delays are shorter than a round trip, so that the fault hits the middle of a change.
Duration draw_delay(sim::Random& random) {
    switch (random.below(4)) {
        case 0: return Duration::zero();
        case 1: return Duration::microseconds(random.between(1, 1'000));
        case 2: return Duration::microseconds(random.between(1'000, 20'000));
        default: return Duration::milliseconds(random.between(20, 500));
    }
}

}  // namespace

std::span<const RandomMoment> random_moments() {
    return kMoments;
}

AtEvent draw_moment(std::span<const std::string> moments, Duration since, const Target& target,
                    const ClusterScenario& cluster, sim::Random& random) {
    const std::string& name = moments[random.below(moments.size())];
    std::vector<MomentEvent> events;
    for (MomentEvent each : std::ranges::find(kMoments, name, &RandomMoment::name)->events) {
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

}  // namespace assize::scenarios::format
