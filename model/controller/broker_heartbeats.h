#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "model/controller/cluster_view.h"
#include "model/types.h"
#include "model/wire/messages/broker_heartbeat.h"
#include "sim/enum_names.h"
#include "sim/time.h"

namespace assize::model::controller {

/// State of a broker as seen by the controller.
enum class BrokerControlState : std::uint8_t {
    kFenced,              // Cannot lead or be in sync.
    kUnfenced,            // In full service.
    kControlledShutdown,  // Shutting down: leaderships are being moved.
    kShutdownNow,         // May shut down.
};
ENUM_NAMES(BrokerControlState);

constexpr bool is_fenced(BrokerControlState state) {
    return state == BrokerControlState::kFenced || state == BrokerControlState::kShutdownNow;
}

/// The sessions of brokers, and the metadata offset that each broker has applied. They are kept in
/// the memory of the active controller, not in the metadata log.
/// Each heartbeat extends the session by the session timeout. The session also outlives a
/// controlled shutdown.
/// Source: BrokerHeartbeatManager, BrokerHeartbeatTracker.
class BrokerHeartbeats {
public:
    explicit BrokerHeartbeats(sim::Duration session_timeout) : session_timeout_(session_timeout) {}

    /// Called when a controller becomes active: starts a new session for each unfenced broker.
    void start(const MetadataImage& image, sim::MonotonicInstant now);
    void touch(BrokerId broker, Offset metadata_offset, sim::MonotonicInstant now);
    /// Extends the session for a heartbeat that still waits in the controller's queue.
    void renew(BrokerId broker, sim::MonotonicInstant now) { brokers_[broker].last_contact = now; }
    /// Drops the session of an earlier registration. A new one begins with the first heartbeat.
    void on_registered(BrokerId broker);
    void forget(BrokerId broker) { brokers_.erase(broker); }
    /// Called when a controlled shutdown begins, with records up to `offset`. The broker can stop
    /// when all active brokers have applied them.
    void on_controlled_shutdown(BrokerId broker, Offset offset);
    /// Called for a heartbeat of a fenced broker. A late one may unfence it and make
    /// it a leader again: then it needs a new controlled shutdown.
    void end_controlled_shutdown(BrokerId broker);

    bool has_valid_session(BrokerId broker, sim::MonotonicInstant now) const;
    /// Returns the unfenced broker whose session ended first, if any has ended.
    std::optional<BrokerId> find_stale(const MetadataImage& image, sim::MonotonicInstant now) const;

    /// Returns the current state of the broker. A controlled shutdown granted by an earlier
    /// controller does not count: the broker repeats the request.
    BrokerControlState state_of(const BrokerRegistration& broker) const;
    /// Returns the state of the broker after this heartbeat of its current registration.
    /// Source: BrokerHeartbeatManager.calculateNextBrokerState.
    BrokerControlState next_state(const MetadataImage& image, const BrokerRegistration& broker,
                                  const wire::BrokerHeartbeatRequest& request,
                                  bool leads_partitions) const;

private:
    struct Broker {
        std::optional<sim::MonotonicInstant> last_contact = std::nullopt;
        std::optional<Offset> metadata_offset = std::nullopt;
        std::optional<Offset> controlled_shutdown_offset = std::nullopt;
    };

    bool is_known_to_all_active(const MetadataImage& image, Offset offset) const;

    sim::Duration session_timeout_;
    std::map<BrokerId, Broker> brokers_;
};

}  // namespace assize::model::controller
