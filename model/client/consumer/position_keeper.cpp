#include "model/client/consumer/position_keeper.h"

#include <algorithm>

#include "model/client/versions.h"
#include "model/wire/topic_entry.h"
#include "sim/process.h"

namespace assize::model::client {
namespace {

std::int32_t on_the_wire(const std::optional<LeaderEpoch>& epoch) {
    return epoch ? epoch->value() : -1;
}

/// Returns the timestamp with which ListOffsets finds the offset of a reset.
std::int64_t timestamp_of(const config::AutoOffsetReset& reset, sim::WallInstant now) {
    using Strategy = config::AutoOffsetReset::Strategy;
    constexpr std::int64_t kEarliest = -2;
    constexpr std::int64_t kLatest = -1;
    if (reset.strategy == Strategy::kEarliest) return kEarliest;
    if (reset.strategy == Strategy::kLatest) return kLatest;
    return (now - reset.age).since_origin() / sim::Duration::milliseconds(1);
}

}  // namespace

void PositionKeeper::run(sim::Fiber& fiber) {
    for (;;) {
        while (!assignment_.is_in_doubt()) assignment_.work.wait(fiber, sim::Deadline::never());
        const Queries resets = in_doubt(fiber, FetchState::kAwaitReset);
        if (!resets.empty()) reset(fiber, resets);
        // Only now: partitions may have been revoked during that request.
        const Queries validations = in_doubt(fiber, FetchState::kAwaitValidation);
        if (!validations.empty()) validate(fiber, validations);
        if (resets.empty() && validations.empty()) {
            assignment_.work.wait(fiber, next_retry(fiber));
        }
    }
}

bool PositionKeeper::is_mine(const TopicPartitionState& state, FetchState wanted) const {
    return state.state() == wanted && state.leader().broker == broker_;
}

PositionKeeper::Queries PositionKeeper::in_doubt(sim::Fiber& fiber, FetchState wanted) const {
    Queries questions;
    for (const auto& [partition, state] : assignment_.partitions) {
        if (!is_mine(*state, wanted) || fiber.now() < state->retry_at()) continue;
        questions.push_back(Query{partition, state->version()});
    }
    return questions;
}

sim::Deadline PositionKeeper::next_retry(sim::Fiber& fiber) const {
    sim::Deadline earliest = sim::Deadline::never();
    for (const auto& [partition, state] : assignment_.partitions) {
        const bool mine = is_mine(*state, FetchState::kAwaitReset) ||
                          is_mine(*state, FetchState::kAwaitValidation);
        if (!mine || state->retry_at() <= fiber.now()) continue;
        earliest = std::min(earliest, sim::Deadline::at(state->retry_at()));
    }
    return earliest;
}

TopicPartitionState* PositionKeeper::state_if_pending(const Queries& questions,
                                                      const TopicPartition& partition) const {
    const auto question = std::ranges::lower_bound(questions, partition, {}, &Query::partition);
    TopicPartitionState* state = assignment_.find(partition);
    const bool asks = question != questions.end() && question->partition == partition && state &&
                      state->version() == question->version;
    return asks ? state : nullptr;
}

void PositionKeeper::reset(sim::Fiber& fiber, const Queries& questions) {
    const auto request = list_offsets(questions, fiber.wall_time());
    const auto response = connection_->call(fiber, request, versions::kListOffsets);
    if (!response) {
        on_no_response(fiber, questions);
        return;
    }
    for (const auto& topic : response->topics) {
        for (const auto& partition : topic.partitions) {
            auto* state = state_if_pending(questions, {topic.name, partition.partition_index});
            if (state) on_offset(fiber, *state, partition);
        }
    }
}

wire::ListOffsetsRequest PositionKeeper::list_offsets(const Queries& questions,
                                                      sim::WallInstant now) const {
    using Topic = wire::ListOffsetsRequest::Topic;
    wire::ListOffsetsRequest request{
        .replica_id = -1, .isolation_level = static_cast<std::int8_t>(config_.isolation_level)};
    for (const auto& [partition, version] : questions) {
        const TopicPartitionState& state = *assignment_.find(partition);
        wire::topic_in(request.topics, partition.topic, &Topic::name)
            .partitions.push_back({.partition_index = partition.partition,
                                   .current_leader_epoch = on_the_wire(state.leader().epoch),
                                   .timestamp = timestamp_of(state.reset_to(), now)});
    }
    return request;
}

void PositionKeeper::on_offset(sim::Fiber& fiber, TopicPartitionState& state,
                               const wire::ListOffsetsResponse::Topic::Partition& response) {
    if (response.error_code != wire::ErrorCode::kNone) {
        on_error(fiber, state, response.error_code);
        return;
    }
    if (response.offset < 0) {  // No record is young enough for by_duration. Kafka retries.
        state.back_off(fiber.now() + config_.request_timeout);
        return;
    }
    // The position has no leader epoch until a record is read. So it is not validated, and it is
    // committed without an epoch. Source: Kafka, OffsetFetcherUtils.resetPositionIfNeeded.
    state.set_position(fiber.incarnation(), Offset(response.offset), std::nullopt,
                       PositionReason::kReset);
    assignment_.arrived.notify_all();
    assignment_.work.notify_all();
}

void PositionKeeper::validate(sim::Fiber& fiber, const Queries& questions) {
    const auto response =
        connection_->call(fiber, ends_of_epochs(questions), versions::kOffsetForLeaderEpoch);
    if (!response) {
        on_no_response(fiber, questions);
        return;
    }
    for (const auto& topic : response->topics) {
        for (const auto& partition : topic.partitions) {
            auto* state = state_if_pending(questions, {topic.topic, partition.partition});
            if (state) on_end_of_epoch(fiber, *state, partition);
        }
    }
}

wire::OffsetForLeaderEpochRequest PositionKeeper::ends_of_epochs(const Queries& questions) const {
    using Topic = wire::OffsetForLeaderEpochRequest::Topic;
    wire::OffsetForLeaderEpochRequest request{.replica_id = -1};
    for (const auto& [partition, version] : questions) {
        const TopicPartitionState& state = *assignment_.find(partition);
        wire::topic_in(request.topics, partition.topic, &Topic::topic)
            .partitions.push_back({.partition = partition.partition,
                                   .current_leader_epoch = on_the_wire(state.leader().epoch),
                                   .leader_epoch = on_the_wire(state.position_epoch())});
    }
    return request;
}

void PositionKeeper::on_end_of_epoch(
    sim::Fiber& fiber, TopicPartitionState& state,
    const wire::OffsetForLeaderEpochResponse::Topic::Partition& response) {
    if (response.error_code != wire::ErrorCode::kNone) {
        on_error(fiber, state, response.error_code);
    } else if (response.end_offset < 0 || response.leader_epoch < 0) {
        on_truncation(fiber, state, std::nullopt);
    } else if (Offset(response.end_offset) < *state.position()) {
        on_truncation(fiber, state,
                      Divergence{Offset(response.end_offset), LeaderEpoch(response.leader_epoch)});
    } else {
        state.on_validated();
        assignment_.work.notify_all();
    }
}

void PositionKeeper::on_truncation(sim::Fiber& fiber, TopicPartitionState& state,
                                   std::optional<Divergence> divergence) {
    const auto policy = reset_policy(config_);
    if (!policy) {
        state.back_off(fiber.now() + config_.retry_backoff);
        assignment_.report(
            {.code = wire::ErrorCode::kOffsetOutOfRange,
             .partition = state.partition(),
             .divergent_offset = divergence ? std::optional(divergence->offset) : std::nullopt});
        return;
    }
    if (divergence) {
        state.set_position(fiber.incarnation(), divergence->offset, divergence->epoch,
                           PositionReason::kTruncation);
    } else {
        state.request_reset(*policy);
    }
    assignment_.work.notify_all();
}

void PositionKeeper::on_error(sim::Fiber& fiber, TopicPartitionState& state,
                              wire::ErrorCode error) {
    state.back_off(fiber.now() + config_.retry_backoff);
    if (is_leader_change_error(error)) metadata_.request_update();
    const bool hopeless = !wire::is_retriable(error) && error != wire::ErrorCode::kNone &&
                          !is_leader_change_error(error);
    if (hopeless) assignment_.report({.code = error, .partition = state.partition()});
}

void PositionKeeper::on_no_response(sim::Fiber& fiber, const Queries& questions) {
    metadata_.request_update();
    for (const auto& [partition, version] : questions) {
        if (auto* state = assignment_.find(partition)) {
            state->back_off(fiber.now() + config_.retry_backoff);
        }
    }
}

}  // namespace assize::model::client
