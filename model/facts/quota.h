#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <tuple>

#include "sim/fact.h"
#include "sim/id.h"
#include "sim/network/address.h"
#include "sim/time.h"

namespace assize::model {

/// A decision of a controller, like those of controller.h.
struct QuotaChanged {
    static constexpr std::string_view kName = "quota_changed";
    static constexpr std::string_view kMeaning = "a controller set or removed a client quota";
    std::int32_t controller;
    std::int32_t epoch;
    std::int64_t offset;
    std::string_view entity;  // "user alice", "default user and client-id app"
    std::string_view key;
    std::optional<std::int64_t> value;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("controller", &QuotaChanged::controller, "the controller");
        field("epoch", &QuotaChanged::epoch, "its epoch");
        field("offset", &QuotaChanged::offset, "offset of the record");
        field("entity", &QuotaChanged::entity, "the user and client id that it applies to");
        field("key", &QuotaChanged::key, "name of the quota");
        field("value", &QuotaChanged::value, "its value, rounded down; none for a removal");
    }
};

/// Emitted for each Produce, each Fetch of a consumer, and each topic that a client creates,
/// extends or deletes, while the node knows any quota.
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
        field(
            "refused", &QuotaCharged::refused,
            "true if a fetch was answered empty or a mutation refused; its amount is not counted");
        field("throttle_ns", &QuotaCharged::throttle, "time for which the client has to wait");
        field("quota", &QuotaCharged::quota, "value and entity of the quota, if it has to wait");
    }
};

using QuotaFacts = std::tuple<QuotaChanged, QuotaCharged>;

}  // namespace assize::model
