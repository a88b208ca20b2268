#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/violation.h"
#include "checkers/invariants/zookeeper/znode_tree.h"
#include "model/events.h"

namespace assize::checkers {

/// A committed ZooKeeper transaction, as reported by the first server that applied it.
struct ZkTransaction {
    const model::ZkTransactionApplied& payload;
    std::vector<ZnodeChange> changes;
    /// True if the transaction ends its session because the session expired, and false if it ends
    /// the session for another reason. All other transactions have std::nullopt.
    std::optional<bool> has_expired;
    sim::EventId changed_at;  // The first event of the transaction.
};

/// Checks that the writes to ZooKeeper are linearizable, and that clients see them in order.
///
/// The checker tests only the order of the zxids, so it does not have to search for an order. That
/// order is a valid linearization under two conditions. First, each write is first applied between
/// its request and its response. Second, the requests give the same results when they are replayed
/// on a ZnodeTree in that order. For a real client, the checker knows only the resulting changes.
class Linearizability {
public:
    using Events = EventOf<model::ZkClientStateChanged, model::ZnodeWriteSent,
                           model::ZnodeWriteEnded, model::ZnodeRead, model::WatchNotified>;

    explicit Linearizability(Violations& violations) : violations_(violations) {}

    /// Called once for each transaction, in order.
    void on_committed(const ZkTransaction& transaction);
    void on_event(const Events& event);

private:
    struct Write {
        std::vector<model::ZnodeWriteSent> operations = {};
        sim::EventId sent_at{0};
        std::int64_t zxid = 0;  // The zxid of the write, or 0 until the write is applied.
        ZnodeTree::Outcome outcome = {};
    };
    enum class Watched : bool { kData, kChildren };
    using Watch = std::pair<std::string, Watched>;
    struct Session {
        bool is_open = false;
        bool is_simulated = false;                  // True if the session's client emits events.
        std::map<std::int32_t, Write> writes = {};  // The writes that have no response yet, by xid.
        std::int32_t last_applied_xid = 0;
        std::int64_t seen = 0;  // The highest zxid that the client has seen in a response.
        sim::EventId seen_at{0};
        /// The fired watches whose notifications have not reached the client yet. Each watch maps
        /// to the zxid of the transaction that fired it.
        std::map<Watch, std::int64_t> due = {};
    };

    void on(const model::ZnodeWriteEnded& payload, Session& session);
    void on(const model::ZnodeRead& payload, Session& session);
    void check_write(const ZkTransaction& transaction, Session& session);
    void check_close(const ZkTransaction& transaction);
    void see(std::int64_t id, Session& session, std::int64_t zxid);
    void set_watch(const model::ZnodeRead& payload, Session& session);
    void fire(const Watch& watch, std::int64_t zxid);
    void violate(Invariant invariant, std::int64_t session, std::string expected,
                 std::string observed, std::vector<sim::EventId> witnesses = {});

    Violations& violations_;
    ZnodeTree tree_;
    std::int64_t last_zxid_ = 0;
    std::map<std::int64_t, Session> sessions_;
    /// The watches that have not fired, each with the sessions that set it.
    std::map<Watch, std::set<std::int64_t>> watches_;
};

}  // namespace assize::checkers
