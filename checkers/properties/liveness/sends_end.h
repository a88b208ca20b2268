#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_clock.h"
#include "checkers/properties/property.h"
#include "model/facts.h"

namespace assize::checkers {

/// liveness.sends-end: each send succeeds or fails within max.block.ms plus delivery.timeout.ms of
/// its producer, and one more second.
///
/// A send must not time out either when its partition has been writable for kTimeToResume after
/// healing, and its producer has written nothing to it in that time: such a producer is stuck.
/// Sends of transactions are left out, because they also wait for their coordinator.
///
/// The time in which the producer's process is paused does not count. A crash of the producer ends
/// its sends. Undecided if the run ended while a send was still within its time.
class SendsEnd final : public PropertyChecker {
public:
    using Events = EventOf<model::SendInvoked, model::SendEnded, model::HealingEnded,
                           model::ProducerBatchFailed>;

    /// Twice the default of request.timeout.ms, and of socket.connection.setup.timeout.max.ms.
    static constexpr sim::Duration kTimeToResume = sim::Duration::seconds(60);

    /// Requires: all outlive this.
    SendsEnd(const sim::Trace& trace, const RunConfig& setup, const RunClock& clock,
             const ProcessHistory& processes)
        : trace_(trace), setup_(setup), clock_(clock), processes_(processes) {}

    void on_event(const Events& event);
    bool takes_run(const sim::Event& run) const { return is_of_real_producer(run); }
    Findings finish(const RunState& run) override;

private:
    struct Send {
        sim::EventId invoked_at;
        sim::Instant invoked;
        sim::Duration paused_before;  // Total pause of its producer until then.
        std::string value;
        std::string failed_in = {};  // The partition of its batch, if that has failed.
    };
    struct Late {
        Send send;
        std::string producer;
        std::int64_t number;
        std::optional<sim::EventId> ended_at;
        sim::Duration took;
        std::string stuck_in = {};     // The partition, if the send has timed out after healing.
        std::string unreachable = {};  // Its leader, if that advertises an unreachable address.
    };
    using Key = std::pair<std::string, std::int64_t>;  // Producer and send.

    /// Returns true if the emitter is a real producer, whose timeouts are unknown.
    bool is_of_real_producer(const sim::Event& event) const;
    sim::Duration bound_of(const std::string& producer) const;
    sim::Duration paused(const std::string& producer) const;
    sim::Duration took(const std::string& producer, const Send& send) const;
    void note_partition(const model::ProducerBatchFailed& fact, const sim::Event& event);
    void check_progress(const model::SendEnded& fact, Late send);
    Violation violation_of(const Late& late) const;
    void explain(const Late& late, PropertyVerdict& verdict) const;

    const sim::Trace& trace_;
    const RunConfig& setup_;
    const RunClock& clock_;
    const ProcessHistory& processes_;
    std::map<Key, Send> open_;
    std::vector<Late> late_;
    std::int64_t ended_ = 0;
    std::optional<sim::Instant> recovered_at_;
    /// The last successful send since then, by producer and partition.
    std::map<std::pair<std::string, std::string>, sim::Instant> progress_;
    std::vector<Late> stuck_;
};

}  // namespace assize::checkers
