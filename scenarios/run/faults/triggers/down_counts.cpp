#include "scenarios/run/faults/triggers/down_counts.h"

#include <algorithm>
#include <utility>

#include "sim/network/network.h"
#include "sim/simulation.h"

namespace assize::scenarios {

namespace {

/// The interval between checks of whether an orderly shutdown has finished.
constexpr sim::Duration kLookAgainAfter = sim::Duration::milliseconds(10);
constexpr sim::Duration kFirstRestartAfter = sim::Duration::milliseconds(300);
constexpr sim::Duration kLongestRestartAfter = sim::Duration::seconds(5);

}  // namespace

void DownCounts::bring_down(const std::string& name, Death death) {
    reasons_to_be_dead_[name] += 1;
    switch (death) {
        case Death::kCrash: return world_.process(name).crash();
        case Death::kPowerLoss: return world_.host(name).lose_power();
        case Death::kWipe: return world_.host(name).wipe();
        case Death::kShutDown: break;
    }
    if (!world_.is_alive(name)) return;
    terminate(name);
    if (world_.is_alive(name)) shutting_down_.insert(name);
}

void DownCounts::terminate(const std::string& name) {
    if (!world_.shut_down(name)) return world_.process(name).crash();
    if (!world_.plan().orchestrator || !world_.is_node(name)) return;
    const sim::Duration grace = world_.plan().orchestrator->grace_period;
    sim::Simulation& simulation = world_.simulation();
    simulation.at(simulation.now() + grace, [grace, node = world_.process(name).incarnation()] {
        node.emit(model::NodeKilled{model::KillReason::kGracePeriod, grace, false},
                  {.changed = sim::Changed::kYes});
        if (node.alive()) node.process().crash();
    });
}

void DownCounts::release(const std::string& name) {
    held_.erase(name);
    revive_if_dead(name);
}

void DownCounts::bring_up(const std::string& name) {
    int& reasons = reasons_to_be_dead_[name];
    if (reasons > 0) reasons -= 1;
    revive_if_dead(name);
    await_shutdowns();
}

void DownCounts::freeze(const std::string& name) {
    reasons_to_be_frozen_[name] += 1;
    world_.process(name).pause();
}

void DownCounts::thaw(const std::string& name) {
    int& reasons = reasons_to_be_frozen_[name];
    if (reasons > 0) reasons -= 1;
    if (reasons == 0) world_.process(name).resume();
}

void DownCounts::revive_if_dead(const std::string& name) {
    if (should_be_running(name) && !world_.is_alive(name)) start(name);
}

void DownCounts::start(const std::string& name) {
    if (moving_.erase(name) > 0) world_.simulation().network().change_address(world_.host_id(name));
    world_.revive(name);
    if (world_.plan().orchestrator) shutting_down_.erase(name);
    if (world_.plan().orchestrator || world_.zookeepers().empty() || !world_.is_broker(name))
        return;
    if (supervised_.insert(name).second) supervise(name, kFirstRestartAfter);
}

void DownCounts::supervise(const std::string& name, sim::Duration pause) {
    sim::Simulation& simulation = world_.simulation();
    simulation.at(simulation.now() + pause, [this, name, pause] {
        const bool runs = world_.cluster().broker_state(name) == model::BrokerState::kRunning;
        if (runs || !should_be_running(name)) return static_cast<void>(supervised_.erase(name));
        revive_if_dead(name);
        supervise(name, std::min(pause * 3 / 2, kLongestRestartAfter));
    });
}

void DownCounts::restart(const std::string& name) {
    if (!shutting_down_.insert(name).second) return;
    world_.cluster().shut_down(name);
}

bool DownCounts::should_be_running(const std::string& name) const {
    return sim::value_or(reasons_to_be_dead_, name, 0) == 0 && !held_.contains(name);
}

void DownCounts::crash_all_but(const std::set<std::string>& living) {
    for (const std::string& name : world_.nodes()) {
        if (!living.contains(name)) bring_down(name, Death::kCrash);
    }
}

void DownCounts::heal(const std::set<std::string>& living) {
    const std::map<std::string, int> were_dead = std::exchange(reasons_to_be_dead_, {});
    reasons_to_be_frozen_.clear();
    for (const std::string& name : world_.clients()) {
        world_.process(name).resume();
        const auto found = were_dead.find(name);
        // Restart only the clients that a fault has brought down. Any other client that is down has
        // finished its work.
        if (found != were_dead.end() && found->second > 0) revive_if_dead(name);
    }
    for (const std::string& name : world_.nodes()) {
        world_.process(name).resume();
        if (living.contains(name)) {
            revive_if_dead(name);
        } else {
            reasons_to_be_dead_[name] = 1;
        }
    }
}

void DownCounts::await_shutdowns() {
    tend();
    const bool awaits = std::ranges::any_of(
        shutting_down_, [this](const std::string& name) { return should_be_running(name); });
    if (!awaits) return;
    sim::Simulation& simulation = world_.simulation();
    simulation.at(simulation.now() + kLookAgainAfter, [this] { await_shutdowns(); });
}

void DownCounts::tend() {
    for (auto it = shutting_down_.begin(); it != shutting_down_.end();) {
        const std::string name = *it++;
        if (world_.is_alive(name) || !should_be_running(name)) continue;
        shutting_down_.erase(name);
        start(name);
    }
}

}  // namespace assize::scenarios
