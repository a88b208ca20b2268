#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/network/rule.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// The properties of a request that rules about messages can match.
struct Asked {
    std::string_view api;                 // "Produce", "ZooKeeper": see fault::Message.
    std::string_view operation = {};      // With ZooKeeper: "setData", "PROPOSAL".
    std::vector<std::byte> request = {};  // The frame; only ResponseWatch keeps it.

    /// Returns true if a value of fault::Message::api selects it.
    bool is(std::string_view name) const;
};

/// Records the API of each request and response after its installation. Must be installed before
/// the rules that use it, so that it sees each frame first. Does not change any traffic.
/// Keeps a request until its response, or until the server's end of its connection is closed.
class ResponseWatch final : public sim::Rule, public sim::TraceSubscriber {
public:
    /// Requires: `trace` outlives this object.
    explicit ResponseWatch(sim::Trace& trace) : trace_(trace) { trace_.subscribe(*this); }
    ~ResponseWatch() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }
    sim::Verdict on_frame(const sim::FrameInTransit& frame, sim::Random& random) override;
    std::string describe() const override { return "match responses to their requests"; }

    /// Returns the request that the frame being sent responds to, or nothing if it is no response.
    std::optional<Asked> answered_by(const sim::FrameInTransit& frame) const;

private:
    struct OpenCalls {
        sim::HostId server;
        /// The ends on that host. Facts name only the host, so with two the last one counts.
        int ends;
        std::map<std::int32_t, Asked> by_id = {};  // A correlation id or xid.
    };

    void on_closed(sim::ConnectionId connection, sim::HostId host);

    sim::Trace& trace_;
    std::map<sim::ConnectionId, OpenCalls> under_way_;
    std::optional<std::pair<sim::MessageId, Asked>> answer_;  // The last response.
};

/// Returns true if a client sent the frame. Servers listen on ports below those of clients.
bool is_request(const sim::FrameInTransit& frame);
/// Returns the matchable properties of a request.
std::optional<Asked> asked_by(const sim::FrameInTransit& frame);

}  // namespace assize::scenarios
