#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_clock.h"
#include "checkers/properties/property.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks liveness.sends-end: each send must succeed or fail within the sum of the producer's
/// max.block.ms, its delivery.timeout.ms and one second.
///
/// A producer must also resume after healing. Suppose that a partition has been writable for
/// kTimeToResume, and the producer has written nothing in that time. If a send then times out, the
/// producer counts as stuck. This rule excludes transactional sends, because they also wait for
/// their coordinator. A transactional producer counts as stuck if initTransactions() has timed out,
/// and the producer still has no id after all partitions have been writable for kTimeToResume.
///
/// Time during which the producer's process is paused, or one of its threads is stalled, does not
/// count. If a producer crashes, all its sends end. The result is undecided if the run ends before
/// an open send reaches its deadline.
class SendsEnd final : public PropertyChecker {
public:
    using Events = EventOf<model::SendInvoked, model::SendEnded, model::HealingEnded,
                           model::ProducerBatchFailed, model::CallFailed, model::ProducerIdObtained,
                           model::ProducerFailed, model::TransactionStateChanged, model::FaultBegan,
                           model::FaultEnded>;

    /// The time that a producer may need to resume after healing. request.timeout.ms and
    /// socket.connection.setup.timeout.max.ms both default to 30 s, and we allow twice that time.
    static constexpr sim::Duration kTimeToResume = sim::Duration::seconds(60);

    /// Requires: The arguments must outlive this object.
    SendsEnd(const sim::Trace& trace, const RunConfig& setup, const RunClock& clock,
             const ProcessHistory& processes)
        : trace_(trace), setup_(setup), clock_(clock), processes_(processes) {}

    void on_event(const Events& event);
    bool takes_run(const sim::Event& run) const { return is_from_real_producer(run); }
    Findings finish(const RunState& run) override;
    /// Returns true if a transactional producer has no id, and it is too early to call it stuck.
    bool is_pending(const RunState& run) const override;

private:
    struct Send {
        sim::EventId invoked_at;
        sim::Instant invoked;
        /// The total time for which the producer had been paused before this send.
        sim::Duration paused_before;
        std::string value;
        /// The partition of the send's batch. Set only if the batch has failed.
        std::string failed_in = {};
    };
    struct Late {
        Send send;
        std::string producer;
        std::int64_t number;
        std::optional<sim::EventId> ended_at;
        sim::Duration took;
        /// The send's partition. Set only if the send timed out after healing.
        std::string stuck_in = {};
        /// A description of the partition's leader. Set only if the leader advertises an address
        /// that clients cannot reach.
        std::string unreachable = {};
    };
    /// The stalls of the threads of one process.
    struct Stalls {
        std::int32_t active = 0;
        sim::Instant changed_at = sim::Instant::origin();
        sim::Duration before = sim::Duration::zero();  // The time with a stall until `changed_at`.

        sim::Duration until(sim::Instant now) const {
            return active > 0 ? before + (now - changed_at) : before;
        }
    };
    /// The producer's name and the number of the send.
    using Key = std::pair<std::string, std::int64_t>;

    /// Returns true if the event comes from a real producer, as opposed to a simulated one. The
    /// distinction matters because we do not know the timeouts of real producers.
    bool is_from_real_producer(const sim::Event& event) const;
    sim::Duration bound_of(const std::string& producer) const;
    sim::Duration paused(const std::string& producer) const;
    sim::Duration took(const std::string& producer, const Send& send) const;
    void note_partition(const model::ProducerBatchFailed& payload, const sim::Event& event);
    void check_progress(const model::SendEnded& event, Late send);
    void note_stall(const auto& fault, std::int32_t change, sim::Instant at);
    void note_start(const Events& event);
    /// Returns how long a producer has been able to get its id. Returns std::nullopt if something
    /// has hindered it since the event `since`.
    std::optional<sim::Duration> time_to_start(const ProducerSetup& producer, sim::EventId since,
                                               const RunState& run) const;
    void add_stuck_starts(const RunState& run, Findings& findings) const;
    Violation violation_of(const Late& late) const;
    void explain(const Late& late, PropertyVerdict& verdict) const;

    const sim::Trace& trace_;
    const RunConfig& setup_;
    const RunClock& clock_;
    const ProcessHistory& processes_;
    std::map<Key, Send> open_;
    std::map<std::string, Stalls> stalls_;  // By process.
    std::vector<Late> late_;
    std::int64_t ended_ = 0;
    std::optional<sim::Instant> recovered_at_;
    /// The time of the last successful send after `recovered_at_`, for each producer and partition.
    std::map<std::pair<std::string, std::string>, sim::Instant> progress_;
    std::vector<Late> stuck_;
    /// The last timeout of initTransactions() for each producer that still waits for its id.
    std::map<std::string, sim::EventId> starting_;
    /// The time at which each producer last got an id, unless the producer has failed since then.
    std::map<std::string, sim::Instant> started_;
    std::set<std::string> in_transaction_;  // The transactional ids with an unfinished transaction.
};

}  // namespace assize::checkers
