#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/client/backoff.h"
#include "model/client/connections.h"
#include "model/config/values.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/metadata.h"
#include "sim/fiber.h"
#include "sim/random.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::client {

/// Returns true if an error means that the metadata is stale.
/// Source: Kafka, InvalidMetadataException and its kin.
constexpr bool is_leader_change_error(wire::ErrorCode error) {
    switch (error) {
        case wire::ErrorCode::kUnknownTopicOrPartition:
        case wire::ErrorCode::kLeaderNotAvailable:
        case wire::ErrorCode::kNotLeaderOrFollower:
        case wire::ErrorCode::kReplicaNotAvailable:
        case wire::ErrorCode::kNetworkException:
        case wire::ErrorCode::kKafkaStorageError:
        case wire::ErrorCode::kListenerNotFound:
        case wire::ErrorCode::kFencedLeaderEpoch:
        case wire::ErrorCode::kUnknownTopicId:
        case wire::ErrorCode::kInconsistentTopicId:
        case wire::ErrorCode::kNotController:
        case wire::ErrorCode::kUnknownLeaderEpoch: return true;
        default: return false;
    }
}

/// The leader of a partition, as known by a client.
struct PartitionLeader {
    std::optional<BrokerId> broker;    // None: the partition has no leader.
    std::optional<LeaderEpoch> epoch;  // None: the broker did not return it.

    bool operator==(const PartitionLeader&) const = default;
};

struct MetadataOptions {
    sim::Duration max_age;
    sim::Duration retry_backoff;
    sim::Duration retry_backoff_max;
    config::MetadataRecoveryStrategy recovery;
    sim::Duration rebootstrap_trigger;
    bool allow_auto_topic_creation = true;
    std::optional<PlantedBug> bug = std::nullopt;
};

/// Returns the metadata options of a client's configuration. C: a Producer- or ConsumerConfig.
template <class C>
MetadataOptions metadata_options(const C& config) {
    return MetadataOptions{.max_age = config.metadata_max_age,
                           .retry_backoff = config.retry_backoff,
                           .retry_backoff_max = config.retry_backoff_max,
                           .recovery = config.metadata_recovery_strategy,
                           .rebootstrap_trigger = config.metadata_recovery_rebootstrap_trigger};
}

/// The topics that a client uses, with the leaders of their partitions.
/// It can be stale, but never returns to an older leader epoch (KIP-320), unless the topic was
/// deleted and created again, which the topic id shows.
/// Source: Kafka, clients' Metadata and ProducerMetadata. Departs: each request lists all topics,
/// while Kafka's producer requests new ones separately.
class Metadata : sim::NonCopyable {
public:
    Metadata(Connections& connections, MetadataOptions options, sim::Random random)
        : connections_(connections),
          options_(options),
          backoff_(options.retry_backoff, options.retry_backoff_max),
          random_(random),
          redraws_(random.split("redraws")) {}

    /// Refreshes stale or old metadata. One fiber runs it until the client ends.
    void run(sim::Fiber& fiber);

    /// Adds a topic to the metadata requests.
    void add_topic(std::string_view topic);
    /// Requests all topics from now on, including those created later.
    void add_all_topics();
    /// Returns the names of existing topics, without internal ones, in order.
    std::vector<std::string> topic_names() const;
    /// Marks the metadata stale, and refreshes it after the backoff. The backoff grows with each
    /// response that changes nothing.
    void request_update();
    /// Updates the leader from a response with NOT_LEADER_OR_FOLLOWER or FENCED_LEADER_EPOCH
    /// (KIP-951). Ignores other results, and leaders that are not newer.
    /// `response` is the result for the partition in `response`, a ProduceResponse or
    /// FetchResponse.
    template <class PartitionResponse, class Response>
    void learn_leader(sim::Fiber& fiber, const TopicPartition& partition,
                      const PartitionResponse& reply, const Response& response) {
        const auto& leader = reply.current_leader;
        const bool rejected = reply.error_code == wire::ErrorCode::kNotLeaderOrFollower ||
                              reply.error_code == wire::ErrorCode::kFencedLeaderEpoch;
        if (!rejected || leader.leader_id < 0 || leader.leader_epoch < 0) return;
        const BrokerId broker(leader.leader_id);
        for (const auto& endpoint : response.node_endpoints) {
            if (endpoint.node_id != leader.leader_id) continue;
            learn_broker(fiber, broker, endpoint.host, endpoint.port);
        }
        learn_leader(partition, broker, LeaderEpoch(leader.leader_epoch));
    }

