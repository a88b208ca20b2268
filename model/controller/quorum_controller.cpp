#include "model/controller/quorum_controller.h"

#include <algorithm>
#include <utility>

#include "model/controller/cluster_control.h"
#include "model/controller/decision_events.h"
#include "model/controller/leadership_updates.h"
#include "model/delay.h"
#include "model/events/controller.h"
#include "model/limit_reached.h"
#include "model/metadata/replay.h"
#include "model/planted_bug_list.h"
#include "sim/host.h"
#include "sim/invariant.h"
#include "sim/simulation.h"

namespace assize::model::controller {

namespace {

// The intervals between checks for expired sessions: the shortest regular one, and the one after an
// expired session was found.
constexpr sim::Duration kFencingIntervalMin = sim::Duration::milliseconds(1);
constexpr sim::Duration kFencingIntervalAfterExpiry = sim::Duration::milliseconds(10);

sim::Subject records_of_log(const sim::Incarnation& incarnation, Offset from, Offset end) {
    return {"records", incarnation.process().simulation().trace().intern("__cluster_metadata-0"),
            from.value(), end.value()};
}

// Depends on the incarnation, so that topic ids are never drawn twice.
sim::Random random_of(const sim::Incarnation& incarnation, BrokerId node) {
    return incarnation.process()
        .simulation()
        .random("controller")
        .split("node", static_cast<std::uint64_t>(node.value()))
        .split("life", incarnation.id().value());
}

}  // namespace

QuorumController::QuorumController(sim::Incarnation incarnation, ControllerOptions options)
    : incarnation_(incarnation),
      options_(std::move(options)),
      random_(random_of(incarnation_, options_.config.node_id)),
      loader_(options_.config.node_id),
      heartbeats_(options_.config.broker_session_timeout),
      no_op_{.interval = options_.config.metadata_max_idle_interval},
      fencing_{.interval =
                   std::max(options_.config.broker_session_timeout / 8, kFencingIntervalMin)},
      balance_{.interval = options_.config.leader_imbalance_check_interval},
      unclean_election_{.interval = options_.config.unclean_leader_election_interval},
      last_snapshot_(now()) {
    if (!options_.config.auto_leader_rebalance_enable) balance_.interval.reset();
}

sim::MonotonicInstant QuorumController::now() const {
    const sim::Process& process = incarnation_.process();
    return process.host().clock().monotonic(process.simulation().now());
}

const metadata::MetadataImage& QuorumController::latest_image() const {
    return uncommitted_.empty() ? loader_.image() : uncommitted_.back().image;
}

// --- Committed records.

void QuorumController::on_commit(const std::vector<kraft::CommittedBatch>& batches) {
    for (const kraft::CommittedBatch& batch : batches) {
        if (ended_) return;
        const auto added = loader_.add({.base_offset = batch.base_offset,
                                        .last_offset = batch.last_offset,
                                        .epoch = batch.epoch,
                                        .records = batch.records});
        if (!added) return fail(added.error().message);
        committed_end_ = next(batch.last_offset);
        last_timestamp_ms_ = batch.append_timestamp_ms;
        bytes_since_snapshot_ += batch.size_bytes;
    }
    take_step();
    drop_committed();
    committed_.notify_all();
    if (is_snapshot_due()) wake_.notify_all();
}

void QuorumController::on_load_snapshot(const kraft::SnapshotContents& snapshot) {
    INVARIANT(!is_active(), "the active controller never loads a snapshot");
    const LogPosition last{.epoch = snapshot.id.epoch,
                           .offset = snapshot.id.offset - RecordCount(1)};
    const auto loaded = loader_.load(last, snapshot.records);
    if (!loaded) return fail(loaded.error().message);
    committed_end_ = snapshot.id.offset;
    last_timestamp_ms_ = snapshot.last_contained_log_timestamp_ms;
    bytes_since_snapshot_ = 0;
    take_step();
}

void QuorumController::take_step() {
    if (!loader_.has_step()) return;
    const metadata::MetadataDelta step = loader_.take_step(incarnation_);
    for (CommittedSteps* observer : observers_) observer->on_step(step);
}

void QuorumController::drop_committed() {
    while (!uncommitted_.empty() && uncommitted_.front().end <= committed_end_) {
        if (uncommitted_.size() == 1 && uncommitted_.front().end == committed_end_) {
            INVARIANT(digest(uncommitted_.front().image) == digest(loader_.image()),
                      "what was decided is what was committed");
        }
        uncommitted_.pop_front();
    }
}

void QuorumController::on_leader_change(const kraft::LeaderAndEpoch& leader) {
    if (ended_) return;
    if (active_epoch_ && (leader.epoch != *active_epoch_ || leader.leader != node())) {
        deactivate();
    }
    leader_ = leader;
    if (leader.leader == node() && !active_epoch_) activate(leader.epoch);
}

void QuorumController::on_end() {
    if (active_epoch_) deactivate();
    ended_ = true;
    committed_.notify_all();
    wake_.notify_all();
}

// Called when a committed record is invalid or cannot be applied.
void QuorumController::fail(std::string why) {
    incarnation_.emit(
        ControllerFailed{
            .controller = node().value(), .end = committed_end_.value(), .why = std::move(why)},
        {.changed = sim::Changed::kYes,
         .subjects = {records_of_log(incarnation_, committed_end_, next(committed_end_))}});
    if (active_epoch_) log_->resign(*active_epoch_);
    on_end();
}

void QuorumController::activate(LeaderEpoch epoch) {
    INVARIANT(uncommitted_.empty(), "nothing is left of an earlier leadership");
    incarnation_.emit(
        ControllerActivated{.controller = node().value(),
                            .epoch = epoch.value(),
                            .end = committed_end_.value(),
                            .digest = digest(loader_.image())},
        {.changed = sim::Changed::kYes,
         .subjects = {{"leader_epoch",
                       records_of_log(incarnation_, committed_end_, committed_end_).name,
                       epoch.value(), epoch.value() + 1}}});
    active_epoch_ = epoch;
    const sim::MonotonicInstant start = now();
    heartbeats_.start(loader_.image(), start);
    for (Periodic* periodic : {&no_op_, &fencing_, &balance_, &unclean_election_}) {
        if (periodic->interval) periodic->next = start + *periodic->interval;
    }

    const std::vector<MetadataRecord> records = activation_records();
    // If the log refuses the records, this controller is no longer the leader.
    if (!records.empty()) (void)append({.name = "activate", .reason = "activation"}, records);
    wake_.notify_all();
}

// Source: ActivationRecordsGenerator.
std::vector<MetadataRecord> QuorumController::activation_records() const {
    std::vector<MetadataRecord> records;
    if (loader_.in_transaction()) records.emplace_back(wire::AbortTransactionRecord());
    if (loader_.image().feature_level(metadata::kMetadataVersion) > 0) return records;

    for (const auto& [name, level] : options_.features) {
        records.emplace_back(wire::FeatureLevelRecord{.name = name, .feature_level = level});
    }
    if (options_.features.contains(metadata::kEligibleLeaderReplicasVersion)) {
        // The cluster needs one value, so that all controllers agree on the eligible replicas.
        records.push_back(metadata::to_record({metadata::ConfigResourceType::kBroker, ""},
                                              "min.insync.replicas",
                                              std::to_string(options_.config.min_insync_replicas)));
    }
    for (auto& record : to_records(options_.bootstrap)) records.push_back(std::move(record));
    return records;
}

void QuorumController::deactivate() {
    const Offset decided = next_offset();
    incarnation_.emit(ControllerResigned{.controller = node().value(),
                                         .epoch = active_epoch_->value(),
                                         .committed_end = committed_end_.value(),
                                         .decided_end = decided.value()},
                      {.changed = sim::Changed::kYes,
                       .subjects = {records_of_log(incarnation_, committed_end_,
                                                   std::max(decided, committed_end_))}});
    active_epoch_.reset();
    uncommitted_.clear();
    committed_.notify_all();
    wake_.notify_all();
}

// --- Writing.

namespace {

ErrorCode to_error_code(kraft::RaftAppendError error) {
    switch (error) {
        case kraft::RaftAppendError::kNotLeader: return ErrorCode::kNotController;
        case kraft::RaftAppendError::kTooMuchQueued: return ErrorCode::kRequestTimedOut;
        case kraft::RaftAppendError::kTooLarge: break;
    }
    return ErrorCode::kUnknownServerError;
}

}  // namespace

void QuorumController::pass_event_queue(sim::Fiber& fiber) {
    const auto turn = event_queue_.lock(fiber);
    delay_at(fiber, DelayPoint::kControllerEvent);
}

sim::Result<Offset, ErrorCode> QuorumController::append(
    const Operation& operation, const std::vector<MetadataRecord>& records) {
    if (!active_epoch_) return sim::Failure(ErrorCode::kNotController);
    const Offset begin = next_offset();
    if (records.empty()) return begin;

    std::vector<wire::Bytes> encoded;
    for (const MetadataRecord& record : records) encoded.push_back(metadata::encode(record));
    const auto appended = log_->append(
        *active_epoch_, std::move(encoded),
        operation.atomic ? kraft::Atomicity::kOneBatch : kraft::Atomicity::kAnyBatches);
    if (!appended) return sim::Failure(to_error_code(appended.error()));
    INVARIANT(appended->first == begin, "the leader knows where its next record will be");

    metadata::MetadataDelta delta(latest_image());
    emit_decisions(operation, records, delta);
    uncommitted_.push_back({.end = next(appended->last), .image = delta.image()});
    return uncommitted_.back().end;
}

void QuorumController::emit_decisions(const Operation& operation,
                                      const std::vector<MetadataRecord>& records,
                                      metadata::MetadataDelta& delta) {
    const DecisionSource decider{
        .controller = node(),
        .epoch = *active_epoch_,
        .reason = operation.reason.empty() ? operation.name : operation.reason,
        .broker_metadata_offset = operation.broker_metadata_offset};
    Offset offset = next_offset();
    // This image follows one record behind. A copy for each record would make the next change copy
    // the list of all topics or partitions.
    metadata::MetadataImage before = delta.image();
    for (const MetadataRecord& record : records) {
        const auto applied = delta.apply(record);
        INVARIANT(applied.has_value(), "what the controller decides fits to its image");
        emit_decision(incarnation_, decider, offset, {.image = before, .config = options_.config},
                      {.image = delta.image(), .config = options_.config}, record);
        delta.advance_to({.epoch = *active_epoch_, .offset = offset});
        if (&record != &records.back()) static_cast<void>(metadata::replay(before, record));
        offset = next(offset);
    }
}

ErrorCode QuorumController::wait_until_committed(sim::Fiber& fiber, Offset end,
                                                 sim::Deadline deadline) {
    const std::optional<LeaderEpoch> epoch = active_epoch_;
    committed_.wait_until(fiber, deadline,
                          [&] { return active_epoch_ != epoch || committed_end_ >= end; });
    // After a change of the leader, other records may have these offsets.
    if (!epoch || active_epoch_ != epoch) return ErrorCode::kNotController;
    return committed_end_ >= end ? ErrorCode::kNone : ErrorCode::kRequestTimedOut;
}

void QuorumController::emit_outcome(const Operation& operation, std::size_t records, Offset end,
                                    ErrorCode error) {
    if (error == ErrorCode::kNone) {
        incarnation_.emit(WriteOperationCompleted{.controller = node().value(),
                                                  .epoch = active_epoch_->value(),
                                                  .operation = operation.name,
                                                  .end = end.value(),
                                                  .records = static_cast<std::int64_t>(records)},
                          {.changed = sim::Changed::kNo});
        return;
    }
    WriteOperationFailed failed{.controller = node().value(),
                                .epoch = std::nullopt,
                                .operation = operation.name,
                                .error = wire::to_string(error),
                                .records = static_cast<std::int64_t>(records)};
    if (active_epoch_) failed.epoch = active_epoch_->value();
    incarnation_.emit(failed, {.changed = sim::Changed::kNo});
}

// --- Periodic work.

void QuorumController::run(sim::Fiber& fiber) {
    while (!ended_) {
        if (is_active()) pass_event_queue(fiber);
        if (is_active()) run_due_tasks(fiber.now());
        if (is_snapshot_due()) take_snapshot(fiber);
        if (ended_) return;
        wake_.wait(fiber, sim::Deadline::at(next_due()));
    }
}

bool QuorumController::is_due(Periodic& periodic, sim::MonotonicInstant now) const {
    if (!periodic.interval || now < periodic.next) return false;
    periodic.next = now + *periodic.interval;
    return true;
}

void QuorumController::run_due_tasks(sim::MonotonicInstant now) {
    if (is_due(fencing_, now)) fence_stale_broker(now);
    if (is_due(balance_, now)) {
        note_limit(incarnation_, {"leader.imbalance.check.interval.seconds"});
        (void)append({.name = "balance_leaders", .reason = "leader_imbalance", .atomic = false},
                     balance_leaders(view()));
    }
    if (is_due(unclean_election_, now)) {
        note_limit(incarnation_, {"unclean.leader.election.interval.ms"});
        (void)append({.name = "elect_where_leaderless", .reason = "unclean_check", .atomic = false},
                     elect_where_leaderless(view()));
    }
    if (is_due(no_op_, now)) {
        (void)append({.name = "no_op", .reason = "idle"}, {wire::NoOpRecord()});
    }
}

// Source: ReplicationControlManager.maybeFenceOneStaleBroker.
void QuorumController::fence_stale_broker(sim::MonotonicInstant now) {
    const auto stale = heartbeats_.find_stale(latest_image(), now);
    if (!stale || options_.config.bug == PlantedBug::kSilentBrokerNotFenced) return;
    note_limit(incarnation_, {"broker.session.timeout.ms"});
    fencing_.next = now + kFencingIntervalAfterExpiry;
    // If the log refuses the records, this controller is no longer the leader.
    (void)append({.name = "fence_stale_broker", .reason = "session_expired", .atomic = false},
                 fence_broker(view(), *stale));
}

sim::MonotonicInstant QuorumController::next_due() const {
    sim::MonotonicInstant next = sim::MonotonicInstant::never();
    if (const auto& interval = options_.config.metadata_log_max_snapshot_interval) {
        next = last_snapshot_ + *interval;
    }
    if (!is_active()) return next;
    for (const Periodic* periodic : {&no_op_, &fencing_, &balance_, &unclean_election_}) {
        if (periodic->interval) next = std::min(next, periodic->next);
    }
    return next;
}

bool QuorumController::is_snapshot_due() const {
    if (bytes_since_snapshot_ >= options_.config.metadata_log_max_record_bytes_between_snapshots) {
        return true;
    }
    const auto& interval = options_.config.metadata_log_max_snapshot_interval;
    return interval && now() >= last_snapshot_ + *interval;
}

void QuorumController::take_snapshot(sim::Fiber& fiber) {
    last_snapshot_ = now();
    if (std::exchange(bytes_since_snapshot_, 0) == 0) return;  // No new records.
    const metadata::MetadataImage image = loader_.image();
    std::vector<wire::Bytes> records;
    for (const MetadataRecord& record : to_records(image))
        records.push_back(metadata::encode(record));
    const auto created = log_->create_snapshot(fiber, *image.applied, last_timestamp_ms_, records);
    if (!created) fail("a snapshot cannot be written");
}

}  // namespace assize::model::controller
