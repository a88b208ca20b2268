#include "sim/latency.h"

#include <utility>

#include "sim/invariant.h"

namespace assize::sim {

LatencyDistribution LatencyDistribution::fixed(Duration latency) {
    return LatencyDistribution(Distribution(latency));
}

LatencyDistribution LatencyDistribution::uniform(Duration least, Duration most) {
    INVARIANT(least <= most, "a uniform law over nothing");
    return LatencyDistribution(Distribution(Uniform{least, most}));
}

LatencyDistribution LatencyDistribution::exponential(Duration least, Duration mean_excess) {
    return LatencyDistribution(Distribution(Exponential{least, mean_excess}));
}

LatencyDistribution LatencyDistribution::quantiles(std::vector<Quantile> points) {
    INVARIANT(!points.empty() && points.back().per_mille == 1000, "quantiles that end before 1000");
    for (std::size_t i = 1; i < points.size(); ++i) {
        INVARIANT(points[i - 1].per_mille < points[i].per_mille, "quantiles out of order");
        INVARIANT(points[i - 1].latency <= points[i].latency, "quantiles out of order");
    }
    return LatencyDistribution(Distribution(std::move(points)));
}

Duration LatencyDistribution::draw(Random& random) const {
    if (const auto* fixed = std::get_if<Duration>(&distribution_)) return *fixed;
    if (const auto* uniform = std::get_if<Uniform>(&distribution_)) {
        return random.between(uniform->least, uniform->most);
    }
    if (const auto* exponential = std::get_if<Exponential>(&distribution_)) {
        return exponential->least + random.exponential(exponential->mean_excess);
    }
    Duration least = Duration::zero();
    const std::uint64_t drawn = random.below(1000);
    for (const Quantile& point : std::get<std::vector<Quantile>>(distribution_)) {
        if (drawn < point.per_mille) return random.between(least, point.latency);
        least = point.latency;
    }
    return least;
}

}  // namespace assize::sim
