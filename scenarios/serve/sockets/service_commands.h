#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace assize::scenarios::serve {

enum class ServiceProtocol : std::uint8_t { kUnknown, kPostgres };

/// The name of a message to or from a service. See model::ServiceMessage.
struct ServiceCommand {
    std::string command = {};  // It is empty for bytes that start no message.
    std::string text = {};

    bool operator==(const ServiceCommand&) const = default;
};

/// Names the messages of one connection to a service. A response has the name of its request.
///
/// For PostgreSQL, a request is named after the last SQL command that it executes, and the login is
/// named CONNECT. Source: "Frontend/Backend Protocol" in PostgreSQL's documentation, version 3.
/// For other protocols, a request is everything that the client sends between two responses. It is
/// named after its first word, which suits Redis and HTTP.
class ServiceCommands {
public:
    explicit ServiceCommands(ServiceProtocol protocol) : protocol_(protocol) {}

    /// Each call takes the next bytes of its direction, and returns the message that they start.
    ServiceCommand on_request(std::string_view bytes);
    ServiceCommand on_response();

private:
    ServiceCommand of_postgres(std::string_view bytes);
    void on_frame(char type, std::string_view body, ServiceCommand& last);

    ServiceProtocol protocol_;
    ServiceCommand awaited_;  // The request that has no response yet.
    std::string unread_;      // The start of a frame.
    bool has_logged_in_ = false;
    std::map<std::string, ServiceCommand, std::less<>> statements_;  // The prepared statements.
    ServiceCommand bound_;  // The statement of the latest Bind.
};

}  // namespace assize::scenarios::serve
