#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "checkers/caveats/damaged_messages.h"
#include "checkers/caveats/forgotten_records.h"
#include "checkers/caveats/stale_end_offsets.h"
#include "checkers/caveats/stale_partition_counts.h"
#include "checkers/caveats/unread_markers.h"
#include "checkers/core/event_of.h"
#include "checkers/core/offsets_topic.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/log/retention_checker.h"
#include "checkers/invariants/replication/loss_oracle.h"
#include "checkers/state/cluster/down_reasons.h"
#include "checkers/state/cluster/processes.h"
#include "checkers/verdict.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

class KraftChecker;
class Router;
class UndetectedDivergences;
class StuckConsumers;
class StuckPartitions;
class StuckProducers;
class WhiteBox;
struct Violation;

/// Whether a property is promised, with the reason in a sentence.
struct Guarantee {
    Promise promise;
    std::string reason;
};

/// The guarantees that a run has to keep. They follow from its configuration and from the faults
/// that happened; contract_faults.cpp has the exceptions for faults, and caveats/ other known
/// causes. Source: docs/kafka/rules.md#loss-of-records, #promises-after-faults; P6 and P7 for
/// producers.
class Contract {
public:
    using Events =
        EventOfAll<Processes::Events, DownReasons::Events, OffsetsTopic::Events,
                   DamagedMessages::Events,
                   EventOf<model::ProducerBatchSplit, model::PhaseBegan, model::ConfigChanged>>;

    /// Requires: all outlive this.
    Contract(const RunConfig& setup, const sim::Trace& trace, const WhiteBox& white_box);
    ~Contract();

    /// Adds this object and its parts, which get their events by themselves.
    void add_to(Router& router);
    void on_event(const Events& event);

    const RunConfig& setup() const { return setup_; }
    const LossOracle& losses() const { return losses_; }
    const Processes& processes() const { return processes_; }
    const DownReasons& down_reasons() const { return down_reasons_; }
    const ForgottenRecords& forgotten() const { return forgotten_; }
    const UnreadMarkers& unread_markers() const { return unread_markers_; }
    const StuckPartitions& stuck_partitions() const { return *stuck_partitions_; }
    const StuckProducers& stuck_producers() const { return *stuck_producers_; }
    const StuckConsumers& stuck_consumers() const { return *stuck_consumers_; }

    /// Returns true from the time on at which the faults are healed.
    bool is_healed() const { return is_healed_; }
    std::optional<sim::EventId> final_check_began() const { return final_check_began_; }
    /// Returns true if an event came after the begin of the final check, which need not see its
    /// effects. Only pipelines that are stuck still write then.
    bool is_too_late_to_check(sim::EventId event) const {
        return final_check_began_ && event > *final_check_began_;
    }

    /// Returns the guarantee for the whole run: promised if it is promised to any producer.
    Guarantee of(Property property) const;
    /// Returns whether an invariant of the white box that belongs to the property was promised,
    /// after the faults that had happened when it was violated.
    Guarantee of_violation(const Violation& violation, Property property) const;
    /// Returns the guarantee for the records of one producer.
    Guarantee of(Property property, const ProducerSetup& producer) const;

