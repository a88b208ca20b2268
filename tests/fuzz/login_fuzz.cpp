// Sends arbitrary bytes to the handshakes of TLS and SASL. The first byte selects the receiver.
// Parts follow, each with a byte for its length and one for its framing.

#include <span>
#include <string>
#include <vector>

#include "model/rpc/resolve.h"
#include "model/rpc/server.h"
#include "model/rpc/tls.h"
#include "model/security/jaas.h"
#include "model/wire/crc32c.h"
#include "model/wire/writer.h"
#include "sim/invariant.h"
#include "sim/network/listener.h"
#include "sim/network/network.h"
#include "sim/simulation.h"
#include "tests/fuzz/fuzz_target.h"

namespace {

using namespace assize;
using namespace assize::model;
using namespace assize::sim::literals;
using config::SecurityProtocol;

constexpr std::string_view kPassword = "open-sesame";

enum Receiver : std::uint8_t { kTlsClient, kSslServer, kSaslServer, kSaslSslServer, kJaas };
enum Framing : std::uint8_t { kNone, kKafkaFrame, kTlsRecord };

/// Adds sizes and checksums, which mutations would hardly ever keep valid.
std::vector<std::byte> stream_of(std::span<const std::byte> parts) {
    wire::Writer stream;
    while (parts.size() >= 2) {
        const auto framing = static_cast<std::uint8_t>(parts[1]) % 3;
        const auto part =
            parts.subspan(2, std::min(static_cast<std::size_t>(parts[0]), parts.size() - 2));
        parts = parts.subspan(2 + part.size());
        if (framing == kKafkaFrame) stream.uint32(static_cast<std::uint32_t>(part.size()));
        if (framing == kTlsRecord) {
            stream.int8(22);
            stream.int16(0x0303);
            stream.uint16(static_cast<std::uint16_t>(part.size() + 5));
            stream.int8(-1);
            stream.uint32(wire::crc32c(part));
        }
        stream.raw(part);
    }
    return stream.take();
}

const auto kCredentials = std::make_shared<const security::Credentials>(security::Credentials{
    .certificate = security::Certificate{.subject = "CN=a", .issuer = "CN=root"},
    .trusted_issuers = {"CN=root"}});

void serve(sim::Fiber& fiber, SecurityProtocol protocol, std::string_view input) {
    using security::Mechanism;
    static const auto kOfBob = security::ScramUser{"bob", "never sent"}.credential();
    const rpc::ServerSecurity security{
        .listener = {.protocol = protocol,
                     .mechanisms = {{Mechanism::kPlain, 1_s}, {Mechanism::kScramSha256, 1_s}},
                     .plain_passwords = {{"alice", std::string(kPassword)}},
                     .login_bytes_max = 200,
                     .client_auth = config::SslClientAuth::kRequired,
                     .tls_versions = {"TLSv1.2", "TLSv1.3"}},
        .credentials = kCredentials,
        .find_credential = [](auto& user, auto) { return user == "bob" ? &kOfBob : nullptr; },
        .error_response = [](auto&, auto) { return rpc::HandlerResult::none(); },
        .compute = nullptr,
        .bug = std::nullopt};
    const auto handle = [&](sim::Fiber&, const rpc::RequestContext& request, wire::Reader&) {
        INVARIANT(!uses_tls(protocol) || input.find("CN=root") != input.npos,
                  "a request needs a trusted certificate");
        INVARIANT(!uses_sasl(protocol) || request.header.api_key == wire::ApiKey::kApiVersions ||
                      (request.principal.name == "alice" && input.find(kPassword) != input.npos),
                  "a request needs the password of its principal");
        return rpc::HandlerResult::none();
    };
    rpc::Server server({.port = rpc::kBrokerPort,
                        .apis = rpc::ApiVersionTable({{wire::ApiKey::kMetadata, 0, 12},
                                                      {wire::ApiKey::kApiVersions, 0, 3},
                                                      {wire::ApiKey::kSaslHandshake, 0, 1},
                                                      {wire::ApiKey::kSaslAuthenticate, 0, 2}}),
                        .security = security},
                       handle);
    static_cast<void>(server.serve(fiber));
}

void be_tls_client(sim::Fiber& fiber, std::string_view input) {
    auto listener = fiber.process().simulation().network().listen(fiber, rpc::kBrokerPort);
    auto connection = listener->accept(fiber);
    const auto done =
        rpc::tls_connect(fiber, *connection, {.credentials = kCredentials.get(), .host_name = "b"},
                         fiber.after(1_s));
    INVARIANT(!done || input.find("CN=root") != input.npos, "a server needs a trusted certificate");
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    if (size == 0) return 0;
    const auto rest = wire::Bytes::copy_of(std::as_bytes(std::span(data + 1, size - 1)));
    const int receiver = data[0] % (kJaas + 1);
    if (receiver == kJaas) {
        const auto jaas = security::Jaas::parse(rest.text());
        INVARIANT(!jaas || security::Jaas::parse(jaas->text()) == jaas, "an entry survives text()");
        return 0;
    }
    const wire::Bytes stream(stream_of(rest.span()));
    sim::Simulation simulation({.seed = 1});
    sim::Host& host = simulation.add_host({.name = "a"});
    host.start("receiver", [&](sim::Fiber& fiber) {
        if (receiver == kTlsClient) return be_tls_client(fiber, stream.text());
        serve(fiber, static_cast<SecurityProtocol>(receiver), stream.text());
    });
    simulation.add_host({.name = "b"}).start("sender", [&](sim::Fiber& fiber) {
        auto connection =
            simulation.network().connect(fiber, {host.id(), rpc::kBrokerPort}, fiber.after(1_s));
        INVARIANT(connection, "the receiver listens");
        if (stream.empty()) return;
        static_cast<void>(connection->send(
            fiber, std::vector<std::byte>(stream.span().begin(), stream.span().end())));
        fiber.sleep(1_s);
    });
    simulation.run_for(2_s);
    return 0;
}
