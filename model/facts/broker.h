#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "sim/enum_names.h"
#include "sim/fact.h"

namespace assize::model {

// Facts about brokers as members of the cluster. A registered broker has the subject
// `{"broker_epoch", "broker-1", e, e + 1}`.

enum class BrokerState : std::uint8_t {
    kNotRunning,
    kStarting,                   // Not yet registered, or metadata not yet up to its registration.
    kRecovery,                   // Has applied its registration; loads its logs.
    kRunning,                    // Unfenced.
    kPendingControlledShutdown,  // Transfers its leaderships.
    kShuttingDown,
};
ENUM_NAMES(BrokerState);

struct BrokerStateChanged {
    static constexpr std::string_view kName = "broker_state_changed";
    static constexpr std::string_view kMeaning = "a broker changed its state";
    std::int32_t broker;
    BrokerState from;
    BrokerState to;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &BrokerStateChanged::broker, "the broker");
        field("from", &BrokerStateChanged::from, "the old state");
        field("to", &BrokerStateChanged::to, "the new state");
    }
};

struct BrokerRegistered {
    static constexpr std::string_view kName = "broker_registered";
    static constexpr std::string_view kMeaning = "a broker was registered";
    std::int32_t broker;
    std::string incarnation;
    std::optional<std::int64_t> previous_epoch;
    std::int64_t epoch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &BrokerRegistered::broker, "the broker");
        field("incarnation", &BrokerRegistered::incarnation, "id of this broker incarnation");
        field("previous_epoch", &BrokerRegistered::previous_epoch,
              "broker epoch before the restart, if it shut down cleanly");
        field("epoch", &BrokerRegistered::epoch, "broker epoch that the controller assigned");
    }
};

struct BrokerRegistrationFailed {
    static constexpr std::string_view kName = "broker_registration_failed";
    static constexpr std::string_view kMeaning = "the registration of a broker failed";
    std::int32_t broker;
    std::string incarnation;
    std::string error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &BrokerRegistrationFailed::broker, "the broker");
        field("incarnation", &BrokerRegistrationFailed::incarnation,
              "id of this broker incarnation");
        field("error", &BrokerRegistrationFailed::error, "Kafka's error, or a timeout");
    }
};

struct BrokerFencingLearned {
    static constexpr std::string_view kName = "broker_fencing_learned";
    static constexpr std::string_view kMeaning =
        "a broker learned from a heartbeat that it is fenced or unfenced";
    std::int32_t broker;
    std::int64_t epoch;
    bool fenced;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &BrokerFencingLearned::broker, "the broker");
        field("epoch", &BrokerFencingLearned::epoch, "broker epoch");
        field("fenced", &BrokerFencingLearned::fenced, "true if it is fenced");
    }
};

struct MetadataRefused {
    static constexpr std::string_view kName = "metadata_refused";
    static constexpr std::string_view kMeaning =
        "a node stopped because a committed record of the metadata log is invalid";
    std::int32_t node;
    std::string why;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &MetadataRefused::node, "the node");
        field("why", &MetadataRefused::why, "the error in the record");
    }
};

struct NodeFailed {
    static constexpr std::string_view kName = "node_failed";
    static constexpr std::string_view kMeaning = "a node stopped because of a fatal error";
    std::int32_t node;
    std::string why;
    /// Two log directories have a log of one partition. Not in the trace, where `why` says it.
    bool has_duplicate_logs = false;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &NodeFailed::node, "the node");
        field("why", &NodeFailed::why, "the error");
    }
};

using BrokerFacts = std::tuple<BrokerStateChanged, BrokerRegistered, BrokerRegistrationFailed,
                               BrokerFencingLearned, MetadataRefused, NodeFailed>;

}  // namespace assize::model
