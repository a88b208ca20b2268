#include "sim/network/name_service.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/containers.h"
#include "sim/host.h"
#include "sim/network/events.h"
#include "sim/simulation.h"

namespace assize::sim {

namespace {

/// Even a cached failure takes this long, so that time passes for a caller without a backoff.
constexpr Duration kFailedLookup = Duration::milliseconds(1);

std::string ip_text(HostId host, Lease lease) {
    return fmt::format("10.{}.{}.{}", lease / 256, host.value(), lease % 256);
}

}  // namespace

void NameService::change_address(HostId host) {
    changes_[host].push_back(simulation_.now());
    simulation_.emit(AddressChanged{host, ip_of(host)}, {.changed = Changed::kYes});
}

std::string NameService::ip_of(HostId host) const {
    return ip_text(host, lease_at(host, Instant::never()));
}

std::optional<Address> NameService::find(std::string_view host, Port port) const {
    for (std::uint32_t number = 0; number < simulation_.hosts(); ++number) {
        const HostId id(number);
        if (simulation_.host(id).name() == host) return Address{id, port};
        if (!host.starts_with("10.")) continue;
        for (Lease lease = lease_at(id, Instant::never()); lease != kByName; --lease) {
            if (ip_text(id, lease) == host) return Address{id, port, lease};
        }
    }
    return std::nullopt;
}

Result<bool, NetworkError> NameService::is_current(Fiber& fiber, Address to, Deadline deadline) {
    Lease lease = to.lease;
    AddressSource source = AddressSource::kLiteral;
    if (lease == kByName) {
        if (to.host == fiber.host().id()) return true;
        const Lookup found = look_up(fiber, to.host);
        const Duration wait = std::max(found.ends_at - simulation_.now(),
                                       found.lease ? Duration::zero() : kFailedLookup);
        if (wait > Duration::zero()) {
            fiber.sleep_until(std::min(deadline, fiber.after(wait)).instant());
            if (deadline.instant() <= fiber.now()) return Failure(NetworkError::kTimedOut);
        }
        if (!found.lease) return Failure(NetworkError::kUnknownHost);
        lease = *found.lease;
        const bool was_right = lease == lease_at(to.host, found.ends_at);
        source = was_right ? AddressSource::kCache : AddressSource::kNameServer;
    }
    if (lease == lease_at(to.host, Instant::never())) return true;
    const Duration ttl = value_or(ttls_, fiber.host().id(), Duration::zero());
    fiber.incarnation().emit(OldAddressUsed{to.host, ip_text(to.host, lease), source, ttl},
                             {.changed = Changed::kYes});
    return false;
}

NameService::Lookup NameService::look_up(Fiber& fiber, HostId name) {
    const Instant now = simulation_.now();
    auto& cache = caches_[fiber.process().id()];
    if (const Lookup* cached = lookup(cache, name); cached && now < cached->expires_at)
        return *cached;
    const LookupFault fault = rules_.on_lookup(fiber.host().id(), name);
    const Duration ttl = value_or(ttls_, fiber.host().id(), Duration::zero());
    const Instant ends_at = now + fault.delay;
    Lookup made{std::nullopt, ends_at, ends_at + std::min(ttl, kNegativeTtl)};
    if (!fault.fails) made = {lease_at(name, fault.as_of), ends_at, ends_at + ttl};
    if (fault.fails || fault.delay > Duration::zero()) {
        fiber.incarnation().emit(LookupImpaired{name, fault.fails, fault.delay, ttl},
                                 {.changed = Changed::kYes});
    }
    cache.insert_or_assign(name, made);
    return made;
}

Lease NameService::lease_at(HostId host, Instant at) const {
    const std::vector<Instant>& changes = value_or_empty(changes_, host);
    return static_cast<Lease>(std::ranges::upper_bound(changes, at) - changes.begin() + 1);
}

}  // namespace assize::sim
