#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>

#include "model/client/backoff.h"
#include "model/client/consumer/membership.h"
#include "model/client/consumer/partition_state.h"
#include "model/client/coordinator.h"
#include "model/client/offsets.h"
#include "model/config/client_config.h"
#include "model/events/group_client.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/offset_commit.h"
#include "sim/fiber.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::client {

/// Returns the outcome for a partition with this error. A coordinator that has just resigned may
/// have written the offset.
CommitOutcome commit_outcome_of(wire::ErrorCode error);

/// Commits offsets for a consumer's group: on request of the application, and automatically.
/// Invariant: callbacks of asynchronous commits are called in the order of the commits, and before
/// a later synchronous commit returns.
/// Source: Kafka, ConsumerCoordinator.
class OffsetCommits {
public:
    using Result = sim::Result<void, wire::ErrorCode>;
    using OnDone = std::function<void(const Result&)>;

    /// `bug`: kAutoCommitAhead also commits records that poll() has not returned yet.
    OffsetCommits(const config::ConsumerConfig& config, Coordinator& coordinator,
                  Assignment& assignment, sim::TaskGroup& tasks, sim::Random random,
                  std::optional<PlantedBug> bug);

    /// Sets the member. Null if the consumer is not subscribed: then commits have no member id.
    void act_for(Membership* member) { member_ = member; }

    /// Returns the positions after the records that poll() has returned.
    Offsets consumed() const;

    /// Commits offsets, with retries until the deadline.
    /// Fails: REQUEST_TIMED_OUT past the deadline; errors that are not retriable.
    Result commit(sim::Fiber& fiber, const Offsets& offsets, CommitTrigger trigger,
                  sim::Deadline deadline);
    /// Sends a commit without retries.
    void commit_async(sim::Fiber& fiber, const Offsets& offsets, CommitTrigger trigger,
                      OnDone done);
    /// Calls the callbacks of completed commits.
    void call_back();
    bool has_done() const { return !async_.empty() && async_.front()->result.has_value(); }

    /// Sends an automatic commit if the interval is over. Called by poll() before it returns
    /// records, so that records of earlier calls count as processed.
    void commit_if_due(sim::Fiber& fiber);
    void restart_interval(sim::MonotonicInstant now);
    /// Returns when commit_if_due() has work to do next.
    sim::Deadline next_commit() const;
    /// Commits all positions once, if commits are automatic, before partitions are revoked.
    /// Fails: like commit(); REQUEST_TIMED_OUT past the deadline.
    Result commit_before_revocation(sim::Fiber& fiber, sim::Deadline deadline);
    /// Commits all positions, with retries, if commits are automatic.
    void commit_before_end(sim::Fiber& fiber, sim::Deadline deadline);

private:
    struct Ended {
        CommitOutcome outcome = CommitOutcome::kFail;
        wire::ErrorCode error = wire::ErrorCode::kNone;
    };
    /// One call of the application, or one automatic commit, with all its attempts.
    struct Commit {
        std::int64_t number;
        Offsets offsets;
        std::map<TopicPartition, Ended> ended = {};
    };
    struct AsyncCommit {
        Commit commit;
        OnDone done;
        std::optional<Result> result = std::nullopt;
    };

    Commit begin(sim::Fiber& fiber, const Offsets& offsets, CommitTrigger trigger);
    void end(sim::Fiber& fiber, const Commit& commit);
    Result attempt_until(sim::Fiber& fiber, Commit& commit, sim::Deadline deadline);
    Result attempt(sim::Fiber& fiber, Commit& commit, sim::Deadline deadline);
    wire::OffsetCommitRequest request(const Offsets& offsets, const MemberIdentity& member) const;
    Result on_response(Commit& commit, const wire::OffsetCommitResponse& response,
                       const MemberIdentity& sent);
    static void note(Ended& ended, CommitOutcome outcome, wire::ErrorCode error);
    static Result fail(Commit& commit, CommitOutcome outcome, wire::ErrorCode error);
    bool await_async(sim::Fiber& fiber, sim::Deadline deadline);
    Offsets to_commit_automatically() const;

    const config::ConsumerConfig& config_;
    Coordinator& coordinator_;
    Assignment& assignment_;
    sim::TaskGroup& tasks_;
    const Backoff backoff_;
    sim::Random random_;
    const std::optional<PlantedBug> bug_;
    Membership* member_ = nullptr;
    std::int64_t commits_ = 0;
    std::deque<std::shared_ptr<AsyncCommit>> async_;  // Their callbacks were not called yet.
    sim::Condition async_done_;
    sim::MonotonicInstant next_commit_ = sim::MonotonicInstant::never();
};

}  // namespace assize::model::client
