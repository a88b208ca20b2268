#include "model/config/value.h"

#include <fmt/format.h>

#include <array>
#include <charconv>

#include "model/config/decimal.h"
#include "model/config/iso_duration.h"
#include "model/config/words.h"

namespace assize::model::config {

using namespace sim::literals;

namespace {

template <class E>
std::string_view name_of(E value) {
    for (const auto& [each, name] : names<E>()) {
        if (each == value) return name;
    }
    return "unknown";
}

constexpr std::array kAcks = {
    std::pair{Acks::kAll, std::string_view("all")},
    std::pair{Acks::kAll, std::string_view("-1")},
    std::pair{Acks::kNone, std::string_view("0")},
    std::pair{Acks::kLeader, std::string_view("1")},
};
constexpr std::array kCompressionTypes = {
    std::pair{CompressionType::kNone, std::string_view("none")},
    std::pair{CompressionType::kNone, std::string_view("uncompressed")},
    std::pair{CompressionType::kGzip, std::string_view("gzip")},
    std::pair{CompressionType::kSnappy, std::string_view("snappy")},
    std::pair{CompressionType::kLz4, std::string_view("lz4")},
    std::pair{CompressionType::kZstd, std::string_view("zstd")},
    std::pair{CompressionType::kProducer, std::string_view("producer")},
};
constexpr std::array kMessageTimestampTypes = {
    std::pair{MessageTimestampType::kCreateTime, std::string_view("CreateTime")},
    std::pair{MessageTimestampType::kLogAppendTime, std::string_view("LogAppendTime")},
};
constexpr std::array kCleanupPolicies = {
    std::pair{CleanupPolicy::kDelete, std::string_view("delete")},
    std::pair{CleanupPolicy::kCompact, std::string_view("compact")},
    std::pair{CleanupPolicy::kCompactAndDelete, std::string_view("compact,delete")},
    std::pair{CleanupPolicy::kNone, std::string_view("")},
};
constexpr std::array kAutoOffsetResets = {
    std::pair{AutoOffsetReset::kLatest, std::string_view("latest")},
    std::pair{AutoOffsetReset::kEarliest, std::string_view("earliest")},
    std::pair{AutoOffsetReset::kNone, std::string_view("none")},
};
constexpr std::string_view kByDuration = "by_duration:";
constexpr std::array kSecurityProtocols = {
    std::pair{SecurityProtocol::kPlaintext, std::string_view("PLAINTEXT")},
    std::pair{SecurityProtocol::kSsl, std::string_view("SSL")},
    std::pair{SecurityProtocol::kSaslPlaintext, std::string_view("SASL_PLAINTEXT")},
    std::pair{SecurityProtocol::kSaslSsl, std::string_view("SASL_SSL")},
};
constexpr std::array kSslClientAuths = {
    std::pair{SslClientAuth::kNone, std::string_view("none")},
    std::pair{SslClientAuth::kRequested, std::string_view("requested")},
    std::pair{SslClientAuth::kRequired, std::string_view("required")},
};
constexpr std::array kMetadataRecoveryStrategies = {
    std::pair{MetadataRecoveryStrategy::kRebootstrap, std::string_view("rebootstrap")},
    std::pair{MetadataRecoveryStrategy::kNone, std::string_view("none")},
};
constexpr std::array kIsolationLevels = {
    std::pair{IsolationLevel::kReadUncommitted, std::string_view("read_uncommitted")},
    std::pair{IsolationLevel::kReadCommitted, std::string_view("read_committed")},
};
constexpr std::array kGroupProtocols = {
    std::pair{GroupProtocol::kClassic, std::string_view("classic")},
    std::pair{GroupProtocol::kConsumer, std::string_view("consumer")},
};
constexpr std::array kOffsetsStorages = {
    std::pair{OffsetsStorage::kKafka, std::string_view("kafka")},
    std::pair{OffsetsStorage::kZooKeeper, std::string_view("zookeeper")},
};
constexpr std::string_view kClassesOfAssignors = "org.apache.kafka.clients.consumer.";
constexpr std::array kAssignors = {
    std::pair{Assignor::kRange, std::string_view("range")},
    std::pair{Assignor::kRoundRobin, std::string_view("roundrobin")},
    std::pair{Assignor::kSticky, std::string_view("sticky")},
    std::pair{Assignor::kCooperativeSticky, std::string_view("cooperative-sticky")},
    std::pair{Assignor::kRange,
              std::string_view("org.apache.kafka.clients.consumer.RangeAssignor")},
    std::pair{Assignor::kRoundRobin,
              std::string_view("org.apache.kafka.clients.consumer.RoundRobinAssignor")},
    std::pair{Assignor::kSticky,
              std::string_view("org.apache.kafka.clients.consumer.StickyAssignor")},
    std::pair{Assignor::kCooperativeSticky,
              std::string_view("org.apache.kafka.clients.consumer.CooperativeStickyAssignor")},
};
constexpr std::array kProcessRoles = {
    std::pair{ProcessRoles::kBroker, std::string_view("broker")},
    std::pair{ProcessRoles::kController, std::string_view("controller")},
    std::pair{ProcessRoles::kBrokerAndController, std::string_view("broker,controller")},
    std::pair{ProcessRoles::kBrokerAndController, std::string_view("controller,broker")},
};
constexpr std::array kReplicaSelectors = {
    std::pair{ReplicaSelector::kLeader, std::string_view("")},
    std::pair{ReplicaSelector::kRackAware,
              std::string_view("org.apache.kafka.common.replica.RackAwareReplicaSelector")},
};
constexpr std::array kGroupMigrationPolicies = {
    std::pair{GroupMigrationPolicy::kDisabled, std::string_view("disabled")},
    std::pair{GroupMigrationPolicy::kUpgrade, std::string_view("upgrade")},
    std::pair{GroupMigrationPolicy::kDowngrade, std::string_view("downgrade")},
    std::pair{GroupMigrationPolicy::kBidirectional, std::string_view("bidirectional")},
};

}  // namespace

template <>
std::span<const std::pair<Acks, std::string_view>> names() {
    return kAcks;
}
template <>
std::span<const std::pair<CompressionType, std::string_view>> names() {
    return kCompressionTypes;
}
template <>
std::span<const std::pair<MessageTimestampType, std::string_view>> names() {
    return kMessageTimestampTypes;
}
template <>
std::span<const std::pair<CleanupPolicy, std::string_view>> names() {
    return kCleanupPolicies;
}
template <>
std::span<const std::pair<SecurityProtocol, std::string_view>> names() {
    return kSecurityProtocols;
}
template <>
std::span<const std::pair<SslClientAuth, std::string_view>> names() {
    return kSslClientAuths;
}
template <>
std::span<const std::pair<MetadataRecoveryStrategy, std::string_view>> names() {
    return kMetadataRecoveryStrategies;
}
template <>
std::span<const std::pair<IsolationLevel, std::string_view>> names() {
    return kIsolationLevels;
}
template <>
std::span<const std::pair<GroupProtocol, std::string_view>> names() {
    return kGroupProtocols;
}
template <>
std::span<const std::pair<OffsetsStorage, std::string_view>> names() {
    return kOffsetsStorages;
}
template <>
std::span<const std::pair<Assignor, std::string_view>> names() {
    return kAssignors;
}
template <>
std::span<const std::pair<ProcessRoles, std::string_view>> names() {
    return kProcessRoles;
}
template <>
std::span<const std::pair<ReplicaSelector, std::string_view>> names() {
    return kReplicaSelectors;
}
template <>
std::span<const std::pair<GroupMigrationPolicy, std::string_view>> names() {
    return kGroupMigrationPolicies;
}

std::string_view to_string(Acks value) {
    return name_of(value);
}
std::string_view to_string(CompressionType value) {
    return name_of(value);
}
std::string_view to_string(MessageTimestampType value) {
    return name_of(value);
}
std::string_view to_string(CleanupPolicy value) {
    return name_of(value);
}
std::string_view to_string(SecurityProtocol value) {
    return name_of(value);
}
std::string_view to_string(SslClientAuth value) {
    return name_of(value);
}
std::string_view to_string(MetadataRecoveryStrategy value) {
    return name_of(value);
}
std::string_view to_string(IsolationLevel value) {
    return name_of(value);
}
std::string_view to_string(GroupProtocol value) {
    return name_of(value);
}
std::string_view to_string(OffsetsStorage value) {
    return name_of(value);
}
std::string_view to_string(Assignor value) {
    return name_of(value);
}
std::string_view to_string(ProcessRoles value) {
    return name_of(value);
}
std::string_view to_string(ReplicaSelector value) {
    return name_of(value);
}
std::string_view to_string(GroupMigrationPolicy value) {
    return name_of(value);
}

std::optional<AutoOffsetReset> Value<AutoOffsetReset>::read(std::string_view text, const Format&) {
    for (const auto& [value, name] : kAutoOffsetResets) {
        if (name == text) return value;
    }
    if (!text.starts_with(kByDuration)) return std::nullopt;
    const auto age = read_iso_duration(text.substr(kByDuration.size()));
    if (!age || *age < sim::Duration::zero()) return std::nullopt;
    return AutoOffsetReset::by_duration(*age);
}

std::optional<std::string> Value<AutoOffsetReset>::write(const AutoOffsetReset& value,
                                                         const Format&) {
    for (const auto& [each, name] : kAutoOffsetResets) {
        if (each == value) return std::string(name);
    }
    return std::string(kByDuration) + write_iso_duration(value.age);
}

std::optional<std::int64_t> read_number(std::string_view text) {
    if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
    return number;
}

sim::Duration unit_of(std::string_view key) {
    if (key.ends_with(".seconds")) return 1_s;
    if (key.ends_with(".minutes")) return 60_s;
    if (key.ends_with(".hours")) return 3600_s;
    return 1_ms;
}

std::optional<BrokerId> Value<BrokerId>::read(std::string_view text, const Format& format) {
    const auto id = Value<std::int32_t>::read(text, format);
    if (!id) return std::nullopt;
    return BrokerId(*id);
}
std::optional<std::string> Value<BrokerId>::write(BrokerId value, const Format&) {
    return std::to_string(value.value());
}

// Values beyond the range of sim::Duration become its minimum or maximum.
std::optional<sim::Duration> Value<sim::Duration>::read(std::string_view text,
                                                        const Format& format) {
    const auto count = read_number(text);
    if (!count) return std::nullopt;
    const std::int64_t unit = unit_of(format.key.name).nanoseconds();
    if (*count > sim::Duration::max().nanoseconds() / unit) return sim::Duration::max();
    if (*count < -sim::Duration::max().nanoseconds() / unit) return -sim::Duration::max();
    return sim::Duration::nanoseconds(*count * unit);
}
std::optional<std::string> Value<sim::Duration>::write(sim::Duration value, const Format& format) {
    if (value != sim::Duration::max()) return std::to_string(value / unit_of(format.key.name));
    return format.key.type == KeyType::kLong
               ? std::to_string(std::numeric_limits<std::int64_t>::max())
               : std::to_string(std::numeric_limits<std::int32_t>::max());
}

std::optional<Ratio> Value<Ratio>::read(std::string_view text, const Format&) {
    if (text == kNan) return Ratio::nan();
    const auto number = Decimal::read(text);
    if (!number) return std::nullopt;
    return Ratio{static_cast<std::int32_t>(number->per_million())};
}
std::optional<std::string> Value<Ratio>::write(Ratio value, const Format&) {
    if (value == Ratio::nan()) return std::string(kNan);
    return Decimal::read(fmt::format("{}e-6", value.per_million))->write();
}

std::optional<std::vector<std::string>> Value<std::vector<std::string>>::read(std::string_view text,
                                                                              const Format&) {
    std::vector<std::string> list;
    for (const std::string_view each : Words(text, ',')) list.emplace_back(each);
    return list;
}
std::optional<std::string> Value<std::vector<std::string>>::write(
    const std::vector<std::string>& value, const Format&) {
    return fmt::format("{}", fmt::join(value, ","));
}

std::optional<std::vector<Assignor>> Value<std::vector<Assignor>>::read(std::string_view text,
                                                                        const Format& format) {
    std::vector<Assignor> list;
    for (const std::string_view each : Words(text, ',')) {
        const auto assignor = EnumValue<Assignor>::read(each, format);
        if (!assignor) return std::nullopt;
        list.push_back(*assignor);
    }
    return list;
}
std::optional<std::string> Value<std::vector<Assignor>>::write(const std::vector<Assignor>& value,
                                                               const Format&) {
    std::string text;
    for (const Assignor assignor : value) {
        for (const auto& [each, name] : kAssignors) {
            if (each != assignor || !name.starts_with(kClassesOfAssignors)) continue;
            text += fmt::format("{}{}", text.empty() ? "" : ",", name);
        }
    }
    return text;
}

std::optional<CleanupPolicy> Value<CleanupPolicy>::read(std::string_view text, const Format&) {
    bool deletes = false;
    bool compacts = false;
    for (const std::string_view each : Words(text, ',')) {
        deletes = deletes || each == "delete";
        compacts = compacts || each == "compact";
    }
    if (compacts) return deletes ? CleanupPolicy::kCompactAndDelete : CleanupPolicy::kCompact;
    return deletes ? CleanupPolicy::kDelete : CleanupPolicy::kNone;
}

}  // namespace assize::model::config
