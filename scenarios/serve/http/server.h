#pragma once

#include <memory>

#include "scenarios/serve/http/access.h"
#include "scenarios/serve/http/routes.h"
#include "sim/native/os/listening_port.h"

namespace assize::scenarios::http {

/// Serves the HTTP API on a port, with one thread for each connection. These threads block all
/// signals.
///
/// The number of connections is limited. At the limit, a new connection replaces the connection
/// that has been idle longest. Connections that never sent the token are replaced first.
class Server {
public:
    /// Requires: the objects in `api` outlive the server.
    Server(os::ListeningPort port, Access access, ApiSession api);
    /// Closes the mailbox and all connections. Does not wait for any client.
    ~Server();

private:
    class Threads;
    std::unique_ptr<Threads> threads_;
};

}  // namespace assize::scenarios::http
