#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "scenarios/workloads/producer/sending_workload.h"

namespace assize::scenarios {

/// The application that sends the records of a ProducerPlan without transactions, each at its time.
/// It continues after a restart of its process.
///
/// A send that waits for memory or metadata delays the following ones. Records that were due while
/// the process was down are skipped. Sends in progress when the process crashed end with an unknown
/// outcome (SendOutcome::kInfo) when it restarts. If the plan has a `resend`, a record whose send
/// failed is sent again, as a new send. A producer that a refusal has ended is replaced.
class ProducerWorkload final : public SendingWorkload {
public:
    using SendingWorkload::SendingWorkload;

    /// Runs in the process of the application. Returns when no send is left.
    void run(sim::Fiber& fiber) override;

    bool is_done() const override;
    sim::Duration longest_send() const override;

private:
    /// A send that was made or is due.
    struct Attempt {
        SendPlan send;
        std::size_t record;                           // Its index in the plan.
        std::int32_t retries = 0;                     // The number of earlier sends of the record.
        std::optional<std::int64_t> first_send = {};  // The number of the first of them.
    };
    struct Resend {
        sim::Instant due;
        Attempt attempt;
    };

    bool use_producer(sim::Fiber& fiber);
    std::optional<sim::Instant> next_due() const;
    Attempt take_next();
    void send(sim::Fiber& fiber, model::client::Producer& producer, const Attempt& attempt);
    void resend_later(const sim::Incarnation& incarnation, std::int64_t number, Attempt attempt);

    std::size_t resent_ = 0;      // Retries so far. They have numbers among those of the sends.
    std::deque<Resend> resends_;  // Ordered by `due`.
};

}  // namespace assize::scenarios
