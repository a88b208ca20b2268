#include "model/replication/replication_quota.h"

#include <algorithm>

#include "sim/wide_integer.h"

namespace assize::model::replication {

bool ReplicationQuota::is_exceeded(sim::MonotonicInstant now) {
    if (!limit_) return false;
    const rpc::SampledRate::Measure measured = rate_.measure(now);
    const sim::Duration time = std::max(measured.time, rate_.windows().size);
    constexpr sim::Wide kSecond = 1'000'000'000;
    return sim::Wide{measured.bytes} * kSecond > sim::Wide{*limit_} * time.nanoseconds();
}

}  // namespace assize::model::replication
