#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/rpc/sampled_rate.h"
#include "model/types.h"
#include "sim/time.h"

namespace assize::model::replication {

/// Measures the replication traffic of throttled partitions against a limit.
///
/// The rate is the number of bytes recorded in the last windows, divided by the time since the
/// oldest of them began, or by one window if that is longer. Source: Kafka, ReplicationQuotaManager
/// and SimpleRate; docs/internals/rules.md#replication-throttles.
class ReplicationQuota {
public:
    using Windows = rpc::SampledRate::Windows;

    explicit ReplicationQuota(Windows windows) : rate_(windows) {}

    /// Sets the limit in bytes per second. Unset: no limit.
    void set_limit(std::optional<std::int64_t> limit) { limit_ = limit; }
    void record(sim::MonotonicInstant now, std::int64_t bytes) { rate_.record(now, bytes); }
    bool is_exceeded(sim::MonotonicInstant now);

private:
    rpc::SampledRate rate_;
    std::optional<std::int64_t> limit_ = std::nullopt;
};

/// Limits the replication traffic of the throttled replicas of a broker, either of leaders or of
/// followers. See docs/internals/rules.md#replication-throttles.
class ReplicationThrottle {
public:
    explicit ReplicationThrottle(ReplicationQuota::Windows windows) : quota_(windows) {}

    /// Sets the limit in bytes per second. Unset: no limit.
    void set_limit(std::optional<std::int64_t> limit) { quota_.set_limit(limit); }
    /// Sets the throttled replicas of a topic, as its configuration lists them: "0:1" is partition
    /// 0 on broker 1, "*" means all.
    void set_replicas(const std::string& topic, const std::vector<std::string>& replicas,
                      BrokerId self);

    bool has_replicas() const { return !topics_.empty(); }
    /// Returns true if a replica that is not in sync must wait.
    bool holds_back(const TopicPartition& partition, sim::MonotonicInstant now) {
        return applies_to(partition) && quota_.is_exceeded(now);
    }
    /// Counts traffic, including that of replicas in sync.
    void record(const TopicPartition& partition, sim::MonotonicInstant now, std::int64_t bytes) {
        if (applies_to(partition)) quota_.record(now, bytes);
    }

private:
    /// If unset, all partitions are throttled.
    using Partitions = std::optional<std::set<std::int32_t>>;

    bool applies_to(const TopicPartition& partition) const;

    ReplicationQuota quota_;
    std::map<std::string, Partitions, std::less<>> topics_;
};

}  // namespace assize::model::replication
