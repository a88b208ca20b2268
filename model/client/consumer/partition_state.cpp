#include "model/client/consumer/partition_state.h"

#include <algorithm>
#include <utility>

#include "model/rpc/error.h"
#include "sim/invariant.h"
#include "sim/simulation.h"
#include "sim/trace.h"

namespace assize::model::client {

std::optional<config::AutoOffsetReset> reset_policy(const config::ConsumerConfig& config) {
    if (config.auto_offset_reset == config::AutoOffsetReset::kNone) return std::nullopt;
    return config.auto_offset_reset;
}

void TopicPartitionState::set_position(const sim::Incarnation& incarnation, Offset position,
                                       std::optional<LeaderEpoch> epoch, PositionReason reason) {
    incarnation.emit(ConsumerPositionSet{.partition = name_,
                                         .position_before = position_,
                                         .position_after = position,
                                         .reason = reason},
                     sim::About{.changed = sim::Changed::kYes});
    position_ = position;
    position_epoch_ = epoch;
    state_ = FetchState::kFetching;
    note_change();
    version_ += 1;
    fetched_.reset();
    preferred_.reset();
}

void TopicPartitionState::resume_at(const sim::Incarnation& incarnation,
                                    const OffsetAndMetadata& stored, PositionReason reason,
                                    Metadata& metadata) {
    set_position(incarnation, stored.offset, stored.leader_epoch, reason);
    if (reason == PositionReason::kCommitted) committed_metadata_ = stored.metadata;
    if (!stored.leader_epoch) return;
    if (metadata.learn_epoch(partition_, *stored.leader_epoch))
        on_leader(*metadata.leader(partition_));
    if (leader_.epoch) begin_doubt(FetchState::kAwaitValidation);
}

void TopicPartitionState::request_reset(const config::AutoOffsetReset& to) {
    reset_to_ = to;
    begin_doubt(FetchState::kAwaitReset);
    version_ += 1;
    fetched_.reset();
    preferred_.reset();
}

void TopicPartitionState::on_leader(const PartitionLeader& leader) {
    if (leader == leader_) return;
    note_change();
    leader_ = leader;
    note_change();
    preferred_.reset();
    // Without a leader the position stays valid, and an automatic commit includes it.
    if (state_ == FetchState::kFetching && position_epoch_ && leader.epoch && leader.broker) {
        begin_doubt(FetchState::kAwaitValidation);
        version_ += 1;
        // The position must not move while it is validated. Source: Kafka, FetchCollector.
        fetched_.reset();
    }
}

void TopicPartitionState::begin_doubt(FetchState state) {
    state_ = state;
    changes_.may_be_in_doubt = true;
    note_change();
}

void TopicPartitionState::note_change() {
    if (leader_.broker) changes_.by_broker[*leader_.broker].insert(partition_);
}

void TopicPartitionState::set_paused(bool paused) {
    paused_ = paused;
    note_change();
}

void TopicPartitionState::give_up() {
    given_up_ = true;
    note_change();
}

void TopicPartitionState::back_off(sim::MonotonicInstant until) {
    retry_at_ = until;
    changes_.last_retry_at = std::max(changes_.last_retry_at, until);
    note_change();
}

void TopicPartitionState::add_fetched(CompletedFetch fetched) {
    fetched_ = std::move(fetched);
    note_change();
}

void TopicPartitionState::on_validated() {
    INVARIANT(state_ == FetchState::kAwaitValidation, "a position is validated when in doubt");
    state_ = FetchState::kFetching;
    note_change();
    version_ += 1;
}

std::optional<BrokerId> TopicPartitionState::read_from(sim::MonotonicInstant now) const {
    if (preferred_ && now < preferred_->until) return preferred_->replica;
    return leader_.broker;
}

void TopicPartitionState::prefer_replica(BrokerId replica, sim::MonotonicInstant until) {
    preferred_ = Preferred{replica, until};
    changes_.by_broker[replica].insert(partition_);
    note_change();
}

bool TopicPartitionState::fetchable() const {
    return state_ == FetchState::kFetching && !paused() && !fetched_;
}

std::optional<OffsetAndMetadata> TopicPartitionState::consumed() const {
    if (state_ != FetchState::kFetching) return std::nullopt;
    return OffsetAndMetadata{.offset = *position_, .leader_epoch = position_epoch_};
}

sim::Result<std::vector<wire::Record>, wire::ErrorCode> TopicPartitionState::take(
    const sim::Incarnation& incarnation, std::size_t at_most) {
    const Offset before = *position_;
    auto records = fetched_->take(at_most);
    if (!records) {
        fetched_.reset();
        return records;
    }
    const Offset after = fetched_->position();
    if (after != before) {
        sim::Trace& trace = incarnation.process().simulation().trace();
        const sim::Subject read{"records", trace.intern(name_), before.value(), after.value()};
        incarnation.emit(RecordsConsumed{.partition = name_,
                                         .records = static_cast<std::int32_t>(records->size()),
                                         .position_before = before,
                                         .position_after = after},
                         sim::About{.changed = sim::Changed::kYes, .subjects = {read}});
    }
    position_ = after;
    position_epoch_ = fetched_->position_epoch();
    if (fetched_->exhausted()) fetched_.reset();
    return records;
}

bool Assignment::is_in_doubt() {
    const auto awaits = [](const auto& entry) {
        const FetchState state = entry.second->state();
        return state == FetchState::kAwaitReset || state == FetchState::kAwaitValidation;
    };
    changes.may_be_in_doubt = changes.may_be_in_doubt && std::ranges::any_of(partitions, awaits);
    return changes.may_be_in_doubt;
}

bool Assignment::is_initializing() {
    const auto is_new = [](const auto& entry) {
        return entry.second->state() == FetchState::kInitializing;
    };
    changes.may_be_initializing =
        changes.may_be_initializing && std::ranges::any_of(partitions, is_new);
    return changes.may_be_initializing;
}

TopicPartitionState* Assignment::find(const TopicPartition& partition) const {
    const auto found = partitions.find(partition);
    return found == partitions.end() ? nullptr : found->second.get();
}

TopicPartitionState& Assignment::add(const TopicPartition& partition, Metadata& metadata) {
    constexpr std::uint64_t kVersionsOfOneAssignment = std::uint64_t{1} << 32;
    auto& state = partitions[partition];
    additions += 1;
    changes.may_be_initializing = true;
    state = std::make_unique<TopicPartitionState>(partition, additions * kVersionsOfOneAssignment,
                                                  changes);
    metadata.add_topic(partition.topic);
    const PartitionLeader* leader = metadata.leader(partition);
    if (leader) state->on_leader(*leader);
    // With KIP-848, the coordinator can assign a new partition that the client does not know yet.
    if (!leader && metadata.version() > 0) metadata.request_update();
    return *state;
}

void Assignment::report(ConsumerError error) {
    // Refusals repeat until rights return, faster than an application may poll.
    const bool is_repeated = rpc::is_security_error(error.code) && sim::contains(errors, error);
    if (!is_repeated) errors.push_back(std::move(error));
    arrived.notify_all();
}

}  // namespace assize::model::client
