#pragma once

#include <prometheus/metric_family.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/run/monitor/counters/node_counters.h"
#include "scenarios/run/monitor/metrics.h"
#include "sim/native/os/output_file.h"
#include "sim/result.h"

namespace assize::scenarios::monitor {

/// Records the metrics of a run over virtual time, and writes them to a file in the OpenMetrics
/// format. The format keeps the samples of a series together, so all samples stay in memory until
/// the end.
///
/// The metrics are scraped at an interval that starts at one second. When there are more than
/// kSamplesMax samples, the interval is doubled and every second scrape is dropped.
/// Requires: This object is destroyed before the simulation.
class MetricsHistory {
public:
    static constexpr std::size_t kSamplesMax = 1'000'000;

    /// Scrapes the metrics if a scrape is due. Scraping starts when the cluster is up. This
    /// function is meant for RunOptions::after_step.
    void after_step(const World& world);

    std::int64_t interval_seconds() const { return interval_; }
    /// Writes the file. Each timestamp is sim::kWallEpoch plus the virtual time.
    sim::Result<void, std::string> write(os::OutputFile& file) const;

private:
    struct Point {
        std::int64_t second;
        double value;  // For a histogram, this is the sum.
        std::vector<prometheus::ClientMetric::Bucket> buckets;

        std::size_t samples() const { return buckets.empty() ? 1 : buckets.size() + 2; }
    };
    using Series = std::map<std::vector<prometheus::ClientMetric::Label>, std::vector<Point>>;

    void add(std::int64_t second, const Scrape& scrape);
    void double_interval();

    std::optional<NodeCounters> counters_;
    /// The name, type and help text of each metric. The samples are stored in `series_` instead.
    std::vector<prometheus::MetricFamily> families_;
    std::vector<Series> series_;  // One entry for each entry of `families_`.
    std::size_t samples_ = 0;
    std::int64_t interval_ = 1;  // In seconds.
    /// The time of the next scrape in seconds. It is a multiple of `interval_`.
    std::int64_t next_ = 1;
};

}  // namespace assize::scenarios::monitor