    /// Forgets the leader of a partition if its epoch is below `epoch`, and accepts no such leader
    /// again. Returns false, and does nothing, if the known epoch is not lower or none is known.
    /// Source: Kafka, Metadata.updateLastSeenEpochIfNewer.
    bool learn_epoch(const TopicPartition& partition, LeaderEpoch epoch);

    /// Returns the leaders of a topic's partitions, by index, or null if the topic is unknown.
    const std::vector<PartitionLeader>* topic(std::string_view name) const;
    /// Returns null if the partition is unknown.
    const PartitionLeader* leader(const TopicPartition& partition) const;
    /// Returns none if the topic is unknown.
    std::optional<Uuid> topic_id(std::string_view name) const;
    /// Returns none if no known topic has the id.
    std::optional<std::string> topic_name(const Uuid& id) const;
    /// Returns the error of the topic in the last response, or none before the first response.
    std::optional<wire::ErrorCode> topic_error(std::string_view name) const;
    /// Returns true if the last response denied a topic, once for each such response.
    bool take_denial() { return std::exchange(has_denial_, false); }
    const std::set<BrokerId>& brokers() const { return brokers_; }

    /// Returns a number that grows with each change of the metadata.
    std::uint64_t version() const { return version_; }
    std::uint32_t rebootstraps() const { return connections_.rebootstraps(); }
    /// Notified when version() has grown.
    sim::Condition& changed() { return changed_; }
    /// Waits for the next response. Returns false past the deadline, or if the fiber is being
    /// unwound.
    bool await_update(sim::Fiber& fiber, sim::Deadline deadline);

private:
    struct Topic {
        std::optional<Uuid> id;
        std::vector<PartitionLeader> leaders;
        std::optional<wire::ErrorCode> error;  // None: no response yet.
        bool is_internal = false;
    };

    enum class Attempt : std::uint8_t { kResponded, kNoResponse, kNotConnected };

    void wait_until_due(sim::Fiber& fiber);
    bool backs_off_longer(sim::Fiber& fiber);
    Attempt refresh(sim::Fiber& fiber);
    void rebootstrap_if_timed_out(sim::Fiber& fiber);
    void forget_topics();
    wire::MetadataRequest request() const;
    void learn(sim::Fiber& fiber, const wire::MetadataResponse& response);
    void learn_names(const wire::MetadataResponse& response);
    void learn_topic(const wire::MetadataResponse::Topic& reported);
    void learn_partition(Topic& topic, const wire::MetadataResponse::Topic::Partition& reported);
    void learn_broker(sim::Fiber& fiber, BrokerId broker, const std::string& host,
                      std::int32_t port);
    void learn_leader(const TopicPartition& partition, BrokerId broker, LeaderEpoch epoch);
    void on_changed();

    Connections& connections_;
    MetadataOptions options_;
    Backoff backoff_;
    sim::Random random_;
    sim::Random redraws_;

    std::map<std::string, Topic, std::less<>> topics_;
    std::set<BrokerId> brokers_;
    std::uint64_t version_ = 0;
    bool all_topics_ = false;
    bool has_denial_ = false;
    bool needed_ = true;
    bool topic_added_ = false;     // Since the last request was sent.
    std::uint32_t failures_ = 0;   // Attempts without a response, in a row.
    std::uint32_t unchanged_ = 0;  // Responses without a newer leader, in a row.
    sim::MonotonicInstant refreshed_at_ = sim::MonotonicInstant::origin();
    sim::MonotonicInstant may_ask_at_ = sim::MonotonicInstant::origin();
    std::optional<sim::MonotonicInstant> not_connected_at_;  // Set if the last failure was that.
    std::optional<sim::MonotonicInstant> without_response_since_;
    sim::Condition wanted_;
    sim::Condition changed_;
};

}  // namespace assize::model::client
