// Sends any bytes through a socket and the gateway to a broker. No promise may break.
// Bytes that begin with SaslHandshake go to a listener with SASL, through the filter of secrets.

#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <utility>

#include "scenarios/run/run.h"
#include "scenarios/serve/gateway/real_clients.h"
#include "scenarios/serve/plan_with_listeners.h"
#include "scenarios/serve/sockets/client_socket.h"
#include "scenarios/serve/sockets/secret_filter.h"
#include "sim/simulation.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/scenarios/run/only_guarantees.h"

namespace {

using namespace assize;
using namespace assize::scenarios;
using namespace sim::literals;

struct Session {
    serve::SessionHeader header;
    std::vector<serve::Input> inputs = {};
};

/// Returns a session in which one client sends the frames in these bytes.
Session session_of(const std::uint8_t* data, std::size_t size) {
    constexpr std::size_t kBytesMax = 16 * 1024;
    constexpr auto kReady = sim::Instant::at(5_s);
    using Kind = serve::Input::Kind;
    std::array<int, 2> ends{};
    const int failure = socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data());
    INVARIANT(failure == 0, "there are sockets");
    const os::OwnedDescriptor client(ends[0]);
    serve::ClientSocket served(os::OwnedDescriptor(ends[1]), kBytesMax);
    send(client.get(), data, std::min(size, kBytesMax), 0);
    served.on_ready(POLLIN);

    Session session{.header = {.date_shift = 24 * 3650 * 3600_s, .ports = {9092}}};
    session.inputs.push_back({.kind = Kind::kOpen, .at = kReady});
    while (served.has_frame()) {
        session.inputs.push_back(
            {.kind = Kind::kFrame, .frame = served.take_frame(), .at = kReady});
    }
    session.inputs.push_back({.kind = Kind::kEnd, .at = kReady + 100_ms});
    return session;
}

/// Applies the inputs of a session 20 ms apart, through the filter of the live side.
class Filtered final : public serve::InputSource {
public:
    Filtered(Session session, Secrets secrets)
        : inputs_(std::move(session.inputs)), secrets_(std::move(secrets)) {}

    void run_until(serve::Gateway& gateway, sim::Instant limit) override {
        sim::Simulation& simulation = gateway.simulation();
        while (simulation.now() < limit) {
            if (next_ < inputs_.size()) apply(gateway, inputs_[next_++]);
            simulation.run_until(std::min(limit, simulation.now() + 20_ms));
            for (const serve::Output& each : gateway.take_outputs()) {
                if (each.kind == serve::Output::Kind::kBytes) filter_.on_response(each.bytes);
            }
        }
    }

private:
    void apply(serve::Gateway& gateway, serve::Input input) {
        if (input.kind == serve::Input::Kind::kFrame) {
            if (filter_.waits()) return;
            input.frame = filter_.on_request(input.frame);
        }
        gateway.apply(input);
    }

    std::vector<serve::Input> inputs_;
    std::size_t next_ = 0;
    serve::SessionSecrets secrets_;
    serve::SecretFilter filter_{secrets_, serve::SecretFilter::Login::kRequired};
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const Session session = session_of(data, size);
    Plan plan{.scenario = "fuzz",
              .cluster = model::ClusterConfig::combined(1),
              .topics = {{.name = "orders", .replication_factor = 1}}};
    Secrets secrets;
    const auto first = model::wire::peek_request(session.inputs[1].frame.span());
    const bool logs_in = first && first->api_key == model::wire::ApiKey::kSaslHandshake;
    if (logs_in) {
        plan.security = {.protocol = SecurityProtocol::kSaslSsl,
                         .users = {{.name = "alice", .password = secrets.hide("secret")}}};
        plan.cluster.settings["listener.name.clients.sasl.enabled.mechanisms"] =
            "PLAIN,SCRAM-SHA-256";
    }
    serve::Recording recording(
        [&, next = std::size_t{0}]() mutable { return session.inputs.at(next++); });
    Filtered filtered(session, secrets);
    serve::RealClients clients(session.header,
                               logs_in ? static_cast<serve::InputSource&>(filtered) : recording);
    // Arbitrary requests can have any effect on the records, or send none.
    RunOptions options = only_guarantees();
    options.external_clients = &clients;
    const RunResult result = run(*with_listeners(plan, session.header), options);
    INVARIANT(!result.crash && result.errors.empty(), "the cluster survives any request");
    const bool was_rejected = result.verdict.find("client.understood")->cases > 0;
    INVARIANT(result.verdict.result ==
                  (was_rejected ? checkers::Result::kUndecided : checkers::Result::kHeld),
              "no request breaks a promise");
    return 0;
}
