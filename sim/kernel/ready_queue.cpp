#include "sim/kernel/ready_queue.h"

#include <tuple>

#include "sim/fiber.h"

namespace assize::sim::kernel {

namespace {

// Priorities of new fibers are not below this one. Lower ones are for changes.
constexpr std::uint64_t kMinOfNew = std::uint64_t{1} << 32;

}  // namespace

std::uint64_t ReadyQueue::draw_priority() {
    if (order_ != ReadyOrder::kPriority) return 0;
    return kMinOfNew + random_.below(~kMinOfNew);
}

void ReadyQueue::put_next_first() {
    if (order_ == ReadyOrder::kRandom) {
        std::swap(ring_[0], ring_[any()]);
        return;
    }
    if (changes_done_ < changes_.size() && changes_[changes_done_] <= steps_) {
        changes_done_ += 1;
        ring_[highest()]->priority_ = kMinOfNew - changes_done_;
    }
    steps_ += 1;
    std::swap(ring_[0], ring_[highest()]);
}

// Fibers that have yielded run after all others.
std::uint32_t ReadyQueue::any() {
    const auto first = static_cast<std::uint32_t>(random_.below(ring_.size()));
    for (std::uint32_t i = 0; i < ring_.size(); ++i) {
        const std::uint32_t each = (first + i) % ring_.size();
        if (!ring_[each]->yields_) return each;
    }
    return first;
}

std::uint32_t ReadyQueue::highest() {
    const auto rank = [this](std::uint32_t i) {
        return std::tuple(!ring_[i]->yields_, ring_[i]->priority_);
    };
    std::uint32_t highest = 0;
    for (std::uint32_t i = 1; i < ring_.size(); ++i) {
        if (rank(i) > rank(highest)) highest = i;
    }
    return highest;
}

}  // namespace assize::sim::kernel
