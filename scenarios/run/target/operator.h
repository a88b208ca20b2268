#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checkers/core/run_config.h"
#include "model/client/admin/admin.h"
#include "scenarios/run/target/world.h"
#include "sim/sync/mutex.h"

namespace assize::scenarios {

/// The simulated administrator of the cluster. It uses an admin client to create the topics and to
/// perform the plan's administrative actions, such as reassignments. It runs on its own host, which
/// no fault affects.
class Operator {
public:
    /// A job that uses an admin client. A job may block.
    using Job = std::function<void(sim::Fiber&, model::client::Admin&)>;
    /// The time after which the admin client gives up on one attempt of a request.
    static constexpr sim::Duration kRequestTimeout = sim::Duration::seconds(5);

    /// Requires: The arguments must outlive this object, and this object must exist as long as the
    /// simulation runs.
    Operator(World& world, std::vector<checkers::AdminRequest>& declared);

    /// Calls `ask`, and tells the checkers that it makes the requests. Without that, they report
    /// the records that the requests delete as lost.
    template <class Ask>
    auto declare(const std::vector<checkers::AdminRequest>& requests, const Ask& ask) {
        const std::size_t first = declared_.size();
        const sim::Instant began = world_.simulation().now();
        for (const auto& each : requests) declared_.emplace_back(each).began = began;
        auto result = ask();
        for (std::size_t i = first; i < first + requests.size(); ++i) {
            declared_[i].ended = world_.simulation().now();
            // An attempt that has timed out can still arrive.
            declared_[i].has_succeeded = result && declared_[i].ended < began + kRequestTimeout;
        }
        return result;
    }

    /// Starts a job as soon as the simulation continues. Jobs run concurrently.
    void begin(Job job);
    /// A job holds this mutex while it reassigns a partition. The job takes two steps: it cancels
    /// any current reassignment, and then starts the new one. Without the mutex, a second job could
    /// start its own reassignment between these steps. The first job would then replace a running
    /// reassignment, and in Kafka 4.4.0 such a replacement may never finish (see
    /// Admin::reassign_anew()).
    sim::Mutex& moves() { return moves_; }
    /// A job holds this mutex while it changes a password, so that we know which change came last.
    sim::Mutex& passwords() { return passwords_; }
    /// Starts jobs that set the quotas of the plan.
    void set_quotas();
    /// Starts jobs that remove the quotas after all other jobs have finished. The quotas are
    /// removed because consumers have to catch up at the end of the run.
    void remove_quotas();
    /// Starts a job for each entry of AppPlan::offsets. The job waits until the partition has
    /// reached the offset, and then commits the offset.
    void commit_start_offsets();
    /// Returns the number of jobs that have not ended.
    int jobs() const { return jobs_; }

private:
    World& world_;
    std::vector<checkers::AdminRequest>& declared_;
    sim::Process& process_;
    sim::Mutex moves_;
    sim::Mutex passwords_;
    int jobs_ = 0;
};

/// Returns the partitions that the members of each group of the plan read.
std::map<std::string, std::set<model::TopicPartition>> partitions_of_groups(const World& world);

/// Fetches the committed offsets of a group, and returns false if that fails. If the checkers
/// cannot see the coordinator, which normally does that, emits an event for each partition in
/// `known`. The partitions of the response are added to `known` first.
bool fetch_offsets(sim::Fiber& fiber, model::client::Admin& admin, const fault::ReadOffsets& read,
                   bool sees_nodes, std::set<model::TopicPartition>& known);

/// Sets the rate limits that `quota` specifies, and removes the limits that it does not specify.
model::client::AdminResult<void> set_quota(sim::Fiber& fiber, model::client::Admin& admin,
                                           const Plan& plan, const QuotaPlan& quota);

/// Returns the request that creates a topic of a plan.
model::client::NewTopic new_topic(const TopicPlan& plan);

}  // namespace assize::scenarios
