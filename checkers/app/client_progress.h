#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checkers/app/moment.h"
#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers::app {

/// The sender of a request.
struct RequestOrigin {
    std::string client = {};  // Its name in reports.
    std::int32_t copy = 0;    // Of the application, from 1; 0 for all other clients.
    std::uint32_t socket = 0;
};

/// Work that a real client has begun, and has to continue.
struct UnfinishedWork {
    std::string what;      // After the client's name: "did not end its transaction".
    std::string key;       // The same as long as the work lasts.
    RequestOrigin origin;  // Of its last request.
    Moment advanced;       // For the last time.
    std::vector<WitnessStep> witness = {};
    bool is_certain = true;  // False if a correct client may leave it at that.
};

/// Checks app.progress: no real client that still runs has unfinished work which does not advance
/// on a healthy cluster. The cluster is healthy while it is whole and no fault lasts, not even one
/// of the application. Units: virtual time.
class ClientProgress {
public:
    // --- The cluster.

    void on_fault_began(std::int64_t fault) { faults_.insert(fault); }
    void on_fault_ended(std::int64_t fault, Moment now);

    // --- The clients.

    void on_request(const RequestOrigin& origin);
    enum class ClosedBy : bool { kClient, kCluster };
    void on_closed(std::uint32_t socket, ClosedBy by);
    /// Forgets the work of a copy that has crashed or exited.
    void on_copy_ended(std::int32_t copy);
    /// Notes that a client has written, fetched or committed something new.
    void on_progress(sim::Instant now, std::int32_t copy = 0);

    /// Called periodically, with all unfinished work.
    enum class Cluster : bool { kImpaired, kWhole };
    void observe(sim::Instant now, Cluster cluster, const std::vector<UnfinishedWork>& all);

    /// Returns for how long the cluster has been healthy and no client has made progress.
    sim::Duration stalled_for(sim::Instant now) const;

    // --- The end. Clients that end by themselves are never stuck.

    /// Decides about the work that was observed last, before the clients are stopped: it is stuck
    /// if it has not advanced for `patience`. Only the first call counts.
    enum class Command : bool { kNone, kRuns };
    void stop(sim::Instant now, sim::Duration patience, Command command);
    /// Notes that the application as a whole is stuck. `lacks` says what it has not done.
    void give_up(std::string lacks) { lacks_ = std::move(lacks); }

    PropertyVerdict verdict(Promise promise) const;

private:
    struct Waiting {
        UnfinishedWork work;
        sim::Instant seen_first;
        sim::Duration idle = sim::Duration::zero();  // Set by stop(), like the next.
        sim::Duration idle_while_healthy = sim::Duration::zero();
    };
    struct Connection {
        std::int32_t copy;
        bool is_open = true;
    };
    sim::Instant progress_of(std::int32_t copy) const;
    sim::Duration healthy_for(sim::Instant now) const;
    bool still_runs(const UnfinishedWork& work, Command command) const;
    void describe(const Waiting& waiting, PropertyVerdict& verdict) const;

    std::set<std::int64_t> faults_;  // That last.
    sim::EventId last_fault_end_{0};
    std::optional<sim::Instant> healthy_since_;
    std::set<std::string> clients_;
    std::map<std::uint32_t, Connection> connections_;  // Without those that clients have closed.
    std::map<std::int32_t, sim::Instant> progress_;    // The last, by copy.
    std::map<std::string, Waiting> waiting_;           // By key.

    std::optional<sim::Duration> patience_;  // Set by stop(), like the next three.
    sim::EventId healed_by_{0};
    std::vector<Waiting> stuck_;
    std::vector<Waiting> doubtful_;
    std::optional<std::string> lacks_;
};

}  // namespace assize::checkers::app
