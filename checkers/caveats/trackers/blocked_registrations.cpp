#include "checkers/caveats/trackers/blocked_registrations.h"

namespace assize::checkers {

void BlockedRegistrations::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* changed = event.as<model::ZnodeChanged>()) {
        if (changed->op != "create" || !changed->path.starts_with("/brokers/ids/")) return;
        model::ZnodeChanged& latest = creations_[changed->path];
        if (changed->zxid > latest.zxid) latest = *changed;
    } else if (const auto* client = event.as<model::ZkClientStateChanged>()) {
        brokers_[event.emitter->process].sessions.insert(client->session);
    } else if (const auto* created = event.as<model::BrokerZnodeCreated>()) {
        confirmed_sessions_.insert(created->session);
        brokers_[event.emitter->process].blocked_at.reset();
    } else if (const auto* failed = event.as<model::BrokerRegistrationFailed>()) {
        Broker& broker = brokers_[event.emitter->process];
        const std::int64_t owner =
            creations_["/brokers/ids/" + std::to_string(failed->broker)].owner;
        if (failed->error == "NODEEXISTS" && owner != 0 && broker.sessions.contains(owner) &&
            !confirmed_sessions_.contains(owner))
            broker.blocked_at = event.id;
    } else if (event.as<sim::ProcessDied>()) {
        brokers_.erase(event.emitter->process);
    }
}

}  // namespace assize::checkers
