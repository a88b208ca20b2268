#include "checkers/invariants/replication/directory_checker.h"

#include <fmt/format.h>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

void DirectoryChecker::on_event(const Events& event) {
    if (const auto* failed = event.as<LogDirectoryFailed>()) {
        failures_[failed->broker].push_back(
            {.directory = std::string(failed->path), .event = event.id, .at = event.at});
    }
    if (failures_.empty()) return;
    with_partition<BecameLeader, BecameFollower, FollowerStateUpdated, FollowerReadServed,
                   IsrChangeProposed>(shadows_, event, [&](const auto& payload, const auto& logs) {
        on_activity(event, logs, payload.broker);
    });
}

/// Reports activity of a replica whose directory has failed. Activity at the exact time of the
/// failure is allowed, because it may have started before the failure.
void DirectoryChecker::on_activity(const sim::Event& event, const PartitionShadow& partition,
                                   BrokerId broker) {
    const auto found = failures_.find(broker.value());
    if (found == failures_.end()) return;
    const std::string_view log = damage_.directory_of(partition, broker.value());
    for (const Failure& failure : found->second) {
        const bool has_restarted = processes_.node(broker).died_at > failure.event;
        if (has_restarted || event.at <= failure.at) continue;
        if (log.substr(0, log.rfind('/')) != failure.directory) continue;
        violations_.add(Invariant::kFailedDirectoryIsOffline,
                        about_replica(partition.label, broker),
                        fmt::format("no activity after {} failed", failure.directory),
                        std::string(event.kind.name), {failure.event});
        return;
    }
}

}  // namespace assize::checkers
