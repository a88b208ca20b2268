#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "model/config/broker_config.h"
#include "model/replication/fetch_session.h"
#include "model/replication/partition.h"
#include "model/replication/replication_throttle.h"
#include "model/rpc/client.h"
#include "model/types.h"
#include "model/wire/messages/fetch.h"
#include "sim/cached_map.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/process.h"
#include "sim/sync/condition.h"

namespace assize::model::replication {

/// Replicates the partitions that were added from one leader broker: one request at a time for all
/// of them. One fiber runs it.
///
/// If logs diverge, the leader's response has the offset, and the log is truncated before the next
/// fetch. An error delays its partition, or all if the broker does not respond.
/// Source: Kafka, AbstractFetcherThread, ReplicaFetcherThread; KIP-101, KIP-227, KIP-595.
class ReplicaFetcher : sim::NonCopyable {
public:
    struct Options {
        sim::Incarnation incarnation;
        BrokerId broker;  // The follower.
        BrokerId leader;
        sim::Address address;  // Of the leader.
        const config::BrokerConfig& config;
        ReplicationThrottle& throttle;
    };

    ReplicaFetcher(Options options, BrokerEpoch broker_epoch);

    BrokerId leader() const { return options_.leader; }
    void set_broker_epoch(BrokerEpoch epoch) { broker_epoch_ = epoch; }

    /// Starts to fetch a partition that follows in that epoch. Requires: no fetcher has it.
    void add(std::shared_ptr<Partition> partition, LeaderEpoch epoch);
    /// Stops fetching the partition, and ignores it in a response that is still to come. Does
    /// nothing if it was not added.
    void remove(const Partition& partition, std::string_view reason);
    bool has(const Partition& partition) const { return following_.contains(key_of(partition)); }

    /// Fetches until the fiber ends.
    void run(sim::Fiber& fiber);

private:
    using Key = FollowerSession::Key;
    using ResponsePartition = wire::FetchResponse::Response::Partition;

    // A partition and its state when the request was sent.
    struct Asked {
        std::shared_ptr<Partition> partition;
        LeaderEpoch epoch;
        Offset fetch_offset;
    };
    struct Following final : IdleWatch {
        Following(std::set<Key>& all_changed, std::shared_ptr<Partition> replica, LeaderEpoch in)
            : changed(all_changed), partition(std::move(replica)), epoch(in) {}
        ~Following() override { unlink(); }  // Before the partition may be destroyed.
        void on_change() override { changed.insert(key_of(*partition)); }

        std::set<Key>& changed;
        const std::shared_ptr<Partition> partition;
        const LeaderEpoch epoch;
        sim::MonotonicInstant not_before = sim::MonotonicInstant::origin();
        bool is_caught_up = false;  // It had all committed records after the last response.
        std::optional<Offset> fetch_offset;  // Unset if the last request did not include it.
    };

    static Key key_of(const Partition& partition);
    void wait_for_work(sim::Fiber& fiber);
    void fetch_once(sim::Fiber& fiber);
    FollowerSession::Changes take_changes(sim::MonotonicInstant now);
    std::optional<FollowerSession::Asked> ask_for(Following& following, sim::MonotonicInstant now);
    wire::FetchRequest request_for(const FollowerSession::Changes& changes);

    void take(sim::Fiber& fiber, const Asked& asked, ResponsePartition& response);
    void take_records(sim::Fiber& fiber, const Asked& asked, ResponsePartition& response);
    void truncate_to_divergence(sim::Fiber& fiber, const Asked& asked,
                                const ResponsePartition& response);
    void handle_out_of_range(sim::Fiber& fiber, const Asked& asked);
    std::optional<Offset> ask_offset(sim::Fiber& fiber, const Asked& asked,
                                     std::int64_t timestamp_ms);
    void after_failure(sim::Fiber& fiber, const Asked& asked, wire::ErrorCode error);
    bool still_follows(const Asked& asked) const;
    void delay(sim::Fiber& fiber, const Asked& asked);
    void give_up(const Asked& asked, wire::ErrorCode error);

    const Options options_;
    BrokerEpoch broker_epoch_;
    rpc::Client client_;
    FollowerSession session_;
    std::set<Key> changed_;  // The next request is the same as the last for all other partitions.
    sim::CachedMap<Key, Following> following_;
    sim::Condition given_;
};

}  // namespace assize::model::replication
