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
#include "model/facts.h"

namespace assize::checkers {

/// A committed transaction of ZooKeeper, as the first server that applied it has reported it.
struct ZkTransaction {
    const model::ZkTransactionApplied& fact;
    std::vector<ZnodeChange> changes;
    std::optional<bool> has_expired;  // Set if it ends its session.
    sim::EventId changed_at;          // The first of its events.
};

/// Checks that the writes to ZooKeeper are linearizable, and that clients see them in order.
///
/// The order of the zxids is the candidate, so no search is needed. It is a linearization if each
/// write is first applied between its invocation and its answer, and if the requests in this order
/// have the same results on a ZnodeTree. Of a real client only the changes are known.
class Linearizability {
public:
    using Events = EventOf<model::ZkClientStateChanged, model::ZnodeWriteSent,
                           model::ZnodeWriteAnswered, model::ZnodeRead, model::WatchNotified>;

    explicit Linearizability(Violations& violations) : violations_(violations) {}

    /// Called with each transaction once, in order.
    void on_committed(const ZkTransaction& transaction);
    void on_event(const Events& event);

private:
    struct Write {
        std::vector<model::ZnodeWriteSent> operations = {};
        sim::EventId sent_at{0};
        std::int64_t zxid = 0;  // 0 until it is applied.
        ZnodeTree::Outcome outcome = {};
    };
    enum class Watched : bool { kData, kChildren };
    using Watch = std::pair<std::string, Watched>;
    struct Session {
        bool is_open = false;
        bool is_simulated = false;                  // Its client emits facts.
        std::map<std::int32_t, Write> writes = {};  // By xid, until they are answered.
        std::int32_t last_applied_xid = 0;
        std::int64_t seen = 0;  // The highest zxid in an answer.
        sim::EventId seen_at{0};
        /// The watches that a committed transaction has fired, with its zxid.
        std::map<Watch, std::int64_t> due = {};
    };

    void on(const model::ZnodeWriteAnswered& fact, Session& session);
    void on(const model::ZnodeRead& fact, Session& session);
    void check_write(const ZkTransaction& transaction, Session& session);
    void check_close(const ZkTransaction& transaction);
    void see(std::int64_t id, Session& session, std::int64_t zxid);
    void set_watch(const model::ZnodeRead& fact, Session& session);
    void fire(const Watch& watch, std::int64_t zxid);
    void violate(Invariant invariant, std::int64_t session, std::string expected,
                 std::string observed, std::vector<sim::EventId> witnesses = {});

    Violations& violations_;
    ZnodeTree tree_;
    std::int64_t last_zxid_ = 0;
    std::map<std::int64_t, Session> sessions_;
    std::map<Watch, std::set<std::int64_t>> watches_;  // Those that have not fired, with sessions.
};

}  // namespace assize::checkers
