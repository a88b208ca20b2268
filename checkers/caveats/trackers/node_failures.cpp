#include "checkers/caveats/trackers/node_failures.h"

#include <algorithm>

#include "checkers/core/witness.h"

namespace assize::checkers {

void NodeFailures::on_event(const Events& event) {
    if (!event.emitter) return;
    const auto node = [&]() -> Node& {
        return nodes_[std::string(trace_.name(event.emitter->process))];
    };
    if (const auto* directory = event.as<model::LogDirectoryFailed>()) {
        if (!node().failed_directory) node().has_failed_again = node().ever_had_failed_directory;
        node().failed_directory = directory->path;
        node().failed_operations.push_back(
            {std::string(directory->path), std::string(directory->operation)});
        node().ever_had_failed_directory = true;
    } else if (const auto* failed = event.as<model::NodeFailed>()) {
        node().has_log_twice = failed->has_duplicate_logs;
        node().fails_on_corrupt_record = failed->has_corrupt_record;
        node().has_metadata_failed |= failed->concerns_metadata;
    } else if (event.as<model::BrokerFencingLearned>() ||
               event.as<model::ControlRequestHandled>()) {
        node().had_log_twice = false;
        node().last_failed_directory.reset();
    } else if (event.as<model::KraftFailed>()) {
        node().has_metadata_failed = true;
    } else if (const auto* registered = event.as<model::BrokerRegistered>()) {
        node().registered = *registered;
    } else if (const auto* accepted = event.as<model::BrokerRegistrationAccepted>()) {
        accepted_.push_back(*accepted);
    } else if (const auto* stopped = event.as<model::FetcherStopped>()) {
        const auto partition = partition_of(event);
        if (!partition || stopped->reason != "OFFSET_OUT_OF_RANGE") return;
        rejections_[std::string(trace_.name(*partition))] = stopped->leader_epoch.value();
    } else if (event.as<sim::ProcessStarted>()) {
        node() = {.had_log_twice = node().has_log_twice,
                  .last_failed_directory =
                      node().has_failed_again ? node().failed_directory : std::nullopt,
                  .ever_had_failed_directory = node().ever_had_failed_directory,
                  .fails_on_corrupt_record = node().fails_on_corrupt_record};
    }
}

void NodeFailures::on_logged(const sim::Event& event) {
    if (Events::lists(event.kind)) return on_event(event);
    const auto* leads = event.as<model::BecameLeader>();
    if (!leads && !event.as<model::BecameFollower>()) return;
    const std::string name(trace_.name(event.emitter->process));
    Node& node = nodes_[name];
    // A broker takes a role only after it has loaded all its logs.
    node.had_log_twice = node.fails_on_corrupt_record = false;
    const auto partition = partition_of(event);
    if (!leads || !partition || !processes_.find(name).has_restarted() || node.registered) return;
    early_leaders_.push_back(
        {name, std::string(trace_.name(*partition)), leads->start_offset.value(), event.id});
}

bool NodeFailures::is_replaced(const model::BrokerRegistered& own) const {
    return std::ranges::any_of(accepted_, [&](const auto& each) {
        return each.broker == own.broker && each.broker_epoch > own.epoch &&
               each.incarnation != own.incarnation;
    });
}

}  // namespace assize::checkers
