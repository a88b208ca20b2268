#include "model/replication/replication_throttle.h"

#include <algorithm>
#include <utility>

#include "sim/numbers.h"
#include "sim/wide_integer.h"

namespace assize::model::replication {

namespace {

/// Returns the partition of a replica such as "0:1", or nothing if it is on another broker.
std::optional<std::int32_t> partition_on(BrokerId self, std::string_view replica) {
    const std::size_t colon = replica.find(':');
    if (colon == replica.npos) return std::nullopt;
    const auto broker = sim::parse_number<std::int32_t>(replica.substr(colon + 1));
    if (broker != self.value()) return std::nullopt;
    return sim::parse_number<std::int32_t>(replica.substr(0, colon));
}

}  // namespace
bool ReplicationQuota::is_exceeded(sim::MonotonicInstant now) {
    if (!limit_) return false;
    const rpc::SampledRate::Measure measured = rate_.measure(now);
    const sim::Duration time = std::max(measured.time, rate_.windows().size);
    constexpr sim::Wide kSecond = 1'000'000'000;
    return sim::Wide{measured.bytes} * kSecond > sim::Wide{*limit_} * time.nanoseconds();
}

void ReplicationThrottle::set_replicas(const std::string& topic,
                                       const std::vector<std::string>& replicas, BrokerId self) {
    if (sim::contains(replicas, "*")) {
        topics_.insert_or_assign(topic, std::nullopt);
        return;
    }
    std::set<std::int32_t> partitions;
    for (const std::string& replica : replicas) {
        if (const auto partition = partition_on(self, replica)) partitions.insert(*partition);
    }
    if (partitions.empty()) {
        topics_.erase(topic);
    } else {
        topics_.insert_or_assign(topic, std::move(partitions));
    }
}

bool ReplicationThrottle::applies_to(const TopicPartition& partition) const {
    if (topics_.empty()) [[likely]]
        return false;
    const auto topic = topics_.find(partition.topic);
    if (topic == topics_.end()) return false;
    return !topic->second || topic->second->contains(partition.partition);
}

}  // namespace assize::model::replication
