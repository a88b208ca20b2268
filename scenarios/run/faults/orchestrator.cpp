#include "scenarios/run/faults/orchestrator.h"

#include <algorithm>

namespace assize::scenarios {

using namespace sim::literals;

Orchestrator::Orchestrator(World& world, DownCounts& down_counts)
    : world_(world), down_counts_(down_counts) {
    if (world.plan().orchestrator) look();
}

void Orchestrator::look() {
    sim::Simulation& simulation = world_.simulation();
    for (const std::string& name : world_.nodes()) {
        Probes& probes = probes_[name];
        const sim::IncarnationId incarnation = world_.process(name).incarnation_id();
        if (probes.incarnation != incarnation) probes = {incarnation, simulation.now()};
        if (world_.is_alive(name) && world_.is_broker(name)) probe(name, probes);
        if (down_counts_.has_exited(name)) restart(name);
    }
    simulation.at(simulation.now() + 100_ms, [this] { look(); });
}

void Orchestrator::probe(const std::string& name, Probes& probes) {
    sim::Process& process = world_.process(name);
    // Kafka binds its port only after it has recovered its logs and has been unfenced.
    if (!probes.is_open && world_.cluster().broker_state(name) == model::BrokerState::kRunning) {
        probes.is_open = true;
        process.incarnation().emit(model::NodeBecameReady{}, {.changed = sim::Changed::kYes});
    }
    const OrchestratorPlan& plan = *world_.plan().orchestrator;
    const bool is_startup = plan.startup_probe && !probes.has_started;
    const std::optional<ProbePlan>& check = is_startup ? plan.startup_probe : plan.liveness_probe;
    const sim::Instant now = world_.simulation().now();
    if (!check || now < probes.next_at || now < probes.started_at + check->initial_delay) return;
    probes.next_at = now + check->period;
    if (probes.is_open && !(check->sends_request && process.paused())) {
        if (is_startup) probes.next_at = now;
        probes.has_started = true;
        probes.passed_at = now;
        probes.failures = 0;
    } else if (++probes.failures == check->failure_threshold) {
        const auto reason =
            is_startup ? model::KillReason::kStartupProbe : model::KillReason::kLivenessProbe;
        process.incarnation().emit(
            model::NodeKilled{reason, now - probes.passed_at, !probes.is_open},
            {.changed = sim::Changed::kYes});
        down_counts_.terminate(name);
    }
}

// The first restart is immediate. A node that has run for ten minutes counts as healthy again.
void Orchestrator::restart(const std::string& name) {
    const OrchestratorPlan& plan = *world_.plan().orchestrator;
    sim::Simulation& simulation = world_.simulation();
    const bool was_healthy = simulation.now() - probes_[name].started_at > 600_s;
    const sim::Duration wait = was_healthy ? 0_s : sim::value_or(backoffs_, name, 0_s);
    backoffs_.insert_or_assign(
        name, std::max(plan.restart_backoff, std::min(wait * 2, plan.restart_backoff_max)));
    if (wait > 0_s)
        simulation.emit(model::RestartDelayed{name, wait}, {.changed = sim::Changed::kYes});
    down_counts_.hold(name);
    simulation.at(simulation.now() + wait, [this, name] { down_counts_.release(name); });
}

}  // namespace assize::scenarios
