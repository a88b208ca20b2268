#include "model/controller/decisions.h"

#include <algorithm>
#include <set>
#include <utility>

#include "model/controller/leadership_updates.h"
#include "model/controller/partition_change.h"
#include "model/metadata/replay.h"
#include "model/planted_bug_list.h"
#include "sim/invariant.h"

namespace assize::model::controller {

namespace {

using Wanted = wire::AlterPartitionRequest::Topic::Partition;
using ResponsePartition = wire::AlterPartitionResponse::Topic::Partition;
using metadata::LeaderRecoveryState;

constexpr std::int8_t kRecovered = static_cast<std::int8_t>(LeaderRecoveryState::kRecovered);
constexpr std::int8_t kRecovering = static_cast<std::int8_t>(LeaderRecoveryState::kRecovering);

struct Member {
    BrokerId broker;
    std::int64_t epoch;  // -1: any.
};

std::vector<Member> isr_of(const Wanted& wanted) {
    std::vector<Member> isr;
    for (std::int32_t id : wanted.new_isr) isr.push_back({BrokerId(id), -1});
    for (const auto& each : wanted.new_isr_with_epochs) {
        isr.push_back({BrokerId(each.broker_id), each.broker_epoch});
    }
    return isr;
}

bool is_eligible(const ClusterView& view, const Member& member) {
    const BrokerRegistration* broker = view.image.broker(member.broker);
    const bool is_any_epoch =
        member.epoch == -1 || view.config.bug == PlantedBug::kAlterPartitionWithoutBrokerEpoch;
    return broker && broker->is_active() && (is_any_epoch || broker->epoch.value() == member.epoch);
}

// Each check relies on the earlier ones: docs/internals/rules.md#changes-of-the-isr.
ErrorCode validate(const ClusterView& view, BrokerId sender, const PartitionRegistration& partition,
                   const Wanted& wanted, const std::vector<Member>& isr) {
    // A leader with newer epochs has received metadata from a newer controller.
    if (wanted.leader_epoch > partition.leader_epoch.value() ||
        wanted.partition_epoch > partition.partition_epoch.value()) {
        return ErrorCode::kNotController;
    }
    if (wanted.leader_epoch < partition.leader_epoch.value()) {
        return ErrorCode::kFencedLeaderEpoch;
    }
    if (partition.leader != sender) return ErrorCode::kInvalidRequest;
    if (wanted.partition_epoch < partition.partition_epoch.value()) {
        return ErrorCode::kInvalidUpdateVersion;
    }

    BrokerIds members;
    for (const Member& member : isr) members.push_back(member.broker);
    if (metadata::has_duplicates(members) || !metadata::is_subset(members, partition.replicas) ||
        !metadata::contains(members, sender)) {
        return ErrorCode::kInvalidRequest;
    }
    if (wanted.leader_recovery_state != kRecovered && wanted.leader_recovery_state != kRecovering) {
        return ErrorCode::kInvalidRequest;
    }
    if (wanted.leader_recovery_state == kRecovering &&
        (members.size() > 1 ||
         partition.leader_recovery_state == LeaderRecoveryState::kRecovered)) {
        return ErrorCode::kInvalidRequest;
    }
    const bool eligible = std::all_of(
        isr.begin(), isr.end(), [&](const Member& member) { return is_eligible(view, member); });
    return eligible ? ErrorCode::kNone : ErrorCode::kIneligibleReplica;
}

void describe(const PartitionRegistration& partition, ResponsePartition& response) {
    response.leader_id = partition.leader ? partition.leader->value() : -1;
    response.leader_epoch = partition.leader_epoch.value();
    response.isr = metadata::to_wire(partition.isr);
    response.leader_recovery_state = static_cast<std::int8_t>(partition.leader_recovery_state);
    response.partition_epoch = partition.partition_epoch.value();
}

void alter(const ClusterView& view, BrokerId sender, const PartitionRef& partition,
           const Wanted& wanted, ResponsePartition& response,
           std::vector<MetadataRecord>& records) {
    const std::vector<Member> isr = isr_of(wanted);
    response.error_code = validate(view, sender, partition.registration, wanted, isr);
    if (response.error_code != ErrorCode::kNone) return;

    const ElectionRules rules = election_rules(view, partition.topic);
    PartitionChangeBuilder builder(view, partition, Liveness{.image = view.image}, rules.min_isr);
    if (rules.unclean) builder.election = Election::kUnclean;
    builder.isr.clear();
    for (const Member& member : isr) builder.isr.push_back(member.broker);
    builder.leader_recovery_state = LeaderRecoveryState(wanted.leader_recovery_state);
    const auto change = builder.build();
    if (!change) return describe(partition.registration, response);

    records.push_back(*change);
    const auto after = metadata::merge(partition.registration, *change);
    INVARIANT(after.has_value(), "what the controller decides fits to its image");
    // The change may complete a reassignment that moves the leader away.
    if (after->leader != sender) {
        response.error_code = ErrorCode::kNewLeaderElected;
        return;
    }
    describe(*after, response);
}

}  // namespace

Decision<ControllerResult<wire::AlterPartitionResponse>> alter_partition(
    const ClusterView& view, const wire::AlterPartitionRequest& request) {
    const auto broker =
        TRY(check_broker_epoch(view.image, request.broker_id, request.broker_epoch));

    ControllerResult<wire::AlterPartitionResponse> result;
    std::set<std::pair<Uuid, std::int32_t>> seen;
    for (const auto& topic : request.topics) {
        const bool by_id = topic.topic_name.empty();
        const TopicImage* found = by_id
                                      ? view.image.topics.find(topic.topic_id)
                                      : view.image.topics.find(std::string_view(topic.topic_name));
        auto& of_topic = result.response.topics.emplace_back();
        of_topic.topic_id = topic.topic_id;
        of_topic.topic_name = topic.topic_name;
        for (const Wanted& wanted : topic.partitions) {
            ResponsePartition& response = of_topic.partitions.emplace_back();
            response.partition_index = wanted.partition_index;
            if (!found) {
                response.error_code =
                    by_id ? ErrorCode::kUnknownTopicId : ErrorCode::kUnknownTopicOrPartition;
                continue;
            }
            const PartitionRegistration* partition = found->partition(wanted.partition_index);
            if (!partition) {
                response.error_code = ErrorCode::kUnknownTopicOrPartition;
                continue;
            }
            if (!seen.emplace(found->id, wanted.partition_index).second) {
                response.error_code = ErrorCode::kInvalidRequest;
                continue;
            }
            alter(view, broker->id, PartitionRef{*found, wanted.partition_index, *partition},
                  wanted, response, result.records);
        }
    }
    return result;
}

}  // namespace assize::model::controller
