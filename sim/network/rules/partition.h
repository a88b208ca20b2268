#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/network/host_set.h"
#include "sim/network/rule.h"

namespace assize::sim {

/// Separates groups of hosts from each other. A host in no group reaches all hosts: between two
/// groups it is a bridge. Requires: no host is in two groups.
class Partition final : public Rule {
public:
    explicit Partition(std::vector<HostSet> groups) : groups_(std::move(groups)) {}

    Reachability passage(HostId from, HostId to) const override;
    std::string describe() const override;

private:
    const HostSet* group_of(HostId host) const;

    const std::vector<HostSet> groups_;
};

/// Connects hosts in a circle: each reaches only its two neighbours. Other hosts reach all.
class Ring final : public Rule {
public:
    explicit Ring(std::vector<HostId> circle) : circle_(std::move(circle)) {}

    Reachability passage(HostId from, HostId to) const override;
    std::string describe() const override;

private:
    const std::vector<HostId> circle_;
};

}  // namespace assize::sim
