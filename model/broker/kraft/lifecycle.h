#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "model/broker/broker_control_plane.h"
#include "model/events/broker.h"
#include "model/metadata/registration.h"
#include "model/types.h"
#include "model/wire/messages/broker_heartbeat.h"
#include "model/wire/messages/broker_registration.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::broker {

struct LifecycleOptions {
    BrokerId broker;
    std::string cluster_id;
    Uuid incarnation_id;
    std::vector<metadata::Endpoint> endpoints;
    std::optional<std::string> rack = std::nullopt;
    std::vector<Uuid> directories;
    std::optional<BrokerEpoch> previous_epoch = std::nullopt;
    sim::Duration heartbeat_interval = sim::Duration::seconds(2);
    sim::Duration session_timeout = sim::Duration::seconds(9);
    sim::Duration registration_timeout = sim::Duration::seconds(60);
};

/// The state of a broker in a KRaft cluster, from registration to shutdown: sends heartbeats to
/// keep the registration alive, and changes its state according to the responses.
///
/// Source: Kafka, BrokerLifecycleManager; docs/internals/rules.md#broker-lifecycle.
class Lifecycle {
public:
    /// `applied` returns the offset up to which the broker has applied the metadata log.
    Lifecycle(sim::Incarnation incarnation, LifecycleOptions options,
              std::function<std::optional<Offset>()> applied);

    /// Registers and sends heartbeats until the broker shuts down: on request, or because it could
    /// not register in time.
    void run(sim::Fiber& fiber, BrokerControlPlane& controllers);

    BrokerState state() const { return state_; }
    /// Returns none before the registration.
    std::optional<BrokerEpoch> epoch() const { return epoch_; }
    bool fenced() const { return fenced_; }
    const Uuid& incarnation_id() const { return options_.incarnation_id; }

    /// Waits for this state or a later one. Returns false if the fiber unwinds.
    bool wait_for(sim::Fiber& fiber, BrokerState state);
    /// Requests unfencing in all further heartbeats.
    void set_ready_to_unfence();
    /// Requests a controlled shutdown in all further heartbeats; run() ends when the controller
    /// allows it. A broker that is not running yet shuts down at once.
    void begin_controlled_shutdown();
    /// Ends run() without a controlled shutdown.
    void shut_down();
    /// Reports a failed log directory to the controller with all heartbeats from now on.
    void report_offline(const Uuid& directory);
    /// Returns true if the controller has answered a heartbeat that reported this directory.
    bool is_offline_acknowledged(const Uuid& directory) const;

private:
    bool register_once(sim::Fiber& fiber, BrokerControlPlane& controllers);
    bool heartbeat_once(sim::Fiber& fiber, BrokerControlPlane& controllers);
    void learn(const wire::BrokerHeartbeatResponse& response);
    wire::BrokerRegistrationRequest registration() const;
    wire::BrokerHeartbeatRequest heartbeat() const;
    bool over() const { return state_ == BrokerState::kShuttingDown; }
    void enter(BrokerState state);
    void beat_soon();

    const sim::Incarnation incarnation_;
    const LifecycleOptions options_;
    const std::function<std::optional<Offset>()> applied_;
    const sim::NameId name_;  // "broker-1", in facts.
    BrokerState state_ = BrokerState::kNotRunning;
    std::optional<BrokerEpoch> epoch_;
    bool fenced_ = true;
    bool ready_to_unfence_ = false;
    std::vector<Uuid> offline_;
    std::size_t offline_acknowledged_ = 0;         // Number of acknowledged entries of offline_.
    sim::Duration pause_ = sim::Duration::zero();  // Before the next heartbeat.
    bool beats_at_once_ = false;                   // Send the next heartbeat without a pause.
    bool responses_pending_ = false;               // The shutdown request was answered.
    sim::Condition changed_;
    sim::Condition due_;
};

}  // namespace assize::model::broker
