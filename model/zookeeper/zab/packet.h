#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "model/wire/bytes.h"
#include "model/zookeeper/zab/types.h"

namespace assize::model::zookeeper::zab {

/// The packets between servers, in the order of the protocol. The comments name the members of
/// Packet that each uses.
enum class PacketType : std::uint8_t {
    // Notifications of the election, by the state of the sender. server, epoch, zxid: its vote.
    // number: its round.
    kLooking,
    kFollowing,
    kLeading,

    kFollowerInfo,  // epoch: the follower's acceptedEpoch.
    kLeaderInfo,    // epoch: the new epoch.
    kAckEpoch,      // epoch: currentEpoch, or kAcceptedBefore. zxid: last. number: last applied.

    kDiff,
    kTrunc,         // zxid: the last to keep.
    kSnap,          // zxid, bytes: a snapshot.
    kNewLeader,     // zxid: the last that was sent.
    kAckNewLeader,  // zxid: the same.
    kUpToDate,      // zxid: the last committed.

    kProposal,    // zxid, bytes. previous: the zxid before it. server, number: its origin, if any.
    kAck,         // zxid: the last on disk.
    kCommit,      // zxid: the last committed.
    kPing,        // bytes: the payload of a reply.
    kRequest,     // number: a RequestId. bytes.
    kRevalidate,  // number: a RequestId. bytes: the question, or its answer.
    kSync,        // number: a RequestId.
};

/// Returns ZooKeeper's name: "NEWLEADER". All notifications are "NOTIFICATION".
std::string_view to_string(PacketType type);

/// Epoch in the kAckEpoch of a follower that had accepted the new epoch before, perhaps from
/// another leader. Such a packet does not count for the quorum.
inline constexpr Epoch kAcceptedBefore{-1};

/// Departs: ACK and COMMIT also cover all earlier zxids.
struct Packet {
    PacketType type;
    Epoch epoch{0};
    Zxid zxid{0};
    Zxid previous{0};
    ServerId server{0};  // 0 if none.
    std::int64_t number = 0;
    wire::Bytes bytes = {};
};

/// Returns the frame of a packet: one record.
std::vector<std::byte> encode_packet(const Packet& packet);
/// Decodes a frame without its size. Returns none if it is damaged.
std::optional<Packet> decode_packet(const wire::Bytes& frame);
/// Returns the type of a whole frame, for faults that select frames. None if it is damaged.
std::optional<PacketType> packet_type_of(std::span<const std::byte> frame);

}  // namespace assize::model::zookeeper::zab
