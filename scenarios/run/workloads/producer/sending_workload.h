#pragma once

#include <cstdint>
#include <utility>

#include "scenarios/plan/plan.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/run/target/workload.h"
#include "scenarios/run/workloads/producer/send_journal.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The application that sends the records of a ProducerPlan.
class SendingWorkload : public Workload {
public:
    /// `begin` is the time at which the warm-up starts.
    /// Requires: `plan` must outlive this object.
    SendingWorkload(const ProducerPlan& plan, ProducerRecipe recipe, sim::Instant begin)
        : plan_(plan), recipe_(std::move(recipe)), begin_(begin) {}

    /// Stops sending records of the plan. Failed sends are still retried, and an open transaction
    /// is still completed.
    void stop() {
        stopped_ = true;
        changed_.notify_all();
    }
    /// Returns true if no send is in progress and none will follow.
    virtual bool is_done() const = 0;
    std::int64_t acknowledged() const { return journal_.acknowledged(); }
    /// Returns the longest time that a record can take to be acknowledged or to fail.
    virtual sim::Duration longest_send() const = 0;

protected:
    /// Called each time the process starts. Ends the sends that were in progress before the
    /// restart, and skips the records that were due while the process was down.
    void begin_incarnation(sim::Fiber& fiber) {
        journal_.give_up_open(fiber.incarnation());
        if (std::exchange(lived_before_, true))
            sends_.skip_to(fiber.process().simulation().now() - begin_);
    }
    /// Returns true if records of the plan are left to send.
    bool has_work() const { return !stopped_ && sends_.peek(); }

    const ProducerPlan& plan_;
    const ProducerRecipe recipe_;
    const model::config::ProducerConfig& config_ = recipe_.config;
    const sim::Instant begin_;
    SendJournal journal_{plan_.name, config_.acks};
    SendStream sends_{plan_};
    sim::Condition changed_;  // Notified by stop(), and when a send that may be retried ends.
    bool lived_before_ = false;
    bool stopped_ = false;
};

}  // namespace assize::scenarios
