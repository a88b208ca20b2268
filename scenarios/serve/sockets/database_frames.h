#pragma once

// The protocols of databases, as far as they tell which SQL command a message belongs to.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace assize::scenarios::serve {

/// The name of a message to or from a service. See model::ServiceMessage.
struct ServiceCommand {
    std::string command = {};  // It is empty for bytes that start no message.
    std::string text = {};
    bool is_http = false;

    bool operator==(const ServiceCommand&) const = default;
};

/// Returns the first word of a text, in upper case.
std::string first_word_in(std::string_view text);

// In both classes, each call takes the next bytes of its direction. on_request() returns the last
// command that these bytes execute, and on_response() returns true if they have a command's result.
// The login is named CONNECT.

/// Source: "Frontend/Backend Protocol" in PostgreSQL's documentation, version 3.
class PostgresFrames {
public:
    ServiceCommand on_request(std::string_view bytes);
    bool on_response(std::string_view bytes);

private:
    void on_frame(char type, std::string_view body, ServiceCommand& last);

    std::string request_, response_;  // The starts of frames.
    bool has_logged_in_ = false;
    std::map<std::string, ServiceCommand, std::less<>> statements_;  // The prepared statements.
    ServiceCommand bound_;  // The statement of the latest Bind.
};

/// Source: "Client/Server Protocol" in MariaDB's documentation.
class MySqlFrames {
public:
    ServiceCommand on_request(std::string_view bytes);
    bool on_response(std::string_view bytes);

private:
    void on_command(std::string_view body, ServiceCommand& last);

    std::string request_, response_;  // The starts of packets.
    bool has_logged_in_ = false;
    /// The commands of a connection with compression cannot be read, and are all named REQUEST.
    bool is_compressed_ = false;
    bool is_opaque_ = false;   // True from the first of these commands on.
    bool sends_file_ = false;  // True during LOAD DATA LOCAL.
    std::map<std::uint32_t, ServiceCommand> statements_;  // The prepared statements, by id.
    ServiceCommand prepared_;                             // The latest of them.
    bool awaits_id_ = false;            // True until the server responds to that statement.
    bool describes_statement_ = false;  // True during that response.
};

}  // namespace assize::scenarios::serve
