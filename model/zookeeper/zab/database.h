#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <set>
#include <vector>

#include "model/zookeeper/zab/data_directory.h"
#include "model/zookeeper/zab/options.h"
#include "model/zookeeper/zab/state_machine.h"
#include "model/zookeeper/zab/tracer.h"
#include "model/zookeeper/zab/transaction_log.h"
#include "sim/random.h"
#include "sim/sync/condition.h"

namespace assize::model::zookeeper::zab {

/// The durable state of a server: its two epochs, and its history, which is a snapshot and the
/// transactions after it. The end of the history is also in memory.
///
/// Invariant: last_applied() and last_synced() are at most last(). Snapshots have only committed
/// transactions. A disk error never returns: see DataDirectory.
/// Source: ZooKeeper 3.8, ZKDatabase and SyncRequestProcessor. Departs: a snapshot is taken at one
/// instant, the log waits while it is stored, and each snapshot is followed by a purge.
class Database {
public:
    struct Entry {
        Transaction transaction;
        std::optional<RequestId> request;  // Passed to StateMachine::apply().
    };

    Database(sim::Fiber& fiber, const PeerOptions& options, StateMachine& machine,
             DataDirectory& directory, const Tracer& tracer);

    /// Restores the newest valid snapshot, and reads the epochs and the log. Must be called first.
    void load(sim::Fiber& fiber);
    /// Writes and syncs the appended transactions, as many at once as are waiting, and calls
    /// `on_synced` after each sync. Also takes the snapshots. Never returns.
    void write_log(sim::Fiber& fiber, const std::function<void()>& on_synced);

    Epoch accepted_epoch() const { return accepted_epoch_; }
    Epoch current_epoch() const { return current_epoch_; }
    void store_accepted_epoch(sim::Fiber& fiber, Epoch epoch);
    /// Makes the accepted epoch the current one.
    void store_current_epoch(sim::Fiber& fiber);

    Zxid last() const { return entries_.empty() ? base_ : entries_.back().transaction.zxid; }
    Zxid last_synced() const { return synced_; }
    Zxid last_applied() const { return applied_; }
    /// Returns the greatest zxid of the history that is at most `zxid`. Returns none if the
    /// transactions after it are no longer in memory.
    std::optional<Zxid> floor(Zxid zxid) const;
    /// Returns the transactions in memory in (after, last].
    std::vector<Transaction> between(Zxid after, Zxid last) const;

    /// Adds to the history, but does not start a write. Requires: the zxid is after last().
    void append(Entry entry);
    /// Starts to write what was appended.
    void start_write();
    /// Waits until the whole history is durable.
    void flush(sim::Fiber& fiber);
    /// Applies the history up to `committed`.
    void apply(Zxid committed);
    /// Clears the requests of all entries.
    void forget_requests();

    // --- Requires: nothing was appended since flush().

    /// Removes the transactions after `zxid`. Requires: `zxid` >= last_applied().
    void truncate(sim::Fiber& fiber, Zxid zxid);
    /// Replaces the history and the state with a snapshot of the leader.
    void install(sim::Fiber& fiber, ServerId leader, Zxid zxid, const wire::Bytes& snapshot);

private:
    std::deque<Entry>::const_iterator first_after(Zxid zxid) const;
    Epoch load_epoch(sim::Fiber& fiber, const std::string& name);
    void emit_epochs() const;
    void take_snapshot(sim::Fiber& fiber);
    void remove_snapshot(sim::Fiber& fiber, Zxid zxid);
    std::int64_t draw_snapshot_interval();

    const PeerOptions& options_;
    StateMachine& machine_;
    DataDirectory& directory_;
    const Tracer& tracer_;
    sim::Random random_;
    TransactionLog log_;
    std::set<Zxid> snapshots_;

    Epoch accepted_epoch_{0};
    Epoch current_epoch_{0};
    Zxid base_{0};  // The zxid before entries_; at most applied_.
    std::deque<Entry> entries_;
    std::size_t applied_entries_ = 0;
    Zxid applied_{0};
    Zxid synced_{0};

    std::vector<Transaction> unwritten_;
    bool writing_ = false;  // From start_write() until write_log() has nothing left to do.
    sim::Condition write_started_;
    sim::Condition write_ended_;
};

}  // namespace assize::model::zookeeper::zab
