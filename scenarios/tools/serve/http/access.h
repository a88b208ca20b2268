#pragma once

#include <optional>
#include <string>

#include "scenarios/tools/serve/http/message.h"
#include "sim/result.h"

namespace assize::scenarios::http {

/// The rules that admit a request: see docs/control.md#security.
struct Access {
    std::string token;
    std::string advertised_host;
    bool is_loopback;  // True if only this machine can connect.

    /// Returns true if the request has the token. The time does not depend on the token.
    bool has_token(const Request& request) const;
    /// Returns a reply with status 403 if a page of another site may have made the request.
    std::optional<Reply> refusal_of_site(const Request& request) const;
};

/// Returns 128 random bits as hexadecimal digits. Fails: with the error of the system.
sim::Result<std::string, std::string> random_token();

}  // namespace assize::scenarios::http
