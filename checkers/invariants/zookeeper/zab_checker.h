#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/replication/loss.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/process_history.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks that the ZooKeeper servers agree on one sequence of transactions, and never lose it.
///
/// A *history* is a sequence of transactions. Its last zxid identifies it, because each epoch
/// continues exactly one earlier history.
///
/// A server whose disk lost synced data in a fault is called *forgetful* until it serves requests
/// again. ZooKeeper does not guarantee that committed transactions survive an election in which
/// such a server takes part. The checker reports neither that loss nor any later violation.
/// Instead, metadata_lost() returns the election.
/// Source: Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup
/// systems"; ZooKeeper's Zab.tla.
class ZabChecker {
public:
    using Events = EventOfAll<model::ZabEvents>;

    ZabChecker(const ProcessHistory& processes, Violations& violations)
        : processes_(processes), violations_(violations) {}

    void on_event(const Events& event);

    /// Returns the number of leaders that were missing committed transactions when they took over.
    std::int32_t setbacks() const { return setbacks_; }
    /// Returns the zxid from which ZooKeeper continued after the latest setback. A setback is the
    /// establishment of a leader that is missing committed transactions.
    std::int64_t restart() const { return restart_; }
    /// Returns the election in which ZooKeeper lost committed transactions because of a fault.
    /// Returns std::nullopt if there was no such election.
    const std::optional<FatalElection>& metadata_lost() const { return metadata_lost_; }

private:
    struct Epoch {
        std::int32_t leader;
        std::int64_t base;  // The last zxid of the history that this epoch continues.
        sim::EventId established_at;
        /// The digest of each proposal. The index is the counter of the zxid minus 1.
        std::vector<std::uint32_t> digests = {};
    };
    struct Server {
        std::int64_t last = 0;  // The last zxid in the server's log.
        std::int64_t durable = 0;
        std::int64_t applied = 0;
        sim::EventId logged_at{0};
        std::int32_t accepted_epoch = 0;
        sim::EventId accepted_at{0};
        std::int32_t current_epoch = 0;
        std::optional<std::int32_t> leader = std::nullopt;
        sim::EventId elected_at{0};  // The event that ended the server's last election.
        /// The server's last acknowledgement. It still counts if the server fails afterwards.
        std::int32_t acknowledged_epoch = 0;
        std::int64_t acknowledged = 0;
        std::uint64_t started_at = 0;
        bool is_forgetful = false;
        /// True while the server expects a snapshot. The server may replace its history before it
        /// emits the event for the snapshot.
        bool awaits_snapshot = false;
    };

    void on(const model::ZabStarted& event, Server& server);
    void on(const model::ZabStateChanged& event, Server& server);
    void on(const model::ZabEpochStored& event, Server& server);
    void on(const model::ZabSyncBegan& event, Server& server);
    void on(const model::ZabProposed& event, Server& server);
    void on(const model::ZabLogged& event, Server& server);
    void on(const model::ZabLogSynced& event, Server& server);
    void on(const model::ZabAcknowledged& event, Server& server);
    void on(const model::ZabTruncated& event, Server& server);
    void on(const model::ZabSnapshotInstalled& event, Server& server);
    void on(const model::ZabCommitted& event, Server& server);
    void on(const model::ZabApplied& event, Server& server);

    void establish(const model::ZabCommitted& event);
    void check_durable(std::int32_t id, std::int64_t zxid, std::string_view action);
    void check_next(Invariant invariant, std::int32_t id, std::int64_t last, std::int64_t zxid,
                    std::uint32_t digest);
    void check_kept(std::int32_t id, std::int64_t zxid);
    /// Returns true if a history contains a transaction.
    bool includes(std::int64_t history, std::int64_t zxid) const;
    /// Returns true if a server has lost synced data, which excuses a violation by `leader`. In
    /// that case, also records that committed metadata was lost.
    bool follows_from_lost_data(std::int32_t leader);
    void violate(Invariant invariant, std::int32_t id, std::string expected, std::string observed,
                 std::vector<sim::EventId> witnesses = {});

    const ProcessHistory& processes_;
    Violations& violations_;
    std::map<std::int32_t, Server> servers_;
    std::int32_t size_ = 0;
    std::map<std::int32_t, Epoch> epochs_;  // Contains only established epochs.
    std::int64_t committed_ = 0;
    sim::EventId committed_at_{0};
    std::int32_t setbacks_ = 0;
    std::int64_t restart_ = 0;
    std::optional<FatalElection> metadata_lost_;
};

/// Formats a zxid as ZooKeeper does, such as "0x100000003".
std::string zxid_text(std::int64_t zxid);

}  // namespace assize::checkers
