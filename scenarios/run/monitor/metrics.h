#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/types.h"
#include "scenarios/run/monitor/cluster_status.h"
#include "scenarios/run/monitor/counters/node_counters.h"

namespace prometheus {
struct MetricFamily;
}

namespace assize::scenarios::monitor {

/// One replica, as its broker sees it. As in Kafka, only the leader knows the ISR, so the ISR
/// values are zero on a follower.
struct ReplicaReport {
    model::TopicPartition partition;
    std::int64_t isr_size = 0;
    bool is_under_replicated = false;
    bool is_at_min_isr = false;
    bool is_under_min_isr = false;
    bool is_leader = false;
    std::int64_t log_end = 0;
    std::int64_t unstable = 0;  // The high watermark minus the last stable offset.
};

/// The state of a controller. With ZooKeeper, every broker contains a controller, and the values
/// are zero unless that controller is active.
struct ControllerReport {
    bool is_active = false;
    std::int64_t offline_partitions = 0;
    std::int64_t active_brokers = 0;
    std::int64_t fenced_brokers = 0;
};

/// The state that a broker or controller reports about itself. The state may be out of date.
struct NodeReport {
    std::string name;
    NodeCounts counts;
    std::map<std::string, AppendCounts> appends_by_topic = {};
    /// One report for each replica on the node, or std::nullopt if the node is not a running
    /// broker.
    std::optional<std::vector<ReplicaReport>> replicas = {};
    std::optional<ControllerReport> controller = {};
};

/// Everything that a monitoring system can see at one instant. It combines the data of
/// kafka_exporter, which is a client, and of the JMX exporter in each node. Another thread may use
/// this object.
struct Scrape {
    ClusterStatus cluster;            // The cluster as seen from Viewpoint::kClient.
    std::vector<NodeReport> reports;  // One report for each node that is neither down nor paused.
};

/// Collects the current metrics without affecting the simulation.
/// Requires: The conditions of read_status() are met.
Scrape read_scrape(const World& world, const NodeCounters& counters);
/// Returns true if the node is neither down nor paused.
bool serves_scrapes(const NodeStatus& node);

inline constexpr std::string_view kMetricsContentType = "text/plain; version=0.0.4; charset=utf-8";

/// Returns all metrics that docs/reference/sessions.md#testing-your-alerts lists, always in the
/// same order. Label values are valid UTF-8. Any thread may call this function and
/// to_prometheus_text(). Source: danielqsj's kafka_exporter, and Kafka's MBeans as named by the JMX
/// exporter's example configuration kafka-2_0_0.yml. Departs: See
/// docs/reference/sessions.md#differences-from-real-monitoring.
std::vector<prometheus::MetricFamily> metric_families(const Scrape& scrape);
/// Returns the body of GET /metrics.
std::string to_prometheus_text(const Scrape& scrape);

}  // namespace assize::scenarios::monitor
