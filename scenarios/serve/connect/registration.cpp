#include "scenarios/serve/connect/registration.h"

#include <fmt/format.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <nlohmann/json.hpp>
#include <utility>

#include "scenarios/plan/quantity_text.h"
#include "scenarios/serve/app/error_lines.h"
#include "sim/containers.h"
#include "sim/native/os/listening_port.h"

namespace assize::scenarios::serve {

namespace {

/// A worker opens its port before it has joined its group, and rejects requests until then.
constexpr sim::Duration kBetweenRegistrations = sim::Duration::milliseconds(500);

/// Returns the error message in a response of the REST API, or an empty string.
std::string error_in_response(std::string_view response) {
    const auto body = nlohmann::json::parse(
        response.substr(std::min(response.find("\r\n\r\n"), response.size())), nullptr, false);
    if (!body.contains("message") || !body.at("message").is_string()) return "";
    const std::string message = body.at("message");
    // The rest of this message lists all plugins.
    const std::size_t list = message.find(", available connectors are");
    if (list == message.npos) return shown_error_line(message);
    return shown_error_line(message.substr(0, list)) +
           R"(; check connector.class and 'plugins'. A plugin without the manifests of )"
           R"(KIP-898 needs config = { "plugin.discovery" = "hybrid_warn" })";
}

}  // namespace

sim::Result<bool, std::string> Registration::advance(const ConnectStatus& status, sim::Duration now,
                                                     sim::Duration timeout) {
    if (const auto* failure = status.failure()) {
        const bool lacks_class = failure->reason.contains("NoClassDefFoundError: org/apache/kafka");
        return sim::Failure(
            fmt::format("{} has failed: {}{}", failure->what, failure->reason,
                        lacks_class ? "; the plugin may need another 'release'" : ""));
    }
    if (const auto response = take_response()) {
        last_error_ = error_in_response(*response);
        if (response->starts_with("HTTP/1.1 400"))
            return sim::Failure(fmt::format("{}: {}", requested_->file, last_error_));
        if (!response->starts_with("HTTP/1.1 201")) next_try_ = now + kBetweenRegistrations;
    }
    const Connector* awaited = sim::find_where(
        connectors_, [&](const Connector& each) { return !status.runs(each.name); });
    if (!awaited) return true;
    if (now > timeout) {
        return sim::Failure(fmt::format(
            "{}: the tasks did not run after {}, which is the timeout of [app]{}{}", awaited->file,
            to_words(timeout), last_error_.empty() ? "" : ": ", last_error_));
    }
    if (socket_.get() < 0 && now >= next_try_ && !status.is_registered(awaited->name))
        send_request(*awaited);
    return false;
}

/// With HTTP/1.0, the response has no chunks, and ends with the connection.
void Registration::send_request(const Connector& connector) {
    requested_ = &connector;
    socket_ = os::begin_connecting(address_, port_);
    unwritten_ = fmt::format(
        "POST /connectors HTTP/1.0\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
        "Content-Length: {}\r\n\r\n{}",
        connector.request.size(), connector.request);
}

std::optional<std::string> Registration::take_response() {
    if (socket_.get() < 0) return std::nullopt;
    if (!unwritten_.empty()) {
        const ssize_t sent =
            send(socket_.get(), unwritten_.data(), unwritten_.size(), MSG_NOSIGNAL);
        if (sent > 0) unwritten_.erase(0, static_cast<std::size_t>(sent));
    }
    std::array<char, 4096> bytes;
    ssize_t count = 0;
    while ((count = recv(socket_.get(), bytes.data(), bytes.size(), 0)) > 0)
        received_.append(bytes.data(), static_cast<std::size_t>(count));
    if (count < 0 && (errno == EAGAIN || errno == EINTR)) return std::nullopt;
    socket_ = os::OwnedDescriptor();
    return std::exchange(received_, {});
}

}  // namespace assize::scenarios::serve
