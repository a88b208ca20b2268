#pragma once

#include <optional>
#include <string>

#include "scenarios/serve/http/message.h"
#include "sim/result.h"

namespace assize::scenarios::http {

/// The rules that decide whether an HTTP request is allowed. See
/// docs/reference/http-api.md#security.
struct Access {
    std::string token;
    std::string advertised_host;
    bool is_loopback;  // True if only this machine can connect.

    /// Returns true if the request has the correct token. The comparison takes constant time.
    bool has_token(const Request& request) const;
    /// Returns a 403 response if a web page of another site may have made the request.
    std::optional<Reply> rejection_of_site(const Request& request) const;
};

/// Returns 128 random bits as hexadecimal digits.
/// Fails: the system cannot provide random bytes. The message is the system error.
sim::Result<std::string, std::string> random_token();

}  // namespace assize::scenarios::http
