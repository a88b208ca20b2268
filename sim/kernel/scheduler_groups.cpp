// Kills, pauses and resumes the fibers of a process together.

#include "sim/invariant.h"
#include "sim/kernel/scheduler.h"

namespace assize::sim::kernel {

FiberGroup& Scheduler::open_group(Process& process, IncarnationId incarnation,
                                  void (*when_first_is_done)(Process&)) {
    if (free_fiber_groups_.empty()) free_fiber_groups_.push_back(&fiber_groups_.emplace_back());
    FiberGroup& fiber_group = *free_fiber_groups_.back();
    free_fiber_groups_.pop_back();
    fiber_group.process = &process;
    fiber_group.incarnation = incarnation;
    fiber_group.when_first_is_done = when_first_is_done;
    return fiber_group;
}

void Scheduler::close_group(FiberGroup& fiber_group) {
    INVARIANT(!fiber_group.dying, "a process is killed twice");
    fiber_group.dying = true;
    fiber_group.paused = false;
    for (Fiber* fiber = fiber_group.oldest; fiber; fiber = fiber->younger_) mark_killed(*fiber);
    release_held_back(fiber_group);
    continue_unwinding(fiber_group);
}

void Scheduler::mark_killed(Fiber& fiber) {
    fiber.killed_ = true;
    fiber.paused_ = false;
    if (fiber.state_ != Fiber::State::kParked || fiber.uninterruptible_) return;
    fiber.unlink();
    fiber.state_ = Fiber::State::kCondemned;
}

// Lets the youngest fiber unwind, or removes the fiber group when all have unwound.
void Scheduler::continue_unwinding(FiberGroup& fiber_group) {
    if (Fiber* youngest = fiber_group.youngest) {
        if (youngest->state_ == Fiber::State::kCondemned) make_ready(*youngest);
        return;
    }
    fiber_group.process = nullptr;
    fiber_group.dying = false;
    free_fiber_groups_.push_back(&fiber_group);
}

void Scheduler::pause(FiberGroup& fiber_group) {
    fiber_group.paused = true;
    for (Fiber* fiber = fiber_group.oldest; fiber; fiber = fiber->younger_) fiber->paused_ = true;
}

void Scheduler::resume(FiberGroup& fiber_group) {
    fiber_group.paused = false;
    for (Fiber* fiber = fiber_group.oldest; fiber; fiber = fiber->younger_) fiber->paused_ = false;
    release_held_back(fiber_group);
}

void Scheduler::release_held_back(FiberGroup& fiber_group) {
    while (Fiber* held = fiber_group.held_back.first()) {
        held->unlink();
        ready_.push(held);
    }
}

}  // namespace assize::sim::kernel
