#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_impact.h"
#include "checkers/run/run_state.h"
#include "checkers/state/packed_vector.h"
#include "model/events.h"
#include "sim/sentence.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Records the times of the events that the ledger refers to by id. Also records the periods in
/// which a process was not running or was rejected.
/// Memory: about half a byte for each event, and a few bytes for each distinct time at which one of
/// the `Events` occurs.
class RunTimes {
public:
    using Events = EventOfAll<
        WorldEvents,
        EventOf<model::SendInvoked, model::SendEnded, model::BatchAppended, model::RecordDelivered,
                model::RecordProcessed, model::RecordTransformed, model::PartitionAssigned,
                model::PartitionRevoked, model::TransactionEndBegan, model::TransactionEnded,
                model::ClientRejected, model::LoginFailed, model::ClientWaited,
                model::ProducerFailed, model::ProducerIdObtained, model::TransactionStateChanged,
                model::OffsetCommitEnded, model::ProducerBatchRetried>>;

    struct Absence {
        /// If the process is still absent, the span ends at the special value never().
        TimeSpan span;
        sim::Sentence text;  // "broker-1 was down (crashed)"
        bool is_in_order;    // True if the process exited normally.
        std::string process = {};
        std::string resource = {};  // For a rejection, see AccessRejection::resource.
    };

    /// A wait for a server that a simulated client has recorded (see model::ClientWaited).
    struct ServerWait {
        TimeSpan span;
        std::string server;
        std::string api;  // Empty if the client waited for a connection.
    };
    struct FatalError {
        std::string error;
        sim::EventId event;
    };

    /// Requires: `run` outlives this object and receives each event first.
    explicit RunTimes(const RunState& run) : run_(run) {}

    void on_event(const Events& event);

    /// Returns the time of an event whose type is in `Events`. Returns the current time for
    /// state::kNoEvent.
    sim::Instant of(sim::EventId event) const;
    /// Returns SendInvoked::buffered_ms of that event.
    std::int64_t buffered_ms(sim::EventId invoked) const;
    /// Returns the first event at or after the time `at` whose type is in `Events`.
    sim::EventId first_at(sim::Instant at) const;
    /// Returns the time at which a process first started, or the current time if it never ran.
    sim::Instant start_of(std::string_view process) const;
    /// Returns the first time at or after `from` at which a process ended. Returns the current time
    /// if the process has not ended since then.
    sim::Instant death_of(std::string_view process, sim::Instant from) const;
    /// Returns the absence of the process that overlaps `span` most. Returns null if the process
    /// ran during the whole span.
    const Absence* absence_of(std::string_view process, TimeSpan span) const;
    /// Returns for how much of `span` the process was down or paused.
    sim::Duration time_absent(std::string_view process, TimeSpan span) const;
    /// Returns since when the incarnation that ran at the start of `span` has been paused or dead
    /// without a break. Returns the end of `span` if it runs then.
    sim::Instant stopped_since(std::string_view process, TimeSpan span) const;
    /// Returns true if one absence covers half of the span or more.
    bool was_mostly_absent(std::string_view process, TimeSpan span) const;

    /// Returns the series of rejected logins or requests of `client` that overlaps `span` most.
    /// Returns null if no series covers at least half of the span. A series arises when a client
    /// keeps retrying. Rejections for topics other than `topic` do not count. The `text` of the
    /// result gives the reason for the first rejection.
    const Absence* rejection_of(std::string_view client, std::string_view topic,
                                TimeSpan span) const;
    /// Returns the waits of a client that ended within `span`, in the order of their ends.
    std::span<const ServerWait> server_waits(const std::string& client, TimeSpan span) const;
    /// Returns the first event within `span` with which a coordinator aborted a transaction of this
    /// id because of transaction.timeout.ms.
    std::optional<sim::EventId> transaction_timeout(const std::string& id, TimeSpan span) const;
    /// Returns the periods from the start or the fatal error of a producer to its next producer id
    /// or its death. The last period may end at never().
    const std::vector<TimeSpan>& without_id(const std::string& producer) const;
    /// Returns the last fatal error of each producer that had one.
    const std::map<std::string, FatalError>& fatal_errors() const { return fatal_errors_; }

private:
    struct Process {
        std::vector<Absence> absences = {};
        std::vector<Absence> rejections = {};
        std::vector<ServerWait> waits = {};
        std::vector<TimeSpan> without_id = {};
    };

    void note_producer_id(const Events& event);
    void on_failure(const Events& event);

    const RunState& run_;
    /// The time of each event, indexed by event id. If an event's type is not in `Events`, its
    /// entry repeats the previous entry. Until the first event of a type in `Events`, the entries
    /// can hold the special value never().
    state::PackedVector<sim::Instant> times_ = state::PackedVector<sim::Instant>(8);
    std::map<std::string, Process, std::less<>> processes_;
    std::map<std::string, FatalError> fatal_errors_;
    std::map<std::string, std::vector<sim::EventId>> transaction_timeouts_;
    std::map<sim::HostId, std::string> hosts_;
    /// The first event and buffered_ms of each run of buffered sends, by the run's last event.
    std::map<sim::EventId, std::pair<sim::EventId, std::int64_t>> buffered_;
};

}  // namespace assize::checkers
