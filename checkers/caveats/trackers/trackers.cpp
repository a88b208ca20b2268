#include "checkers/caveats/trackers/trackers.h"

#include <algorithm>

namespace assize::checkers {

void Trackers::add_to(Router& router) {
    if (!run.setup().sees_nodes) router.add(outside);
    router.add(damaged_messages);
    router.add(invented_errors);
    router.add(node_failures);
    router.add(client_failures);
    router.add(held_high_watermarks);
    router.add(responses);
    router.add(stale_end_offsets);
    router.add(unread_markers);
    if (run.setup().transaction_version < 2) {
        router.add(transaction_requests);
        router.add(late_markers);
        router.add(stale_verifications);
    }
    if (run.setup().has_zookeeper()) {
        router.add(uncached_partitions);
        router.add<&UncachedPartitions::on_message>(uncached_partitions);
        router.add(recreated_replicas);
        router.add(blocked_registrations);
        router.add(late_metadata_updates);
    }
    const auto is_member = [](const ConsumerSetup& each) { return each.membership.has_value(); };
    if (std::ranges::none_of(run.setup().consumers, is_member)) return;
    router.add(stale_assignments);
    router.add(rejected_tombstones);
    router.add(late_heartbeats);
    router.add(withdrawals);
    if (!run.setup().has_zookeeper()) router.add(revived_members);
    const auto omits_epoch = [](const ConsumerSetup& each) {
        return each.membership && !each.membership->commits_leader_epoch;
    };
    if (std::ranges::none_of(run.setup().consumers, omits_epoch)) return;
    router.add(stale_partition_counts);
}

}  // namespace assize::checkers
