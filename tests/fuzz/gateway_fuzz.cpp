// Sends any bytes through a socket and the gateway to a broker. No promise may break.

#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <utility>

#include "scenarios/run/run.h"
#include "scenarios/serve/live/client_socket.h"
#include "scenarios/serve/real_clients.h"
#include "scenarios/serve/served_plan.h"
#include "tests/fuzz/fuzz_target.h"

namespace {

using namespace assize;
using namespace assize::scenarios;
using namespace sim::literals;

/// Returns a session in which one client sends the frames in these bytes.
serve::Session session_of(const std::uint8_t* data, std::size_t size) {
    constexpr std::size_t kBytesMax = 16 * 1024;
    constexpr auto kReady = sim::Instant::at(5_s);
    using Kind = serve::Input::Kind;
    std::array<int, 2> ends{};
    const int failure = socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data());
    INVARIANT(failure == 0, "there are sockets");
    const OwnedDescriptor client(ends[0]);
    serve::ClientSocket served(OwnedDescriptor(ends[1]), kBytesMax);
    send(client.get(), data, std::min(size, kBytesMax), 0);
    served.on_ready(POLLIN);

    serve::Session session{.header = {.date_shift = 24 * 3650 * 3600_s, .ports = {9092}}};
    session.inputs.push_back({.kind = Kind::kOpen, .at = kReady});
    while (served.has_frame()) {
        session.inputs.push_back(
            {.kind = Kind::kFrame, .frame = served.take_frame(), .at = kReady});
    }
    session.inputs.push_back({.kind = Kind::kEnd, .at = kReady + 100_ms});
    return session;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const serve::Session session = session_of(data, size);
    const Plan plan{.scenario = "fuzz",
                    .cluster = model::ClusterConfig::combined(1),
                    .topics = {{.name = "orders", .replication_factor = 1}}};
    serve::Recording recording(session);
    serve::RealClients clients(session.header, recording);
    const RunResult result =
        run(*with_listeners(plan, session.header), {.external_clients = &clients});
    INVARIANT(!result.crash && result.errors.empty(), "the cluster survives any request");
    INVARIANT(result.verdict.result == checkers::Result::kHeld, "no request breaks a promise");
    return 0;
}
