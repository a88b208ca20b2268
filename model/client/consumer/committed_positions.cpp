#include "model/client/consumer/committed_positions.h"

#include "model/client/offset_fetch.h"
#include "model/planted_bug_list.h"

namespace assize::model::client {
namespace {

/// Includes errors of a member that missed a change of its epoch: it learns the new one soon.
bool may_succeed_later(wire::ErrorCode error) {
    return wire::is_retriable(error) || error == wire::ErrorCode::kStaleMemberEpoch ||
           error == wire::ErrorCode::kUnknownMemberId;
}

}  // namespace

CommittedPositions::CommittedPositions(const config::ConsumerConfig& config,
                                       Coordinator& coordinator, Metadata& metadata,
                                       Assignment& assignment, sim::TaskGroup& tasks,
                                       sim::Random random, std::optional<PlantedBug> bug)
    : config_(config),
      coordinator_(coordinator),
      metadata_(metadata),
      assignment_(assignment),
      tasks_(tasks),
      backoff_(config.retry_backoff, config.retry_backoff_max),
      random_(random),
      require_stable_(bug == PlantedBug::kFetchUnstableOffsets ? StableOffsets::kNo
                                                               : StableOffsets::kYes) {}

sim::Result<FetchedOffsets, wire::ErrorCode> CommittedPositions::fetch(
    sim::Fiber& fiber, const std::vector<TopicPartition>& partitions, sim::Deadline deadline) {
    for (std::uint32_t failures = 1;; ++failures) {
        auto offsets = attempt(fiber, partitions, deadline);
        if (offsets || !may_succeed_later(offsets.error())) return offsets;
        const auto next = fiber.now() + backoff_.before_attempt(failures, random_);
        if (deadline.instant() <= next) return sim::Failure(wire::ErrorCode::kRequestTimedOut);
        fiber.sleep_until(next);
    }
}

sim::Result<FetchedOffsets, wire::ErrorCode> CommittedPositions::attempt(
    sim::Fiber& fiber, const std::vector<TopicPartition>& partitions, sim::Deadline deadline) {
    TRY(coordinator_.find(fiber, deadline));
    return fetch_offsets(
        fiber, coordinator_,
        {.partitions = partitions, .require_stable = require_stable_, .member = identity()},
        deadline);
}

MemberIdentity CommittedPositions::identity() const {
    const bool names_member = member_ && config_.group_protocol == config::GroupProtocol::kConsumer;
    return names_member ? member_->identity() : MemberIdentity();
}

void CommittedPositions::look_up() {
    if (!needs_look_up()) return;
    under_way_ = true;
    tasks_.spawn([this, questions = without_position()](sim::Fiber& fiber) {
        respond(fiber, questions);
        under_way_ = false;
        assignment_.work.notify_all();
        assignment_.arrived.notify_all();
    });
}

CommittedPositions::Queries CommittedPositions::without_position() const {
    Queries questions;
    for (const auto& [partition, state] : assignment_.partitions) {
        if (state->state() != FetchState::kInitializing) continue;
        questions.emplace(partition, state->version());
    }
    return questions;
}

void CommittedPositions::respond(sim::Fiber& fiber, const Queries& questions) {
    const std::vector<TopicPartition> partitions = sim::keys_of(questions);
    const auto offsets = attempt(fiber, partitions, fiber.after(config_.request_timeout));
    if (!offsets) {
        failures_ += 1;
        if (!may_succeed_later(offsets.error())) assignment_.report({.code = offsets.error()});
        fiber.sleep(backoff_.before_attempt(failures_, random_));
        return;
    }
    failures_ = 0;
    for (const auto& [partition, version] : questions) {
        TopicPartitionState* state = assignment_.find(partition);
        const auto committed = offsets->find(partition);
        if (!state || state->version() != version || committed == offsets->end()) continue;
        begin_at(fiber, *state, committed->second);
    }
}

void CommittedPositions::begin_at(sim::Fiber& fiber, TopicPartitionState& state,
                                  const std::optional<OffsetAndMetadata>& committed) {
    if (committed) {
        state.resume_at(fiber.incarnation(), *committed, PositionReason::kCommitted, metadata_);
    } else if (const auto reset = reset_policy(config_)) {
        state.request_reset(*reset);
    } else {
        assignment_.report(
            {.code = wire::ErrorCode::kOffsetOutOfRange, .partition = state.partition()});
        fiber.sleep(config_.retry_backoff);
    }
}

}  // namespace assize::model::client
