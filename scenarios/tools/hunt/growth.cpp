#include "scenarios/tools/hunt/growth.h"

namespace assize::scenarios {

void GrowthCounter::add(const std::vector<std::uint32_t>& features,
                        std::vector<GrowthPoint>& curve) {
    ++now_.runs;
    for (const std::uint32_t id : features) {
        if (!is_reached_[id]) ++now_.features;
        is_reached_[id] = true;
    }
    if (now_.features == 0) return;
    // The last point stays only if it is 3% after the one before it.
    const std::size_t points = curve.size();
    if (points > 1 && curve[points - 1].runs * 32 < curve[points - 2].runs * 33) curve.pop_back();
    curve.push_back(now_);
}

}  // namespace assize::scenarios
