// Pool of fibers: a fiber that has finished its job waits for the next one, since creating a fiber
// costs hundreds of times more. Fibers end with the scheduler.

#include <boost/fiber/context.hpp>
#include <boost/fiber/fiber.hpp>

#include <new>
#include <utility>

#include "sim/kernel/boost_algorithm.h"
#include "sim/kernel/killed.h"
#include "sim/kernel/scheduler.h"
#include "sim/kernel/switch_annotations.h"

namespace assize::sim::kernel {

namespace {

// Stacks begin at different offsets in their pages. Otherwise a store to one stack delays a load
// from the same offset of the next one (4K aliasing).
constexpr std::size_t kColours = 4;
constexpr std::size_t kColourStep = 256;

// A Fiber object lies at the top of its own stack, so that an idle one touches a single page.
constexpr std::size_t kFiberSize = (sizeof(Fiber) + 63) / 64 * 64;

}  // namespace

FiberHandle Scheduler::spawn(FiberGroup& fiber_group, FiberBody body) {
    if (fiber_group.dying || ending_) return FiberHandle(&main_, main_.job_ + 1);
    Fiber& fiber = allocate_fiber();
    fiber.own_body_ = std::move(body);
    fiber.body_ = &fiber.own_body_;
    return add_to_group(fiber_group, fiber);
}

void Scheduler::spawn_first(FiberGroup& fiber_group, const FiberBody& body) {
    if (ending_) return;
    Fiber& fiber = allocate_fiber();
    fiber.body_ = &body;
    add_to_group(fiber_group, fiber);
}

FiberHandle Scheduler::add_to_group(FiberGroup& fiber_group, Fiber& fiber) {
    fiber.fiber_group_ = &fiber_group;
    fiber.paused_ = fiber_group.paused;
    fiber.priority_ = ready_.draw_priority();
    fiber.older_ = fiber_group.youngest;
    fiber.younger_ = nullptr;
    (fiber_group.youngest ? fiber_group.youngest->younger_ : fiber_group.oldest) = &fiber;
    fiber_group.youngest = &fiber;
    make_ready(fiber);
    return FiberHandle(&fiber, fiber.job_);
}

Fiber& Scheduler::allocate_fiber() {
    if (!idle_.empty()) {
        Fiber& fiber = *idle_.back();
        idle_.pop_back();
        return fiber;
    }
    const std::size_t above = kFiberSize + hired_.size() % kColours * kColourStep;
    std::byte* top = stacks_.allocate() - above;
    const std::size_t size = StackSlabs::kStackSize - above;
    auto* fiber = new (top) Fiber(*this);
    fiber->stack_bottom_ = top - size;
    fiber->stack_size_ = size;
    boost::fibers::fiber(boost::fibers::launch::post, std::allocator_arg, StackInSlab(top, size),
                         [this, fiber] { run_jobs(*fiber); })
        .detach();
    fiber->context_ = algorithm_->take_new_context();
    hired_.push_back(fiber);
    idle_.reserve(hired_.size());
    return *fiber;
}

// Runs first on a fiber's stack. A fiber without a job ends: see retire_pool().
void Scheduler::run_jobs(Fiber& self) {
    const auto [bottom, size] = arrive_first_time();
    if (main_.stack_size_ == 0) {
        // The first fiber is entered from the thread's own stack.
        main_.stack_bottom_ = const_cast<void*>(bottom);
        main_.stack_size_ = size;
        algorithm_->set_main_stack(bottom, size);
    }
    while (self.fiber_group_) {
        run_job(self);
        finish_job(self);
        switch_away(self);
    }
}

void Scheduler::run_job(Fiber& self) {
    if (!self.killed_) {
        try {
            (*self.body_)(self);
            const bool first = self.body_ != &self.own_body_;
            if (first && !self.killed_)
                self.fiber_group_->when_first_is_done(*self.fiber_group_->process);
        } catch (const Killed&) {
        } catch (...) {
            fail(self.fiber_group_->process, std::current_exception());
        }
    }
    self.own_body_ = nullptr;
}

void Scheduler::finish_job(Fiber& self) {
    FiberGroup& fiber_group = *self.fiber_group_;
    (self.older_ ? self.older_->younger_ : fiber_group.oldest) = self.younger_;
    (self.younger_ ? self.younger_->older_ : fiber_group.youngest) = self.older_;
    self.fiber_group_ = nullptr;
    self.job_ += 1;
    self.killed_ = false;
    self.paused_ = false;
    self.deaths_ = 0;
    self.state_ = Fiber::State::kIdle;
    idle_.push_back(&self);
    self.joiners_.wake_all();
    if (fiber_group.dying) continue_unwinding(fiber_group);
}

void Scheduler::kill(const FiberHandle& handle) {
    if (handle.finished()) return;
    Fiber& fiber = *handle.fiber_;
    fiber.killed_ = true;
    if (!fiber.uninterruptible_) wake(fiber, Wake::kKilled);
}

void Scheduler::retire_pool() {
    for (Fiber* fiber : hired_) {
        switch_to(main_, *fiber);  // The fiber ends, and Boost's dispatcher switches back here.
        current_ = &main_;
        fiber->~Fiber();
    }
}

}  // namespace assize::sim::kernel
