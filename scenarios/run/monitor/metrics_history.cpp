#include "scenarios/run/monitor/metrics_history.h"

#include <fmt/format.h>
#include <prometheus/text_serializer.h>

#include <utility>

#include "scenarios/run/target/world.h"
#include "sim/clock.h"

namespace assize::scenarios::monitor {

namespace {

/// Returns the header lines of a metric family. OpenMetrics omits the suffix "_total" from the name
/// of a counter in these lines.
std::string open_metrics_head(const prometheus::MetricFamily& family) {
    std::string_view name = family.name;
    std::string_view type = family.type == prometheus::MetricType::Gauge ? "gauge" : "histogram";
    if (family.type == prometheus::MetricType::Counter) {
        name.remove_suffix(std::string_view("_total").size());
        type = "counter";
    }
    return fmt::format("# HELP {0} {1}\n# TYPE {0} {2}\n", name, family.help, type);
}

}  // namespace

void MetricsHistory::after_step(const World& world) {
    const std::int64_t now = world.simulation().now().since_origin() / sim::Duration::seconds(1);
    if (!counters_) {
        if (world.cluster().is_up()) counters_.emplace(world.simulation());
        next_ = now + 1;
    }
    if (now < next_) return;
    add(next_, read_scrape(world, *counters_));
    // Doubling the interval drops every second scrape. Double it only if the scrape that was just
    // added would be kept. The number of samples may therefore exceed kSamplesMax for a while.
    while (samples_ > kSamplesMax && next_ % (2 * interval_) == 0) double_interval();
    next_ += interval_;
}

void MetricsHistory::add(std::int64_t second, const Scrape& scrape) {
    families_ = metric_families(scrape);
    series_.resize(families_.size());
    for (std::size_t i = 0; i < families_.size(); ++i) {
        for (prometheus::ClientMetric& sample : std::exchange(families_[i].metric, {})) {
            std::vector<Point>& points = series_[i][std::move(sample.label)];
            // Skip duplicates. Two group names can become equal when their invalid UTF-8 is
            // replaced.
            if (!points.empty() && points.back().second == second) continue;
            auto& histogram = sample.histogram;
            const double value =
                histogram.bucket.empty() ? sample.gauge.value : histogram.sample_sum;
            points.push_back({second, value, std::move(histogram.bucket)});
            samples_ += points.back().samples();
        }
    }
}

void MetricsHistory::double_interval() {
    interval_ *= 2;
    samples_ = 0;
    for (Series& family : series_) {
        for (auto& [labels, points] : family) {
            std::erase_if(points, [&](const Point& point) { return point.second % interval_ > 0; });
            for (const Point& point : points) samples_ += point.samples();
        }
        std::erase_if(family, [](const auto& series) { return series.second.empty(); });
    }
}

sim::Result<void, std::string> MetricsHistory::write(os::OutputFile& file) const {
    const std::int64_t epoch = sim::kWallEpoch.since_origin() / sim::Duration::seconds(1);
    for (std::size_t i = 0; i < families_.size(); ++i) {
        file.append(open_metrics_head(families_[i]));
        for (const auto& [labels, points] : series_[i]) {
            std::vector<prometheus::MetricFamily> one{families_[i]};
            for (const Point& point : points) {
                prometheus::ClientMetric& sample = one[0].metric.emplace_back();
                sample.label = labels;
                sample.gauge.value = sample.counter.value = point.value;
                if (!point.buckets.empty()) {
                    sample.histogram = {point.buckets.back().cumulative_count, point.value,
                                        point.buckets};
                }
                // The field is meant for milliseconds, but we store seconds, as OpenMetrics
                // expects. In all other respects, the Prometheus serializer writes valid
                // OpenMetrics samples.
                sample.timestamp_ms = epoch + point.second;
            }
            const std::string text = prometheus::TextSerializer().Serialize(one);
            file.append(std::string_view(text).substr(text.find('\n' + families_[i].name) + 1));
        }
    }
    return file.write("# EOF\n");
}

}  // namespace assize::scenarios::monitor
