#include <algorithm>
#include <utility>

#include "model/delay.h"
#include "model/events/replication.h"
#include "model/log/partition_log.h"
#include "model/planted_bug_list.h"
#include "model/replication/partition.h"
#include "model/wire/batch_range.h"

namespace assize::model::replication {

using log::TimestampedOffset;
using wire::ErrorCode;

namespace {

/// Returns true if the leader serves a request with an older leader epoch: kFetchNotFenced.
bool serves_old_epoch(const config::BrokerConfig& config, std::optional<LeaderEpoch> asked,
                      std::optional<LeaderEpoch> own) {
    return config.bug == PlantedBug::kFetchNotFenced && asked && asked < own;
}

}  // namespace

FetchedPartition Partition::fetch(sim::Fiber& fiber, const FetchParams& params,
                                  const PartitionFetch& fetch, std::int32_t max_bytes,
                                  log::MinOneMessage min_one_message) {
    if (becoming_leader_.locked() && !context_.config.refuses_early_fetches &&
        rejection(params, fetch)) {
        const auto has_waited = becoming_leader_.lock(fiber);
    }
    FetchedPartition found = read(fiber, params, fetch, max_bytes, min_one_message);
    if (!params.follower || found.error != ErrorCode::kNone || found.diverging_epoch) return found;
    on_follower_fetch(params.follower->broker,
                      FollowerFetch{.fetch_offset = fetch.fetch_offset,
                                    .log_start = fetch.log_start.value_or(Offset(0)),
                                    .leader_end = *found.log_end,
                                    .at = fiber.wall_time(),
                                    .broker_epoch = params.follower->epoch});
    return found;
}

FetchedPartition Partition::read(sim::Fiber& fiber, const FetchParams& params,
                                 const PartitionFetch& fetch, std::int32_t max_bytes,
                                 log::MinOneMessage min_one_message) {
    if (const auto error = rejection(params, fetch)) return {.error = *error};
    FetchedPartition found{.error = ErrorCode::kNone,
                           .high_watermark = log_->high_watermark(),
                           .last_stable_offset = log_->last_stable_offset(),
                           .log_start = log_->log_start_offset(),
                           .log_end = log_->log_end_offset()};
    if (fetch.fetch_offset < *found.log_start) return {.error = ErrorCode::kOffsetOutOfRange};
    const auto diverging = divergence(fetch);
    if (!diverging) return {.error = diverging.error()};
    found.diverging_epoch = *diverging;
    if (found.diverging_epoch) return found;
    if (fetch.fetch_offset > *found.log_end) return {.error = ErrorCode::kOffsetOutOfRange};
    // Most fetches find no records, and need not read the log.
    if (fetch.fetch_offset >= visible_end(params.isolation)) return found;
    if (max_bytes < 0) return {.error = ErrorCode::kUnknownServerError};
    if (max_bytes == 0 && min_one_message == log::MinOneMessage::kNo) return found;

    Offset from = fetch.fetch_offset;
    const bool skips = context_.config.bug == PlantedBug::kSkipRecordOnFetch;
    if (skips && !params.follower && next(from) < visible_end(params.isolation)) from = next(from);
    const bool seems_stable = context_.config.bug == PlantedBug::kHighWatermarkReadTwice &&
                              found.last_stable_offset == found.high_watermark;
    delay_at(fiber, DelayPoint::kLogRead);
    const auto log = log_;
    auto data = log->read(fiber, {.from = from,
                                  .max_bytes = max_bytes,
                                  .isolation = params.isolation,
                                  .min_one_message = min_one_message,
                                  .seems_stable = seems_stable});
    if (!data) return {.error = data.error()};
    // The role may have changed during the read.
    if (const auto error = rejection(params, fetch)) return {.error = *error};
    if (role() == Role::kFollower) emit_served(fetch, *data);
    return {.error = ErrorCode::kNone,
            .high_watermark = data->high_watermark,
            .last_stable_offset = data->last_stable_offset,
            .log_start = data->log_start_offset,
            .log_end = data->log_end_offset,
            .diverging_epoch = std::nullopt,
            .preferred_read_replica = std::nullopt,
            .aborted = std::move(data->aborted),
            .records = std::move(data->records),
            .size_read = data->size_read,
            .position = data->position};
}

std::optional<wire::Bytes> Partition::overwritten_records(sim::Fiber& fiber,
                                                          const PartitionFetch& fetch,
                                                          log::FilePosition position,
                                                          std::int32_t size) {
    if (stopped_) return std::nullopt;
    const auto log = log_;
    auto data = log->read(fiber, {.from = fetch.fetch_offset,
                                  .max_bytes = size,
                                  .isolation = log::FetchIsolation::kLogEnd,
                                  .min_one_message = log::MinOneMessage::kNo});
    if (!data || data->position != position || data->size_read < size) return std::nullopt;
    return std::move(data->records);
}

void Partition::emit_served(const PartitionFetch& fetch, const log::FetchData& data) const {
    Offset end = fetch.fetch_offset;
    for (const wire::RecordBatchView& batch : wire::BatchRange(data.records.span())) {
        end = batch.next_offset();
    }
    if (end <= fetch.fetch_offset) return;
    emit(FollowerReadServed{.broker = context_.broker,
                            .topic_id = topic_id_text_,
                            .leader_epoch = *leader_epoch_,
                            .begin = fetch.fetch_offset,
                            .end = end,
                            .high_watermark = data.high_watermark},
         sim::Changed::kNo, fetch.fetch_offset, end);
}

std::optional<ErrorCode> Partition::rejection(const FetchParams& params,
                                              const PartitionFetch& fetch) const {
    if (stopped_) return *stopped_;
    if (const auto error = rejection_by_epoch(fetch.current_leader_epoch)) return error;
    const LeaderState* leader = leader_state();
    if (!leader) {
        const bool may_follow = !params.follower && params.client_rack;
        if (may_follow && role() == Role::kFollower) return std::nullopt;
        return ErrorCode::kNotLeaderOrFollower;
    }
    if (!params.follower) return std::nullopt;
    const RemoteReplica* remote = leader->find(params.follower->broker);
    // The metadata that adds the replica may not have arrived here yet. The fetcher retries after
    // either error; one that sends no leader epoch does not know UNKNOWN_LEADER_EPOCH.
    if (!remote) {
        return fetch.current_leader_epoch ? ErrorCode::kUnknownLeaderEpoch
                                          : ErrorCode::kNotLeaderOrFollower;
    }
    if (is_stale(*params.follower)) return ErrorCode::kNotLeaderOrFollower;
    return std::nullopt;
}

/// Returns true if the fetch was sent before the broker's last registration.
bool Partition::is_stale(const FollowerIdentity& follower) const {
    if (!follower.epoch) return false;
    return context_.eligibility.epoch_of(follower.broker) > *follower.epoch;
}

std::optional<ErrorCode> Partition::rejection_by_epoch(
    std::optional<LeaderEpoch> current_leader_epoch) const {
    if (!current_leader_epoch || !leader_epoch_) return std::nullopt;
    if (serves_old_epoch(context_.config, current_leader_epoch, leader_epoch_)) {
        return std::nullopt;
    }
    if (*current_leader_epoch < *leader_epoch_) return ErrorCode::kFencedLeaderEpoch;
    if (*current_leader_epoch > *leader_epoch_) return ErrorCode::kUnknownLeaderEpoch;
    return std::nullopt;
}

Partition::Result<std::optional<log::EpochEnd>> Partition::divergence(
    const PartitionFetch& fetch) const {
    if (!fetch.last_fetched_epoch) return std::nullopt;
    if (serves_old_epoch(context_.config, fetch.current_leader_epoch, leader_epoch_)) {
        return std::nullopt;
    }
    auto end = log_->end_offset_for(*fetch.last_fetched_epoch);
    if (!end) return sim::Failure(ErrorCode::kOffsetOutOfRange);
    const bool missing_epoch = context_.config.bug == PlantedBug::kEpochEndWithoutEpoch;
    if (missing_epoch) end->epoch = *fetch.last_fetched_epoch;
    if (end->epoch < *fetch.last_fetched_epoch || end->end < fetch.fetch_offset) return end;
    return std::nullopt;
}

bool Partition::is_idle(const FetchParams& params, const PartitionFetch& fetch,
                        const FetchedPartition& found) const {
    const LeaderState* leader = leader_state();
    if (!leader || turn_.locked()) return false;
    const Offset end = log_->log_end_offset();
    // The stable offset and the high watermark are then at the end too, and cannot move.
    if (fetch.fetch_offset != end || found.last_stable_offset != end) return false;
    if (found.log_start != log_->log_start_offset() || rejects(params, fetch)) return false;
    if (const auto diverging = divergence(fetch); !diverging || *diverging) return false;
    if (!params.follower) return true;
    const RemoteReplica& remote = *leader->find(params.follower->broker);
    return metadata::contains(leader->isr().committed(), remote.id()) &&
           remote.end_offset() == end && remote.broker_epoch() == params.follower->epoch &&
           remote.log_start() == fetch.log_start.value_or(Offset(0));
}

void Partition::on_idle_fetch(BrokerId follower, sim::WallInstant at) {
    std::get<LeaderState>(role_).find(follower)->on_idle_fetch(at);
}

void Partition::on_follower_fetch(BrokerId follower, const FollowerFetch& fetch) {
    auto* leader = std::get_if<LeaderState>(&role_);
    RemoteReplica* remote = leader ? leader->find(follower) : nullptr;
    if (!remote) return;
    // An older session of the follower may still skip the partition.
    for (auto at = idle_.begin(); at != idle_.end();) {
        IdleWatch& watch = *at++;
        if (watch.follower_ != follower) continue;
        watch.unlink();
        watch.on_change();
    }
    const bool moved = remote->end_offset() != fetch.fetch_offset;
    const bool log_start_moved = remote->log_start() != fetch.log_start;
    if (moved || remote->broker_epoch() != fetch.broker_epoch) {
        const Offset before = remote->end_offset().value_or(fetch.fetch_offset);
        emit(FollowerStateUpdated{.broker = context_.broker,
                                  .topic_id = topic_id_text_,
                                  .leader_epoch = leader->epoch(),
                                  .follower = follower,
                                  .broker_epoch = fetch.broker_epoch,
                                  .end_offset = fetch.fetch_offset},
             sim::Changed::kYes, std::min(before, fetch.fetch_offset),
             std::max(before, fetch.fetch_offset));
    }
    remote->on_fetch(fetch);
    LeaderLog log = leader_log();
    const bool lets_lag = context_.config.bug == PlantedBug::kLaggingFollowerJoinsIsr;
    if (lets_lag) log.high_watermark = log_->log_start_offset();
    if (leader->may_join(*remote, log, context_.eligibility)) propose_expand(*remote);
    if (moved) maybe_advance_high_watermark(fetch.at);
    if (log_start_moved) log_start_moved_.notify_all();
}

Partition::Result<std::optional<TimestampedOffset>> Partition::list_offset(
    sim::Fiber& fiber, const OffsetQuery& query) {
    if (stopped_) return sim::Failure(*stopped_);
    if (const auto error = rejection_by_epoch(query.current_leader_epoch)) {
        return sim::Failure(*error);
    }
    if (!may_respond(query)) return sim::Failure(ErrorCode::kNotLeaderOrFollower);

    // A new leader's high watermark may be below the one that its predecessor returned to clients.
    const LeaderState* leader = leader_state();
    const bool is_client = query.isolation != log::FetchIsolation::kLogEnd;
    const bool lags = is_client && leader && log_->high_watermark() < leader->start();
    if (query.timestamp_ms == log::kLatestTimestamp) {
        if (lags) return sim::Failure(ErrorCode::kOffsetNotAvailable);
        return TimestampedOffset{
            .timestamp_ms = -1, .offset = visible_end(query.isolation), .epoch = leader_epoch_};
    }
    const auto epoch = leader_epoch_;
    const Offset visible = visible_end(query.isolation);
    const auto log = log_;
    const auto found = log->fetch_offset_by_timestamp(fiber, query.timestamp_ms);
    if (stopped_) return sim::Failure(*stopped_);
    if (!may_respond(query) || leader_epoch_ != epoch) {
        return sim::Failure(ErrorCode::kNotLeaderOrFollower);
    }
    const bool is_earliest = query.timestamp_ms == log::kEarliestTimestamp ||
                             query.timestamp_ms == log::kEarliestLocalTimestamp;
    if (!found || is_earliest) return found;
    if (*found && (*found)->offset < visible) return found;
    if (lags) return sim::Failure(ErrorCode::kOffsetNotAvailable);
    return std::nullopt;
}

bool Partition::may_respond(const OffsetQuery& query) const {
    return is_leader() || (query.asked_of == QueryTarget::kAnyReplica && log_);
}

Partition::Result<std::optional<log::EpochEnd>> Partition::offset_for_leader_epoch(
    std::optional<LeaderEpoch> current_leader_epoch, LeaderEpoch epoch) const {
    if (stopped_) return sim::Failure(*stopped_);
    if (const auto error = rejection_by_epoch(current_leader_epoch)) return sim::Failure(*error);
    if (!is_leader()) return sim::Failure(ErrorCode::kNotLeaderOrFollower);
    return log_->end_offset_for(epoch);
}

Partition::Result<Offset> Partition::delete_records(sim::Fiber& fiber,
                                                    std::optional<Offset> before) {
    if (stopped_) return sim::Failure(*stopped_);
    if (!is_leader()) return sim::Failure(ErrorCode::kNotLeaderOrFollower);
    if (!log_->config().cleanup_delete) return sim::Failure(ErrorCode::kPolicyViolation);
    const Offset start = before.value_or(log_->high_watermark());
    if (start < Offset(0)) return sim::Failure(ErrorCode::kOffsetOutOfRange);
    const auto log = log_;
    TRY(log->maybe_increment_log_start_offset(fiber, start, LogStartReason::kDeleteRecords));
    if (stopped_) return sim::Failure(*stopped_);
    if (!is_leader()) return sim::Failure(ErrorCode::kNotLeaderOrFollower);
    return start;
}

Partition::Result<void> Partition::wait_until_deleted(sim::Fiber& fiber, Offset start,
                                                      sim::Deadline deadline) {
    for (bool timed_out = false;;) {
        if (stopped_) return sim::Failure(*stopped_);
        if (!is_leader()) return sim::Failure(ErrorCode::kNotLeaderOrFollower);
        if (low_watermark() >= start) return {};
        if (timed_out) return sim::Failure(ErrorCode::kRequestTimedOut);
        timed_out = log_start_moved_.wait(fiber, deadline) == sim::Wake::kTimedOut;
    }
}

Offset Partition::low_watermark() const {
    Offset lowest = log_->log_start_offset();
    for (const RemoteReplica& remote : std::get<LeaderState>(role_).remotes()) {
        if (!context_.eligibility.may_be_in_isr(remote.id(), std::nullopt)) continue;
        lowest = std::min(lowest, remote.log_start().value_or(Offset(0)));
    }
    return lowest;
}

}  // namespace assize::model::replication
