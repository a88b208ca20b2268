#include "checkers/caveats/stuck_nodes.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::checkers {

void StuckNodes::on_event(const Events& event) {
    if (!event.emitter) return;
    const auto incarnation = [&]() -> Incarnation& {
        return node_tracker_[std::string(trace_.name(event.emitter->process))];
    };
    if (const auto* failed = event.as<model::LogDirectoryFailed>()) {
        incarnation().failed_directory = failed->path;
        had_failed_directory_.emplace(trace_.name(event.emitter->process));
    } else if (const auto* node = event.as<model::NodeFailed>()) {
        incarnation().has_log_twice = node->has_duplicate_logs;
    } else if (event.as<model::BrokerFencingLearned>()) {
        incarnation().is_loading_again = false;
    } else if (event.as<model::KraftFailed>()) {
        incarnation().has_metadata_failed = true;
    } else if (const auto* registered = event.as<model::BrokerRegistered>()) {
        incarnation().registered = *registered;
    } else if (const auto* accepted = event.as<model::BrokerRegistrationAccepted>()) {
        accepted_.push_back(*accepted);
    } else if (event.name() == "process_started") {
        incarnation() = {.is_loading_again = incarnation().has_log_twice};
    }
}

/// A session begins with the first heartbeat. Without a session a controller accepts a registration
/// with any other incarnation id, also the late one of a process that has ended. The running
/// process never registers again. Source: Kafka, ClusterControlManager.registerBroker;
/// BrokerLifecycleManager.
bool StuckNodes::is_replaced(const model::BrokerRegistered& own) const {
    return std::ranges::any_of(accepted_, [&](const auto& each) {
        return each.broker == own.broker && each.broker_epoch > own.epoch &&
               each.incarnation != own.incarnation;
    });
}

std::optional<std::string> StuckNodes::excuse(const Contract& contract) const {
    for (const auto& [process, incarnation] : node_tracker_) {
        // Source: Kafka, FileQuorumStateStore.readStateFromFile.
        const Processes::Process& known = contract.processes().find(process);
        if ((incarnation.failed_directory || incarnation.has_metadata_failed) && !known.alive &&
            known.has_lost_synced_data) {
            return fmt::format(
                "{} cannot read its files: its disk lost data that it had reported as synced",
                process);
        }
        if ((incarnation.has_log_twice || incarnation.is_loading_again) &&
            had_failed_directory_.contains(process)) {
            return fmt::format(
                "{} does not start: it created a log again while its first directory had failed, "
                "and has it twice now",
                process);
        }
        if (!contract.processes().is_running(process)) continue;
        if (incarnation.failed_directory) {
            return fmt::format("{} goes on without its log directory {}, which failed", process,
                               *incarnation.failed_directory);
        }
        if (incarnation.registered && is_replaced(*incarnation.registered)) {
            return fmt::format(
                "a late registration from before its restart replaced that of {}: its heartbeats "
                "fail until the next restart",
                process);
        }
    }
    if (!contract.setup().cluster.has_too_rare_heartbeats()) return std::nullopt;
    return "broker.heartbeat.interval.ms is not below broker.session.timeout.ms: the controller "
           "fences each broker between two heartbeats";
}

}  // namespace assize::checkers
