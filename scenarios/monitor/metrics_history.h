#pragma once

#include <prometheus/metric_family.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/monitor/counters/node_counters.h"
#include "scenarios/monitor/metrics.h"
#include "scenarios/os/output_file.h"
#include "sim/result.h"

namespace assize::scenarios::monitor {

/// The metrics of a run over virtual time, for a file in the OpenMetrics format. That format keeps
/// the samples of a series together, so all are in memory until the end.
///
/// It scrapes once in each interval, at first of a second. With more than kSamplesMax samples it
/// doubles the interval and drops each second scrape.
/// Requires: destroyed before the simulation.
class MetricsHistory {
public:
    static constexpr std::size_t kSamplesMax = 1'000'000;

    /// Scrapes if that is due. It begins when the cluster is up. See RunOptions::after_step.
    void after_step(const World& world);

    std::int64_t interval_seconds() const { return interval_; }
    /// The timestamps are sim::kWallEpoch plus the virtual time.
    sim::Result<void, std::string> write(OutputFile& file) const;

private:
    struct Point {
        std::int64_t second;
        double value;  // For a histogram its sum.
        std::vector<prometheus::ClientMetric::Bucket> buckets;

        std::size_t samples() const { return buckets.empty() ? 1 : buckets.size() + 2; }
    };
    using Series = std::map<std::vector<prometheus::ClientMetric::Label>, std::vector<Point>>;

    void add(std::int64_t second, const Scrape& scrape);
    void double_interval();

    std::optional<NodeCounters> counters_;
    std::vector<prometheus::MetricFamily> families_;  // Without their samples.
    std::vector<Series> series_;                      // For each of `families_`.
    std::size_t samples_ = 0;
    std::int64_t interval_ = 1;  // In seconds.
    std::int64_t next_ = 1;      // The second of the next scrape: a multiple of `interval_`.
};

}  // namespace assize::scenarios::monitor
