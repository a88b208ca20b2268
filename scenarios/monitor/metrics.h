#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/monitor/scrape.h"

namespace prometheus {
struct MetricFamily;
}

namespace assize::scenarios::monitor {

inline constexpr std::string_view kMetricsContentType = "text/plain; version=0.0.4; charset=utf-8";

/// Returns all metrics of docs/monitoring.md, always in the same order. Label values are valid
/// UTF-8. Any thread may call these two.
/// Source: kafka_exporter of danielqsj; Kafka's MBeans under the rules of the JMX exporter's
/// example kafka-2_0_0.yml. Departs: docs/monitoring.md#differences-from-real-monitoring.
std::vector<prometheus::MetricFamily> metric_families(const Scrape& scrape);
/// Returns the body of GET /metrics.
std::string to_prometheus_text(const Scrape& scrape);

}  // namespace assize::scenarios::monitor