    /// Returns why a record of a partition ("orders-0") may be gone although it was acknowledged
    /// with acks=all: an unclean election that was permitted, or the faults that took it from all
    /// logs. None if it has to be there. Without the epoch of its leader, returns it for any such
    /// record.
    std::optional<std::string> excuse_for_loss(
        std::string_view partition, std::int64_t offset,
        std::optional<std::int32_t> leader_epoch = std::nullopt) const;
    /// Returns why an offset that a group committed may be gone though it was acknowledged: an
    /// allowed loss in __consumer_offsets. `written_at` is its record's offset there.
    std::optional<std::string> excuse_for_committed_offset(std::string_view group,
                                                           std::int64_t written_at,
                                                           std::int32_t coordinator_epoch) const;
    /// Returns why the coordinator of a group may not know at the event `until` of an assignment
    /// that a member got at `assigned`: an allowed loss in __consumer_offsets in between.
    std::optional<std::string> excuse_for_lost_assignment(std::string_view group,
                                                          sim::EventId assigned,
                                                          sim::EventId until) const;
    /// Returns why records of a topic may be gone that were acknowledged with acks=all: the first
    /// allowed loss in any of its partitions.
    std::optional<std::string> excuse_for_topic(std::string_view topic) const;
    /// Returns the same for the states of transactions, or else the bug by which a coordinator
    /// forgot one of these records.
    std::optional<std::string> excuse_for_transaction_state(
        const ForgottenRecords::Query& records) const;
    /// Returns that, or an allowed loss in __consumer_offsets: for transactions with offsets.
    std::optional<std::string> excuse_for_coordinators(
        const ForgottenRecords::Query& records = {}) const;
    /// Returns why the controllers may have lost committed metadata up to an event.
    std::optional<std::string> excuse_by_lost_metadata(sim::EventId until) const;
    /// Returns why clients may have changed between two logs of one name before an event.
    std::optional<std::string> excuse_for_second_topic(std::string_view partition,
                                                       sim::EventId event) const;
    /// Returns why a leader may not have known a marker at an event.
    std::optional<std::string> excuse_by_unread_marker(const UnreadMarkers::Marker& marker,
                                                       sim::EventId event) const;
    /// Returns why a worker may have restored its state from only a part of the results, before
    /// the event `transformed`.
    std::optional<std::string> excuse_for_stale_state(const std::string& worker,
                                                      const PipelineSetup& pipeline,
                                                      sim::EventId transformed) const;
    /// Returns why a valid position of a consumer may have been reset at an event.
    std::optional<std::string> excuse_for_stale_reset(const std::string& consumer,
                                                      std::string_view partition,
                                                      sim::EventId reset) const;
    /// The partition of __consumer_offsets that has the state of a group.
    std::string offsets_partition_of(std::string_view group) const {
        return offsets_topic_.partition_of(group);
    }
    /// Whether unclean.leader.election.enable was on for the topic of "orders-0" at any time.
    bool may_elect_uncleanly(std::string_view partition) const;
    /// Whether cleanup.policy contained "compact" for the topic of "orders-0" at any time: then a
    /// record may go when a later one has its key.
    bool may_compact(std::string_view partition) const;
    /// Returns the offset below which the records of a partition may be gone, since they were due
    /// for deletion by retention, or a client asked for it (DeleteRecords). 0 if there are none.
    std::int64_t deleted_below(std::string_view partition) const;
    /// Returns the deletion that removed a record: one that was due, if there is one, else one that
    /// came early. Returns null if none did.
    const Deletion* deletion_of(std::string_view partition, std::int64_t offset) const;

private:
    Guarantee of_control(Property property) const;
    Guarantee of_transactions(const Violation& violation, Property property) const;
    Guarantee unless_void(Property property, Guarantee guarantee) const;
    std::optional<std::string> excuse_by_silent_difference(const Violation& violation) const;
    /// The messages that a property depends on: those between nodes, or those of clients, too.
    enum class Reach : std::uint8_t { kCluster, kClients };
    std::optional<std::string> excuse_by_damaged_message(Reach reach, sim::EventId until) const;
    std::optional<std::string> excuse_by_split_batch(const ProducerSetup& producer) const;

    const RunConfig& setup_;
    const sim::Trace& trace_;
    const LossOracle& losses_;
    const KraftChecker& quorum_;
    const RetentionChecker& retention_;
    const ForgottenRecords& forgotten_;
    const UndetectedDivergences& differences_;
    Processes processes_;
    DamagedMessages damaged_messages_{trace_};
    DownReasons down_reasons_{trace_};
    OffsetsTopic offsets_topic_;
    StaleEndOffsets stale_ends_{trace_};
    StalePartitionCounts stale_counts_;
    UnreadMarkers unread_markers_{trace_, losses_};
    std::unique_ptr<StuckPartitions> stuck_partitions_;
    std::unique_ptr<StuckProducers> stuck_producers_;
    std::unique_ptr<StuckConsumers> stuck_consumers_;
    std::set<std::string, std::less<>> unclean_topics_;    // By dynamic settings; "" for all.
    std::set<std::string, std::less<>> compacted_topics_;  // The same.
    std::set<std::string, std::less<>> has_split_;         // Producers that split a batch.
    bool is_healed_ = false;
    std::optional<sim::EventId> final_check_began_;
};

}  // namespace assize::checkers
