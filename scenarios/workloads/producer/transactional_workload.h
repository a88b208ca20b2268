#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "model/config/client_config.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/workloads/producer/chosen_aborts.h"
#include "scenarios/workloads/producer/send_journal.h"
#include "scenarios/workloads/producer/sending_workload.h"
#include "scenarios/workloads/producer/transactional_writer.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The application that sends the records of a ProducerPlan in transactions, each record at its
/// time, and emits a fact for each send and its outcome. Records of an aborted transaction are not
/// sent again.
///
/// It continues after a restart of its process, or a failure of its producer. If another producer
/// uses its transactional id, it ends, as Kafka's documentation requires.
class TransactionalWorkload final : public SendingWorkload {
public:
    /// `begin` is the start of the warm-up. Requires: `plan` outlives this object, and has
    /// transactions.
    TransactionalWorkload(const ProducerPlan& plan, model::config::ProducerConfig config,
                          std::vector<sim::Address> bootstrap, sim::Instant begin,
                          ChosenAborts aborts);

    void run(sim::Fiber& fiber) override;

    /// The open transaction is still completed.
    void stop() override;
    bool is_done() const override;
    std::int64_t acknowledged() const override { return journal_.acknowledged(); }
    sim::Duration longest_send() const override;

private:
    /// Returns true if records are left to send.
    bool has_work() const { return !stopped_ && sends_.peek(); }
    bool wait_for_next(sim::Fiber& fiber);
    void use_producer(sim::Fiber& fiber);
    TransactionalWriter::Ending run_transaction(sim::Fiber& fiber, TransactionalWriter& writer);
    bool send_next(sim::Fiber& fiber, TransactionalWriter& writer);

    const ProducerPlan& plan_;
    const model::config::ProducerConfig config_;
    const std::vector<sim::Address> bootstrap_;
    const sim::Instant begin_;
    SendJournal journal_;
    ChosenAborts aborts_;
    SendStream sends_{plan_};
    sim::Condition changed_;   // Notified by stop().
    bool is_writing_ = false;  // A transaction is open.
    bool lived_before_ = false;
    bool stopped_ = false;
};

}  // namespace assize::scenarios
