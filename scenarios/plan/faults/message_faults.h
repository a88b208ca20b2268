#pragma once

// Faults that affect individual requests and responses.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "scenarios/plan/faults/keys.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios::fault {

// Names of ZooKeeper's messages in Message::api.

/// ZooKeeper's client protocol. A name such as "ZooKeeper.setData" selects a single operation.
inline constexpr std::string_view kZooKeeperApi = "ZooKeeper";
/// A notification from a ZooKeeper server. It exists only as a response.
inline constexpr std::string_view kZooKeeperNotification = "notification";
/// ZooKeeper's replication protocol. A follower's packets count as requests, and the leader's
/// packets count as responses. A name such as "Zab.PROPOSAL" selects a single type of packet.
inline constexpr std::string_view kZabApi = "Zab";
inline constexpr std::string_view kZabElectionApi = "ZabElection";

/// Returns all valid values of Message::api.
const std::vector<std::string>& api_names();

struct Message {
    static constexpr FaultKind kKind{
        .name = "message",
        .meaning =
            "messages of one kind are delayed, corrupted, throttled, answered with an error, "
            "dropped (which resets their connection) or held (silently, so that the client's "
            "timeout expires)",
        .example = R"(message = { api = "Produce", side = "response", nth = 1, fate = "drop" })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd,
        .noun = "a network fault",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    enum class Side : std::uint8_t { kRequest, kResponse };
    enum class Fate : std::uint8_t { kDrop, kDelay, kHold, kCorrupt, kError, kThrottle };
    static constexpr std::array<std::string_view, 2> kSides = {"request", "response"};
    static constexpr std::array<std::string_view, 6> kFates = {"drop",    "delay", "hold",
                                                               "corrupt", "error", "throttle"};
    std::string api = {};  // For example "Produce". It is empty if `service` is set.
    Side side = Side::kRequest;
    std::vector<Target> from = {};  // If this is empty, any sender matches.
    std::vector<Target> to = {};
    // The next five fields are filters. If a filter is set, only requests with that value match.
    std::optional<std::string> client_id = std::nullopt;
    std::optional<std::string> topic = std::nullopt;
    std::optional<std::string> partition = std::nullopt;  // For example "orders-0".
    std::optional<std::string> group = std::nullopt;
    std::optional<std::string> transactional_id = std::nullopt;
    // Starting with the nth matching message, each message is affected with the probability
    // `chance`. The fault stops after it has affected `count` messages.
    std::optional<std::uint64_t> nth = std::nullopt;  // Counted from 1.
    /// The default is 1 if `nth` is set, and unlimited otherwise.
    std::optional<std::uint64_t> count = std::nullopt;
    std::optional<sim::Chance> chance = std::nullopt;
    Fate fate = Fate::kDrop;
    sim::Duration by = sim::Duration::zero();  // For Fate::kDelay and Fate::kThrottle.
    /// Kafka's name of the error to return, for Fate::kError.
    std::optional<std::string> error = std::nullopt;
    /// If this is set, the fault affects the messages between the application and this service.
    std::optional<std::string> service = std::nullopt;
    std::optional<std::string> command = std::nullopt;  // See is_wanted_command().
    std::optional<std::int32_t> status = std::nullopt;  // Takes the place of `error` for a service.
    static void keys(auto add) {
        add(Key<&Message::api, as::Api>{
            "api", "Kafka's name for the request: Produce, Fetch ...; or a message of ZooKeeper"});
        add(Key<&Message::service, as::Text>{
            "service", "instead of 'api': the messages to or from this [[app.service]]"});
        add(Key<&Message::command, as::Text>{
            "command",
            "with 'service': the first word of the request, such as COMMIT; default: any"});
        add(Key<&Message::side, as::Word<Side, kSides>>{
            "side", "the type of the message; default: \"request\""});
        add(Key<&Message::from, as::Targets>{"from", "the sender; default: any"});
        add(Key<&Message::to, as::Targets>{"to", "the receiver; default: any"});
        add(Key<&Message::client_id, as::Text>{"client_id", "only messages of this client.id"});
        add(Key<&Message::topic, as::TopicName>{"topic", "only requests that name this topic"});
        add(Key<&Message::partition, as::PartitionName>{
            "partition", "only requests that name this partition, such as orders-0"});
        add(Key<&Message::group, as::Group>{"group", "only requests that name this group"});
        add(Key<&Message::transactional_id, as::TransactionalId>{
            "transactional_id", "only requests that name this transactional id"});
        add(Key<&Message::nth, as::Number<std::uint64_t, 1, 1'000'000'000>>{
            "nth", "only the nth message since the fault began, from 1; default: all"});
        add(Key<&Message::count, as::Number<std::uint64_t, 1, 1'000'000'000>>{
            "count", "only so many messages, from the first or the nth"});
        add(Key<&Message::chance, as::Chance>{
            "chance", "the chance that a message is affected; default: 100%"});
        add(Key<&Message::fate, as::Word<Fate, kFates>>{
            "fate",
            "the effect; \"drop\" loses the message and resets its connection; \"hold\" silently "
            "keeps it until the fault ends",
            kRequired});
        add(Key<&Message::by, as::Duration<0>>{"by",
                                               "the duration of a delay, or the throttle time"});
        add(Key<&Message::error, as::Text>{
            "error", "with fate = \"error\": Kafka's name of the error, such as NOT_COORDINATOR"});
        add(Key<&Message::status, as::Number<std::int32_t, 400, 599>>{
            "status",
            "with 'service' and fate = \"error\": the HTTP status that answers a request, or that "
            "replaces a response"});
    }
    /// Returns true if the fault changes the server's response, and leaves the network alone.
    bool is_in_broker() const { return fate == Fate::kError || fate == Fate::kThrottle; }
    KeyErrors errors() const;
    bool operator==(const Message&) const = default;
};

using MessageFault = std::variant<Message>;

}  // namespace assize::scenarios::fault
