#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/network/error.h"
#include "sim/network/rule_set.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::sim {

/// The IP addresses of all hosts, the name server that maps host names to them, and the cache of
/// each process. Without a fault, a lookup takes no time and emits no event.
///
/// Source: java.net.InetAddress, for the cache. Departs: A name has one address, and an address
/// that a host has given up is never assigned to another host.
class NameService {
public:
    /// A process caches a failed lookup for at most this long (networkaddress.cache.negative.ttl).
    static constexpr Duration kNegativeTtl = Duration::seconds(10);

    NameService(Simulation& simulation, RuleSet& rules) : simulation_(simulation), rules_(rules) {}

    /// Sets how long the processes of a host cache an address. By default, they cache nothing.
    void set_cache_ttl(HostId host, Duration ttl) { ttls_.insert_or_assign(host, ttl); }
    /// Gives the host a new address. The name server returns it from now on.
    void change_address(HostId host);
    /// Returns the current IP address of a host, such as "10.0.2.1".
    std::string ip_of(HostId host) const;
    /// Returns the address for a host name, or for an IP address that a host has or once had.
    /// Returns std::nullopt for any other text.
    std::optional<Address> find(std::string_view host, Port port) const;

    /// Finds the IP address to which the fiber's process connects, and returns true if `to.host`
    /// still has that address.
    /// Fails: kUnknownHost; kTimedOut, although the result of the lookup is still cached.
    Result<bool, NetworkError> is_current(Fiber& fiber, Address to, Deadline deadline);
    void forget_cache(ProcessId process) { caches_.erase(process); }

private:
    struct Lookup {
        std::optional<Lease> lease;  // Empty if the lookup fails.
        Instant ends_at;
        Instant expires_at;
    };

    Lookup look_up(Fiber& fiber, HostId name);
    Lease lease_at(HostId host, Instant at) const;

    Simulation& simulation_;
    RuleSet& rules_;
    std::map<HostId, std::vector<Instant>> changes_;  // The times at which the address changed.
    std::map<HostId, Duration> ttls_;
    std::map<ProcessId, std::map<HostId, Lookup>> caches_;
};

}  // namespace assize::sim
