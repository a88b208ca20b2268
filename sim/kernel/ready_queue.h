#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "sim/kernel/ring.h"
#include "sim/random.h"

namespace assize::sim {
class Fiber;
}

namespace assize::sim::kernel {

/// Order of the fibers that are ready at the same instant.
enum class ReadyOrder : std::uint8_t {
    kFifo,    // The fiber that became ready first.
    kRandom,  // Chosen by the seed: covers orders that a real machine can produce.
    /// The fiber with the highest priority. Each fiber has a random priority, which changes at the
    /// steps of ReadyQueue::Options::changes only. Finds errors that need few preemptions, each at
    /// the right step, more often than kRandom.
    /// Source: PCT, Burckhardt et al., "A randomized scheduler with probabilistic guarantees of
    /// finding bugs" (2010).
    kPriority,
};

/// The fibers that are ready to run.
class ReadyQueue {
public:
    struct Options {
        ReadyOrder order = ReadyOrder::kFifo;
        /// For kPriority: numbers of calls of pop(), from 0, ascending. At each of them the fiber
        /// that would run next gets the lowest priority of all.
        std::vector<std::uint64_t> changes = {};
    };

    ReadyQueue(Options options, Random random)
        : order_(options.order), random_(random), changes_(std::move(options.changes)) {}

    bool empty() const { return ring_.empty(); }
    void push(Fiber* fiber) { ring_.push_back(fiber); }

    /// Requires: not empty.
    Fiber* pop() {
        if (order_ != ReadyOrder::kFifo) [[unlikely]]
            put_next_first();
        return ring_.pop_front();
    }

    /// Returns the priority of a new fiber.
    std::uint64_t draw_priority();

private:
    // Not inlined because it is rare: see Scheduler::next_to_run().
    [[gnu::noinline]] void put_next_first();
    std::uint32_t any();
    std::uint32_t highest();

    RingBuffer<Fiber*> ring_;
    ReadyOrder order_;
    Random random_;
    std::vector<std::uint64_t> changes_;
    std::size_t changes_done_ = 0;
    std::uint64_t steps_ = 0;  // Calls of pop() with kPriority.
};

}  // namespace assize::sim::kernel
