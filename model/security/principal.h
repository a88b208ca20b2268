#pragma once

#include <string>
#include <string_view>

namespace assize::model::security {

/// The identity of a connection, as ACLs and `super.users` name it: "User:alice".
/// Source: KafkaPrincipal. Departs: all principals are of the type User.
struct Principal {
    static constexpr std::string_view kAnonymous = "ANONYMOUS";

    /// A SASL user, or the subject of a certificate.
    std::string name{kAnonymous};

    std::string text() const { return "User:" + name; }
    bool operator==(const Principal&) const = default;
};

}  // namespace assize::model::security
