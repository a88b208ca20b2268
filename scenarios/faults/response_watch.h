#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/network/rule.h"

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
class ResponseWatch final : public sim::Rule {
public:
    sim::Verdict on_frame(const sim::FrameInTransit& frame, sim::Random& random) override;
    std::string describe() const override { return "match responses to their requests"; }

    /// Returns the request that the frame being sent responds to, or nothing if it is no response.
    std::optional<Asked> answered_by(const sim::FrameInTransit& frame) const;

private:
    using Call = std::pair<sim::ConnectionId, std::int32_t>;  // With a correlation id or xid.

    std::map<Call, Asked> under_way_;
    std::optional<std::pair<sim::MessageId, Asked>> answer_;  // The last response.
};

/// Returns true if a client sent the frame. Servers listen on ports below those of clients.
bool is_request(const sim::FrameInTransit& frame);
/// Returns the matchable properties of a request.
std::optional<Asked> asked_by(const sim::FrameInTransit& frame);

}  // namespace assize::scenarios
