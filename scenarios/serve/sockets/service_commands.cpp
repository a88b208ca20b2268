#include "scenarios/serve/sockets/service_commands.h"

#include <algorithm>
#include <utility>

namespace assize::scenarios::serve {

namespace {

/// A binary protocol may have a password in any position, so only a leading word is shown.
ServiceCommand command_of_unknown_protocol(std::string_view bytes) {
    const auto* end_of_text = std::ranges::find_if_not(bytes, [](char each) {
        return each == '\r' || each == '\n' || (each >= ' ' && each <= '~');
    });
    const std::string word = first_word_in({bytes.begin(), end_of_text});
    if (word.empty()) return {"REQUEST", "REQUEST"};
    const std::string_view line = bytes.substr(0, bytes.find("\r\n"));
    return {word, word, line.ends_with(" HTTP/1.1") || line.ends_with(" HTTP/1.0")};
}

}  // namespace

ServiceCommand ServiceCommands::on_request(std::string_view bytes) {
    ServiceCommand started;
    if (protocol_ == ServiceProtocol::kPostgres) {
        started = postgres_.on_request(bytes);
    } else if (protocol_ == ServiceProtocol::kMySql) {
        started = mysql_.on_request(bytes);
    } else if (awaited_.command.empty()) {
        started = command_of_unknown_protocol(bytes);
    }
    if (!started.command.empty()) awaited_ = started;
    return started;
}

ServiceCommand ServiceCommands::on_response(std::string_view bytes) {
    if (protocol_ == ServiceProtocol::kPostgres && !postgres_.on_response(bytes)) return {};
    if (protocol_ == ServiceProtocol::kMySql && !mysql_.on_response(bytes)) return {};
    return std::exchange(awaited_, {});
}

}  // namespace assize::scenarios::serve
