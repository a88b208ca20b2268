#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "sim/random.h"
#include "sim/time.h"

namespace assize::sim {

/// Probability distribution of a latency. Integer arithmetic only.
class LatencyDistribution {
public:
    /// A constant latency; draws no random number.
    static LatencyDistribution fixed(Duration latency);
    /// Uniform in [least, most]. Requires: `least` <= `most`.
    static LatencyDistribution uniform(Duration least, Duration most);
    /// `least` plus an exponentially distributed excess with mean `mean_excess`.
    static LatencyDistribution exponential(Duration least, Duration mean_excess);
    /// A measured distribution: `per_mille` of all draws are at most `latency`. Draws are uniform
    /// between two points, and between zero and the first point.
    /// Requires: both rise from point to point, and the last `per_mille` is 1000.
    struct Quantile {
        std::uint32_t per_mille;
        Duration latency;
        bool operator==(const Quantile&) const = default;
    };
    static LatencyDistribution quantiles(std::vector<Quantile> points);

    Duration draw(Random& random) const;

    struct Uniform {
        Duration least;
        Duration most;
        bool operator==(const Uniform&) const = default;
    };
    struct Exponential {
        Duration least;
        Duration mean_excess;
        bool operator==(const Exponential&) const = default;
    };
    /// Fixed latency, or the parameters of one of the other distributions.
    using Distribution = std::variant<Duration, Uniform, Exponential, std::vector<Quantile>>;
    const Distribution& law() const { return distribution_; }

    bool operator==(const LatencyDistribution&) const = default;

private:
    explicit LatencyDistribution(Distribution law) : distribution_(std::move(law)) {}

    Distribution distribution_;
};

}  // namespace assize::sim
