#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the replicas that outlive their topic because of a reassignment. The reassignment either
/// created them during the deletion, or removed them earlier without reaching their brokers.
/// Also tracks the removed replicas that still lead, and the clients that their brokers serve.
/// Requires: The cluster uses ZooKeeper.
class RecreatedReplicas {
public:
    using Events = EventOf<model::LeaderAndIsrSent, model::LeaderAndIsrHandled,
                           model::StopReplicaHandled, model::MessageSent>;

    /// Identifies a replica by its partition, such as "orders-0", and its broker.
    using Key = std::pair<std::string, std::int32_t>;
    struct Replica {
        /// The event that created the replica again, or the deletion that left the replica out.
        sim::EventId since;
        /// The first time that the broker rejected the partition of a new topic with the same name.
        std::optional<sim::EventId> rejected_at = std::nullopt;
    };

    explicit RecreatedReplicas(const RunState& run) : run_(run) {}

    void on_event(const Events& event);
    const std::map<Key, Replica>& all() const { return replicas_; }
    /// Returns the removed replicas whose logs made their brokers reject a new topic.
    const std::map<Key, Replica>& strays() const { return strays_; }
    /// Returns the removed replicas that still lead because their brokers could miss the removal.
    /// The value is the event at which the broker was last told to lead.
    std::map<Key, sim::EventId> stray_leaders() const;
    /// Returns true if the broker has answered a Produce or Fetch request of the client's host
    /// since healing ended.
    bool has_served(std::int32_t broker, const std::string& client) const;

private:
    /// A replica of which a controller has told its broker, and which the broker has not deleted.
    struct Held {
        std::string topic_id;
        std::int32_t controller_epoch;
        std::int64_t registration;
        /// The deletion of the topic, if the replica had left the assignment by then.
        std::optional<sim::EventId> left_out_at = std::nullopt;
        /// The last state that the broker applied, if that state made the broker the leader.
        std::optional<sim::EventId> led_at = std::nullopt;
    };

    bool is_reassigned_during_deletion(const model::LeaderAndIsrSent& event) const;
    /// Returns the czxid of the broker's znode, or -1 if the broker is not registered.
    std::int64_t registration_of(std::int32_t broker) const;
    bool could_miss_removal(std::int32_t broker, const Held& held,
                            std::optional<std::int32_t> controller_epoch) const;
    void note_deletion(const model::StopReplicaHandled& event);
    void note_rejection(const Key& key, std::int32_t controller_epoch, sim::EventId event);

    const RunState& run_;
    /// The partitions that were being reassigned while their topic was being deleted, as pairs of a
    /// topic id and a partition index.
    std::set<std::pair<std::string, std::int32_t>> reassigned_;
    std::map<Key, Replica> replicas_;
    std::map<Key, Held> held_;
    std::map<Key, Replica> strays_;
    std::set<std::pair<sim::ProcessId, sim::HostId>> served_;
};

}  // namespace assize::checkers
