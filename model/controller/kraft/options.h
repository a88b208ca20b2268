#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/controller/kraft/voter_set.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "sim/time.h"

namespace assize::model::kraft {

/// Timeouts of the quorum: `controller.quorum.*`, with Kafka's defaults.
struct QuorumTimes {
    sim::Duration election_timeout = sim::Duration::seconds(1);
    /// Timeouts are drawn from [election_timeout, election_timeout + election_jitter).
    sim::Duration election_jitter = sim::Duration::seconds(1);
    sim::Duration fetch_timeout = sim::Duration::seconds(2);
    sim::Duration election_backoff_max = sim::Duration::seconds(1);
    sim::Duration append_linger = sim::Duration::milliseconds(25);
    sim::Duration request_timeout = sim::Duration::seconds(2);
    sim::Duration retry_backoff = sim::Duration::milliseconds(20);
    sim::Duration fetch_wait_max = sim::Duration::milliseconds(500);
};

/// Retention of snapshots and of the log before them: `metadata.max.retention.*`.
struct SnapshotRetention {
    std::int64_t bytes = 100ll << 20;  // Of log and snapshots together. Negative: no limit.
    sim::Duration age = sim::Duration::seconds(7 * 86'400);  // Negative: no limit.
    sim::Duration check_interval = sim::Duration::seconds(60);
};

struct RaftOptions {
    BrokerId node;
    std::string cluster_id;
    VoterSet voters;  // All other nodes are observers.
    QuorumTimes times = {};
    SnapshotRetention retention = {};
    std::int32_t batch_bytes_max = 8 << 20;
    std::int64_t segment_bytes = 1ll << 30;  // `metadata.log.segment.bytes`.
    std::optional<PlantedBug> bug = std::nullopt;
};

}  // namespace assize::model::kraft
