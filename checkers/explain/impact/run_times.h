#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_impact.h"
#include "checkers/properties/run_state.h"
#include "checkers/state/packed_vector.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The times of the events that the ledger has by their ids, and the times in which processes did
/// not run or were rejected. Memory: about half a byte an event, and some bytes for each time that
/// has Events.
class RunTimes {
public:
    using Events = EventOfAll<
        WorldEvents,
        EventOf<model::SendInvoked, model::SendEnded, model::BatchAppended, model::RecordDelivered,
                model::RecordProcessed, model::RecordTransformed, model::PartitionAssigned,
                model::PartitionRevoked, model::TransactionEndBegan, model::TransactionEnded,
                model::ClientRefused, model::LoginFailed, model::RequestTimedOut,
                model::BrokerRegistrationFailed>>;

    struct Absence {
        TimeSpan span;     // Up to never() if it lasts.
        std::string text;  // "broker-1 was down (crashed)"
        bool is_in_order;  // After a normal exit.
    };

    /// Requires: the run outlives this, and has seen each event before.
    explicit RunTimes(const RunState& run) : run_(run) {}

    void on_event(const Events& event);

    /// Returns the time of one of the Events, and the present time for state::kNoEvent.
    sim::Instant of(sim::EventId event) const;
    /// Returns the first start of a process; the present time if it never ran.
    sim::Instant start_of(std::string_view process) const;
    /// Returns the first end of a process from a time on; the present time if there is none.
    sim::Instant death_of(std::string_view process, sim::Instant from) const;
    /// Returns the absence of a process that shares most time with a span. Null if it always ran.
    const Absence* absence_of(std::string_view process, TimeSpan span) const;
    /// Returns true if one absence covers half of the span or more.
    bool was_mostly_absent(std::string_view process, TimeSpan span) const;

    /// Returns the series of rejected logins or requests of a client that covers most of a span, if
    /// that is half or more. Its text has the first reason. Denials for other topics do not count.
    const Absence* rejection_of(std::string_view client, std::string_view topic,
                                TimeSpan span) const;
    /// Returns the last time within a span at which a request of a client to a node timed out.
    std::optional<sim::Instant> last_timeout(std::string_view client, const std::string& node,
                                             TimeSpan span) const;
    /// Returns true if a broker could not register within a span, because of its old session.
    bool waited_for_old_session(std::string_view broker, TimeSpan span) const;

private:
    struct Process {
        std::vector<Absence> absences = {};
        std::vector<Absence> rejections = {};
        std::vector<std::pair<sim::Instant, sim::HostId>> timeouts = {};  // With the peer's host.
        std::vector<sim::Instant> duplicate_registrations = {};
    };

    void on_failure(const Events& event);
    std::string why_rejected(const std::string& client, const Events& event) const;

    const RunState& run_;
    /// By event id: the time of the last of the Events up to it; never() before the first.
    state::PackedVector<sim::Instant> times_ = state::PackedVector<sim::Instant>(8);
    std::map<std::string, Process, std::less<>> processes_;
};

}  // namespace assize::checkers
