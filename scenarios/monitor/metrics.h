#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/types.h"
#include "scenarios/monitor/cluster_status.h"
#include "scenarios/monitor/counters/node_counters.h"

namespace prometheus {
struct MetricFamily;
}

namespace assize::scenarios::monitor {

/// One replica, as its broker knows it. As in Kafka, only a leader knows an ISR: on a follower
/// the values about it are zero.
struct ReplicaReport {
    model::TopicPartition partition;
    std::int64_t isr_size = 0;
    bool is_under_replicated = false;
    bool is_at_min_isr = false;
    bool is_under_min_isr = false;
    bool is_leader = false;
    std::int64_t log_end = 0;
    std::int64_t unstable = 0;  // The offsets from the last stable offset to the high watermark.
};

/// The state of a controller. With ZooKeeper each broker has one, whose values are zero unless it
/// is active.
struct ControllerReport {
    bool is_active = false;
    std::int64_t offline_partitions = 0;
    std::int64_t active_brokers = 0;
    std::int64_t fenced_brokers = 0;
};

/// The state of a broker or controller according to itself, which may be outdated.
struct NodeReport {
    std::string name;
    NodeCounts counts;
    std::map<std::string, AppendCounts> appends_by_topic = {};
    std::optional<std::vector<ReplicaReport>> replicas = {};  // None if no broker runs in it.
    std::optional<ControllerReport> controller = {};
};

/// All that monitoring can learn at one instant: from kafka_exporter, which is a client, and from
/// the JMX exporter in each node. Another thread may use it.
struct Scrape {
    ClusterStatus cluster;            // From Viewpoint::kClient.
    std::vector<NodeReport> reports;  // Of the nodes that are neither down nor paused.
};

/// Has no effect on the simulation. Requires: like read_status().
Scrape read_scrape(const World& world, const NodeCounters& counters);
/// Returns true if the node is neither down nor paused.
bool answers_scrapes(const NodeStatus& node);

inline constexpr std::string_view kMetricsContentType = "text/plain; version=0.0.4; charset=utf-8";

/// Returns all metrics of docs/monitoring.md, always in the same order. Label values are valid
/// UTF-8. Any thread may call these two.
/// Source: kafka_exporter of danielqsj; Kafka's MBeans under the rules of the JMX exporter's
/// example kafka-2_0_0.yml. Departs: docs/monitoring.md#differences-from-real-monitoring.
std::vector<prometheus::MetricFamily> metric_families(const Scrape& scrape);
/// Returns the body of GET /metrics.
std::string to_prometheus_text(const Scrape& scrape);

}  // namespace assize::scenarios::monitor
