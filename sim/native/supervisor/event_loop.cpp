#include "sim/native/supervisor/event_loop.h"

#include <poll.h>
#include <sys/epoll.h>

#include <algorithm>
#include <array>
#include <span>

#include "sim/native/os/instruction_traps.h"

namespace assize::supervisor {

namespace {

/// A poll of the descriptors stays valid for this long. An event that is due within this time runs
/// without another poll. This is safe, because all timeouts are much longer.
constexpr sim::Duration kPollIsFresh = sim::Duration::microseconds(100);
/// The loop does not sleep for shorter times, because going to sleep and waking up takes longer.
constexpr sim::Duration kShortestSleep = sim::Duration::microseconds(20);

}  // namespace

EventLoop::EventLoop(sim::Simulation& simulation, Clock clock)
    : simulation_(simulation),
      is_virtual_(clock == Clock::kVirtual),
      epoll_(epoll_create1(EPOLL_CLOEXEC)),
      origin_(simulation.now()),
      polled_at_(origin_) {
    INVARIANT(epoll_.get() >= 0, "the system has a descriptor for epoll");
}

void EventLoop::run_until(sim::Instant limit) {
    const os::InstructionTraps traps;
    for (;;) {
        simulation_.run_until(simulation_.now());  // Run the fibers that were notified.
        if (is_virtual_ && notify_watches()) continue;
        if (simulation_.now() >= limit) return;
        const sim::Instant next = std::min(simulation_.scheduler().next_time(), limit);
        if (!is_virtual_ && (next > polled_at_ + kPollIsFresh || next > due())) {
            poll_until(next);
        } else {
            simulation_.run_until(next);
        }
    }
}

bool EventLoop::has_news() const {
    pollfd any{.fd = epoll_.get(), .events = POLLIN, .revents = 0};
    return poll(&any, 1, 0) > 0;
}

sim::Instant EventLoop::due() const {
    return origin_ + sim::Duration::nanoseconds(clock_.elapsed_ns()) - left_out_;
}

void EventLoop::poll_until(sim::Instant next) {
    if (const sim::Duration left = next - due(); left > kShortestSleep) {
        // Use ppoll(), because the timeout of epoll_wait() has a resolution of only one
        // millisecond.
        constexpr std::int64_t kSecond = 1'000'000'000;
        const timespec timeout{left.nanoseconds() / kSecond, left.nanoseconds() % kSecond};
        pollfd any{.fd = epoll_.get(), .events = POLLIN, .revents = 0};
        ppoll(&any, 1, &timeout, nullptr);
    }
    polled_at_ = due();
    if (const sim::Duration lag = polled_at_ - next; lag > kLagMax) {
        left_out_ = left_out_ + lag;
        polled_at_ = next;
    }
    // Advance virtual time only if the next event is not due yet. If the event is already due, the
    // fibers must first receive the data that has arrived, because the event may be a timeout.
    if (polled_at_ < next) simulation_.run_until(polled_at_);
    notify_watches();
}

bool EventLoop::notify_watches() {
    bool has_notified = false;
    std::array<epoll_event, 64> events;
    for (int count = events.size(); count == std::ssize(events);) {
        count = std::max(epoll_wait(epoll_.get(), events.data(), events.size(), 0), 0);
        for (const epoll_event& event : std::span(events.data(), static_cast<std::size_t>(count))) {
            Watch& watch = *static_cast<Watch*>(event.data.ptr);
            watch.has_ended |= (event.events & (EPOLLRDHUP | EPOLLHUP | EPOLLERR)) != 0;
            watch.is_readable |= (event.events & EPOLLIN) != 0;
            watch.notified_.notify_all();
            has_notified = true;
        }
    }
    return has_notified;
}

EventLoop::Watch::Watch(EventLoop& loop, int descriptor, sim::Condition* shared)
    : epoll_(loop.epoll_.get()), descriptor_(descriptor), notified_(shared ? *shared : changed) {
    epoll_event event{.events = EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET, .data = {.ptr = this}};
    has_ended = epoll_ctl(epoll_, EPOLL_CTL_ADD, descriptor_, &event) != 0;
}

EventLoop::Watch::~Watch() {
    epoll_ctl(epoll_, EPOLL_CTL_DEL, descriptor_, nullptr);
}

}  // namespace assize::supervisor
