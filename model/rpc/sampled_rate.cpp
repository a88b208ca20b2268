#include "model/rpc/sampled_rate.h"

#include <algorithm>

namespace assize::model::rpc {

void SampledRate::record(sim::MonotonicInstant now, std::int64_t bytes) {
    const auto samples_max = static_cast<std::size_t>(windows_.count) + 1;
    if (samples_.empty()) {
        samples_.push_back({now, now});
    } else if (now - samples_[current_].begins >= windows_.size) {
        current_ = (current_ + 1) % samples_max;
        if (current_ == samples_.size()) samples_.push_back({now, now});
        samples_[current_] = {now, now};
    }
    samples_[current_].bytes += bytes;
    samples_[current_].last = now;
}

SampledRate::Measure SampledRate::measure(sim::MonotonicInstant now) {
    Measure measured{.bytes = 0, .time = sim::Duration::zero()};
    for (Sample& sample : samples_) {
        if (now - sample.last >= windows_.size * windows_.count) sample = {now, now};
        measured.bytes += sample.bytes;
        measured.time = std::max(measured.time, now - sample.begins);
    }
    return measured;
}

}  // namespace assize::model::rpc
