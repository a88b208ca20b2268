#include "checkers/invariants/zookeeper/expiry_checker.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

std::string session_time_text(sim::Duration duration) {
    return fmt::format("{} ms", sim::whole_ms(duration));
}

}  // namespace

void ExpiryChecker::on_event(const Events& event) {
    const auto end = [&](std::int64_t id) {
        if (auto* found = sim::lookup(sessions_, id)) found->is_ending = true;
    };
    if (const auto* touched = event.as<ZkSessionTouched>()) {
        contacts_[touched->server].insert_or_assign(touched->session,
                                                    Contact{touched->clock_ns, event.id});
        const auto* resumed = sim::lookup(resumed_at_, event.emitter->process);
        if (!resumed || event.at - *resumed > setup_.cluster.zookeeper_tick)
            check_overdue(*touched);
    } else if (const auto* expired = event.as<ZkSessionExpired>()) {
        on(*expired);
    } else if (const auto* opened = event.as<ZkSessionOpened>()) {
        sessions_.try_emplace(opened->session, Session{opened->timeout_ns});
    } else if (const auto* closed = event.as<ZkSessionClosed>()) {
        end(closed->session);
        contacts_[closed->server].erase(closed->session);
    } else if (const auto* sent = event.as<ZnodeWriteSent>()) {
        if (sent->op == "closeSession") end(sent->session);
    } else if (const auto* changed = event.as<ZabStateChanged>()) {
        if (changed->phase != ZabPhase::kBroadcast) contacts_.erase(changed->server);
    } else if (event.as<sim::ProcessResumed>() && event.emitter) {
        resumed_at_.insert_or_assign(event.emitter->process, event.at);
    }
}

void ExpiryChecker::on(const ZkSessionExpired& event) {
    const auto contact = contacts_[event.server].extract(event.session);
    const auto session = sessions_.find(event.session);
    if (event.forced || session == sessions_.end()) return;
    const sim::Duration silence =
        contact ? event.clock_ns - contact.mapped().clock : sim::Duration::zero();
    if (silence >= session->second.timeout) return;
    violations_.add(Invariant::kNoEarlySessionExpiry, {fmt::format("session {:#x}", event.session)},
                    "no expiry within " + session_time_text(session->second.timeout),
                    contact ? "one after " + session_time_text(silence)
                            : "one by a leader that never gave it its timeout",
                    {contact ? contact.mapped().event : sim::EventId(0)});
}

/// Reports sessions that should have expired. The leader gets two extra ticks. The first tick is
/// needed because ZooKeeper rounds a deadline up to a tick, and the second tick is a tolerance.
void ExpiryChecker::check_overdue(const ZkSessionTouched& event) {
    const auto server = std::ranges::find(setup_.zookeepers, event.server, &ZooKeeperSetup::id);
    if (server == setup_.zookeepers.end() || !server->keeps_time) return;
    std::erase_if(contacts_[event.server], [&](const auto& contact) {
        const auto session = sessions_.find(contact.first);
        if (session == sessions_.end() || session->second.is_ending) return false;
        const sim::Duration silence = event.clock_ns - contact.second.clock;
        if (silence <= session->second.timeout + setup_.cluster.zookeeper_tick * 2) return false;
        violations_.add(Invariant::kSilentSessionExpires, {server->name},
                        fmt::format("the expiry of session {:#x} after {}", contact.first,
                                    session_time_text(session->second.timeout)),
                        "none after " + session_time_text(silence), {},
                        {{contact.second.event, "the session is renewed for the last time"}});
        return true;
    });
}

}  // namespace assize::checkers
