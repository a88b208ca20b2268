#pragma once

#include <cstdint>
#include <vector>

#include "scenarios/batch/observers/trace_features.h"
#include "scenarios/batch/results/hunt_result.h"

namespace assize::scenarios {

/// Counts the different features that the runs of a hunt have reached.
class GrowthCounter {
public:
    /// Counts the next run, and brings the curve up to date. Requires: `curve` is the same one in
    /// each call, and `features` are from a FeatureRecorder.
    void add(const std::vector<std::uint32_t>& features, std::vector<GrowthPoint>& curve);

private:
    std::vector<bool> is_reached_ = std::vector<bool>(kFeatureIds);
    GrowthPoint now_;
};

}  // namespace assize::scenarios
