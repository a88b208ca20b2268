#include "model/client/consumer.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/client/consumer/group/group_participant.h"
#include "sim/invariant.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::client {
namespace {

// A constant of Kafka's consumer.
constexpr std::size_t kConsumerInFlightMax = 100;

MetadataOptions options_of(const config::ConsumerConfig& config, std::optional<PlantedBug> bug) {
    MetadataOptions options = metadata_options(config);
    options.allow_auto_topic_creation = config.allow_auto_create_topics;
    options.bug = bug;
    return options;
}

ConsumerError to_consumer_error(wire::ErrorCode code) {
    return {.code = code};
}

}  // namespace

Consumer::Consumer(sim::Fiber& owner, std::vector<sim::Address> bootstrap,
                   config::ConsumerConfig config, std::optional<PlantedBug> bug)
    : config_(std::move(config)),
      incarnation_(owner.incarnation()),
      random_(owner.process().simulation().random("client").split(owner.process().name())),
      connections_(owner, std::move(bootstrap), connection_options(config_, kConsumerInFlightMax),
                   random_.split("connections")),
      metadata_(connections_, options_of(config_, bug), random_.split("metadata")),
      tasks_(owner) {
    if (config_.group_id) {
        group_ = std::make_unique<GroupParticipant>(owner, config_, connections_, metadata_,
                                                    assignment_, random_.split("group"), bug);
    }
    connections_.on_rejected_login(
        [this] { assignment_.report({.code = wire::ErrorCode::kSaslAuthenticationFailed}); });
    tasks_.spawn([this](sim::Fiber& fiber) { metadata_.run(fiber); });
    tasks_.spawn([this](sim::Fiber& fiber) { follow_leaders(fiber); });
}

Consumer::~Consumer() = default;

void Consumer::assign(const std::vector<TopicPartition>& partitions) {
    INVARIANT(!group_ || !group_->is_subscribed(), "a consumer subscribes, or is given partitions");
    auto& assigned = assignment_.partitions;
    const std::set<TopicPartition> kept(partitions.begin(), partitions.end());
    assigned.erase_if([&](const auto& entry) { return !kept.contains(entry.first); });
    for (const TopicPartition& partition : partitions) {
        if (assigned.contains(partition)) continue;
        TopicPartitionState& state = assignment_.add(partition, metadata_);
        const auto reset = reset_policy(config_);
        if (!group_ && reset) state.request_reset(*reset);
    }
    on_metadata();
}

std::vector<TopicPartition> Consumer::assignment() const {
    return sim::keys_of(assignment_.partitions);
}

void Consumer::subscribe(std::vector<std::string> topics, RebalanceListener* listener) {
    INVARIANT(group_, "only a consumer with a group.id subscribes");
    group_->subscribe({.topics = {topics.begin(), topics.end()}, .listener = listener});
}

void Consumer::subscribe_pattern(std::string pattern, RebalanceListener* listener) {
    INVARIANT(group_, "only a consumer with a group.id subscribes");
    group_->subscribe({.pattern = std::move(pattern), .listener = listener});
}

void Consumer::seek(const TopicPartition& partition, Offset offset) {
    seek(partition, OffsetAndMetadata{.offset = offset});
}

void Consumer::seek(const TopicPartition& partition, const OffsetAndMetadata& offset) {
    assigned(partition).resume_at(incarnation_, offset, PositionReason::kSeek, metadata_);
    assignment_.work.notify_all();
}

const std::string& Consumer::committed_metadata(const TopicPartition& partition) {
    return assigned(partition).committed_metadata();
}

void Consumer::seek_to(const TopicPartition& partition, const config::AutoOffsetReset& to) {
    assigned(partition).request_reset(to);
    assignment_.work.notify_all();
}

std::optional<Offset> Consumer::position(sim::Fiber& fiber, const TopicPartition& partition) {
    return position(fiber, partition, fiber.after(config_.default_api_timeout));
}

