#pragma once

#include <functional>
#include <string>

#include "model/client/admin/admin.h"
#include "scenarios/target/world.h"
#include "sim/sync/mutex.h"

namespace assize::scenarios {

/// The administrator of the cluster: creates its topics, and runs the operator's actions of the
/// plan. Runs on its own host, which no fault affects.
class Operator {
public:
    /// A job that uses an admin client. It may wait.
    using Job = std::function<void(sim::Fiber&, model::client::Admin&)>;

    /// Requires: `world` outlives this object, which outlives the last run of the simulation.
    explicit Operator(World& world);

    /// Starts a job as soon as the simulation continues. Jobs run concurrently.
    void begin(Job job);
    /// Held by a job that moves a partition. In Kafka 4.4.0 a move may never end if another one
    /// begins between its cancellation and its replacement: see Admin::reassign_anew().
    sim::Mutex& moves() { return moves_; }
    /// Held by a job that changes a password, so that the last one is known.
    sim::Mutex& passwords() { return passwords_; }
    /// Starts jobs that set the quotas of the plan.
    void set_quotas();
    /// The same to remove them, after all other jobs: consumers have to catch up at the end.
    void remove_quotas();
    /// Returns the number of jobs that have not ended.
    int jobs() const { return jobs_; }

private:
    World& world_;
    sim::Process& process_;
    sim::Mutex moves_;
    sim::Mutex passwords_;
    int jobs_ = 0;
};

/// Sets the rates that a quota has, and removes the others.
model::client::AdminResult<void> set_quota(sim::Fiber& fiber, model::client::Admin& admin,
                                           const Plan& plan, const QuotaPlan& quota);

/// Returns the request that creates a topic of a plan.
model::client::NewTopic new_topic(const TopicPlan& plan);

}  // namespace assize::scenarios
