#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "model/group/assignors/client_assignor.h"
#include "model/wire/bytes.h"
#include "model/wire/messages/consumer_protocol_assignment.h"
#include "model/wire/messages/consumer_protocol_subscription.h"

namespace assize::model::group {

// Messages that consumers exchange through a classic group. The coordinator decodes them only when
// it converts the group to the new protocol. Each message begins with its version, 16 bits. Source:
// Kafka, ConsumerProtocol.

/// Encodes a subscription; by default in the newest version.
wire::Bytes encode_subscription(
    const wire::ConsumerProtocolSubscription& subscription,
    std::int16_t version = wire::ConsumerProtocolSubscription::kVersionMax);
wire::Bytes encode_assignment(const wire::ConsumerProtocolAssignment& assignment,
                              std::int16_t version = wire::ConsumerProtocolAssignment::kVersionMax);

/// Decodes a message; a newer version is read as the newest known one. Returns none if it is
/// invalid.
std::optional<wire::ConsumerProtocolSubscription> decode_subscription(const wire::Bytes& bytes);
std::optional<wire::ConsumerProtocolAssignment> decode_assignment(const wire::Bytes& bytes);

/// Returns the assignment of these partitions, sorted by topic, without user data.
wire::ConsumerProtocolAssignment to_assignment(std::vector<TopicPartition> partitions);
std::vector<TopicPartition> partitions_of(const wire::ConsumerProtocolAssignment& assignment);
/// Returns the partitions in the form in which a subscription lists those that the member owns.
std::vector<wire::ConsumerProtocolSubscription::OwnedPartition> to_owned_partitions(
    std::vector<TopicPartition> partitions);

/// The partitions that a member was assigned, and the generation of that assignment.
struct PreviousAssignment {
    std::vector<TopicPartition> partitions;
    std::optional<std::int32_t> generation;
};

/// Encodes the user data of the assignor `sticky`, which contains the member's previous assignment:
/// it owns no partition when it joins. Source: StickyAssignor.
wire::Bytes encode_sticky_user_data(const PreviousAssignment& previous);
/// Returns an empty assignment if the bytes are invalid.
PreviousAssignment decode_sticky_user_data(const wire::Bytes& user_data);

/// Returns the fields of a subscription that an assignor uses. `sticky` reads the previous
/// assignment from the user data, the others from the fields of the message.
MemberSubscription to_subscription(const wire::ConsumerProtocolSubscription& message,
                                   const std::optional<std::string>& instance_id,
                                   std::string_view assignor);

}  // namespace assize::model::group
