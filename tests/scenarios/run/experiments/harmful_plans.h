#pragma once

#include "scenarios/plan/plan.h"

namespace assize::scenarios::harmful {

// Plans of a few seconds in which the configuration lets users come to harm.

/// The leader is cut off from its followers, and crashes.
Plan acks_one();
/// The leader is cut off and alone in the ISR, and loses power.
Plan min_isr_one();
/// min.insync.replicas=2 with one replica: Kafka takes that for 1. Its broker loses power.
Plan one_replica();
/// The only broker with a partition stays down.
Plan one_replica_stays_down();
/// The answer to a batch is lost, and acks=1.
Plan retries_with_acks_one();
/// A consumer is paused until its position is deleted.
Plan reset_to_latest();
/// retention.bytes deletes what a slow group has not read.
Plan little_retention_bytes();
/// Records exceed max.request.size, and also max.message.bytes.
Plan large_records();
/// Answers take longer than a producer waits for them.
Plan short_timeouts();
/// Brokers send heartbeats more rarely than their sessions last.
Plan rare_heartbeats();

}  // namespace assize::scenarios::harmful
