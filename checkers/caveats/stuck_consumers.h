#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/caveats/late_heartbeats.h"
#include "checkers/caveats/metadata_answers.h"
#include "checkers/caveats/stale_assignments.h"
#include "checkers/caveats/stuck_partitions.h"
#include "checkers/caveats/stuck_producers.h"
#include "checkers/contract/contract.h"
#include "checkers/core/event_of.h"
#include "checkers/core/router.h"
#include "model/facts.h"

namespace assize::checkers {

/// The reasons why consumers and their groups may stay stuck after all faults have ended. Each
/// function returns none if Kafka has to go on.
/// Source: docs/kafka/rules.md#promises-after-faults.
class StuckConsumers {
public:
    using Events = EventOfAll<StaleAssignments::Events,
                              EventOf<model::PhaseBegan, model::ConsumersAwaited,
                                      model::ConsumerRebalanceBegan, model::FollowerReadServed>>;

    /// Requires: all outlive this.
    StuckConsumers(const Contract& contract, const sim::Trace& trace,
                   const StuckPartitions& partitions, const StuckProducers& producers)
        : contract_(contract), trace_(trace), partitions_(partitions), producers_(producers) {}

    /// Adds this object, and its parts that need each message.
    void add_to(Router& router);
    void on_event(const Events& event);

    /// Returns why a group may neither become stable nor catch up.
    std::optional<std::string> excuse_for_stuck_group(std::string_view group) const;
    /// Returns why a consumer may find no broker although the cluster has recovered.
    std::optional<std::string> excuse_for_lost_consumer(std::string_view consumer) const;
    /// Returns why a consumer may not get from the offset `next` to the end of a partition.
    std::optional<std::string> excuse_for_stuck_reader(std::string_view consumer,
                                                       std::string_view partition,
                                                       std::int64_t next) const;
    /// Returns the last heartbeat of a running member that arrived after its next one, or 0.
    sim::EventId last_late_heartbeat(std::string_view member) const {
        return late_heartbeats_.last_of(contract_.processes().find(member).host);
    }

private:
    /// `down`: the brokers that do not run.
    std::optional<std::string> excuse_for_late_rebootstrap(
        const ConsumerSetup& consumer, const std::vector<std::string>& down) const;
    std::optional<std::string> excuse_for_coordinator(std::string_view group) const;
    std::optional<std::string> excuse_for_pipeline(const PipelineSetup& pipeline) const;
    std::optional<std::string> excuse_for_stuck_member(const ConsumerSetup& member) const;

    const Contract& contract_;
    const sim::Trace& trace_;
    const StuckPartitions& partitions_;
    const StuckProducers& producers_;
    StaleAssignments assignments_;
    MetadataAnswers metadata_answers_;
    LateHeartbeats late_heartbeats_;
    /// The members that exceeded max.poll.interval.ms during the final check.
    std::set<std::string, std::less<>> missed_poll_interval_;
    /// The ends of the records that followers served after healing, by partition and broker.
    std::map<std::string, std::map<std::int32_t, std::int64_t>, std::less<>> served_by_followers_;
    sim::Instant phase_began_ = sim::Instant::origin();
    sim::Duration awaited_for_ = sim::Duration::zero();
};

}  // namespace assize::checkers
