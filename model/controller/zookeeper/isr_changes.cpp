#include <algorithm>
#include <utility>

#include "model/controller/zookeeper/events.h"
#include "model/controller/zookeeper/request_batch.h"
#include "model/planted_bug_list.h"
#include "model/znodes/paths.h"

namespace assize::model::zk_controller {

namespace {

using metadata::LeaderRecoveryState;

LeaderAndIsr proposal_of(const wire::AlterPartitionRequest::Topic::Partition& entry,
                         BrokerId leader) {
    // A version has only one of the two lists. Broker epochs are not compared (KIP-903 is KRaft's).
    BrokerIds isr = metadata::to_broker_ids(entry.new_isr);
    for (const auto& member : entry.new_isr_with_epochs) isr.emplace_back(member.broker_id);
    return {.leader = leader,
            .leader_epoch = LeaderEpoch(entry.leader_epoch),
            .isr = std::move(isr),
            .recovery = entry.leader_recovery_state == 0 ? LeaderRecoveryState::kRecovered
                                                         : LeaderRecoveryState::kRecovering,
            .partition_epoch = PartitionEpoch(entry.partition_epoch)};
}

/// Returns the answer to a proposal that is not written, which is kNone if it repeats the state.
std::optional<ErrorCode> respond_at_once(Context& context, const TopicPartition& name,
                                         const LeaderAndIsr& proposal, std::int16_t version) {
    const ControlledPartition* partition = context.find(name);
    if (!partition || !partition->leadership) return ErrorCode::kUnknownTopicOrPartition;
    const LeaderAndIsr& current = *partition->leadership;
    // The leader has heard from a later controller.
    if (proposal.partition_epoch > current.partition_epoch ||
        proposal.leader_epoch > current.leader_epoch)
        return ErrorCode::kNotController;
    if (proposal.leader_epoch < current.leader_epoch) return ErrorCode::kFencedLeaderEpoch;
    if (proposal.leader == current.leader && proposal.isr == current.isr &&
        proposal.recovery == current.recovery)
        return ErrorCode::kNone;
    if (proposal.partition_epoch < current.partition_epoch) return ErrorCode::kInvalidUpdateVersion;
    if (proposal.recovery == LeaderRecoveryState::kRecovering &&
        (proposal.isr.size() > 1 || current.recovery == LeaderRecoveryState::kRecovered))
        return ErrorCode::kInvalidRequest;
    if (!std::ranges::all_of(proposal.isr, [&](BrokerId id) { return context.is_live(id); }))
        return version > 1 ? ErrorCode::kIneligibleReplica : ErrorCode::kOperationNotAttempted;
    return std::nullopt;
}

ErrorCode error_code_of(znodes::Error outcome) {
    if (outcome == znodes::Error::kOk) return ErrorCode::kNone;
    return outcome == znodes::Error::kBadVersion ? ErrorCode::kInvalidUpdateVersion
                                                 : ErrorCode::kUnknownServerError;
}

void describe_state(wire::AlterPartitionResponse::Topic::Partition& response,
                    const LeaderAndIsr& state) {
    response.leader_id = state.leader ? state.leader->value() : -1;
    response.leader_epoch = state.leader_epoch.value();
    response.isr = metadata::to_wire(state.isr);
    response.leader_recovery_state = static_cast<std::int8_t>(state.recovery);
    response.partition_epoch = state.partition_epoch.value();
}

}  // namespace

AlteredPartitions on_alter_partition(sim::Fiber& fiber, Term& term,
                                     const wire::AlterPartitionRequest& request,
                                     std::int16_t version) {
    Context& context = term.context;
    const auto broker = context.brokers.find(BrokerId(request.broker_id));
    if (broker == context.brokers.end() || (broker->second.epoch.value() != request.broker_epoch &&
                                            !term.has_bug(PlantedBug::kNoBrokerEpochs)))
        return {.response = {.error_code = ErrorCode::kStaleBrokerEpoch}};

    const auto name_of = [&](const wire::AlterPartitionRequest::Topic& topic) {
        return version > 1 ? context.topic_name(topic.topic_id) : &topic.topic_name;
    };
    Partitions asked;
    std::map<TopicPartition, ErrorCode> errors;
    States changes;
    for (const auto& topic : request.topics) {
        if (!name_of(topic)) continue;
        for (const auto& entry : topic.partitions) {
            const TopicPartition& name =
                asked.emplace_back(TopicPartition{*name_of(topic), entry.partition_index});
            LeaderAndIsr proposal = proposal_of(entry, broker->first);
            if (const auto error = respond_at_once(context, name, proposal, version)) {
                errors[name] = *error;
            } else {
                changes.insert_or_assign(name, std::move(proposal));
            }
        }
    }
    term.reason = "alter_partition";
    for (const auto& [name, outcome] : term.write_states(fiber, std::move(changes)))
        errors[name] = error_code_of(outcome);
    send_update_metadata(term, context.broker_ids(), asked);

    AlteredPartitions result{.response = {}};
    for (const auto& topic : request.topics) {
        auto& responses = result.response.topics.emplace_back();
        responses.topic_name = topic.topic_name;
        responses.topic_id = topic.topic_id;
        for (const auto& entry : topic.partitions) {
            auto& response = responses.partitions.emplace_back();
            response.partition_index = entry.partition_index;
            response.error_code = ErrorCode::kUnknownTopicId;
            if (!name_of(topic)) continue;
            const TopicPartition name{*name_of(topic), entry.partition_index};
            response.error_code = errors.at(name);
            if (response.error_code != ErrorCode::kNone) continue;
            describe_state(response, *context.at(name).leadership);
            result.accepted.push_back(name);
        }
    }
    return result;
}

void on_isr_change_notification(sim::Fiber& fiber, Term& term) {
    const auto names = term.watch_children(fiber, znodes::kIsrChangesPath);
    if (!names) return;
    Partitions changed;
    for (const Reply& reply : term.read_children(fiber, znodes::kIsrChangesPath, *names))
        for (const TopicPartition& name :
             znodes::decode_partitions(reply.data).value_or(Partitions()))
            if (term.context.find(name)) changed.push_back(name);
    if (!changed.empty() && term.refresh_states(fiber, changed)) {
        send_update_metadata(term, term.context.broker_ids(), changed);
        complete_reassignments(fiber, term, changed);
    }
    term.delete_children(fiber, znodes::kIsrChangesPath, *names);
}

}  // namespace assize::model::zk_controller
