#include "model/replication/alter_partition_manager.h"

#include "model/delay.h"
#include "model/replication/partition.h"
#include "model/wire/messages/alter_partition.h"
#include "model/wire/topic_entry.h"

namespace assize::model::replication {

using wire::ErrorCode;

void AlterPartitionManager::submit(IsrProposal proposal) {
    const Key key = key_of(proposal);
    waiting_.insert_or_assign(key, std::move(proposal));
    arrived_.notify_one();
}

void AlterPartitionManager::run(sim::Fiber& fiber) {
    for (;;) {
        while (waiting_.empty()) arrived_.wait(fiber);
        Proposals asked = std::exchange(waiting_, {});
        const wire::AlterPartitionRequest request = request_for(asked);
        delay_at(fiber, DelayPoint::kAlterPartitionSend);
        const auto response =
            controls_.alter_partition(fiber, request, fiber.after(kRequestTimeout));
        if (!response && response.error() == metadata::ControlPlaneError::kStopped) return;
        if (response && response->error_code == ErrorCode::kNone) {
            delay_at(fiber, DelayPoint::kAlterPartitionCallback);
            take_responses(fiber, *response, asked);
        }
        if (asked.empty()) continue;
        // Retries proposals that failed or got no response, except those replaced by a newer one.
        waiting_.merge(asked);
        fiber.sleep(kRetryBackoff);
    }
}

wire::AlterPartitionRequest AlterPartitionManager::request_for(const Proposals& proposals) const {
    using Topic = wire::AlterPartitionRequest::Topic;
    wire::AlterPartitionRequest request{.broker_id = broker_.value(),
                                        .broker_epoch = broker_epoch_.value()};
    for (const auto& [key, proposal] : proposals) {
        auto& topic = wire::topic_in(request.topics, key.first, &Topic::topic_id);
        auto& partition = topic.partitions.emplace_back();
        partition.partition_index = key.second;
        partition.leader_epoch = proposal.leader_epoch.value();
        partition.partition_epoch = proposal.partition_epoch.value();
        // A leader that proposes an ISR has recovered. Only the leader itself tracks RECOVERING.
        partition.leader_recovery_state =
            static_cast<std::int8_t>(metadata::LeaderRecoveryState::kRecovered);
        for (const auto& [broker, epoch] : proposal.isr) {
            const auto known = broker == broker_ ? std::optional(broker_epoch_) : epoch;
            partition.new_isr.push_back(broker.value());
            partition.new_isr_with_epochs.push_back(
                {.broker_id = broker.value(), .broker_epoch = known ? known->value() : -1});
        }
    }
    return request;
}

void AlterPartitionManager::take_responses(sim::Fiber& fiber,
                                           const wire::AlterPartitionResponse& response,
                                           Proposals& asked) {
    for (const auto& topic : response.topics) {
        for (const auto& partition : topic.partitions) {
            const auto found = asked.find({topic.topic_id, partition.partition_index});
            if (found == asked.end()) continue;
            const IsrProposal& proposal = found->second;
            const IsrResponse reply{.error = partition.error_code,
                                    .proposed_in = proposal.leader_epoch,
                                    .proposed_upon = proposal.partition_epoch,
                                    .leader_epoch = LeaderEpoch(partition.leader_epoch),
                                    .partition_epoch = PartitionEpoch(partition.partition_epoch),
                                    .isr = metadata::to_broker_ids(partition.isr)};
            const Resend again = proposal.requester->on_isr_response(reply, fiber.wall_time());
            if (again == Resend::kNo) asked.erase(found);
        }
    }
}

AlterPartitionManager::Key AlterPartitionManager::key_of(const IsrProposal& proposal) {
    return {proposal.requester->topic_id(), proposal.requester->partition().partition};
}

}  // namespace assize::model::replication
