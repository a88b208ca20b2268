#include "sim/network/tcp/link.h"

#include <algorithm>

#include "sim/containers.h"
#include "sim/invariant.h"
#include "sim/wide_integer.h"

namespace assize::sim::tcp {

namespace {

// Returns the time to send `bytes` at that rate, at most one year.
Duration time_to_send(std::size_t bytes, std::int64_t bytes_per_second, std::int64_t divisor) {
    constexpr std::int64_t kPlain = 1'000'000'000;  // Up to here, the product fits in 64 bits.
    if (static_cast<std::int64_t>(bytes) < kPlain && divisor == 1) [[likely]] {
        const std::int64_t product = static_cast<std::int64_t>(bytes) * 1'000'000'000;
        return Duration::nanoseconds(product / bytes_per_second);
    }
    const Wide product = static_cast<Wide>(bytes) * 1'000'000'000 * divisor / bytes_per_second;
    constexpr Wide kYear = Wide{365} * 24 * 3600 * 1'000'000'000;
    return Duration::nanoseconds(static_cast<std::int64_t>(std::min(product, kYear)));
}

void check(const LinkProfile& profile) {
    INVARIANT(profile.bytes_per_second > 0, "a link without bandwidth");
    INVARIANT(profile.buffer_bytes > 0, "a link without buffers");
    INVARIANT(profile.retransmit_first > Duration::zero(), "a link that sends again at once");
    INVARIANT(profile.max_retransmit >= profile.retransmit_first,
              "a link that sends again sooner than at first");
    INVARIANT(profile.give_up_after > Duration::zero(), "a link that gives up at once");
}

}  // namespace

Instant Wire::pass(Instant now, std::size_t bytes) {
    const Duration work = time_to_send(bytes, bytes_per_second, 1);
    busy_until = std::max(now, busy_until) + work;
    saturated_since = load.add(work, busy_until);
    return busy_until;
}

Link::PacketTimes Link::send(Instant now, std::size_t bytes, const Slowdown& slowdown) {
    const Instant begins = std::max(now, busy_until);
    busy_until = begins + time_to_send(bytes, profile.bytes_per_second, slowdown.bandwidth_divisor);
    Instant departs = busy_until;
    if (sender) [[unlikely]]
        departs = std::max(departs, sender->pass(now, bytes));
    return {departs, departs + profile.latency.draw(random) + slowdown.extra_latency,
            load.add(busy_until - begins, busy_until)};
}

Link& Links::between(HostId from, HostId to) {
    if (auto* known = lookup(links_, {from, to})) return *known;
    const std::uint64_t number = std::uint64_t{from.value()} << 32 | to.value();
    const LinkProfile profile = from == to ? LinkProfile::loopback() : usual_;
    check(profile);
    Link& link =
        links_.emplace(std::pair(from, to), Link{from, to, profile, random_.split("link", number)})
            .first->second;
    connect(link);
    return link;
}

void Links::set(HostId from, HostId to, LinkProfile profile) {
    check(profile);
    between(from, to).profile = std::move(profile);
}

void Links::limit(HostId host, std::int64_t bytes_per_second) {
    INVARIANT(bytes_per_second > 0, "a host without bandwidth");
    interfaces_.insert_or_assign(host, Interface{Wire{bytes_per_second}, Wire{bytes_per_second}});
    for (auto& [hosts, link] : links_) connect(link);
}

void Links::connect(Link& link) {
    if (link.is_loopback()) return;
    const auto from = interfaces_.find(link.from);
    const auto to = interfaces_.find(link.to);
    if (from != interfaces_.end()) link.sender = &from->second.out;
    if (to != interfaces_.end()) link.receiver = &to->second.in;
}

}  // namespace assize::sim::tcp
