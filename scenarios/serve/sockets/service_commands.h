#pragma once

#include <cstdint>
#include <string_view>

#include "scenarios/serve/sockets/database_frames.h"

namespace assize::scenarios::serve {

enum class ServiceProtocol : std::uint8_t { kUnknown, kPostgres, kMySql };

/// Names the messages of one connection to a service. A response has the name of its request.
///
/// A request to a database is named after the last SQL command that it executes. For other
/// protocols, a request is everything that the client sends between two responses. It is named
/// after its first word, which suits Redis and HTTP.
class ServiceCommands {
public:
    explicit ServiceCommands(ServiceProtocol protocol) : protocol_(protocol) {}

    /// Each call takes the next bytes of its direction, and returns the message that they start.
    ServiceCommand on_request(std::string_view bytes);
    ServiceCommand on_response(std::string_view bytes);

private:
    ServiceProtocol protocol_;
    ServiceCommand awaited_;  // The request that has no response yet.
    PostgresFrames postgres_;
    MySqlFrames mysql_;
};

}  // namespace assize::scenarios::serve