std::optional<Offset> Consumer::position(sim::Fiber& fiber, const TopicPartition& partition,
                                         sim::Deadline deadline) {
    const auto has_position = [&] {
        const FetchState state = assigned(partition).state();
        return state == FetchState::kFetching || state == FetchState::kAwaitValidation;
    };
    while (!has_position()) {
        if (group_) group_->positions().look_up();
        const sim::Wake wake = assignment_.arrived.wait(fiber, deadline);
        if (wake != sim::Wake::kSignalled && !has_position()) return std::nullopt;
    }
    return assigned(partition).position();
}

void Consumer::pause(const TopicPartition& partition) {
    assigned(partition).set_paused(true);
}

void Consumer::resume(const TopicPartition& partition) {
    assigned(partition).set_paused(false);
    assignment_.work.notify_all();
    assignment_.arrived.notify_all();
}

sim::Result<std::vector<PartitionRecords>, ConsumerError> Consumer::poll(sim::Fiber& fiber,
                                                                         sim::Duration timeout) {
    TRY(check_positions());
    const sim::Deadline deadline = fiber.after(timeout);
    for (;;) {
        if (group_) {
            const auto polled = group_->poll(fiber, deadline);
            if (!polled) return sim::Failure(ConsumerError{.code = polled.error()});
            if (group_->identity().generation) last_membership_ = group_->identity();
        }
        auto collected = collect(fiber);
        if (collected && config_.interceptor) {
            for (PartitionRecords& some : *collected) {
                config_.interceptor->on_consume(some.partition, some.records);
            }
        }
        if (!collected || !collected->empty() || deadline.instant() <= fiber.now()) {
            return collected;
        }
        await_something(fiber, deadline);
    }
}

// Without a group, only auto.offset.reset can set a missing position.
sim::Result<void, ConsumerError> Consumer::check_positions() {
    if (group_ || !assignment_.is_initializing()) return {};
    for (const auto& [partition, state] : assignment_.partitions) {
        if (state->state() != FetchState::kInitializing) continue;
        return sim::Failure(
            ConsumerError{.code = wire::ErrorCode::kOffsetOutOfRange, .partition = partition});
    }
    return {};
}

void Consumer::await_something(sim::Fiber& fiber, sim::Deadline deadline) {
    if (group_) deadline = std::min(deadline, group_->next_poll(fiber.now()));
    assignment_.arrived.wait_until(fiber, deadline, [&] {
        return has_fetched_data() || (group_ && group_->needs_poll(fiber.now()));
    });
}

Consumer::CommitResult Consumer::commit_sync(sim::Fiber& fiber) {
    INVARIANT(group_, "only a consumer with a group.id commits");
    return commit_sync(fiber, group_->commits().consumed());
}

Consumer::CommitResult Consumer::commit_sync(sim::Fiber& fiber, const Offsets& offsets) {
    INVARIANT(group_, "only a consumer with a group.id commits");
    const auto committed = group_->commits().commit(fiber, offsets, CommitTrigger::kSync,
                                                    fiber.after(config_.default_api_timeout));
    return committed.map_error(to_consumer_error);
}

void Consumer::commit_async(sim::Fiber& fiber, std::optional<Offsets> offsets, OnCommitted done) {
    INVARIANT(group_, "only a consumer with a group.id commits");
    if (!offsets) offsets = group_->commits().consumed();
    group_->commits().commit_async(fiber, *offsets, CommitTrigger::kAsync,
                                   [done = std::move(done)](const OffsetCommits::Result& result) {
                                       if (done) done(result.map_error(to_consumer_error));
                                   });
}

sim::Result<FetchedOffsets, ConsumerError> Consumer::committed(
    sim::Fiber& fiber, const std::vector<TopicPartition>& partitions) {
    INVARIANT(group_, "only a consumer with a group.id has committed offsets");
    return group_->positions()
        .fetch(fiber, partitions, fiber.after(config_.default_api_timeout))
        .map_error(to_consumer_error);
}

void Consumer::close(sim::Fiber& fiber, sim::Duration timeout) {
    if (!group_) return;
    const sim::Deadline deadline = fiber.after(timeout);
    group_->commits().commit_before_end(fiber, deadline);
    group_->unsubscribe(fiber, deadline, "the consumer is closed");
}

