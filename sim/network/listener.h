#pragma once

#include <cstddef>

#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/network/connection.h"
#include "sim/network/error.h"
#include "sim/network/tcp/key.h"
#include "sim/process.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::sim {

struct ListenOptions {
    /// Maximum number of established connections that are not yet accepted; further attempts are
    /// dropped and retried. The host establishes connections even while the process is paused.
    std::size_t backlog = 128;
};

/// A listening port of a process. It belongs to the process incarnation that created it, like a
/// Connection. The destructor closes it and resets the connections in its backlog.
class Listener {
public:
    Listener(Listener&& other) noexcept;
    Listener& operator=(Listener&& other) noexcept;
    ~Listener() { close(); }

    Address address() const { return address_; }

    /// Returns the connection that has waited longest. It may have ended or failed by now.
    /// Fails: kTimedOut, kClosed, kDead.
    Result<Connection, NetworkError> accept(Fiber& fiber, Deadline deadline = Deadline::never());

    void close();

private:
    friend class Network;
    Listener(tcp::Endpoints& endpoints, const tcp::Backlog& backlog);

    tcp::Endpoints* endpoints_;  // Null if closed or moved from.
    tcp::BacklogKey key_;
    Incarnation incarnation_;
    Address address_;
};

}  // namespace assize::sim
