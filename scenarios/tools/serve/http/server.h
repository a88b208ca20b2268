#pragma once

#include <memory>

#include "scenarios/os/listening_port.h"
#include "scenarios/tools/serve/http/access.h"
#include "scenarios/tools/serve/http/routes.h"

namespace assize::scenarios::http {

/// Answers the routes on a port, with one thread for each connection. Its threads take no signals.
///
/// The number of connections is limited. A new one replaces the one that has been without a request
/// for the longest time, and first those that never showed the token.
class Server {
public:
    /// Requires: the objects in `api` outlive this one.
    Server(serve::ListeningPort port, Access access, Api api);
    /// Closes the mailbox, and ends all connections. Waits for no client.
    ~Server();

private:
    class Threads;
    std::unique_ptr<Threads> threads_;
};

}  // namespace assize::scenarios::http
