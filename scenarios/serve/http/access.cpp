#include "scenarios/serve/http/access.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/crypto.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "model/config/key_text.h"
#include "sim/native/os/listening_port.h"

namespace assize::scenarios::http {

using model::config::lowered;

namespace {

/// Returns the name in a Host header, without the port and without IPv6 brackets. The port is
/// ignored because a tunnel or a container may have changed it.
std::string name_in_host(std::string host) {
    const std::size_t last = host.find_last_not_of("0123456789");
    if (last != host.npos && host[last] == ':') host.resize(last);
    return host.starts_with('[') && host.ends_with(']') ? host.substr(1, host.size() - 2) : host;
}

}  // namespace

bool Access::has_token(const Request& request) const {
    constexpr std::string_view kScheme = "bearer ";
    const std::string& given = request.authorization;
    return given.size() == kScheme.size() + token.size() &&
           lowered(given.substr(0, kScheme.size())) == kScheme &&
           CRYPTO_memcmp(given.data() + kScheme.size(), token.data(), token.size()) == 0;
}

std::optional<Reply> Access::rejection_of_site(const Request& request) const {
    // Another site can make its host name resolve to this machine (DNS rebinding). Therefore the
    // Host header must be one of our own host names, or an IP address. Another site cannot control
    // either of these.
    const std::string name = lowered(name_in_host(request.host));
    const os::AddressKind kind = os::kind_of_address(name);
    const bool is_own_address =
        is_loopback ? kind == os::AddressKind::kLoopback : kind != os::AddressKind::kInvalid;
    if (!is_own_address && name != "localhost" && name != lowered(advertised_host)) {
        return error_reply(403, "expected localhost, an address of this server, or --advertise",
                           "Host");
    }
    if (request.origin && lowered(*request.origin) != "http://" + lowered(request.host))
        return error_reply(403, "pages of other origins may not use this server", "Origin");
    return std::nullopt;
}

sim::Result<std::string, std::string> random_token() {
    std::array<unsigned char, 16> bytes{};
    if (getentropy(bytes.data(), bytes.size()) != 0)
        return sim::Failure(fmt::format("cannot make a token: {}", std::strerror(errno)));
    return fmt::format("{:02x}", fmt::join(bytes, ""));
}

}  // namespace assize::scenarios::http
