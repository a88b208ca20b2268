#pragma once

// Faults of single requests and responses.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "scenarios/plan/faults/keys.h"
#include "sim/time.h"

namespace assize::scenarios::fault {

// Names of ZooKeeper's messages in Message::api.

/// The client protocol. "ZooKeeper.setData" etc. select one operation.
inline constexpr std::string_view kZooKeeperApi = "ZooKeeper";
inline constexpr std::string_view kZooKeeperNotification = "notification";  // Only responses.
/// Requests are the packets of a follower, responses those of its leader. "Zab.PROPOSAL" etc.
/// select one type.
inline constexpr std::string_view kZabApi = "Zab";
inline constexpr std::string_view kZabElectionApi = "ZabElection";

/// Returns all values of Message::api.
const std::vector<std::string>& api_names();

struct Message {
    static constexpr FaultKind kKind{
        .name = "message",
        .meaning = "messages of one kind are dropped, delayed, held or corrupted",
        .example = R"(message = { api = "Produce", side = "response", nth = 1, fate = "drop" })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd};
    enum class Side : std::uint8_t { kRequest, kResponse };
    enum class Fate : std::uint8_t { kDrop, kDelay, kHold, kCorrupt };
    static constexpr std::array<std::string_view, 2> kSides = {"request", "response"};
    static constexpr std::array<std::string_view, 4> kFates = {"drop", "delay", "hold", "corrupt"};
    std::string api;  // "Produce"
    Side side = Side::kRequest;
    std::vector<Target> from = {};  // Empty: any sender.
    std::vector<Target> to = {};
    std::optional<std::string> transactional_id = std::nullopt;  // In the request.
    std::optional<std::uint64_t> nth = std::nullopt;             // From 1; none: all of them.
    Fate fate = Fate::kDrop;
    sim::Duration by = sim::Duration::zero();  // The delay of Fate::kDelay.
    static void keys(auto add) {
        add(Key<&Message::api, as::Api>{
            "api", "Kafka's name for the request: Produce, Fetch ...; or a message of ZooKeeper",
            kRequired});
        add(Key<&Message::side, as::Word<Side, kSides>>{
            "side", "the type of the message; default: \"request\""});
        add(Key<&Message::from, as::Targets>{"from", "the sender; default: any"});
        add(Key<&Message::to, as::Targets>{"to", "the receiver; default: any"});
        add(Key<&Message::transactional_id, as::TransactionalId>{
            "transactional_id", "only messages with this transactional id; default: all messages"});
        add(Key<&Message::nth, as::Number<std::uint64_t, 1, 1'000'000'000>>{
            "nth", "only the nth message since the fault began, from 1; default: all"});
        add(Key<&Message::fate, as::Word<Fate, kFates>>{
            "fate", "the effect; \"hold\" keeps the message until the fault ends", kRequired});
        add(Key<&Message::by, as::Duration<0>>{"by", "the duration of a delay"});
    }
    KeyErrors errors() const;
    bool operator==(const Message&) const = default;
};

using MessageFault = std::variant<Message>;

}  // namespace assize::scenarios::fault
