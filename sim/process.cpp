#include "sim/process.h"

#include <utility>

#include "sim/events.h"
#include "sim/host.h"
#include "sim/invariant.h"
#include "sim/network/network.h"
#include "sim/simulation.h"

namespace assize::sim {

Process::Process(Host& host, ProcessId id, std::string name, FiberBody body)
    : host_(host),
      simulation_(host.simulation()),
      id_(id),
      name_(std::move(name)),
      body_(std::move(body)) {}

bool Process::paused() const {
    return fiber_group_ && fiber_group_->paused;
}

FiberHandle Process::spawn(FiberBody body) {
    INVARIANT(alive(), "a dead process spawns a fiber");
    return simulation_.scheduler().spawn(*fiber_group_, std::move(body));
}

void Process::start() {
    INVARIANT(!alive(), "a process is started that is alive");
    INVARIANT(host_.has_power(), "a process is started on a host without power");
    incarnation_ += 1;
    kernel::Scheduler& scheduler = simulation_.scheduler();
    fiber_group_ = &scheduler.open_group(*this, incarnation_id(),
                                         [](Process& process) { process.die(Death::kReturned); });
    incarnation().emit(ProcessStarted{host_.id()}, {.changed = Changed::kYes});
    scheduler.spawn_first(*fiber_group_, body_);
}

void Process::die(Death death) {
    if (!alive()) return;
    incarnation().emit(ProcessDied{death}, {.changed = Changed::kYes});
    kernel::FiberGroup& fiber_group = *std::exchange(fiber_group_, nullptr);
    simulation_.scheduler().close_group(fiber_group);
    simulation_.network().on_death(*this, death);
}

void Process::pause() {
    if (!alive() || paused()) return;
    incarnation().emit(ProcessPaused{}, {.changed = Changed::kYes});
    simulation_.scheduler().pause(*fiber_group_);
}

void Process::resume() {
    if (!alive() || !paused()) return;
    incarnation().emit(ProcessResumed{}, {.changed = Changed::kYes});
    simulation_.scheduler().resume(*fiber_group_);
}

Trace& Process::trace() const {
    return simulation_.trace();
}

Instant Process::now() const {
    return simulation_.now();
}

}  // namespace assize::sim
