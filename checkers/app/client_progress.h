#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/app/moment.h"
#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers {
struct Findings;
}

namespace assize::checkers::app {

/// The sender of a request.
struct RequestOrigin {
    std::string client = {};  // The name of the client in reports.
    /// The instance of the application that sent the request, numbered from 1. The value is 0 if
    /// the client does not belong to such an instance.
    std::int32_t copy = 0;
    std::uint32_t socket = 0;
};

/// Work that a real client has started and must continue.
struct UnfinishedWork {
    /// The kind of work. If it is stuck, PropertyVerdict::exposure has an entry with this name.
    std::string_view kind = {};
    /// The text that follows the client's name, for example "did not end its transaction".
    std::string what;
    std::string key;       // Identifies the work. The key does not change until the work ends.
    RequestOrigin origin;  // The sender of the last request for this work.
    Moment advanced;       // The last time that the work advanced.
    std::vector<WitnessStep> witness = {};
    bool is_certain = true;  // False if a correct client may leave this work unfinished.
    /// True for work that concerns the client's place in its group. The session must wait for such
    /// work even if all input has been processed.
    bool is_awaited = false;
    Responsibility responsible = {
        Party::kUnknown, "the requests do not show whether the library or the application stopped"};
};

/// Checks the guarantee app.progress: on a healthy cluster, the unfinished work of every running
/// real client must advance. The cluster is healthy if it was available to the clients at the last
/// call of observe(), it made none of them wait, and no fault that could hinder them is active.
/// Units: all times are virtual time.
class ClientProgress {
public:
    // --- Changes in the health of the cluster.

    void on_fault_began(std::int64_t fault) { faults_.insert(fault); }
    void on_fault_ended(std::int64_t fault, Moment now);
    /// Separates two rebalances, so that an endless series of them is not taken for one long wait.
    void on_group_changed() { held_since_.reset(); }
    /// Excuses a time for which a broker may keep a response back, such as a throttle time.
    void allow_delay(sim::Duration delay) { delay_ = std::max(delay_, delay); }
    bool has_seen_fault() const { return !faults_.empty() || last_fault_end_ != sim::EventId(0); }

    // --- The clients.

    void on_request(const RequestOrigin& origin);
    enum class ClosedBy : bool { kClient, kCluster };
    void on_closed(std::uint32_t socket, ClosedBy by);
    /// Forgets the work of the application instance number `copy`, which has crashed or exited.
    void on_copy_ended(std::int32_t copy);
    /// Notes that a client has written, fetched or committed something new.
    void on_progress(sim::Instant now, std::int32_t copy = 0);
    /// Returns true if the client has closed this connection, or its process has ended.
    bool has_left(const RequestOrigin& origin) const {
        return !connections_.contains(origin.socket);
    }

    /// With kHolding, the brokers are available, but a coordinator makes clients wait.
    enum class Cluster : std::uint8_t { kImpaired, kHolding, kAvailable };
    /// Updates the health of the cluster and the list of all unfinished work. Must be called
    /// periodically.
    void observe(sim::Instant now, Cluster cluster, const std::vector<UnfinishedWork>& all);

    /// Returns how long the cluster has been healthy without any client making progress.
    sim::Duration stalled_for(sim::Instant now) const;
    /// Returns the longest time for which work that a running client must certainly continue has
    /// not advanced on a healthy cluster. Other clients may have made progress in that time.
    sim::Duration longest_wait(sim::Instant now) const;
    /// Returns true if a running client has unfinished work, or work with `is_awaited`.
    enum class Work : bool { kAny, kAwaited };
    bool has(Work kind) const;

    // --- The end of the session. A client that exits by itself never counts as stuck.

    enum class Command : bool { kNone, kRuns };
    /// Marks the unfinished work from the last observe() as stuck if it has not advanced for
    /// `patience`. `command` says whether the user's command is still running. Call this function
    /// before the clients are stopped. Only the first call has an effect.
    void stop(sim::Instant now, sim::Duration patience, Command command);
    /// Records that the whole application is stuck. `lacks` describes the unfinished work.
    void give_up(std::string lacks) { lacks_ = std::move(lacks); }

    /// Records that a part of the application has reported its own failure, at `event`.
    void on_failed_part(const std::string& part, const std::string& reason, sim::EventId event);

    /// Returns the findings of app.progress. `guaranteed` says whether the scenario requires
    /// progress.
    Findings findings(Guaranteed guaranteed) const;

private:
    struct Waiting {
        UnfinishedWork work;
        sim::Instant seen_first;
        /// The time for which the work had not advanced when stop() was called: in total, and while
        /// the cluster was healthy.
        sim::Duration idle = sim::Duration::zero();
        sim::Duration idle_while_healthy = sim::Duration::zero();
    };
    struct Connection {
        RequestOrigin origin;
        bool is_open = true;
    };
    sim::Instant progress_of(std::int32_t copy) const;
    sim::Duration healthy_for(sim::Instant now) const;
    /// Returns the part of an idle time that the cluster is not responsible for.
    sim::Duration own_part(sim::Duration idle, sim::Instant now) const;
    sim::Duration idle_for(const Waiting& waiting, sim::Instant now) const;
    bool still_runs(const UnfinishedWork& work, Command command) const;
    void describe(const Waiting& waiting, PropertyVerdict& verdict) const;

    std::set<std::int64_t> faults_;  // The faults that are still active.
    sim::EventId last_fault_end_{0};
    std::optional<sim::Instant> healthy_since_;
    std::optional<sim::Instant> held_since_;
    std::optional<sim::Instant> first_held_;  // Since the last progress.
    sim::Duration delay_ = sim::Duration::zero();
    std::set<std::string> clients_;
    /// The connections, by socket. A connection is removed when the client closes it, but not when
    /// the cluster closes it.
    std::map<std::uint32_t, Connection> connections_;
    /// The time of the last progress of each application instance (see RequestOrigin::copy).
    std::map<std::int32_t, sim::Instant> progress_;
    std::map<std::string, Waiting> waiting_;  // By UnfinishedWork::key.

    /// stop() sets `patience_`, `healed_by_`, `stuck_` and `doubtful_`.
    std::optional<sim::Duration> patience_;
    sim::EventId healed_by_{0};
    std::vector<Waiting> stuck_;
    std::vector<Waiting> doubtful_;
    std::optional<std::string> lacks_;
    std::optional<PropertyVerdict> failed_part_;
};

}  // namespace assize::checkers::app
