#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/replication/committed_partitions.h"
#include "checkers/invariants/violation.h"
#include "checkers/invariants/zookeeper/linearizability.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/facts.h"

namespace assize::checkers {

/// Kafka's committed metadata, read from the transactions of ZooKeeper. Checks the writes of
/// controller epochs, partition states, producer ids and topics.
///
/// A controller reports a decision only when ZooKeeper has answered, which may be late or never. So
/// the checkers drop these reports, and get each committed change from here instead, restated as
/// the fact that a controller of KRaft would emit, with the zxid as its offset. Offsets of groups
/// in znodes are restated as facts of a coordinator, in generation and epoch 0. Source: Kafka 3.9,
/// kafka.zk.ZkData.
class KafkaZnodes {
public:
    /// Called with a restated fact. It has the id of the current event, and no subjects.
    using Restate = std::function<void(const sim::Event&)>;
    /// Returns true for the kinds of a controller's decisions that are restated.
    static bool is_decision(const sim::Event& event);

    /// A version of the state znode of a partition.
    struct State {
        std::optional<std::int32_t> leader;
        std::int32_t leader_epoch;
        std::int32_t controller_epoch;
        std::vector<std::int32_t> isr;
        bool is_recovering;
        sim::EventId written_at;
    };
    struct Partition {
        std::vector<std::int32_t> replicas = {};
        std::vector<std::int32_t> adding = {};
        std::vector<std::int32_t> removing = {};
        std::set<std::int32_t> ever_adding = {};
        std::string topic_id = {};       // When its state was created: the id in its logs.
        std::vector<State> states = {};  // By version.
        sim::Instant changed_at = sim::Instant::origin();
        std::set<std::int32_t> deleted_by = {};  // The brokers that confirmed a deletion.
        bool is_unclean_election_requested = false;
    };
    struct Topic {
        std::string id = {};  // The last one that its znode had.
        std::map<std::int32_t, Partition> partitions = {};
        std::optional<sim::EventId> deleted_at = std::nullopt;  // The request to delete it.
        /// The ids with which clients other than brokers replaced its id, and the first such write.
        std::map<std::string, sim::EventId> ids_by_tools = {};
    };
    struct Election {
        std::int32_t broker;
        std::int64_t session;
        sim::EventId won_at;
    };

    /// Requires: all outlive this.
    KafkaZnodes(const RunConfig& setup, PartitionHistory& shadows, CommittedPartitions& partitions,
                Violations& violations, Restate restate)
        : setup_(setup),
          shadows_(shadows),
          partitions_(partitions),
          violations_(violations),
          restate_(std::move(restate)) {}

    /// Called with each transaction once, in order, during the event that completes it.
    void on_committed(const ZkTransaction& transaction, const sim::Event& event);

    /// Restates the read of an offset of a group.
    void on_event(const EventOf<model::ZnodeRead>& event);

    const std::map<std::string, Topic, std::less<>>& topics() const { return topics_; }
    /// Returns null if the assignment of the topic has no such partition.
    Partition* find(std::string_view topic, std::int32_t partition);
    /// Requires: a state of the partition is just being passed to CommittedPartitions.
    const Partition& being_committed() const { return *being_committed_; }
    const std::map<std::int32_t, Election>& elections() const { return elections_; }  // By epoch.
    /// Returns the epoch of the owner of /controller, if it has one.
    std::optional<std::int32_t> controller_epoch() const {
        return controller_ ? std::optional(epoch_) : std::nullopt;
    }
    /// Returns the czxid of each broker's znode.
    const std::map<std::int32_t, std::int64_t>& registrations() const { return registrations_; }
    /// Returns the time of the last change of /controller or of a registration.
    sim::Instant members_changed_at() const { return members_changed_at_; }

private:
    /// A change, and its circumstances.
    struct Write {
        const ZnodeChange& change;
        const ZkTransaction& transaction;
        const sim::Event& event;
    };
    using Settings = std::map<std::string, std::string>;

    void on_controller(const Write& write);
    void on_registration(const Write& write, std::int32_t broker);
    void on_topic(const Write& write, const std::string& name);
    void on_topic_removed(const Write& write, const std::string& name);
    void on_deletion_requested(const Write& write, const std::string& name);
    void on_state(const Write& write, const std::string& topic, std::int32_t index);
    void on_config(const Write& write, std::string_view type, const std::string& name);
    void on_producer_ids(const Write& write);
    void on_offset(const Write& write);

    void check_writer(const Write& write, const std::string& label, const State& state);
    void commit(const Write& write, const std::string& topic, std::int32_t index);
    std::int32_t min_isr_of(const std::string& topic) const;
    template <class Fact>
    void pass_on(const sim::Event& now, const Fact& fact);
    /// Completes a fact with the controller and the zxid, and passes it on.
    template <class Fact>
    void restate(const Write& write, Fact fact);

    const RunConfig& setup_;
    PartitionHistory& shadows_;
    CommittedPartitions& partitions_;
    Violations& violations_;
    Restate restate_;
    std::map<std::string, Topic, std::less<>> topics_;
    std::map<std::string, Settings, std::less<>> configs_;  // By path.
    const Partition* being_committed_ = nullptr;
    std::optional<Election> controller_;
    std::int32_t epoch_ = 0;  // In /controller_epoch.
    std::map<std::int32_t, Election> elections_;
    std::map<std::int32_t, std::int64_t> registrations_;
    std::set<std::int64_t> sessions_of_brokers_;
    sim::Instant members_changed_at_ = sim::Instant::origin();
    std::int64_t last_producer_id_ = -1;
};

}  // namespace assize::checkers
