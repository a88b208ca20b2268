#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/containers.h"
#include "sim/id.h"
#include "sim/result.h"

namespace assize::model {

// Kafka's ids and numbers, each with its own type. Values that Kafka encodes as -1 ("no leader",
// "no epoch") are std::optional here; only `wire` uses -1.

/// Id of a node of the cluster. Brokers and controllers share one range.
using BrokerId = sim::Id<struct BrokerIdTag, std::int32_t>;
/// Identifies a registration of a broker: the offset of its record in the metadata log.
using BrokerEpoch = sim::Id<struct BrokerEpochTag, std::int64_t>;
/// Number of leaders that a partition (or the controller quorum) has had.
using LeaderEpoch = sim::Id<struct LeaderEpochTag, std::int32_t>;
/// Number of changes of a partition's state in the metadata log.
using PartitionEpoch = sim::Id<struct PartitionEpochTag, std::int32_t>;

using ProducerId = sim::Id<struct ProducerIdTag, std::int64_t>;
using ProducerEpoch = sim::Id<struct ProducerEpochTag, std::int16_t>;
using Sequence = sim::Id<struct SequenceTag, std::int32_t>;

/// A position in a log: offset n is before the nth record.
using Offset = sim::Id<struct OffsetTag, std::int64_t>;
/// Distance between two offsets.
using RecordCount = sim::Id<struct RecordCountTag, std::int64_t>;

constexpr Offset operator+(Offset at, RecordCount count) {
    return Offset(at.value() + count.value());
}
constexpr Offset operator-(Offset at, RecordCount count) {
    return Offset(at.value() - count.value());
}
constexpr RecordCount operator-(Offset end, Offset begin) {
    return RecordCount(end.value() - begin.value());
}
/// Returns the offset after `at`.
constexpr Offset next(Offset at) {
    return at + RecordCount(1);
}

/// An offset of a log and a leader epoch: that of the record at the offset, or, for the end of a
/// log or snapshot, that of the last record before it. Of two logs, the one with the greater end is
/// more up to date: compared by epoch, then by offset. Default: the end of an empty log.
struct LogPosition {
    LeaderEpoch epoch{0};
    Offset offset{0};

    auto operator<=>(const LogPosition&) const = default;
};

/// 128-bit id of a topic, a directory or a cluster. On the wire, zero means none.
/// The text form is Kafka's: URL-safe base64 without padding.
class Uuid {
public:
    constexpr Uuid() = default;
    constexpr Uuid(std::uint64_t most_significant, std::uint64_t least_significant)
        : most_significant_(most_significant), least_significant_(least_significant) {}

    constexpr std::uint64_t most_significant() const { return most_significant_; }
    constexpr std::uint64_t least_significant() const { return least_significant_; }
    constexpr bool is_zero() const { return *this == Uuid(); }
    constexpr auto operator<=>(const Uuid&) const = default;

private:
    std::uint64_t most_significant_ = 0;
    std::uint64_t least_significant_ = 0;
};

std::string to_string(const Uuid& uuid);
/// Returns none if the text is invalid.
std::optional<Uuid> uuid_from_string(std::string_view text);

/// Topic id of the metadata log.
inline constexpr Uuid kMetadataTopicId(0, 1);

struct TopicPartition {
    std::string topic;
    std::int32_t partition = 0;

    auto operator<=>(const TopicPartition&) const = default;
};

/// Returns Kafka's notation: "orders-0".
std::string to_string(const TopicPartition& partition);

}  // namespace assize::model
