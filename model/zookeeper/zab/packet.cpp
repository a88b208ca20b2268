#include "model/zookeeper/zab/packet.h"

#include <array>

#include "model/zookeeper/zab/record.h"

namespace assize::model::zookeeper::zab {

namespace {

constexpr auto kPacketNames = std::to_array<std::string_view>(
    {"NOTIFICATION", "NOTIFICATION", "NOTIFICATION", "FOLLOWERINFO", "LEADERINFO", "ACKEPOCH",
     "DIFF", "TRUNC", "SNAP", "NEWLEADER", "ACK", "UPTODATE", "PROPOSAL", "ACK", "COMMIT", "PING",
     "REQUEST", "REVALIDATE", "SYNC"});
static_assert(kPacketNames.size() == static_cast<std::size_t>(PacketType::kSync) + 1);

}  // namespace

std::string_view to_string(PacketType type) {
    return kPacketNames[static_cast<std::size_t>(type)];
}

std::vector<std::byte> encode_packet(const Packet& packet) {
    std::vector<std::byte> frame;
    append_record(
        frame,
        {static_cast<std::int64_t>(packet.type), packet.epoch.value(), packet.zxid.value(),
         packet.previous.value(), packet.server.value(), packet.number},
        packet.bytes.span());
    return frame;
}

std::optional<Packet> decode_packet(const wire::Bytes& frame) {
    std::array<std::int64_t, 6> numbers{};
    const auto bytes = open_record(frame, numbers);
    const auto [type, epoch, zxid, previous, server, number] = numbers;
    if (!bytes || type < 0 || type >= std::ssize(kPacketNames)) return std::nullopt;
    return Packet{.type = static_cast<PacketType>(type),
                  .epoch = Epoch(static_cast<std::int32_t>(epoch)),
                  .zxid = Zxid(zxid),
                  .previous = Zxid(previous),
                  .server = ServerId(static_cast<std::int32_t>(server)),
                  .number = number,
                  .bytes = *bytes};
}

std::optional<PacketType> packet_type_of(std::span<const std::byte> frame) {
    if (frame.size() < kRecordSizeBytes) return std::nullopt;
    const auto packet = decode_packet(wire::Bytes::copy_of(frame.subspan(kRecordSizeBytes)));
    return packet ? std::optional(packet->type) : std::nullopt;
}

}  // namespace assize::model::zookeeper::zab
