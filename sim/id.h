#pragma once

#include <compare>
#include <cstdint>

namespace assize::sim {

/// A number that identifies something. It can only be compared: no arithmetic, no conversion, no
/// default value. Use `std::optional` for "none yet".
template <class Tag, class Rep>
class Id {
public:
    using rep = Rep;

    constexpr explicit Id(Rep value) : value_(value) {}
    constexpr Rep value() const { return value_; }
    constexpr auto operator<=>(const Id&) const = default;

private:
    Rep value_;
};

/// Counted from 0 in creation order.
using HostId = Id<struct HostIdTag, std::uint32_t>;
/// Counted from 0 in creation order. A process keeps its id through all incarnations.
using ProcessId = Id<struct ProcessIdTag, std::uint32_t>;
/// Number of times a process was started; the first incarnation is 1.
using IncarnationId = Id<struct IncarnationTag, std::uint32_t>;
/// Position of an event in the trace, from 1.
using EventId = Id<struct EventIdTag, std::uint64_t>;
/// A frame that one process sent to another, from 1.
using MessageId = Id<struct MessageIdTag, std::uint64_t>;

}  // namespace assize::sim
