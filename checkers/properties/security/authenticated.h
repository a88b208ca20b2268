#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/properties/security/security_property.h"

namespace assize::checkers {

/// Checks security.authenticated: a request may reach a handler only from a connection that has a
/// valid login. The request must have the principal of that login.
///
/// For a valid login, the client must offer a credential that the node has, and must return the
/// server's nonce. The client must also re-authenticate as the same user within
/// connections.max.reauth.ms. A certificate is valid from its start date to its end date, according
/// to the clock of the host that verifies it. Real clients do not report which credential they
/// offered, so we only check that their user has a credential.
/// Source: KIP-368; RFC 5802, section 5.1.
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
        /// The offset up to which the node had applied the metadata log before the current SASL
        /// exchange started.
        std::int64_t earliest_end;
        sim::EventId changed_at;
        std::string principal = "User:ANONYMOUS";
        std::optional<sim::Instant> logged_in = std::nullopt;
        bool has_failed = false;
    };
    struct Offer {
        std::string user;
        std::uint32_t credential;
    };

    void on(const model::CertificateAccepted& payload, const Events& event);
    void on(const model::LoginAccepted& payload, const Events& event);
    void on(const model::RequestAdmitted& payload, const Events& event);
    bool has_credential(const model::LoginAccepted& payload, const Connection& connection,
                        const Events& event);
    template <class Payload>
    Connection* find(const Payload& payload, const Events& event);

    std::map<Link, Connection> connections_;
    std::map<std::pair<sim::HostId, sim::Port>, Offer> offers_;
    std::map<std::tuple<sim::ProcessId, sim::Port, std::string>, std::uint32_t> passwords_;
};

}  // namespace assize::checkers
