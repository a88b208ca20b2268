#pragma once

#include <memory>
#include <string>

#include "scenarios/serve/http/message.h"
#include "sim/result.h"

namespace httplib {
class Client;
}

namespace assize::scenarios::http {

/// A client of the HTTP API. It keeps its connection open, and waits for responses without a
/// timeout.
class ApiClient {
public:
    /// Requires: `url` has the form "http://HOST:PORT".
    ApiClient(const std::string& url, const std::string& token);
    ~ApiClient();

    /// Sends a request and returns the response, whatever its status is.
    /// Fails: no response arrived. The message gives the reason.
    sim::Result<Reply, std::string> send(const std::string& method, const std::string& path,
                                         const std::string& body = "");

private:
    std::unique_ptr<httplib::Client> client_;
};

}  // namespace assize::scenarios::http
