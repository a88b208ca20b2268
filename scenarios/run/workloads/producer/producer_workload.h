#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

#include "scenarios/run/workloads/producer/sending_workload.h"

namespace assize::scenarios {

/// An application that sends the records of a ProducerPlan at their planned times, without
/// transactions. It continues after a restart of its process.
///
/// A send that waits for memory or metadata delays the following sends. Records that were due while
/// the process was down are skipped. If the process crashes, the sends that were in progress get an
/// unknown outcome (SendOutcome::kInfo) at the restart. If the plan has a `resend`, a record whose
/// send failed is sent again as a new send. If the producer fails permanently because of a security
/// error, the application creates a new producer.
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
        std::size_t record;                           // The index of the record in the plan.
        std::int32_t retries = 0;                     // The number of earlier sends of the record.
        std::optional<std::int64_t> first_send = {};  // The number of the record's first send.
    };
    struct Resend {
        sim::Instant due;
        Attempt attempt;
    };

    bool use_producer(sim::Fiber& fiber);
    std::optional<sim::Instant> next_due() const;
    Attempt take_next();
    void send(sim::Fiber& fiber, ProducerClient& producer, const Attempt& attempt);
    void resend_later(const sim::Incarnation& incarnation, std::int64_t number, Attempt attempt);

    std::size_t resent_ = 0;  // The number of resends so far. Each resend gets its own send number.
    std::deque<Resend> resends_;  // Ordered by `due`.
};

}  // namespace assize::scenarios
