#pragma once

#include <memory>
#include <string>

#include "scenarios/tools/serve/http/message.h"
#include "sim/result.h"

namespace httplib {
class Client;
}

namespace assize::scenarios::http {

/// A client of the routes. It keeps its connection, and waits for a reply without a time limit.
class Client {
public:
    /// Requires: `url` is "http://HOST:PORT".
    Client(const std::string& url, const std::string& token);
    ~Client();

    /// Returns the reply, of any status. Fails: with the reason why there is none.
    sim::Result<Reply, std::string> send(const std::string& method, const std::string& path,
                                         const std::string& body = "");

private:
    std::unique_ptr<httplib::Client> client_;
};

}  // namespace assize::scenarios::http
