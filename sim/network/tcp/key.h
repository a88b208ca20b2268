#pragma once

#include <cstdint>

namespace assize::sim::tcp {

struct Backlog;
struct TcpState;
struct End;

/// Identifies a T in a Slab; never reused.
template <class T>
struct Key {
    std::uint32_t index;
    std::uint32_t generation;

    bool operator==(const Key&) const = default;
};

using BacklogKey = Key<Backlog>;
using TcpStateKey = Key<TcpState>;

/// Side of a connection.
enum class Side : std::uint8_t {
    kClient,  // It connected.
    kServer,  // It accepted.
};

constexpr Side opposite(Side side) {
    return side == Side::kClient ? Side::kServer : Side::kClient;
}

/// Identifies one end of a connection.
struct EndKey {
    TcpStateKey tcp_state;
    Side side;
};

}  // namespace assize::sim::tcp
