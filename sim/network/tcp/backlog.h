#pragma once

#include <cstddef>
#include <deque>

#include "sim/kernel/wait_queue.h"
#include "sim/network/address.h"
#include "sim/network/tcp/key.h"
#include "sim/network/tcp/tcp_state.h"
#include "sim/process.h"

namespace assize::sim::tcp {

/// Connections that wait to be accepted by a listening process, as its host sees them.
struct Backlog {
    Backlog(BacklogKey own, Incarnation of, Address at, std::size_t most)
        : key(own), owner(of), address(at), capacity(most) {}

    bool full() const { return waiting.size() >= capacity; }

    const BacklogKey key;
    const Incarnation owner;
    const Address address;
    const std::size_t capacity;
    std::deque<End*> waiting;  // Already assigned to the listening process.
    kernel::WaitQueue acceptors;
};

}  // namespace assize::sim::tcp
