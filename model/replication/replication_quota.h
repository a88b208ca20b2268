#pragma once

#include <cstdint>
#include <optional>

#include "model/rpc/sampled_rate.h"
#include "sim/time.h"

namespace assize::model::replication {

/// Measures the replication traffic of throttled partitions against a limit.
///
/// The rate is the number of bytes recorded in the last windows, divided by the time since the
/// oldest of them began, or by one window if that is longer. Source: Kafka, ReplicationQuotaManager
/// and SimpleRate; docs/kafka/rules.md#replication-throttles.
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

}  // namespace assize::model::replication
