#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "sim/busy_period.h"
#include "sim/id.h"
#include "sim/network/profile.h"
#include "sim/network/rule.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::sim::tcp {

/// One direction of a host's network interface, which all links of the host share.
struct Wire {
    std::int64_t bytes_per_second;
    Instant busy_until = Instant::origin();
    BusyPeriod load = {};
    std::optional<Instant> saturated_since = std::nullopt;  // Set if the last bytes showed that.

    /// Queues bytes behind earlier ones. Returns the time when they have passed.
    Instant pass(Instant now, std::size_t bytes);
};

/// One direction between two hosts, which all their connections share.
struct Link {
    HostId from;
    HostId to;
    LinkProfile profile;
    Random random;  // For its latencies.
    Instant busy_until = Instant::origin();
    Wire* sender = nullptr;    // Interface of the sending host. Null if unlimited.
    Wire* receiver = nullptr;  // Interface of the receiving host. Null if unlimited.

    BusyPeriod load = {};

    bool is_loopback() const { return from == to; }

    /// Times at which a packet sent now has left, after earlier packets, and arrives.
    struct PacketTimes {
        Instant departs;
        Instant arrives;
        std::optional<Instant> saturated_since;  // See BusyPeriod::add().
    };
    PacketTimes send(Instant now, std::size_t bytes, const Slowdown& slowdown);
};

/// All links, created on first use. Invariant: the address of a link never changes.
class Links {
public:
    Links(LinkProfile usual, Random random) : usual_(std::move(usual)), random_(random) {}

    Link& between(HostId from, HostId to);
    /// Requires: bandwidth, buffer size and retransmission times are positive.
    void set(HostId from, HostId to, LinkProfile profile);
    /// Limits the traffic from a host to all others, and from all others to it.
    /// Requires: the bandwidth is positive.
    void limit(HostId host, std::int64_t bytes_per_second);

private:
    struct Interface {
        Wire out;
        Wire in;
    };
    void connect(Link& link);

    const LinkProfile usual_;
    const Random random_;
    std::map<std::pair<HostId, HostId>, Link> links_;
    std::map<HostId, Interface> interfaces_;  // Only for hosts with a limit.
};

}  // namespace assize::sim::tcp
