#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "model/client/producer.h"
#include "model/config/client_config.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/workloads/producer/send_journal.h"
#include "scenarios/workloads/producer/sending_workload.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/process.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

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
    /// `begin` is the start of the warm-up. Requires: `plan` outlives this object.
    ProducerWorkload(const ProducerPlan& plan, model::config::ProducerConfig config,
                     std::vector<sim::Address> bootstrap, sim::Instant begin);

    /// Runs in the process of the application. Returns when no send is left.
    void run(sim::Fiber& fiber) override;

    /// Failed sends are still retried.
    void stop() override;
    bool is_done() const override;
    std::int64_t acknowledged() const override { return journal_.acknowledged(); }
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

    const ProducerPlan& plan_;
    const model::config::ProducerConfig config_;
    const std::vector<sim::Address> bootstrap_;
    const sim::Instant begin_;
    SendJournal journal_;
    SendStream sends_{plan_};
    std::size_t resent_ = 0;      // Retries so far. They have numbers among those of the sends.
    std::deque<Resend> resends_;  // Ordered by `due`.
    sim::Condition changed_;      // Notified when a send ends, and by stop().
    bool lived_before_ = false;
    bool stopped_ = false;
};

}  // namespace assize::scenarios
