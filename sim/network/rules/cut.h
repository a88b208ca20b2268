#pragma once

#include <string>
#include <utility>

#include "sim/network/host_set.h"
#include "sim/network/rule.h"

namespace assize::sim {

/// Whether a rule applies to one or both directions between two sets of hosts.
enum class Ways : bool { kOne, kBoth };

/// Drops all packets between two sets of hosts, or only those from the first to the
/// second.
class Cut final : public Rule {
public:
    Cut(HostSet from, HostSet to, Ways ways)
        : from_(std::move(from)), to_(std::move(to)), ways_(ways) {}

    Reachability passage(HostId from, HostId to) const override;
    std::string describe() const override;

private:
    const HostSet from_;
    const HostSet to_;
    const Ways ways_;
};

}  // namespace assize::sim
