#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "scenarios/plan/plan.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The sends of a producer in the order of time, from its list or drawn from its rule. A rule
/// always gives the same sends, also in a run with a `reseed`.
class SendStream {
public:
    /// Requires: the plan outlives this.
    explicit SendStream(const ProducerPlan& plan);

    /// Returns the next send, which is valid until pop(); null after the last one.
    const SendPlan* peek() const;
    /// Returns the number of sends before the next one.
    std::size_t index() const { return index_; }
    /// Requires: there is a next send.
    void pop();
    /// Drops the sends that are due before that time.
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

/// Returns the number of sends without drawing them: that of a rule is its average.
std::int64_t expected_sends(const std::vector<ProducerPlan>& producers);

/// Replaces the rules by lists of the same sends if they are few: about 10 000 in all. A list shows
/// each record, and allows to remove single ones.
void list_sends_if_few(std::vector<ProducerPlan>& producers);

}  // namespace assize::scenarios
