#pragma once

#include <string>
#include <utility>

#include "sim/network/host_set.h"
#include "sim/network/rule.h"

namespace assize::sim {

/// Holds all packets from one set of hosts to another until the rule is removed; then all arrive at
/// once. No timeout applies.
class Stall final : public Rule {
public:
    Stall(HostSet from, HostSet to) : from_(std::move(from)), to_(std::move(to)) {}

    Reachability passage(HostId from, HostId to) const override;
    std::string describe() const override;

private:
    const HostSet from_;
    const HostSet to_;
};

}  // namespace assize::sim
