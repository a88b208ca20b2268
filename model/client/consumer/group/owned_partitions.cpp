#include "model/client/consumer/group/owned_partitions.h"

#include "model/client/consumer/group/group_events.h"
#include "model/delay.h"
#include "model/events/group_client.h"
#include "sim/process.h"

namespace assize::model::client {

std::vector<TopicPartition> OwnedPartitions::all() const {
    return sim::keys_of(assignment_.partitions);
}

void OwnedPartitions::assign(sim::Fiber& fiber, const MemberIdentity& member,
                             const std::vector<TopicPartition>& partitions) {
    const std::int32_t generation = member.generation.value_or(-1);
    for (const TopicPartition& partition : partitions) {
        const std::string name = to_string(partition);
        fiber.incarnation().emit(
            PartitionAssigned{.group = group_,
                              .partition = name,
                              .member = member.member_id,
                              .generation = generation},
            {.changed = sim::Changed::kYes,
             .subjects = {group_subject(fiber.incarnation(), group_, generation)}});
        assignment_.add(partition, metadata_);
    }
    delay_at(fiber, DelayPoint::kRebalanceCallback);
    if (listener_) listener_->on_partitions_assigned(fiber, partitions);
    assignment_.work.notify_all();
}

void OwnedPartitions::hold(const std::vector<TopicPartition>& partitions) {
    for (const TopicPartition& partition : partitions) {
        TopicPartitionState* state = assignment_.find(partition);
        if (state) state->give_up();
    }
}

void OwnedPartitions::revoke(sim::Fiber& fiber, const MemberIdentity& member,
                             const std::vector<TopicPartition>& partitions) {
    delay_at(fiber, DelayPoint::kRebalanceCallback);
    if (listener_) listener_->on_partitions_revoked(fiber, partitions);
    remove(fiber, member, partitions, Lost::kNo);
}

void OwnedPartitions::lose(sim::Fiber& fiber, const MemberIdentity& member,
                           const std::vector<TopicPartition>& partitions) {
    if (listener_) listener_->on_partitions_lost(fiber, partitions);
    remove(fiber, member, partitions, Lost::kYes);
}

void OwnedPartitions::remove(sim::Fiber& fiber, const MemberIdentity& member,
                             const std::vector<TopicPartition>& partitions, Lost lost) {
    const std::int32_t generation = member.generation.value_or(-1);
    for (const TopicPartition& partition : partitions) {
        const std::string name = to_string(partition);
        fiber.incarnation().emit(
            PartitionRevoked{.group = group_,
                             .partition = name,
                             .member = member.member_id,
                             .generation = generation,
                             .lost = lost == Lost::kYes},
            {.changed = sim::Changed::kYes,
             .subjects = {group_subject(fiber.incarnation(), group_, generation)}});
        assignment_.partitions.erase(partition);
    }
}

}  // namespace assize::model::client
