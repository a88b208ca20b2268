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

/// The properties of a request by which a fault can select the request or its response.
struct Asked {
    std::string_view api;             // For example "Produce" or "ZooKeeper" (see fault::Message).
    std::string_view operation = {};  // The ZooKeeper operation, such as "setData" or "PROPOSAL".
    std::vector<std::byte> request = {};  // The request's frame. Only ResponseWatch fills this in.

    /// Returns true if `name`, a value of fault::Message::api, matches this request.
    bool is(std::string_view name) const;
};

/// Matches responses to their requests, so that a fault can tell the API of a response. The watch
/// remembers a request until the server sends the response or closes its end of the connection.
///
/// The watch is a sim::Rule so that it sees all network traffic, but it changes nothing. Install it
/// before the sim::Rule objects that use it, so that it sees each frame first.
class ResponseWatch final : public sim::Rule, public sim::TraceSubscriber {
public:
    /// Requires: `trace` outlives this object.
    explicit ResponseWatch(sim::Trace& trace) : trace_(trace) { trace_.subscribe(*this); }
    ~ResponseWatch() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }
    sim::Verdict on_frame(const sim::FrameInTransit& frame, sim::Random& random) override;
    std::string describe() const override { return "match responses to their requests"; }

    /// Returns the request that `frame` responds to, or std::nullopt if `frame` is not a response.
    /// `frame` must be the frame that is currently being sent.
    std::optional<Asked> responder(const sim::FrameInTransit& frame) const;

private:
    struct OpenCalls {
        sim::HostId server;
        /// How many ends of the connection are on the server's host: 1, or 2 if the client runs on
        /// the same host. A close event names only the host. With 2 ends, only the second close
        /// event proves that the server's end is closed.
        int ends;
        std::map<std::int32_t, Asked> by_id = {};  // The open requests, by correlation id or xid.
    };

    void on_closed(sim::ConnectionId connection, sim::HostId host);

    sim::Trace& trace_;
    std::map<sim::ConnectionId, OpenCalls> under_way_;
    std::optional<std::pair<sim::MessageId, Asked>> response_;  // The last response.
};

/// Returns true if a client sent the frame. The port numbers show this, because servers use lower
/// port numbers than clients.
bool is_request(const sim::FrameInTransit& frame);
/// Returns the properties of the request in `frame` by which a fault can select it, such as its
/// API.
std::optional<Asked> asked_by(const sim::FrameInTransit& frame);

}  // namespace assize::scenarios