GroupMetadata Consumer::group_metadata() const {
    INVARIANT(group_, "only a consumer with a group.id has group metadata");
    const MemberIdentity now = group_->identity();
    const MemberIdentity& member = now.generation ? now : last_membership_;
    return {.group_id = *config_.group_id,
            .generation = member.generation.value_or(-1),
            .member_id = member.member_id,
            .instance_id = config_.group_instance_id};
}

TopicPartitionState& Consumer::assigned(const TopicPartition& partition) {
    TopicPartitionState* state = assignment_.find(partition);
    INVARIANT(state, "a consumer is asked about a partition that it is assigned");
    return *state;
}

sim::Result<std::vector<PartitionRecords>, ConsumerError> Consumer::collect(sim::Fiber& fiber) {
    if (!assignment_.errors.empty()) {
        ConsumerError error = std::move(assignment_.errors.front());
        assignment_.errors.pop_front();
        return sim::Failure(std::move(error));
    }
    std::vector<PartitionRecords> collected;
    auto& partitions = assignment_.partitions;
    auto left = static_cast<std::size_t>(config_.max_poll_records);
    bool taken = false;
    polled_first_ += 1;
    auto turn = partitions.begin();
    if (!partitions.empty()) {
        std::advance(turn, static_cast<std::ptrdiff_t>(polled_first_ % partitions.size()));
    }
    for (std::size_t i = 0; i < partitions.size() && left > 0; ++i) {
        TopicPartitionState& state = *turn->second;
        if (++turn == partitions.end()) turn = partitions.begin();
        if (state.paused() || !state.has_fetched()) continue;
        auto records = state.take(incarnation_, left);
        taken = true;
        if (!records) {
            state.back_off(fiber.now() + config_.retry_backoff);
            assignment_.report({.code = records.error(), .partition = state.partition()});
            continue;
        }
        left -= records->size();
        if (!records->empty()) collected.push_back({state.partition(), std::move(*records)});
    }
    if (taken) assignment_.work.notify_all();
    return collected;
}

bool Consumer::has_fetched_data() const {
    if (!assignment_.errors.empty()) return true;
    return std::ranges::any_of(assignment_.partitions, [](const auto& entry) {
        return entry.second->has_fetched() && !entry.second->paused();
    });
}

void Consumer::follow_leaders(sim::Fiber& fiber) {
    for (;;) {
        on_metadata();
        metadata_.await_update(fiber, sim::Deadline::never());
    }
}

void Consumer::on_metadata() {
    if (metadata_.take_denial()) {
        assignment_.report({.code = wire::ErrorCode::kTopicAuthorizationFailed});
    }
    bool leaderless = false;
    for (const auto& [partition, state] : assignment_.partitions) {
        const PartitionLeader* leader = metadata_.leader(partition);
        if (leader) state->on_leader(*leader);
        // A topic that was created again may have fewer partitions.
        if (!leader && metadata_.topic_id(partition.topic)) state->on_leader({});
        leaderless = leaderless || !leader || !leader->broker;
    }
    for (const BrokerId broker : metadata_.brokers()) add_node(broker);
    if (leaderless && metadata_.version() > 0) metadata_.request_update();
    assignment_.work.notify_all();
}

void Consumer::add_node(BrokerId broker) {
    if (nodes_.contains(broker)) return;
    const auto connection = connections_.to(broker);
    if (!connection) return;
    auto node = std::make_unique<Node>(
        Node{NodeFetcher(broker, config_, connection, assignment_, metadata_),
             PositionKeeper(broker, config_, connection, assignment_, metadata_)});
    Node* added = node.get();
    nodes_.emplace(broker, std::move(node));
    tasks_.spawn([added](sim::Fiber& fiber) { added->fetcher.run(fiber); });
    tasks_.spawn([added](sim::Fiber& fiber) { added->positions.run(fiber); });
}

}  // namespace assize::model::client
