#pragma once

#include <cstdint>
#include <map>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/violation.h"
#include "model/events.h"
#include "sim/events.h"

namespace assize::checkers {

/// Checks that ZooKeeper's leader ends a silent session after its timeout, and not earlier. All
/// times come from the leader's own clock. The checker looks for overdue sessions whenever the
/// leader renews another session, because the renewal shows that the leader is running.
class ExpiryChecker {
public:
    using Events = EventOf<sim::ProcessResumed, model::ZabStateChanged, model::ZkSessionOpened,
                           model::ZkSessionClosed, model::ZkSessionTouched, model::ZkSessionExpired,
                           model::ZnodeWriteSent>;

    /// Requires: The arguments outlive this object.
    ExpiryChecker(const RunConfig& setup, Violations& violations)
        : setup_(setup), violations_(violations) {}

    void on_event(const Events& event);

private:
    struct Contact {
        sim::MonotonicInstant clock;
        sim::EventId event;
    };
    struct Session {
        sim::Duration timeout;
        bool is_ending = false;  // True if the client or a leader has asked to close the session.
    };

    void on(const model::ZkSessionExpired& event);
    void check_overdue(const model::ZkSessionTouched& event);

    const RunConfig& setup_;
    Violations& violations_;
    std::map<std::int64_t, Session> sessions_;
    /// The last contact of each session, keyed by server and session id. Contains only contacts
    /// since that server became the leader.
    std::map<std::int32_t, std::map<std::int64_t, Contact>> contacts_;
    std::map<sim::ProcessId, sim::Instant> resumed_at_;
};

}  // namespace assize::checkers
