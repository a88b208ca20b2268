#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "scenarios/workloads/producer/sending_workload.h"
#include "scenarios/workloads/producer/transactional_writer.h"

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

    bool is_done() const override;
    sim::Duration longest_send() const override;

private:
    bool wait_for_next(sim::Fiber& fiber);
    void use_producer(sim::Fiber& fiber);
    TransactionalWriter::Ending run_transaction(sim::Fiber& fiber, TransactionalWriter& writer);
    bool send_next(sim::Fiber& fiber, TransactionalWriter& writer);

    ChosenAborts aborts_;
    bool is_writing_ = false;  // A transaction is open.
};

}  // namespace assize::scenarios
