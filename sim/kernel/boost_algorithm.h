#pragma once

#include <boost/fiber/algo/algorithm.hpp>

#include <chrono>
#include <cstddef>

namespace boost::fibers {
class context;
}

namespace assize::sim::kernel {

/// Scheduling algorithm for Boost.Fiber's scheduler of this thread: chooses the context to run
/// next. Boost calls it only when a fiber is created or has ended, since fibers switch directly
/// (Scheduler::park). Only Boost's dispatcher context can free an ended fiber, so it runs then.
class BoostAlgorithm final : public boost::fibers::algo::algorithm {
public:
    /// Installs the algorithm in this thread. Requires: called on the thread's own stack.
    static BoostAlgorithm& install(boost::fibers::context& main);
    /// Restores Boost's default algorithm and destroys this one.
    void uninstall();

    /// Returns the context that was created last, once.
    boost::fibers::context* take_new_context();
    /// Sets the bounds of the main context's stack, for the sanitizers.
    void set_main_stack(const void* bottom, std::size_t size);

    void awakened(boost::fibers::context* context) noexcept override;
    boost::fibers::context* pick_next() noexcept override;
    bool has_ready_fibers() const noexcept override { return dispatcher_parked_; }
    void suspend_until(const std::chrono::steady_clock::time_point& until) noexcept override;
    void notify() noexcept override {}

private:
    explicit BoostAlgorithm(boost::fibers::context& main) : main_(main) {}

    boost::fibers::context& main_;
    boost::fibers::context* newborn_ = nullptr;
    boost::fibers::context* dispatcher_ = nullptr;
    bool dispatcher_parked_ = false;
    bool retired_ = false;  // Being replaced: contexts are moved, not switched to.

    void* dispatcher_fake_stack_ = nullptr;
    const void* main_stack_bottom_ = nullptr;
    std::size_t main_stack_size_ = 0;
};

}  // namespace assize::sim::kernel
