#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/offsets_topic.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/coordinator_records.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The role in a witness of the state after which a partition is in no open transaction.
inline constexpr std::string_view kBatchIsLateFromHere =
    "from here on the leader has to refuse the batch";

/// Checks transactions, as their coordinators report them, and their markers.
///
/// A state counts once its record is in __transaction_state. The records of a replaced coordinator,
/// which may write for a while, are dropped and do not count.
class TransactionChecker {
public:
    using Events =
        EventOfAll<OffsetsTopic::Events,
                   EventOf<model::BatchAppended, model::HighWatermarkMoved,
                           model::TxnMarkerAppended, model::TransactionStateChanged,
                           model::TransactionMarkersSent, model::TransactionCoordinatorLoaded,
                           model::ProduceFailed, model::TopicDeleted, model::TopicCreated>>;

    TransactionChecker(const sim::Trace& trace, const PartitionHistory& shadows,
                       Violations& violations)
        : trace_(trace), shadows_(shadows), violations_(violations) {}

    /// Notes the states that a new coordinator has loaded. Must be called before on_event().
    void on_loaded(const EventOf<model::TransactionCoordinatorLoaded>& event);
    void on_event(const Events& event);
    /// With ZooKeeper a broker may have a replica of a topic that is not in its metadata cache.
    void use_zookeeper() { has_zookeeper_ = true; }

    /// Returns the reason why a partition is in no open transaction of a producer: "its coordinator
    /// has it as Empty". Returns nothing if it is in one, or if no coordinator has the producer id.
    std::optional<std::string> why_not_open(std::int64_t producer_id,
                                            std::string_view partition) const;
    /// Returns the last change of a producer's transaction that is in the log, or event 0.
    sim::EventId last_change(std::int64_t producer_id) const;
    /// Returns true if the decision of a marker has increased the epoch of the producer.
    bool has_own_epoch(std::int64_t producer_id, std::int64_t marker_epoch) const;

    using Partitions = std::set<std::string, std::less<>>;
    /// Returns an empty text if no coordinator has had the producer id.
    std::string transactional_id_of(std::int64_t producer_id) const;
    /// Returns all transactional ids, each with the partitions of its last state.
    std::map<std::string, Partitions> partitions_by_id() const;

    /// A state of a transactional id in the log.
    struct Step {
        std::string state;
        std::int64_t producer_id;
        std::int64_t producer_epoch;
        std::int32_t coordinator_epoch;
        std::int32_t decided_in;  // Lower if a coordinator wrote it just before it was reloaded.
        std::int64_t written_at;
        Partitions partitions;
        sim::EventId event;
        bool is_timeout = false;
        bool has_failed = false;  // It was not committed in time, so its coordinator ignores it.

        bool is_prepared() const { return state == "PrepareCommit" || state == "PrepareAbort"; }
        bool is_decision_of(const model::TransactionMarkersSent& markers) const {
            return producer_epoch == markers.producer_epoch &&
                   state == (markers.commit ? "PrepareCommit" : "PrepareAbort");
        }
    };
    /// The states of one transactional id.
    struct Known {
        std::string id;
        std::string log;                 // Its partition of __transaction_state.
        CoordinatorRecords<Step> steps;  // The most recent ones.
        sim::EventId loaded{0};          // By the latest coordinator.
    };
    const std::map<std::string, Known, std::less<>>& by_id() const { return known_; }
    /// Returns the last state of a producer's transactional id that is in the log, or null.
    const Step* last_step(std::int64_t producer_id) const;
    /// Returns the highest high watermark of any leader of the partition, or 0 if there was none.
    std::int64_t committed_end(std::string_view partition) const;

private:
    struct Decision {
        std::int64_t epoch;  // Epoch of the markers.
        bool commit;
        bool raised_epoch;
        sim::EventId event;
    };
    /// A marker as a leader wrote it.
    struct Marker {
        std::int64_t at = 0;
        std::int32_t leader_epoch = -1;
        sim::EventId event{0};
    };
    /// A partition of the topic that has taken the name of a deleted one.
    struct NewPartition {
        std::int64_t committed_end = 0;
        sim::EventId marker_in_old{0};  // The last one, by a leader of a deleted topic.
        /// By process and incarnation: an event from which on its metadata has the partition.
        std::map<std::pair<sim::ProcessId, std::uint32_t>, sim::EventId> known_since = {};
    };
    struct NewTopic {
        std::string id = {};  // Empty until the topic is created again.
        std::map<std::string, NewPartition, std::less<>> partitions = {};
    };

    void on(const model::TransactionStateChanged& fact, const sim::Event& event);
    void on(const model::TransactionCoordinatorLoaded& fact, const sim::Event& event);
    void on(const model::TransactionMarkersSent& fact);
    void on(const model::ProduceFailed& fact, const sim::Event& event);
    void on(const model::BatchAppended& fact);
    void on(const model::TxnMarkerAppended& fact, const sim::Event& event);
    void on(const model::HighWatermarkMoved& fact, const sim::Event& event);

    void note_decision(const Known& known, const Step& now);
    void check_step(const Known& known, const Step& now, std::string_view from,
                    const sim::Event& event);
    void check_complete(const Known& known, const Step& decision, const sim::Event& event);
    void note_new_partition(const model::HighWatermarkMoved& fact, const sim::Event& event);
    std::int64_t end_for_marker(const std::string& partition, const Step& decision,
                                const sim::Event& completion) const;

    const sim::Trace& trace_;
    const PartitionHistory& shadows_;
    Violations& violations_;
    OffsetsTopic topic_{"__transaction_state"};
    std::map<std::string, Known, std::less<>> known_;          // By transactional id.
    std::map<std::int64_t, std::string> ids_;                  // By producer id.
    std::map<std::int64_t, std::vector<Decision>> decisions_;  // By producer id, in order of time.
    /// The last marker of a producer id in each partition, of its latest leader: one that was
    /// replaced without knowing it may write a marker, too, which is truncated later.
    /// If that leader has repeated the marker, `at` is the offset of the first one.
    std::map<std::int64_t, std::map<std::string, Marker, std::less<>>> markers_;
    /// The leader epoch of the control batch that was appended last. None if a follower copied it.
    std::optional<std::int32_t> written_in_;
    /// The last batch of records that a coordinator appended. Its facts follow at once.
    struct {
        std::int64_t base = -1;
        std::int64_t end = -1;
        std::int32_t leader_epoch = -1;
    } last_record_;
    /// By partition of __transaction_state and leader epoch.
    std::map<std::pair<std::string, std::int32_t>, std::pair<sim::ProcessId, sim::EventId>>
        coordinators_;
    std::map<std::string, std::int32_t, std::less<>> loaded_epochs_;  // By partition, the latest.
    bool has_zookeeper_ = false;
    std::map<std::string, NewTopic, std::less<>> deleted_topics_;  // By name.
    std::vector<std::int64_t> committed_ends_;                 // By the NameId of the partition.
    std::map<std::string, std::uint32_t, std::less<>> names_;  // The NameIds of these partitions.
};

}  // namespace assize::checkers
