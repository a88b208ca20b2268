#pragma once

#include <utility>

#include "scenarios/run/workloads/producer/sending_workload.h"
#include "scenarios/run/workloads/producer/transactional_writer.h"

namespace assize::scenarios {

/// An application that sends the records of a ProducerPlan in transactions, at their planned times.
/// It emits events for each send and its outcome. The records of an aborted transaction are not
/// sent again.
///
/// The application continues after its process restarts or its producer fails. If its producer is
/// fenced, it stops, as Kafka's documentation requires, unless the plan has `restart_when_fenced`.
class TransactionalWorkload final : public SendingWorkload {
public:
    /// `begin` is the time at which the warm-up starts.
    /// Requires: `plan` must use transactions, and must outlive this object.
    TransactionalWorkload(const ProducerPlan& plan, ProducerRecipe recipe, sim::Instant begin,
                          ChosenAborts aborts)
        : SendingWorkload(plan, std::move(recipe), begin), aborts_(std::move(aborts)) {}

    void run(sim::Fiber& fiber) override;

    bool is_done() const override;
    sim::Duration longest_send() const override;

private:
    bool wait_for_next(sim::Fiber& fiber);
    void use_producer(sim::Fiber& fiber);
    TransactionalWriter::Ending run_transaction(sim::Fiber& fiber, TransactionalWriter& writer);
    bool send_next(sim::Fiber& fiber, TransactionalWriter& writer);

    ChosenAborts aborts_;
    bool is_writing_ = false;  // True while a transaction is open.
};

}  // namespace assize::scenarios
