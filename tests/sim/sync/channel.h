#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "sim/fiber.h"
#include "sim/invariant.h"
#include "sim/kernel/ring.h"
#include "sim/kernel/wait_queue.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::sim {

/// Error of sending to or receiving from a channel.
enum class ChannelError : std::uint8_t {
    kTimedOut,
    kClosed,
    kKilled,  // The fiber is being unwound.
};

/// A FIFO queue between fibers with room for `capacity` values. Senders wait while it is full,
/// receivers while it is empty.
/// Invariant: values are received in the order in which they were sent.
template <class T>
class alignas(64) Channel {  // One cache line, since messages go through it.
public:
    /// Requires: `capacity` > 0.
    explicit Channel(std::uint32_t capacity) : capacity_(capacity) {
        INVARIANT(capacity > 0, "a channel that can hold nothing");
    }

    std::uint32_t size() const { return ring_.size(); }
    bool empty() const { return ring_.empty(); }
    bool full() const { return size() == capacity_; }
    bool closed() const { return closed_; }

    /// Fails: kClosed if the channel is or gets closed; `value` is lost then.
    Result<void, ChannelError> send(Fiber& fiber, T value, Deadline deadline = Deadline::never()) {
        if (full() && !closed_) {
            const auto error = wait_for(fiber, deadline, senders_, [this] { return !full(); });
            if (error) return Failure(*error);
        }
        if (closed_) return Failure(ChannelError::kClosed);
        push(std::move(value));
        return {};
    }

    /// Like send, but does not wait. Returns true if the channel was open and had room.
    bool try_send(T value) {
        if (full() || closed_) return false;
        push(std::move(value));
        return true;
    }

    /// Fails: kClosed if the channel is closed and all sent values have been received.
    Result<T, ChannelError> receive(Fiber& fiber, Deadline deadline = Deadline::never()) {
        if (empty()) {
            const auto error = wait_for(fiber, deadline, receivers_, [this] { return !empty(); });
            if (error) return Failure(*error);
        }
        return pop();
    }

    std::optional<T> try_receive() {
        if (empty()) return std::nullopt;
        return pop();
    }

    /// Rejects further values; sent values can still be received. Wakes all waiting fibers.
    void close() {
        closed_ = true;
        senders_.wake_all();
        receivers_.wake_all();
    }

private:
    // Not inlined, so that the paths without a wait are.
    template <class Holds>
    [[gnu::noinline]] std::optional<ChannelError> wait_for(Fiber& fiber, Deadline deadline,
                                                           kernel::WaitQueue& queue, Holds holds) {
        do {
            if (closed_) return ChannelError::kClosed;
            const Wake wake = wait_in(queue, fiber, deadline);
            if (wake == Wake::kSignalled) continue;
            if (holds()) break;
            return wake == Wake::kTimedOut ? ChannelError::kTimedOut : ChannelError::kKilled;
        } while (!holds());
        return std::nullopt;
    }

    // If a fiber is killed after it was woken, it wakes the next one: the value, or the room, is
    // still available.
    static Wake wait_in(kernel::WaitQueue& queue, Fiber& fiber, Deadline deadline) {
        struct PassOn {
            kernel::WaitQueue* queue;
            ~PassOn() {
                if (queue) queue->wake_one();
            }
        };
        PassOn pass_on{&queue};
        const Wake wake = fiber.wait(&queue, deadline);
        pass_on.queue = nullptr;
        return wake;
    }

    void push(T value) {
        ring_.push_back(std::move(value));
        receivers_.wake_one();
    }

    T pop() {
        T value = ring_.pop_front();
        senders_.wake_one();
        return value;
    }

    [[no_unique_address]] kernel::RingBuffer<T> ring_;  // Its padding holds the next two fields.
    bool closed_ = false;
    const std::uint32_t capacity_;
    kernel::WaitQueue senders_;
    kernel::WaitQueue receivers_;
};

}  // namespace assize::sim
