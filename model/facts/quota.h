#pragma once

#include <cstdint>
#include <string_view>
#include <tuple>

#include "sim/fact.h"
#include "sim/id.h"
#include "sim/network/address.h"
#include "sim/time.h"

namespace assize::model {

/// Emitted for each Produce, each Fetch of a consumer, and each topic that a client creates,
/// extends or deletes, while the node knows any quota. Its entity has the form of QuotaChanged's:
/// "user alice", "default client-id", "default user and client-id app".
struct QuotaCharged {
    static constexpr std::string_view kName = "quota_charged";
    static constexpr std::string_view kMeaning =
        "a node counted a request against the quota of its client, if that has one";
    std::int64_t metadata_end;
    sim::Duration clock;
    std::int32_t windows;
    sim::Duration window;
    sim::HostId peer;
    sim::Port peer_port;
    std::string_view user;
    std::string_view client_id;
    std::string_view key;
    std::int64_t amount;
    std::int64_t batches;
    bool refused;
    sim::Duration throttle;
    std::string_view quota;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("metadata_end", &QuotaCharged::metadata_end,
              "offset after the last metadata record that the node has applied");
        field("clock_ns", &QuotaCharged::clock, "the monotonic clock of the node");
        field("windows", &QuotaCharged::windows, "quota.window.num, or the controller's");
        field("window_ns", &QuotaCharged::window, "length of a window");
        field("peer", &QuotaCharged::peer, "host that sent the request");
        field("peer_port", &QuotaCharged::peer_port, "port that sent it");
        field("user", &QuotaCharged::user, "name of the client's principal");
        field("client_id", &QuotaCharged::client_id, "client id of the request");
        field("key", &QuotaCharged::key, "name of the quota");
        field("amount", &QuotaCharged::amount, "bytes of the request or response, or partitions");
        field("batches", &QuotaCharged::batches, "record batches that a fetch has read");
        field("refused", &QuotaCharged::refused,
              "true if a fetch was answered empty or a mutation refused; its amount is not counted");
        field("throttle_ns", &QuotaCharged::throttle, "time for which the client has to wait");
        field("quota", &QuotaCharged::quota, "value and entity of the quota, if it has to wait");
    }
};

using QuotaFacts = std::tuple<QuotaCharged>;

}  // namespace assize::model
