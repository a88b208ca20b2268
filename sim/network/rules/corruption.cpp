#include "sim/network/rules/corruption.h"

#include <fmt/format.h>

#include "sim/quantity_text.h"

namespace assize::sim {

Verdict Corruption::on_frame(const FrameInTransit& frame, Random& random) {
    if (!from_.contains(frame.from.host) || !to_.contains(frame.to.host)) return Verdict::pass();
    return random.happens(of_frame_) ? Verdict::corrupt(1) : Verdict::pass();
}

std::string Corruption::describe() const {
    return fmt::format("corrupt {} -> {}: {} of the frames", to_string(from_), to_string(to_),
                       to_words(of_frame_));
}

}  // namespace assize::sim
