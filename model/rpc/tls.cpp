#include "model/rpc/tls.h"

#include <algorithm>
#include <utility>

#include "model/config/key_text.h"
#include "model/events/security.h"
#include "model/wire/big_endian.h"
#include "model/wire/crc32c.h"
#include "model/wire/reader.h"
#include "model/wire/writer.h"
#include "sim/process.h"

namespace assize::model::rpc {

namespace {

using security::Certificate;

// The CPU time of a key exchange and of signing or verifying, for RSA 2048 in a warm JVM.
constexpr sim::Duration kTlsServerTime = sim::Duration::microseconds(2'000);
constexpr sim::Duration kTlsClientTime = sim::Duration::microseconds(700);

constexpr std::uint8_t kTls12 = 1;
constexpr std::uint8_t kTls13 = 2;
constexpr std::int8_t kAlertRecord = 21;
constexpr std::int8_t kHandshakeRecord = 22;
constexpr std::size_t kRecordHeaderBytes = 5;
constexpr wire::Format kRecordFormat = wire::Format::kFlexible;

/// The messages that one side sends before it waits for the other.
struct Flight {
    std::uint8_t versions = 0;  // Offered by a client, or chosen by a server.
    bool asks_for_certificate = false;
    std::optional<Certificate> certificate = std::nullopt;
    std::optional<TlsError> alert = std::nullopt;
};

// A plain port reads the header of a record as a frame size of over 300 MB, and refuses it.
// The checksum stands for the hash of the transcript, by which TLS detects a damaged handshake.
std::vector<std::byte> record_of(const Flight& flight) {
    wire::Writer body;
    body.int8(static_cast<std::int8_t>(flight.versions));
    body.boolean(flight.asks_for_certificate);
    body.int8(static_cast<std::int8_t>(flight.alert.value_or(TlsError::kNotTls)));
    if (const auto& certificate = flight.certificate) {
        body.int64(certificate->not_before.since_origin().nanoseconds());
        body.int64(certificate->not_after.since_origin().nanoseconds());
        body.string(kRecordFormat, certificate->subject);
        body.string(kRecordFormat, certificate->issuer);
        for (const std::string& name : certificate->host_names) body.string(kRecordFormat, name);
    }
    const std::vector<std::byte> bytes = body.take();
    wire::Writer record;
    record.int8(flight.alert ? kAlertRecord : kHandshakeRecord);
    record.int16(0x0303);
    record.uint16(static_cast<std::uint16_t>(bytes.size() + 5));
    record.int8(-1);  // Keeps fault rules from reading these bytes as a valid API key.
    record.uint32(wire::crc32c(bytes));
    record.raw(bytes);
    return record.take();
}

sim::Result<Flight, TlsFailure> flight_of(std::int8_t type, wire::Reader body) {
    body.skip(1);
    const std::uint32_t checksum = body.uint32();
    const bool is_intact = checksum == wire::crc32c(body.rest().span());
    Flight flight{.versions = static_cast<std::uint8_t>(body.int8())};
    flight.asks_for_certificate = body.boolean();
    const auto alert = static_cast<TlsError>(body.int8());
    if (body.ok() && !body.at_end()) {
        Certificate& certificate = flight.certificate.emplace();
        certificate.not_before = sim::WallInstant::at(sim::Duration::nanoseconds(body.int64()));
        certificate.not_after = sim::WallInstant::at(sim::Duration::nanoseconds(body.int64()));
        certificate.subject = body.string(kRecordFormat);
        certificate.issuer = body.string(kRecordFormat);
        while (body.ok() && !body.at_end()) {
            certificate.host_names.push_back(body.string(kRecordFormat));
        }
    }
    if (!is_intact || !body.ok() || alert > TlsError::kNoPrincipal) {
        return sim::Failure(TlsFailure{TlsError::kNotTls});
    }
    if (type == kAlertRecord) return sim::Failure(TlsFailure{.error = alert, .by_peer = true});
    return flight;
}

bool names_host(const Certificate& certificate, const std::string& host) {
    const std::string wanted = config::lowered(host);
    const std::size_t dot = wanted.find('.');
    return std::ranges::any_of(certificate.host_names, [&](const std::string& each) {
        const std::string name = config::lowered(each);
        return name == wanted || name == "*" ||
               (dot != std::string::npos && name == "*" + wanted.substr(dot));
    });
}

std::int64_t milliseconds_of(sim::WallInstant instant) {
    return instant.since_origin() / sim::Duration::milliseconds(1);
}

LoginFailure login_failure_of(TlsError error) {
    switch (error) {
        case TlsError::kCertificateMissing: return LoginFailure::kNoCertificate;
        case TlsError::kCertificateUntrusted:
        case TlsError::kNoPrincipal: return LoginFailure::kCertificateNotTrusted;
        case TlsError::kCertificateNotYetValid:
        case TlsError::kCertificateExpired: return LoginFailure::kCertificateExpired;
        case TlsError::kWrongHostName: return LoginFailure::kWrongHostName;
        default: return LoginFailure::kWrongProtocol;
    }
}

/// One side of a handshake in progress.
struct Handshake {
    sim::Connection& connection;
    sim::Address client;
    const TlsOptions& options;
    sim::Deadline deadline;

    std::uint8_t versions() const {
        const auto bit = [&](std::string_view name, std::uint8_t value) {
            return sim::contains(options.enabled_protocols, name) ? value : 0;
        };
        return static_cast<std::uint8_t>(bit("TLSv1.2", kTls12) | bit("TLSv1.3", kTls13));
    }
    std::optional<Certificate> own_certificate() const {
        return options.credentials ? options.credentials->certificate : std::nullopt;
    }
    void compute(sim::Fiber& fiber, sim::Duration time) const {
        options.compute ? options.compute(fiber, time) : fiber.sleep(time);
    }
    // A failure shows when the caller next uses the connection.
    void send(sim::Fiber& fiber, const Flight& flight) const {
        (void)connection.send(fiber, record_of(flight), deadline);
    }
    auto reject(sim::Fiber& fiber, TlsError why, const Certificate* peer = nullptr) const {
        LoginFailed event{client.host, client.port, login_failure_of(why), {}, "TLS"};
        if (peer) {
            event.name = peer->subject;
            event.detail = why == TlsError::kWrongHostName ? *options.host_name : peer->issuer;
            if (why == TlsError::kCertificateExpired)
                event.not_after_ms = milliseconds_of(peer->not_after);
        }
        fiber.incarnation().emit(event, {.changed = sim::Changed::kYes});
        send(fiber, {.alert = why});
        return sim::Failure(TlsFailure{why});
    }
    // `principal`: that of a client; empty for a server.
    void accept(sim::Fiber& fiber, const Certificate& peer, std::string_view principal) const {
        fiber.incarnation().emit(
            CertificateAccepted{.peer = client.host,
                                .peer_port = client.port,
                                .of_client = !principal.empty(),
                                .subject = peer.subject,
                                .principal = principal,
                                .not_before_ms = milliseconds_of(peer.not_before),
                                .not_after_ms = milliseconds_of(peer.not_after),
                                .clock_ms = milliseconds_of(fiber.wall_time())},
            {.changed = sim::Changed::kNo});
    }

    sim::Result<Flight, TlsFailure> receive(sim::Fiber& fiber) const {
        const auto ended = [](sim::NetworkError error) {
            const bool is_late = error == sim::NetworkError::kTimedOut;
            return sim::Failure(
                TlsFailure{is_late ? TlsError::kTimedOut : TlsError::kDisconnected});
        };
        const auto header = connection.receive_exactly(fiber, kRecordHeaderBytes, deadline);
        if (!header) return ended(header.error());
        const auto type = static_cast<std::int8_t>(header->front());
        const auto size = wire::load_big_endian<std::uint16_t>(header->data() + 3);
        if ((type != kHandshakeRecord && type != kAlertRecord) || size == 0) {
            return reject(fiber, TlsError::kNotTls);
        }
        auto body = connection.receive_exactly(fiber, size, deadline);
        if (!body) return ended(body.error());
        return flight_of(type, wire::Reader(wire::Bytes(std::move(*body))));
    }

    std::optional<TlsError> objection_to(const Certificate& peer, sim::WallInstant now) const {
        if (!options.credentials ||
            !sim::contains(options.credentials->trusted_issuers, peer.issuer)) {
            return TlsError::kCertificateUntrusted;
        }
        if (now < peer.not_before) return TlsError::kCertificateNotYetValid;
        if (now > peer.not_after) return TlsError::kCertificateExpired;
        if (options.host_name && !names_host(peer, *options.host_name)) {
            return TlsError::kWrongHostName;
        }
        return std::nullopt;
    }
};

// Returns true if the server's first flight makes the client wait for a second one.
bool has_second_round(const Flight& hello) {
    return hello.versions == kTls12 || hello.asks_for_certificate;
}

}  // namespace

sim::Result<void, TlsFailure> tls_connect(sim::Fiber& fiber, sim::Connection& connection,
                                          const TlsOptions& options, sim::Deadline deadline) {
    const Handshake client{connection, connection.local(), options, deadline};
    client.send(fiber, {.versions = client.versions()});
    const auto hello = TRY(client.receive(fiber));
    if (!hello.certificate) return client.reject(fiber, TlsError::kCertificateMissing);
    client.compute(fiber, kTlsClientTime);
    if (const auto why = client.objection_to(*hello.certificate, fiber.wall_time())) {
        return client.reject(fiber, *why, &*hello.certificate);
    }
    client.accept(fiber, *hello.certificate, {});
    client.send(fiber, {.certificate =
                            hello.asks_for_certificate ? client.own_certificate() : std::nullopt});
    if (!has_second_round(hello)) return {};
    TRY(client.receive(fiber));
    return {};
}

sim::Result<security::Principal, TlsFailure> tls_accept(sim::Fiber& fiber,
                                                        sim::Connection& connection,
                                                        const TlsOptions& options,
                                                        sim::Deadline deadline) {
    const Handshake server{connection, connection.remote(), options, deadline};
    const auto offer = TRY(server.receive(fiber));
    const int common = offer.versions & server.versions();
    if (common == 0) return server.reject(fiber, TlsError::kNoCommonVersion);
    const Flight hello{.versions = (common & kTls13) ? kTls13 : kTls12,
                       .asks_for_certificate = options.client_auth != config::SslClientAuth::kNone,
                       .certificate = server.own_certificate()};
    server.compute(fiber, kTlsServerTime);
    server.send(fiber, hello);
    const auto response = TRY(server.receive(fiber));

    std::optional<security::Principal> principal = security::Principal();
    if (const auto& peer = response.certificate; peer && hello.asks_for_certificate) {
        if (const auto why = server.objection_to(*peer, fiber.wall_time())) {
            return server.reject(fiber, *why, &*peer);
        }
        principal = security::principal_of(peer->subject, options.principal_mapping_rules);
        if (!principal) return server.reject(fiber, TlsError::kNoPrincipal, &*peer);
        server.accept(fiber, *peer, principal->text());
    } else if (options.client_auth == config::SslClientAuth::kRequired) {
        return server.reject(fiber, TlsError::kCertificateMissing);
    }
    if (has_second_round(hello)) server.send(fiber, {});
    return std::move(*principal);
}

}  // namespace assize::model::rpc
