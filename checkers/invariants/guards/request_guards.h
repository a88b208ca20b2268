#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <tuple>

#include "checkers/invariants/guards/exchanges.h"
#include "checkers/invariants/violation.h"

namespace assize::checkers {

/// Checks that a node answers with an error if a request has an older epoch than the node itself
/// has reported. The epochs of a request come from its bytes (model::CarriedEpoch), and the node's
/// epochs come from its earlier events.
class RequestGuards {
public:
    using States = EventOf<model::BecameLeader, model::BecameFollower, model::ReplicaStopped,
                           model::KraftStateChanged, model::GroupStateChanged,
                           model::MemberAssigned, model::CoordinatorUnloaded,
                           model::CoordinatorLoaded, model::TransactionStateChanged,
                           model::TransactionCoordinatorLoaded, model::ProduceFailed>;
    using Decisions = EventOf<model::PartitionChanged, model::BrokerRegistrationAccepted,
                              model::BrokerFencingChanged, model::ControllerResigned>;

    RequestGuards(const sim::Trace& trace, Violations& violations)
        : trace_(trace), violations_(violations) {}

    void on_message(const EventOf<model::MessageSent, model::MessageReceived>& event);
    void on_state(const States& event);
    /// Learns the epochs that the controllers of both modes compare.
    void on_decision(const Decisions& event);
    /// Like on_decision(), but also learns the epochs that only KRaft's controller compares.
    void on_kraft_decision(const Decisions& event);

private:
    using Key = std::tuple<Life, model::EpochKind, std::string>;
    /// Finds a Key without copying its text, because most requests carry an epoch.
    using KeyView = std::tuple<Life, model::EpochKind, std::string_view>;
    struct Known {
        std::int64_t epoch;
        std::int64_t of_retry;  // The lowest epoch in the retry of a request that raised `epoch`.
        sim::EventId rises_since;  // The epoch has not decreased since this event.
        sim::EventId said_at;
    };
    struct Stale {
        Key key;
        std::int64_t epoch;
        sim::EventId received_at;
    };

    Known& learn(const sim::Event& event, model::EpochKind kind, std::string_view of,
                 std::int64_t epoch);
    void forget(const sim::Event& event, std::initializer_list<model::EpochKind> kinds);
    void forget_members(const sim::Event& event, std::string_view group);
    const Known* newer_than(const KeyView& key, std::int64_t epoch, sim::EventId received_at,
                            std::string_view api) const;

    const sim::Trace& trace_;
    Violations& violations_;
    std::map<Key, Known, std::less<>> known_;
    std::map<sim::MessageId, Stale> unanswered_;
};

}  // namespace assize::checkers
