#include "model/replication/partition.h"

#include <iterator>
#include <utility>

#include "model/events/replication.h"
#include "model/log/partition_log.h"
#include "sim/invariant.h"
#include "sim/simulation.h"

namespace assize::model::replication {

Partition::Partition(TopicPartition partition, Uuid topic_id, const PartitionContext& context)
    : partition_(std::move(partition)),
      topic_id_(topic_id),
      context_(context),
      topic_id_text_(to_string(topic_id)),
      name_(context.incarnation.process().simulation().trace().intern(to_string(partition_))) {}

Partition::~Partition() {
    end_idle();
}

Role Partition::role() const {
    if (std::holds_alternative<LeaderState>(role_)) return Role::kLeader;
    return std::holds_alternative<Following>(role_) ? Role::kFollower : Role::kNone;
}

bool Partition::is_offline() const {
    return stopped_ == wire::ErrorCode::kKafkaStorageError;
}

// --- Roles.

Partition::Result<Partition::RoleChange> Partition::become_leader(
    sim::Fiber& fiber, const metadata::PartitionRegistration& registration,
    std::shared_ptr<log::PartitionLog> log) {
    const auto turn = turn_.lock(fiber);
    if (stopped_) return sim::Failure(*stopped_);
    if (!is_newer(registration)) return RoleChange{};
    begin_role_change(std::move(log));
    if (is_leader() && registration.leader_epoch == leader_epoch_) {
        continue_leading(registration, fiber.wall_time());
        return RoleChange{};
    }
    TRY(begin_to_lead(fiber, registration));
    return RoleChange{.new_leader_epoch = true};
}

Partition::Result<void> Partition::begin_to_lead(
    sim::Fiber& fiber, const metadata::PartitionRegistration& registration) {
    // Followers may have records of epochs that are unknown here. They can truncate them as soon as
    // they know the start of this epoch, even if it has no records yet.
    const Offset start = log_->log_end_offset();
    TRY(log_->assign_epoch(fiber, registration.leader_epoch, start));
    if (stopped_) return sim::Failure(*stopped_);

    const bool led_before = is_leader();
    learn(registration);
    if (!led_before) leads_since_ = registration.leader_epoch;
    role_.emplace<LeaderState>(
        LeaderState::Options{.self = context_.broker,
                             .epoch = registration.leader_epoch,
                             .start = start,
                             .now = fiber.wall_time(),
                             .replica_lag_time_max = context_.config.replica_lag_time_max},
        registration.replicas, IsrState(registration.isr, registration.partition_epoch));
    emit(BecameLeader{.broker = context_.broker,
                      .topic_id = topic_id_text_,
                      .leader_epoch = registration.leader_epoch,
                      .partition_epoch = registration.partition_epoch,
                      .start_offset = start,
                      .replicas = registration.replicas,
                      .isr = registration.isr,
                      .min_isr = leader_state()->effective_min_isr(min_insync_replicas_)},
         sim::Changed::kYes, start, next(start));
    maybe_advance_high_watermark(fiber.wall_time());
    wake_all();
    return {};
}

void Partition::continue_leading(const metadata::PartitionRegistration& registration,
                                 sim::WallInstant now) {
    learn(registration);
    auto& leader = std::get<LeaderState>(role_);
    const std::int32_t min_isr_before = leader.effective_min_isr(min_insync_replicas_);
    leader.assign(registration.replicas);
    emit_min_isr(min_isr_before, leader.effective_min_isr(min_insync_replicas_));
    emit(IsrCommitted{.broker = context_.broker,
                      .topic_id = topic_id_text_,
                      .leader_epoch = registration.leader_epoch,
                      .partition_epoch = registration.partition_epoch,
                      .isr = registration.isr,
                      .source = IsrSource::kMetadata},
         sim::Changed::kYes, log_->high_watermark(), log_->log_end_offset());
    leader.isr().commit(registration.isr, registration.partition_epoch);
    maybe_advance_high_watermark(now);
}

Partition::Result<Partition::RoleChange> Partition::become_follower(
    sim::Fiber& fiber, const metadata::PartitionRegistration& registration,
    std::shared_ptr<log::PartitionLog> log) {
    const auto turn = turn_.lock(fiber);
    if (stopped_) return sim::Failure(*stopped_);
    if (!is_newer(registration)) return RoleChange{};
    begin_role_change(std::move(log));
    const bool goes_on = role() == Role::kFollower && registration.leader_epoch == leader_epoch_;
    learn(registration);
    if (goes_on) return RoleChange{};
    role_.emplace<Following>();
    emit(BecameFollower{.broker = context_.broker,
                        .topic_id = topic_id_text_,
                        .leader_epoch = registration.leader_epoch,
                        .partition_epoch = registration.partition_epoch,
                        .leader = registration.leader,
                        .log_end = log_->log_end_offset()},
         sim::Changed::kYes, log_->log_end_offset(), next(log_->log_end_offset()));
    wake_all();
    return RoleChange{.new_leader_epoch = true};
}

void Partition::stop(wire::ErrorCode respond_from_now_on) {
    if (stopped_) return;
    end_idle();
    const Offset end = log_ ? log_->log_end_offset() : Offset(0);
    emit(ReplicaStopped{.broker = context_.broker,
                        .topic_id = topic_id_text_,
                        .leader_epoch = leader_epoch_,
                        .error = to_string(respond_from_now_on)},
         sim::Changed::kYes, end, next(end));
    stopped_ = respond_from_now_on;
    role_.emplace<std::monostate>();
    wake_all();
}

bool Partition::is_newer(const metadata::PartitionRegistration& registration) const {
    if (registration.partition_epoch != partition_epoch_) {
        return registration.partition_epoch > partition_epoch_;
    }
    return registration.leader_epoch > leader_epoch_;
}

void Partition::begin_role_change(std::shared_ptr<log::PartitionLog> log) {
    end_idle();
    if (log_ == log) return;
    log_ = std::move(log);
    // Retention moves the log start without a call of the partition.
    log_->set_log_start_listener([weak = weak_from_this()] {
        if (const auto self = weak.lock()) self->end_idle();
    });
}

void Partition::learn(const metadata::PartitionRegistration& registration) {
    INVARIANT(!leader_epoch_ || registration.leader_epoch >= *leader_epoch_,
              "the leader epoch decreases in a newer partition epoch");
    leader_epoch_ = registration.leader_epoch;
    partition_epoch_ = registration.partition_epoch;
    leader_ = registration.leader;
    replicas_ = registration.replicas;
}

// --- Watches.

Offset Partition::visible_end(log::FetchIsolation isolation) const {
    if (!log_) return Offset(0);
    switch (isolation) {
        case log::FetchIsolation::kLogEnd: return log_->log_end_offset();
        case log::FetchIsolation::kHighWatermark: return log_->high_watermark();
        case log::FetchIsolation::kTxnCommitted: return log_->last_stable_offset();
    }
    return Offset(0);
}

void Partition::add_watch(PartitionWatch& watch, log::FetchIsolation isolation, Offset seen,
                          std::optional<std::uint64_t> turn) {
    watch.set(seen, turn ? *turn : ++context_.last_turn);
    PartitionWatchList& watches = isolation == log::FetchIsolation::kLogEnd ? log_end_
                                  : isolation == log::FetchIsolation::kHighWatermark
                                      ? high_watermark_
                                      : last_stable_;
    auto place = watches.end();
    while (place != watches.begin() && std::prev(place)->turn() > watch.turn()) --place;
    watches.insert(place, watch);
}

void Partition::add_idle_watch(IdleWatch& watch, const std::optional<FollowerIdentity>& follower) {
    watch.follower_ = follower ? std::optional(follower->broker) : std::nullopt;
    idle_.push_back(watch);
}

void Partition::end_idle() {
    while (!idle_.empty()) {
        IdleWatch& watch = idle_.front();
        watch.unlink();
        watch.on_change();
    }
}

void Partition::wake_beyond(PartitionWatchList& watches, Offset visible) {
    for (auto at = watches.begin(); at != watches.end();) {
        PartitionWatch& watch = *at++;  // Waking removes it from the list.
        if (watch.beyond() < visible) watch.wake();
    }
}

void Partition::wake_readers() {
    wake_beyond(high_watermark_, log_->high_watermark());
    wake_beyond(last_stable_, log_->last_stable_offset());
}

void Partition::wake_all() {
    while (!log_end_.empty()) log_end_.front().wake();
    while (!high_watermark_.empty()) high_watermark_.front().wake();
    while (!last_stable_.empty()) last_stable_.front().wake();
    log_start_moved_.notify_all();
}

}  // namespace assize::model::replication
