#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/contract/contract.h"
#include "checkers/core/event_of.h"
#include "model/facts.h"

namespace assize::checkers {

/// The reasons why a partition, such as "orders-0", may stay stuck after all faults have ended.
/// Each function returns none if Kafka has to go on.
/// Source: docs/kafka/rules.md#promises-after-faults.
class StuckPartitions {
public:
    using Events = EventOf<model::FetcherStopped>;

    /// Requires: all outlive this.
    StuckPartitions(const Contract& contract, const sim::Trace& trace, const WhiteBox& white_box);

    void on_event(const Events& event);

    /// Returns why a partition may have no leader although members of its ISR run. `waited` is the
    /// time since all faults ended.
    std::optional<std::string> excuse_for_missing_leader(std::string_view partition,
                                                         sim::Duration waited) const;
    /// Returns why an internal topic cannot be created.
    std::optional<std::string> excuse_for_missing_topic(std::string_view topic) const;
    /// Returns why writes with acks=all to a topic may fail for ever: too few replicas run, or can
    /// copy the records.
    std::optional<std::string> excuse_for_refused_writes(std::string_view topic) const;
    /// Returns why a reassignment may not end although all replicas are in sync.
    std::optional<std::string> excuse_for_endless_reassignment(std::string_view partition) const;
    /// Returns why replicas of a partition that run may stay out of the ISR for ever.
    std::optional<std::string> excuse_for_lagging_replicas(std::string_view partition) const;
    /// Returns why the last records may stay uncommitted although the whole ISR has them.
    std::optional<std::string> excuse_for_low_high_watermark(std::string_view partition) const;
    /// Returns why the leader may take a transaction for open that has ended in the other replicas,
    /// so that a consumer stays at or after the offset `next`.
    std::optional<std::string> excuse_for_low_stable_offset(std::string_view partition,
                                                            std::int64_t next) const;
    /// Returns why a leader may have refused a repeated marker, which its coordinator then gives
    /// up.
    std::optional<std::string> excuse_for_refused_marker(std::string_view partition) const;
    /// Returns why the coordinator of an internal log may act so much later than a setting says.
    std::optional<std::string> excuse_for_late_coordinator(std::string_view log,
                                                           std::string_view setting,
                                                           sim::Duration late_by) const;
    /// Describes the first damaged record on the disk of a partition's leader, if there is one.
    std::optional<std::string> damage_at_leader(std::string_view partition) const;

private:
    /// Returns null if the partition has no leader, or its log is unknown.
    const ReplicaShadow* log_of_leader(std::string_view partition) const;
    std::optional<std::string> excuse_by_refused_record(std::string_view partition) const;
    std::optional<std::string> excuse_by_empty_end(std::string_view partition) const;

    const sim::Trace& trace_;
    const RunConfig& setup_;
    const LossOracle& losses_;
    const Processes& processes_;
    const DownReasons& down_reasons_;
    const UnreadMarkers& unread_markers_;
    const RetentionChecker& retention_;
    const UndetectedDivergences& differences_;
    /// The partitions of which a follower refused a batch that began below its log end,
    /// with the leader epoch.
    std::map<std::string, std::int32_t, std::less<>> failed_followers_;
};

}  // namespace assize::checkers
