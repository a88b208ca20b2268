#include "model/client/consumer/group/group_participant.h"

#include <algorithm>
#include <utility>

#include "model/client/consumer/group/classic_membership.h"
#include "model/client/consumer/group/modern_membership.h"

namespace assize::model::client {
namespace {

// Kafka's client adds this to the timeout of a JoinGroup request, which can last as long as a
// rebalance.
constexpr sim::Duration kJoinGroupTimeoutLapse = sim::Duration::seconds(5);

CoordinatorOptions coordinator_options(const config::ConsumerConfig& config) {
    return {.backoff = Backoff(config.retry_backoff, config.retry_backoff_max),
            .request_timeout = config.request_timeout,
            .request_timeout_max = std::max(config.request_timeout,
                                            config.max_poll_interval + kJoinGroupTimeoutLapse)};
}

std::unique_ptr<Coordinator> zookeeper_offsets(sim::Fiber& owner,
                                               const config::ConsumerConfig& config,
                                               Connections& connections, sim::Random random) {
    if (config.offsets_storage == config::OffsetsStorage::kKafka) return nullptr;
    CoordinatorOptions options = coordinator_options(config);
    options.storage = config.offsets_storage;
    return std::make_unique<Coordinator>(owner, connections, *config.group_id, options, random);
}

}  // namespace

GroupParticipant::GroupParticipant(sim::Fiber& owner, const config::ConsumerConfig& config,
                                   Connections& connections, Metadata& metadata,
                                   Assignment& assignment, sim::Random random,
                                   std::optional<PlantedBug> bug)
    : config_(config),
      metadata_(metadata),
      coordinator_(owner, connections, *config.group_id, coordinator_options(config),
                   random.split("coordinator")),
      zookeeper_offsets_(zookeeper_offsets(owner, config, connections, random.split("zookeeper"))),
      owned_(*config.group_id, assignment, metadata),
      commits_(config, offset_store(), assignment, tasks_, random.split("commits"), bug),
      positions_(config, offset_store(), metadata, assignment, tasks_, random.split("positions"),
                 bug),
      tasks_(owner) {
    const GroupContext context{.config = config_,
                               .coordinator = coordinator_,
                               .metadata = metadata_,
                               .assignment = assignment,
                               .subscription = subscription_,
                               .owned = owned_,
                               .commits = commits_,
                               .tasks = tasks_,
                               .bug = bug};
    if (config.group_protocol == config::GroupProtocol::kConsumer) {
        // A process that starts again is a new member, with another id (KIP-1082).
        const auto incarnation = owner.incarnation().id().value();
        membership_ =
            std::make_unique<ModernMembership>(owner, context, random.split("member", incarnation));
    } else {
        membership_ = std::make_unique<ClassicMembership>(owner, context, random.split("member"));
    }
    commits_.restart_interval(owner.now());
}

void GroupParticipant::subscribe(Subscription subscription) {
    subscription_ = std::move(subscription);
    owned_.set_listener(subscription_.listener);
    for (const std::string& topic : subscription_.topics) metadata_.add_topic(topic);
    if (subscription_.pattern) metadata_.add_all_topics();
    is_subscribed_ = true;
    commits_.act_for(membership_.get());
    positions_.act_for(membership_.get());
}

void GroupParticipant::unsubscribe(sim::Fiber& fiber, sim::Deadline deadline,
                                   const std::string& reason) {
    if (!is_subscribed_) return;
    membership_->leave(fiber, deadline, reason);
    is_subscribed_ = false;
    is_settled_ = true;
    subscription_ = Subscription();
    owned_.set_listener(nullptr);
    commits_.act_for(nullptr);
    positions_.act_for(nullptr);
}

sim::Result<void, wire::ErrorCode> GroupParticipant::poll(sim::Fiber& fiber,
                                                          sim::Deadline deadline) {
    commits_.call_back();
    if (is_subscribed_) {
        const auto settled = membership_->poll(fiber, deadline);
        is_settled_ = settled.value_or(false);
        if (!settled) return sim::Failure(settled.error());
    }
    if (is_settled_) commits_.commit_if_due(fiber);
    positions_.look_up();
    return {};
}

bool GroupParticipant::needs_poll(sim::MonotonicInstant now) {
    return commits_.has_done() || positions_.needs_look_up() ||
           (is_subscribed_ && membership_->needs_poll(now));
}

sim::Deadline GroupParticipant::next_poll(sim::MonotonicInstant now) const {
    sim::Deadline next = is_settled_ ? commits_.next_commit() : sim::Deadline::never();
    if (!is_subscribed_) return next;
    // A long poll() must not count as an application that has stopped polling.
    // With an interval of 0, poll() would spin: here it takes no time, unlike in Kafka.
    const sim::Deadline still_there = sim::Deadline::at(
        now + std::max(config_.heartbeat_interval, sim::Duration::milliseconds(1)));
    return std::min({next, membership_->next_poll(), still_there});
}

MemberIdentity GroupParticipant::identity() const {
    return is_subscribed_ ? membership_->identity() : MemberIdentity();
}

}  // namespace assize::model::client
