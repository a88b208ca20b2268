#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

#include "sim/containers.h"
#include "sim/id.h"

namespace assize::sim {

// A part of a host is some of its connections: see Connection::assign_to(). Rules see the id of the
// part in place of that of the host. Nothing but rules and their sets can take such an id.

inline constexpr std::uint32_t kHostIdBits = 20;
inline constexpr std::uint32_t kHostPartsMax = 4'095;

/// Returns the id of a part of a host; part 0 is the whole host. Requires: at most kHostPartsMax.
constexpr HostId part_of_host(HostId host, std::uint32_t part) {
    return HostId(host.value() | part << kHostIdBits);
}
constexpr HostId whole_host(HostId part) {
    return HostId(part.value() & ((1u << kHostIdBits) - 1));
}

/// A set of hosts, and of parts of hosts. If it has a host, it contains all parts of that.
class HostSet {
public:
    HostSet(std::initializer_list<HostId> hosts) : HostSet(std::vector<HostId>(hosts)) {}
    explicit HostSet(std::vector<HostId> hosts);

    bool contains(HostId host) const;

private:
    friend std::string to_string(const HostSet& hosts);

    std::vector<HostId> hosts_;  // Ascending, without duplicates.
};

/// Formats a set as `{0, 2}`, and part 1 of host 2 as `2.1`.
std::string to_string(const HostSet& hosts);

}  // namespace assize::sim
