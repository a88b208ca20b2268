#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "scenarios/plan/plan.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Yields the sends of a producer in time order. The sends come from ProducerPlan::sends, or are
/// generated from the producer's SendRule. A SendRule always gives the same sends, even if the run
/// switches to another seed (Plan::reseed).
class SendStream {
public:
    /// Requires: `plan` outlives this object.
    explicit SendStream(const ProducerPlan& plan);

    /// Returns the next send, or null if no sends are left. The pointer is valid until pop() is
    /// called.
    const SendPlan* peek() const;
    /// Returns the index of the next send, counted from 0.
    std::size_t index() const { return index_; }
    /// Advances to the following send.
    /// Requires: peek() does not return null.
    void pop();
    /// Skips the sends that are due before `time`.
    void skip_to(sim::Duration time);

private:
    void draw();

    const ProducerPlan& plan_;
    std::size_t index_ = 0;
    sim::Random times_{0};
    sim::Random keys_{0};
    sim::Random tombstones_{0};
    sim::Duration at_ = sim::Duration::zero();  // The time of `drawn_`, before it is rounded.
    SendPlan drawn_{.at = sim::Duration::zero(), .topic = {}};
};

/// Returns the total number of sends without generating them. For a producer with a SendRule, the
/// statistically expected number is used.
std::int64_t expected_sends(const std::vector<ProducerPlan>& producers);

/// Replaces each producer's SendRule by an explicit list of the same sends, if there are at most
/// about 10,000 sends in total. A list shows every record, and makes it possible to remove single
/// records.
void list_sends_if_few(std::vector<ProducerPlan>& producers);

}  // namespace assize::scenarios
