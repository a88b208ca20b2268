#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "checkers/properties/security/security_property.h"

namespace assize::checkers {

/// security.authenticated: a handler gets a request only from a connection with a valid login, and
/// with the principal of that login.
///
/// A login is valid if the client offered a credential that the node had, returned the server's
/// nonce, and has renewed it as the same user within connections.max.reauth.ms. A certificate is
/// valid within its dates, by the clock of the host that verifies it. Real clients emit no offer:
/// their user must have a credential. Source: KIP-368; RFC 5802, section 5.1.
class Authenticated final : public SecurityProperty {
public:
    using Events = EventOf<model::ChannelOpened, model::ChannelClosed, model::PasswordConfigured,
                           model::CertificateAccepted, model::LoginOffered, model::LoginAccepted,
                           model::LoginFailed, model::RequestAdmitted>;

    explicit Authenticated(const RunState& run)
        : SecurityProperty(Property::kAuthenticated, "TLS or SASL", run) {}

    void on_event(const Events& event);

private:
    struct Connection {
        sim::Port port;
        bool needs_login;
        bool needs_certificate;
        sim::Duration lifetime;
        std::int64_t earliest_end;  // Of the node, before the current exchange of SASL began.
        sim::EventId changed_at;
        std::string principal = "User:ANONYMOUS";
        std::optional<sim::Instant> logged_in = std::nullopt;
        bool has_failed = false;
    };
    struct Offer {
        std::string user;
        std::uint32_t credential;
    };

    void on(const model::CertificateAccepted& fact, const Events& event);
    void on(const model::LoginAccepted& fact, const Events& event);
    void on(const model::RequestAdmitted& fact, const Events& event);
    bool has_credential(const model::LoginAccepted& fact, const Connection& connection,
                        const Events& event);
    template <class Fact>
    Connection* find(const Fact& fact, const Events& event);

    std::map<Link, Connection> connections_;
    std::map<std::pair<sim::HostId, sim::Port>, Offer> offers_;
    std::map<std::tuple<sim::ProcessId, sim::Port, std::string>, std::uint32_t> passwords_;
};

}  // namespace assize::checkers
