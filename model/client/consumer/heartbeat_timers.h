#pragma once

#include <algorithm>

#include "sim/time.h"

namespace assize::model::client {

/// Deadlines of a member of a classic group: for its next heartbeat, for a response of the
/// coordinator, and for the next poll().
/// Source: Kafka, Heartbeat.
class HeartbeatTimers {
public:
    struct Options {
        sim::Duration heartbeat_interval;
        sim::Duration session_timeout;
        sim::Duration max_poll_interval;
    };
    using Instant = sim::MonotonicInstant;

    HeartbeatTimers(Options options, Instant now) : options_(options) { reset(now); }

    /// Called when the member has joined a generation.
    void reset(Instant now) {
        heartbeat_at_ = now + options_.heartbeat_interval;
        session_ends_at_ = now + options_.session_timeout;
        on_poll(now);
    }
    void on_poll(Instant now) { poll_due_at_ = now + options_.max_poll_interval; }
    void on_sent(Instant now) { heartbeat_at_ = now + options_.heartbeat_interval; }
    /// Called when the coordinator responded, or another one was found.
    void on_coordinator(Instant now) {
        session_ends_at_ = std::max(session_ends_at_, now + options_.session_timeout);
    }
    /// Called when a heartbeat failed: sends the next one after the backoff.
    void retry_after(Instant now, sim::Duration pause) { heartbeat_at_ = now + pause; }

    Instant heartbeat_at() const { return heartbeat_at_; }
    /// Returns when the coordinator is considered dead unless it responds.
    Instant session_ends_at() const { return session_ends_at_; }
    /// Returns when the member leaves the group unless poll() is called.
    Instant poll_due_at() const { return poll_due_at_; }
    /// Returns the earliest of these times.
    Instant next() const { return std::min({heartbeat_at_, session_ends_at_, poll_due_at_}); }

private:
    Options options_;
    Instant heartbeat_at_ = Instant::origin();
    Instant session_ends_at_ = Instant::origin();
    Instant poll_due_at_ = Instant::origin();
};

}  // namespace assize::model::client
