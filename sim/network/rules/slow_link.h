#pragma once

#include <string>

#include "sim/network/host_set.h"
#include "sim/network/rule.h"

namespace assize::sim {

/// Adds latency to packets from one set of hosts to another, or divides their bandwidth.
class SlowLink final : public Rule {
public:
    /// Requires: the latency is not negative, and the divisor at least 1.
    SlowLink(HostSet from, HostSet to, Slowdown slowdown);

    Slowdown slowdown(HostId from, HostId to) const override;
    std::string describe() const override;

private:
    const HostSet from_;
    const HostSet to_;
    const Slowdown slowdown_;
};

}  // namespace assize::sim
