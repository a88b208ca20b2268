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
#include "checkers/core/offsets_topic.h"
#include "checkers/core/router.h"
#include "checkers/core/run_clock.h"
#include "checkers/core/run_config.h"
#include "checkers/core/send_value.h"
#include "checkers/invariants/white_box.h"
#include "checkers/properties/security/access_refusals.h"
#include "checkers/properties/security/security_log.h"
#include "checkers/state/clients/paces.h"
#include "checkers/state/clients/refused_producers.h"
#include "checkers/state/ledger.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The phases of a run after its faults. An event that has not happened yet is none.
struct Healing {
    std::optional<sim::EventId> began = std::nullopt;
    sim::Instant began_at = sim::Instant::origin();
    std::optional<sim::EventId> ended = std::nullopt;
    sim::Instant ended_at = sim::Instant::origin();
    std::string lacks = {};  // The parts of the cluster that had not recovered by then, if any.
    std::optional<sim::EventId> final_check_began = std::nullopt;
    sim::Instant final_check_began_at = sim::Instant::origin();
    std::optional<sim::EventId> consumers_awaited = std::nullopt;
    sim::Duration consumers_awaited_for = sim::Duration::zero();

    bool has_failed() const { return !lacks.empty(); }
};

/// The configuration of a run and its state so far, for all checkers. It decides nothing.
class RunState {
public:
    using Events = EventOfAll<OffsetsTopic::Events, RefusedProducers::Events, Paces::Events,
                              EventOf<model::PhaseBegan, model::HealingEnded,
                                      model::ConsumersAwaited, model::ConfigChanged>>;

    /// Requires: all outlive this.
    RunState(const RunConfig& setup, const sim::Trace& trace, const RunClock& clock,
             const WhiteBox& white_box, const state::Ledger& ledger)
        : setup_(setup), trace_(trace), clock_(clock), white_box_(white_box), ledger_(ledger) {}

    /// Adds this and the parts that have their own facts.
    void add_to(Router& router) {
        router.add(*this);
        router.add(security_);
        router.add(access_refusals_);
    }
    void on_event(const Events& event);
    static bool takes_run(const sim::Event& run) { return is_run_of_sends(run); }

    const RunConfig& setup() const { return setup_; }
    const sim::Trace& trace() const { return trace_; }
    const WhiteBox& white_box() const { return white_box_; }
    const LossOracle& losses() const { return white_box_.losses(); }
    const state::Ledger& ledger() const { return ledger_; }
    const ProcessHistory& processes() const { return white_box_.history().processes; }
    const PartitionHistory& partition_history() const { return white_box_.history().partitions; }
    const RefusedProducers& refused_producers() const { return refused_producers_; }
    const Paces& paces() const { return paces_; }
    const SecurityLog& security() const { return security_; }
    const AccessRefusals& access_refusals() const { return access_refusals_; }
    sim::Instant now() const { return clock_.now(); }
    const Healing& healing() const { return healing_; }
    sim::EventId last_event() const { return clock_.last_event(); }

    /// Returns the partitions of all topics, also of the internal ones: "orders-0".
    std::vector<std::string> partitions() const;
    /// Returns the partition of __consumer_offsets with the state of a group. Empty if there is
    /// none.
    std::string offsets_partition_of(std::string_view group) const {
        return offsets_topic_.partition_of(group);
    }
    /// Returns the same in __transaction_state.
    std::string state_partition_of(std::string_view transactional_id) const {
        return transactions_topic_.partition_of(transactional_id);
    }

    bool is_running(std::int32_t node) const {
        return processes().is_running(setup_.node_name(node));
    }
    /// Returns the processes that vote on the metadata: controllers, or the servers of ZooKeeper.
    std::vector<std::string> voters() const;
    /// Returns true if most of them run.
    bool has_quorum() const;
    bool has_running_member(std::string_view group) const;
    /// Returns true if an event came after the begin of the final check, which need not see its
    /// effects. Only pipelines that are stuck still write then.
    bool is_too_late_to_check(sim::EventId event) const {
        return healing_.final_check_began && event > *healing_.final_check_began;
    }

    /// Whether unclean.leader.election.enable was on for the topic of "orders-0" at any time.
    bool may_elect_uncleanly(std::string_view partition) const;
    /// Whether cleanup.policy contained "compact" for the topic of "orders-0" at any time: then a
    /// record may go when a later one has its key.
    bool may_compact(std::string_view partition) const;
    /// Returns the lowest delete.retention.ms that the topic of "orders-0" had at any time.
    sim::Duration delete_retention(std::string_view partition) const;
    /// Returns the offset below which the records of a partition may be gone, since they were due
    /// for deletion by retention, or a client asked for it (DeleteRecords). 0 if there are none.
    std::int64_t deleted_below(std::string_view partition) const;
    /// Returns the deletion that removed a record: one that was due, if there is one, else one that
    /// came early. Returns null if none did.
    const Deletion* deletion_of(std::string_view partition, std::int64_t offset) const;

private:
    void on_phase(const Events& event);

    const RunConfig& setup_;
    const sim::Trace& trace_;
    const RunClock& clock_;
    const WhiteBox& white_box_;
    const state::Ledger& ledger_;
    RefusedProducers refused_producers_{trace_};
    Paces paces_{trace_};
    SecurityLog security_;
    AccessRefusals access_refusals_{trace_, security_};
    OffsetsTopic offsets_topic_;
    OffsetsTopic transactions_topic_{"__transaction_state"};
    Healing healing_;
    std::set<std::string, std::less<>> unclean_topics_;    // By dynamic settings; "" for all.
    std::set<std::string, std::less<>> compacted_topics_;  // The same.
    std::multimap<std::string, sim::Duration> delete_retentions_;  // The same.
};

}  // namespace assize::checkers
